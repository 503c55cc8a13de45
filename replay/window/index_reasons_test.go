//go:build slow

package window

import (
	"path/filepath"
	"reflect"
	"slices"
	"testing"

	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// openTwice checks the end of a recording after its index was built, and again after that was read from the cache.
func openTwice(t *testing.T, path string, size int, check func(end replay.View)) {
	t.Helper()
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	for _, wantIndex := range []bool{false, true} {
		r, err := Open(filepath.Join(repo.Root, path), Options{Size: size})
		if err != nil {
			t.Fatal(err)
		}
		if err := r.Read(t.Context()); err != nil {
			t.Fatal(err)
		}
		if r.Indexed() != wantIndex {
			t.Errorf("%s: indexed: got %t, want %t", path, r.Indexed(), wantIndex)
		}

		end, err := r.Run().End(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		check(end)
		r.Close()
	}
}

func TestReasonsSurviveTheIndex(t *testing.T) {
	tier.OneShard(t)
	want := rules.Reason{
		Cause:      catalog.ForbiddenMove,
		Move:       catalog.Move{From: catalog.Applied, To: catalog.Truncated},
		Entry:      catalog.Position{Term: 2, Index: 4},
		SpelledOut: "was truncated after it was applied",
	}
	openTwice(t, "testdata/released/b9ca0549/recordings/wrong-commit.rsc", 200, func(end replay.View) {
		var got []rules.Reason
		for _, broken := range end.BrokenRules() {
			got = append(got, broken.Reason)
		}
		isWanted := func(r rules.Reason) bool { return reflect.DeepEqual(r, want) }
		if !slices.ContainsFunc(got, isWanted) || got[0].Entry.Index == 0 {
			t.Errorf("got %+v, want an entry first, and later %+v", got, want)
		}
	})
}

// Their own indexes lack the reasons.
func TestReleasedIndexesAreRebuilt(t *testing.T) {
	tier.OneShard(t)
	for _, release := range []string{"eb760cf2", "173a02dd"} {
		openTwice(t, "testdata/released/"+release+"/recordings/windows.rsc", 3000, func(end replay.View) {
			if end.Events() == 0 || end.Missing() > 0 {
				t.Errorf("%s: got %d events, and %d are missing", release, end.Events(), end.Missing())
			}
		})
	}
}
