//go:build unix

package cli

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
)

// modesBelow returns the permissions of all files and folders in a folder, by path.
func modesBelow(t *testing.T, folder string) map[string]fs.FileMode {
	t.Helper()
	all := map[string]fs.FileMode{}
	err := filepath.WalkDir(folder, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || path == folder {
			return err
		}
		info, err := entry.Info()
		if err == nil {
			all[path] = info.Mode()
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func TestEveryCommandWritesPrivateFiles(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("under the race detector, runs are not equal, so torn-vote may not show its bug")
	}
	defer syscall.Umask(syscall.Umask(0o022))
	servers := servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) { c.Write(1, 1) })
	trace, _ := filepath.Abs("../../testdata/traces/dqlite-cluster.trace")
	scenario := filepath.Join(t.TempDir(), "story.txt")
	saveAs(t, scenario, "cluster leader=n1\nrun until leader\nwrite n1 set x 1 wait\nsnapshot n1 wait\n")
	paths := strings.NewReplacer("SCENARIO", scenario, "TRACE", trace, "SERVERS", filepath.Dir(servers[0]))

	home := t.TempDir()
	t.Chdir(home)
	t.Setenv("XDG_STATE_HOME", filepath.Join(home, "state"))
	t.Setenv("XDG_CACHE_HOME", filepath.Join(home, "cache"))

	seen := map[string]fs.FileMode{}
	for _, line := range []string{
		"run torn-vote --record run.rsc",
		"run SCENARIO --files files",
		"draw run.rsc -o tree.svg -o tree.png",
		"report run.rsc",
		"shrink torn-vote -o short.txt",
		"export run.rsc --to perfetto -o run.pftrace",
		"export run.rsc --to otlp -o run.json",
		"export run.rsc --to parquet -o parquet",
		"export run.rsc --to csv -o csv",
		"export run.rsc --to ndjson -o run.ndjson",
		"export run.rsc --to html -o run.html",
		"export run.rsc --to recording -o copy.rsc",
		"import ndjson run.ndjson -o imported.rsc",
		"import dqlite TRACE -o trace.rsc",
		"merge SERVERS -o merged.rsc",
		"learn --handout figure8 --pictures pictures",
		"explore 1s --seed 1 --jobs 1 --out found",
		"explore --merge found --out all",
	} {
		args := strings.Fields(line)
		for i := range args {
			args[i] = paths.Replace(args[i])
		}
		status, _, errs := command(t, args...)
		now := modesBelow(t, home)
		if status == statusInput || len(now) == len(seen) {
			t.Errorf("%s has written nothing: status %d, %s", line, status, errs)
		}

		for path, mode := range now {
			if _, isOld := seen[path]; !isOld && mode != 0o600 && mode != fs.ModeDir|0o700 {
				t.Errorf("%s gives %s the mode %v", line, path, mode)
			}
		}
		seen = now
	}

	if err := os.Chmod("tree.svg", 0o644); err != nil {
		t.Fatal(err)
	}
	succeeds(t, "draw", "run.rsc", "--view", "logs", "-o", "tree.svg", "--force")
	if mode := modesBelow(t, ".")["tree.svg"]; mode != 0o600 {
		t.Errorf("a picture that replaces a public one has the mode %v", mode)
	}
}
