package latency_test

import (
	"testing"

	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/scenariotest"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// addsUp checks that the path of each write has no gaps or overlaps, and returns the paths.
func addsUp(t *testing.T, v replay.View) (paths [][]latency.Stretch) {
	t.Helper()
	for _, exec := range v.ByKind(catalog.Exec) {
		path, at := latency.Path(v, exec), exec.Born()
		for _, s := range path {
			if s.From != at || s.Took < 0 {
				t.Fatalf("%s: %s begins at %v and takes %v, the one before ends at %v", exec.Name(), s.Name(), s.From, s.Took, at)
			}
			at += s.Took
		}
		if _, took := v.Of(exec).Motion(); at-exec.Born() != took {
			t.Fatalf("%s took %v, its path %v", exec.Name(), took, at-exec.Born())
		}
		paths = append(paths, path)
	}
	return paths
}

func TestPathsAddUp(t *testing.T) {
	for _, name := range []string{"background", "clients", "lost-write"} {
		tl := scenariotest.Run(t, name)
		for i := range 8 {
			addsUp(t, tl.At(tl.Events()*(i+1)/8))
		}
	}
}
