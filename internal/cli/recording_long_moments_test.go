package cli

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/window"
)

// sameInWindows runs some commands on a whole run, and twice with tiny windows: to build the index, and to use it.
func sameInWindows(t *testing.T, lines ...string) {
	t.Helper()
	var want []string
	for _, line := range lines {
		want = append(want, succeeds(t, strings.Fields(line)...))
	}
	windowtest.Tiny(t, 4000)
	for i, line := range append(lines, lines[0]) {
		if got := succeeds(t, strings.Fields(line)...); got != want[i%len(lines)] {
			t.Errorf("%s prints\n%s\nbut from the whole run\n%s", line, got, want[i%len(lines)])
		}
	}
	if cached, _ := os.ReadDir(filepath.Dir(window.CachePath())); len(cached) != 1 {
		t.Errorf("the cache has %d files, want 1", len(cached))
	}
}

func TestMomentsOfLongRecording(t *testing.T) {
	tier.FullOnly(t)
	t.Chdir(filepath.Dir(windowtest.Save(t, scenariotest.Lines(t, windowtest.Faults))))
	sameInWindows(t, "tree run.rsc", "tree run.rsc exec@7 --moves", "tree run.rsc exec@700 --json", "tree run.rsc election@1", "tree run.rsc --up n2:2/40",
		"tree run.rsc --at 20s", "tree run.rsc --to -5s", "logs run.rsc --views --at 12.5s", "logs run.rsc --json --at 30s",
		"logs run.rsc --json --at 9s", "logs run.rsc --json --at 12s", "logs run.rsc --json", "nodes run.rsc --at 41234",
		"nodes run.rsc --json --from 3s --to 9s", "draw run.rsc --view logs --at 5s --at 25s", "draw run.rsc --view messages --from 20s --to 20.05s")
	for line, want := range map[string]string{
		"tree run.rsc exec@99999":          "there is no exec@99999 here",
		"tree run.rsc exec@900 --at 3s":    "there is no exec@900 here",
		"nodes run.rsc --from 5m":          "there is nothing after 5m, the run ends at",
		"nodes run.rsc --from 9s --at 2s":  "--at: 2s is outside of the part that --from 9s keeps",
		"nodes run.rsc --from 16:39":       "only recordings of real servers have times of day",
		"nodes run.rsc --from 9s --to 2s":  "expected --from before --to",
		"nodes run.rsc --at 9999999999999": "there is no event 9999999999999",
	} {
		if status, _, errs := command(t, strings.Fields(line)...); status != statusInput || !strings.Contains(errs, want) {
			t.Errorf("%s: status %d, errors %q", line, status, errs)
		}
	}
}

// recordLongServers changes to a folder with recordings of servers that fill several tiny windows.
func recordLongServers(t *testing.T) {
	paths := servertest.Record(t, servertest.Options{Tell: true}, func(c *servertest.Cluster) {
		for range 20 {
			c.Write(4, 10)
			c.Sleep(500 * time.Millisecond)
		}
	})
	t.Chdir(filepath.Dir(paths[0]))
}

func TestMomentsOfLongServers(t *testing.T) {
	tier.FullOnly(t)
	recordLongServers(t)
	sameInWindows(t, "tree .", "tree . exec@7", "logs . --at 5s", "nodes . --at 00:00:08", "check . --json", "info .", "export . --to ndjson -o -")
}

func TestCachedJoinHidesNoDamage(t *testing.T) {
	tier.FullOnly(t)
	recordLongServers(t)
	windowtest.Tiny(t, 4000)
	succeeds(t, "nodes", ".")
	paths, _ := filepath.Glob("*.rsc")
	info, _ := os.Stat(paths[0])
	data, err := os.ReadFile(paths[0])
	if err != nil {
		t.Fatal(err)
	}
	data[len(data)/2]++
	if err := errors.Join(os.WriteFile(paths[0], data, 0o600), os.Chtimes(paths[0], time.Time{}, info.ModTime())); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"check", "nodes"} {
		if _, out, errs := command(t, name, "."); !strings.Contains(out+errs, "damage") {
			t.Errorf("%s does not report the damage:\n%s%s", name, out, errs)
		}
	}
}
