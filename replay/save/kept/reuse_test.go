//go:build slow

package kept

import (
	"errors"
	"os"
	"strings"
	"testing"

	"raftscope/internal/testing/savetest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay/frames"
	"raftscope/replay/save"
	"raftscope/replay/window"
)

// storyOf returns a story with about so many events.
func storyOf(t *testing.T, events int) string {
	perLetter := savetest.Run(t, "aa").Events() - savetest.Run(t, "a").Events()
	return strings.Repeat("a", events/perLetter)
}

func TestNewBranchTakesOnlyIntactFramesOfItsPast(t *testing.T) {
	tier.Slow(t)
	past := storyOf(t, 5*markEvery/2)
	parent := savetest.Run(t, past+past)
	branch := savetest.Run(t, past+"b"+storyOf(t, markEvery))
	digest, _ := window.Digest(t.Context(), branch)

	for name, harm := range map[string]func(path string) error{
		"intact":  nil,
		"removed": os.Remove,
		"cut":     func(path string) error { return os.Truncate(path, 10_000) },
		"damaged": func(path string) error {
			b, _ := os.ReadFile(path)
			b[len(b)/4]++
			return os.WriteFile(path, b, 0o600)
		},
		"replaced": func(path string) error {
			os.Remove(path)
			return save.Write(t.Context(), path, savetest.Run(t, "c"+past), save.Options{})
		},
	} {
		c := newCopy(t, t.TempDir())
		err := c.Update(t.Context(), save.InvestigationOf(parent))
		if harm != nil {
			c.Close()
			err = errors.Join(err, harm(c.Path))
		}
		first := &c.marks[0]
		if err := errors.Join(err, c.Update(t.Context(), save.InvestigationOf(branch))); err != nil {
			t.Fatal(name, err)
		}
		if reused := first == &c.marks[0]; reused != (harm == nil) {
			t.Errorf("%s: the frames are reused: %v", name, reused)
		}

		c.Close()
		file, err := frames.OpenFile(c.Path)
		if err != nil {
			t.Fatal(name, err)
		}
		stated, complete := file.Digest()
		file.Close()
		read, _ := window.Digest(t.Context(), timelinetest.Recorded(t, c.Path).View())
		if stated != digest || read != digest || !complete {
			t.Errorf("%s: the copy states the digest %s and has %s, want %s", name, stated, read, digest)
		}
	}
}
