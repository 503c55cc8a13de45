package incident_test

import (
	"os"
	"strings"
	"testing"

	"github.com/klauspost/compress/zstd"

	"raftscope/internal/sidejobs/incident"
	"raftscope/internal/sidejobs/incident/serverlog"
)

func TestARotatedLogIsReadOrNamedFirst(t *testing.T) {
	const (
		older = "2025-03-09T10:00:00.000Z [WARN]  raft: failed to contact quorum of nodes, stepping down\n"
		newer = "2025-03-09T10:00:02.000Z [WARN]  raft: Election timeout reached, restarting election\n"
	)
	bzipped, err := os.ReadFile("testdata/step-down.log.bz2") // of older
	must(t, err)
	encoder, err := zstd.NewWriter(nil)
	must(t, err)
	zstded := encoder.EncodeAll([]byte(older), nil)

	for _, c := range []struct {
		name   string
		data   []byte
		events int
		warns  bool
	}{
		{"a.log.1.bz2", bzipped, 2, false},
		{"a.log.1.zst", zstded, 2, false},
		{"a.log.2.zst", append([]byte("\x50\x2a\x4d\x18\x04\x00\x00\x00size"), zstded...), 2, false},
		{"cut.bz2", bzipped[:30], 1, true},
		{"cut.zst", zstded[:30], 1, true},
		{"old.xz", []byte("\xfd7zXZ\x00\x00"), 1, true},
		{"system", []byte("LPKSHHRH\x00"), 1, true},
		{"a.log.1", []byte("\x01\x02\x03\x04"), 1, true},
		{"000003.log", []byte("\x01\x02\x03\x04"), 1, false},
		{"a.log.2", nil, 1, false},
	} {
		t.Chdir(t.TempDir())
		write(t, "a.log", []byte(newer))
		write(t, c.name, c.data)
		in, err := incident.Open(t.Context(), []string{"."}, nil)
		must(t, err)

		first := in.Story.Overview(serverlog.TextOptions{Width: 100})
		if len(in.Story.Events) != c.events || len(in.Story.Servers) != 1 || strings.Contains(first, c.name+" was not read") != c.warns {
			t.Errorf("%s: got %d events and\n%s", c.name, len(in.Story.Events), first)
		}
	}
}
