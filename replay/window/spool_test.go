//go:build slow

package window

import (
	"io"
	"testing"

	"raftscope/internal/testing/tier"
)

// A fork has the pieces of the original, and another process ID.
func TestSpoolsOfForksStayApart(t *testing.T) {
	tier.OneShard(t)
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	write := func(s *Spool, text string, offset int64) {
		if _, err := s.WriteAt([]byte(text), offset); err != nil {
			t.Fatal(err)
		}
	}
	original := new(Spool)
	write(original, "shared ", 0)
	fork := &Spool{pieces: original.pieces[:1:1], pid: original.pid + 1, size: original.size}
	sameID := &Spool{pieces: original.pieces[:1:1], pid: original.pid, size: original.size}
	write(fork, "fork", 7)
	write(original, "original", 7)
	write(sameID, "heir", 7)
	for s, want := range map[*Spool]string{original: "shared original", fork: "shared fork", sameID: "shared heir"} {
		if got, err := io.ReadAll(io.NewSectionReader(s, 0, 100)); err != nil || string(got) != want {
			t.Errorf("got %q and %v, expected %q", got, err, want)
		}
	}
}
