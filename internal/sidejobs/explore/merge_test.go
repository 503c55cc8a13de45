package explore

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
)

// split runs all shards of a search with 12 seeds.
func split(t *testing.T, shards int) (dirs []string, sums []Summary) {
	for i := range shards {
		opt := seeds(t, 12, 2)
		opt.Shard = Shard{i, shards}
		dirs, sums = append(dirs, opt.Dir), append(sums, finish(t, opt, model()))
	}
	return dirs, sums
}

func merge(t *testing.T, dirs ...string) Summary {
	t.Helper()
	sum, err := Merge(t.TempDir(), dirs...)
	if err != nil {
		t.Fatal(err)
	}
	return sum
}

func TestAnySplitGivesTheSameSet(t *testing.T) {
	tier.Slow(t)
	synctest.Test(t, func(t *testing.T) {
		whole := finish(t, seeds(t, 12, 1), model())
		for _, shards := range []int{2, 5, 13} {
			dirs, sums := split(t, shards)
			merged := merge(t, dirs...)
			if set(merged) != set(whole) {
				t.Errorf("%d shards: %s", shards, golden.Difference(set(merged), set(whole)))
			}
			for _, sum := range sums {
				if len(sum.New) > 0 && sum.New[0].Commands < merged.New[0].Commands {
					t.Errorf("shard %s has a shorter scenario", sum.Shard)
				}
			}
			slices.Reverse(dirs)
			if got, want := everything(t, merge(t, dirs...)), everything(t, merged); got != want {
				t.Errorf("in another order: %s", golden.Difference(got, want))
			}
		}
	})
}

func TestOverlapsCountOnce(t *testing.T) {
	tier.Slow(t)
	synctest.Test(t, func(t *testing.T) {
		whole := finish(t, seeds(t, 12, 1), model())
		halves, _ := split(t, 2)
		thirds, _ := split(t, 3)
		short := seeds(t, 5, 1)
		short.Shard = Shard{0, 2}
		finish(t, short, model())
		for name, dirs := range map[string][]string{
			"twice":             {halves[0], halves[1], halves[0]},
			"a shorter search":  {short.Dir, halves[0], short.Dir, halves[1]},
			"an earlier merge":  {merge(t, thirds[0], thirds[1]).Dir, thirds[1], thirds[2]},
			"the whole":         {thirds[1], whole.Dir},
			"another split too": {thirds[1], halves[0], halves[1]},
		} {
			if got := set(merge(t, dirs...)); got != set(whole) {
				t.Errorf("%s: %s", name, golden.Difference(got, set(whole)))
			}
		}
		if sum, err := Merge(merge(t, halves[0]).Dir, halves[1]); err != nil || set(sum) != set(whole) {
			t.Errorf("into an earlier merge: %v, %s", err, golden.Difference(set(sum), set(whole)))
		}
		_, err := Merge(t.TempDir(), halves[0], thirds[1])
		wantError(t, err, "splits into 2 and into 3 shards, and neither has all seeds of the other")
	})
}

func TestMissingShardsCanBeMadeUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		thirds, _ := split(t, 3)
		short := seeds(t, 3, 1)
		short.Shard = Shard{2, 3}
		finish(t, short, model())
		merged := merge(t, thirds[0], short.Dir)
		if got, want := fmt.Sprint(merged.Missing), "[{1/3 8 4} {2/3 12 3}]"; got != want {
			t.Errorf("missing %s, expected %s", got, want)
		}
		opt, ok, err := Saved(merged.Dir)
		if !ok {
			t.Fatal(err)
		}
		if got, want := set(finish(t, opt, model())), set(finish(t, seeds(t, 12, 1), model())); got != want {
			t.Error(golden.Difference(got, want))
		}
	})
}

func TestMergeRefuses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		good := finish(t, seeds(t, 12, 1), model()).Dir
		otherSeed, short := seeds(t, 1, 1), seeds(t, 1, 1)
		otherSeed.Spec.Seed, short.Length = 8, time.Minute
		damaged := func(change func(path string)) string {
			dir := t.TempDir()
			os.CopyFS(dir, os.DirFS(good))
			texts, _ := filepath.Glob(filepath.Join(dir, workFolder, "new-*.short"))
			change(texts[0])
			return dir
		}
		for want, dir := range map[string]string{
			`it has a search with "--seed 8", not "--seed 7"`: finish(t, otherSeed, model()).Dir,
			"it has a search with seeds of 1m, not 10m":       finish(t, short, model()).Dir,
			"expected a directory from raftscope explore":     t.TempDir(),
			"control character U+001B":                        damaged(func(path string) { write(t, "", path, "# \x1b[2J\n") }),
			".short: ":                                        damaged(func(path string) { os.Remove(path) }),
		} {
			out := filepath.Join(t.TempDir(), "out")
			_, err := Merge(out, good, dir)
			wantError(t, err, want)
			if _, err := os.Stat(out); err == nil {
				t.Errorf("%s: it left a folder", want)
			}
		}
	})
}

// A link in a folder from outside must not lead to other files.
func TestLinksAreRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, pattern := range []string{stateFile, lockFile, knownFolder, workFolder, workFolder + "/*.short"} {
			opt := seeds(t, 4, 1)
			finish(t, opt, model())
			paths, _ := filepath.Glob(filepath.Join(opt.Dir, pattern))
			target := filepath.Join(t.TempDir(), "target")
			if err := os.Rename(paths[0], target); err != nil {
				t.Fatal(err)
			}
			if err := os.Symlink(target, paths[0]); err != nil {
				t.Skip(err) // Windows needs a privilege
			}
			_, err := try(t, opt, model(), time.Hour)
			wantError(t, err, paths[0]+" is a symbolic link")
			if pattern != lockFile && pattern != knownFolder { // Merge does not read those
				_, err = Merge(t.TempDir(), opt.Dir)
				wantError(t, err, paths[0]+" is a symbolic link")
			}
		}
	})
}
