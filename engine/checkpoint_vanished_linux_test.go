//go:build slow

package engine

import (
	"os"
	"path/filepath"
	"testing"

	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/tier"
)

// A checkpoint without all of its files would give each new process the same accident.
func TestCheckpointThatHasLostFiles(t *testing.T) {
	tier.Slow(t)
	for _, pattern := range []string{".", "n1/snapshots/*", "n2/raft.db"} {
		t.Run(pattern, func(t *testing.T) {
			opt := withCheckpoints(t)
			s, err := Start(enginetest.Cluster(t, "cluster leader=n1"), opt)
			if err != nil {
				t.Fatal(err)
			}
			defer s.Close()
			do(t, s, "run until leader", "write n1 set x 1 wait", "snapshot n1 wait", "crash n2", "advance 60s", "note here")

			all := opt.Checkpoints.list()
			if len(all) == 0 {
				t.Fatal("the run has left no checkpoint")
			}
			newest := all[len(all)-1]
			paths, _ := filepath.Glob(filepath.Join(newest.copy.Dir(), pattern))
			if len(paths) == 0 {
				t.Fatal("the checkpoint has no such file")
			}
			for _, path := range paths {
				os.RemoveAll(path)
			}

			next := goBack(t, s.Timeline().At(newest.at.Events).Later(newest.at.At), opt)
			do(t, next, "crash n1", "advance 1ms", "start all", "advance 1s")
		})
	}
}
