//go:build slow

package cli

import (
	"os"
	"path/filepath"
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/window"
)

// wantCached starts raftscope for something else, and then counts the indexes and joined recordings.
func wantCached(t *testing.T, when string, want int) {
	t.Helper()
	succeeds(t, "version")
	if all, _ := os.ReadDir(filepath.Dir(window.CachePath())); len(all) != want {
		t.Errorf("%s, the cache has %d files, want %d", when, len(all), want)
	}
}

func TestIndexGoesWithItsRecording(t *testing.T) {
	tier.Slow(t)
	const file = "Ada’s run.rsc"
	run := scenariotest.Lines(t, "run until leader\nclient rate=20 set=1\nadvance 5s")
	for name, c := range map[string]struct {
		change func() error
		want   int
	}{
		"untouched":   {func() error { return nil }, 1},
		"grown":       {func() error { return os.Truncate(file, 1<<20) }, 1},
		"deleted":     {func() error { return os.Remove(file) }, 0},
		"overwritten": {func() error { return os.WriteFile(file, []byte("something else"), 0o600) }, 0},
		"unlisted":    {func() error { return os.RemoveAll(filepath.Join(window.CachePath(), "../../sources")) }, 0}, // as in 1.1.0
	} {
		t.Run(name, func(t *testing.T) {
			path := windowtest.Save(t, run)
			t.Chdir(filepath.Dir(path))
			if err := os.Rename(path, file); err != nil {
				t.Fatal(err)
			}
			windowtest.Tiny(t, 500)
			succeeds(t, "nodes", file)
			wantCached(t, "after a query", 1)

			if err := c.change(); err != nil {
				t.Fatal(err)
			}
			t.Chdir(t.TempDir())
			wantCached(t, "in the end", c.want)
		})
	}
}

func TestCachedJoinGoesWithAnyOfItsRecordings(t *testing.T) {
	tier.Slow(t)
	recordLongServers(t)
	windowtest.Tiny(t, 4000)
	succeeds(t, "nodes", ".")
	succeeds(t, "nodes", ".")
	wantCached(t, "after two queries", 1)

	if err := os.Remove("n2.rsc"); err != nil {
		t.Fatal(err)
	}
	wantCached(t, "without n2's file", 0)
}
