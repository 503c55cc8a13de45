//go:build slow

package cli

import (
	"os"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

func TestValidZstdIsNotCalledDamaged(t *testing.T) {
	tier.Slow(t)
	const (
		line      = "2025-03-09T10:00:00.000Z [WARN]  raft: failed to contact quorum of nodes, stepping down\n"
		skippable = "\x5f\x2a\x4d\x18\x02\x00\x00\x00ab"
		tooLarge  = "window is larger than 128 MiB"
	)
	frame := func(windowLog byte) string { // with one raw block
		block := len(line)<<3 | 1
		return "\x28\xb5\x2f\xfd\x00" + string([]byte{(windowLog - 10) << 3, byte(block), byte(block >> 8), 0}) + line
	}

	t.Chdir(t.TempDir())
	for _, c := range []struct {
		data   string
		status int
		want   string
	}{
		{frame(27), statusOK, "steps down"},
		{skippable + skippable + frame(20) + skippable, statusOK, "steps down"},
		{frame(28), statusInput, tooLarge},
		{skippable + frame(30), statusInput, tooLarge},
		{skippable[:9], statusInput, "cut off"},
	} {
		if err := os.WriteFile("a.log.zst", []byte(c.data), 0o600); err != nil {
			t.Fatal(err)
		}
		status, out, errs := command(t, "open", "a.log.zst")
		if status != c.status || !strings.Contains(out+errs, c.want) {
			t.Errorf("%.20q: got status %d and %s%s, want %q", c.data, status, out, errs, c.want)
		}
	}
}
