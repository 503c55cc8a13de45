package explore

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"raftscope/engine"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/sidejobs/explore/random"
	"raftscope/internal/sidejobs/explore/searchstate"
	"raftscope/internal/sidejobs/explore/shrink"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
)

func TestJobsMakeNoDifference(t *testing.T) {
	tier.Slow(t)
	synctest.Test(t, func(t *testing.T) {
		one := finish(t, seeds(t, 12, 1), model())
		want := everything(t, one)
		golden.Same(t, "testdata/summary.golden", set(one)+strings.Join(files(one.Dir), "\n")+"\n")
		for _, jobs := range []int{2, 3, 5, 12, 40} {
			if got := everything(t, finish(t, seeds(t, 12, jobs), model())); got != want {
				t.Errorf("%d jobs: %s", jobs, golden.Difference(got, want))
			}
		}
	})
}

func TestInterruptionsMakeNoDifference(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		want := everything(t, finish(t, seeds(t, 12, 1), model()))
		opt := seeds(t, 12, 3)
		for limit := time.Second; ; limit += 5 * time.Second {
			sum, err := try(t, opt, model(), limit)
			got := everything(t, sum)
			if errors.Is(err, context.DeadlineExceeded) {
				continue
			}
			if err != nil || got != want || limit < 10*time.Second {
				t.Errorf("after %s: %v, %s", limit, err, golden.Difference(got, want))
			}
			return
		}
	})
}

// A killed process leaves the folder as it is at that moment. So do copies.
func TestKillsMakeNoDifference(t *testing.T) {
	tier.Slow(t)
	synctest.Test(t, func(t *testing.T) {
		opt := seeds(t, 12, 3)
		ended := make(chan Summary, 1)
		go func() {
			sum, _ := try(t, opt, model(), time.Hour)
			ended <- sum
		}()
		var copies []Options
		for range 5 {
			synctest.Sleep(11 * time.Second)
			killed := seeds(t, 12, 2)
			if err := os.CopyFS(killed.Dir, os.DirFS(opt.Dir)); err != nil {
				t.Fatal(err)
			}
			write(t, killed.Dir, ".raftscope-save-0123", "half of a")
			copies = append(copies, killed)
		}
		want := everything(t, <-ended)
		for i, killed := range copies {
			if got := everything(t, finish(t, killed, model())); got != want || slices.Contains(files(killed.Dir), ".raftscope-save-0123") {
				t.Errorf("kill %d: %s\n%q", i, golden.Difference(got, want), files(killed.Dir))
			}
		}
	})
}

func TestLongerSearchExtends(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		want := everything(t, finish(t, seeds(t, 8, 1), model()))
		opt, with := seeds(t, 8, 2), model()
		var runs atomic.Int64
		run := with.run
		with.run = func(ctx context.Context, seed uint64, length time.Duration, opt random.Options, each func(random.Trial)) error {
			runs.Add(1)
			return run(ctx, seed, length, opt, each)
		}
		var sum Summary
		for _, opt.Length = range []time.Duration{3 * time.Minute, 25 * time.Minute, 80 * time.Minute, 80 * time.Minute} {
			sum = finish(t, opt, with)
		}
		if got := everything(t, sum); got != want || runs.Load() != 9 { // only the short seed ran twice
			t.Errorf("%d runs; %s", runs.Load(), golden.Difference(got, want))
		}
	})
}

// The state and the folder must not grow with the number of seeds.
func TestEndlessSearchIsBounded(t *testing.T) {
	tier.FullOnly(t)
	synctest.Test(t, func(t *testing.T) {
		opt := seeds(t, 0, 100)
		sum, err := try(t, opt, model(), 100*time.Second)
		st, _ := readState(opt.Dir)
		if !errors.Is(err, context.DeadlineExceeded) || len(sum.Missing) > 0 {
			t.Fatalf("%v, %v", err, sum.Missing)
		}
		if n := len(files(opt.Dir)); n > 2+3*(1+2*specimensMax) || len(st.Growth) > searchstate.GrowthMax || len(st.Growth) < searchstate.GrowthMax/2 {
			t.Errorf("%d files, %d points", n, len(st.Growth))
		}
	})
}

// A new class is shrunk before the next trial, and its file follows the shrinking.
func TestNewIsShrunkAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		opt, with := seeds(t, 2, 1), model()
		opt.SkipKnown = true
		with.run = trials(func(uint64, int) ([]knownbugs.ViolationClass, int) {
			return []knownbugs.ViolationClass{knownClass, newClass}, 20
		})
		var s *Search
		var seen []string
		inner := with.shrink
		with.shrink = func(ctx context.Context, text string, class knownbugs.ViolationClass, o shrink.Options) (shrink.Result, error) {
			result, err := inner(ctx, text, class, o)
			p := s.Progress()
			f := p.Found[0]
			saved, _ := os.ReadFile(f.File)
			seen = append(seen, fmt.Sprint(p.Clusters, p.Workers, " ", f.Stage, " ", f.Commands, strings.Count(f.Scenario, "step\n"), strings.Count(string(saved), "step\n")))
			return result, err
		}
		s, err := open(opt, modelIdentity(opt.Spec), with)
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		if err := s.Run(t.Context()); err != nil {
			t.Fatal(err)
		}
		if want := []string{"1 [2] running 19 19 19"}; !slices.Equal(seen, want) {
			t.Errorf("shrank %q, expected %q", seen, want)
		}
		if sum := s.Summary(); sum.New[0].Stage != searchstate.Shrunk || sum.New[0].Count != 10 || sum.Known[0].Stage != searchstate.Skipped {
			t.Errorf("%+v", sum)
		}
	})
}

func TestStopKeepsWhatIsShrunk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		opt, with := seeds(t, 1, 1), model()
		with.run = trials(func(uint64, int) ([]knownbugs.ViolationClass, int) { return []knownbugs.ViolationClass{newClass}, 12 })
		slow := with
		slow.shrink = func(ctx context.Context, _ string, _ knownbugs.ViolationClass, _ shrink.Options) (shrink.Result, error) {
			<-ctx.Done()
			return shrink.Result{Scenario: "# so far\n" + scenarioOf(8), After: 8}, ctx.Err()
		}
		stopped, _ := try(t, opt, slow, time.Minute)
		everything(t, stopped)
		a, b := stopped.New[0], finish(t, opt, with).New[0]
		if got := fmt.Sprintln(a.Stage, a.Original, a.Commands, b.Stage, b.Original, b.Commands); got != "waiting 12 8 shrunk 12 4\n" {
			t.Errorf("got %s", got)
		}
	})
}

// A later and longer scenario wins if it gets to the damage. Even unshrunk, its file says what it shows.
func TestFileShowsTheDamage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		opt, with := seeds(t, 5, 1), model()
		opt.SkipKnown = true
		with.run = trials(func(seed uint64, _ int) ([]knownbugs.ViolationClass, int) {
			class := knownbugs.ViolationClass{Rule: "cached-last-entry", Findings: []string{"leader-overwrites"}}
			if seed == 11 {
				class.Rule = "leader-append-only"
			}
			return []knownbugs.ViolationClass{class}, int(seed)
		})
		text, _ := os.ReadFile(finish(t, opt, with).Known[0].File)
		for _, want := range []string{"# The invariant leader-append-only is broken: long.", "raftscope bug leader-overwrites", "raftscope shrink FILE"} {
			if !strings.Contains(string(text), want) {
				t.Errorf("%q is not in\n%s", want, text)
			}
		}
	})
}

func TestWhichKnownScenariosAreShrunk(t *testing.T) {
	for _, tt := range []struct {
		name     string
		commands []int // of the seeds' first trials; each later trial has one less
		mixed    int   // so many seeds show only the mixed class
		want     string
	}{
		{"only the first seed's shortest", []int{50, 20, 10, 10}, 0, "[46] 23"},
		{"alone is better than short", []int{10, 10, 28, 10}, 2, "[24] 12"},
	} {
		synctest.Test(t, func(t *testing.T) {
			opt, with := seeds(t, 4, 1), model()
			with.run = trials(func(seed uint64, number int) ([]knownbugs.ViolationClass, int) {
				class := knownClass
				if int(seed-7) < tt.mixed {
					class = mixedClass
				}
				return []knownbugs.ViolationClass{class}, tt.commands[seed-7] - number + 1
			})
			var shrunk []int
			inner := with.shrink
			with.shrink = func(ctx context.Context, text string, class knownbugs.ViolationClass, o shrink.Options) (shrink.Result, error) {
				if class.Equal(knownClass) {
					shrunk = append(shrunk, strings.Count(text, "\n"))
				}
				return inner(ctx, text, class, o)
			}
			best := finish(t, opt, with).Known[0]
			if got := fmt.Sprint(shrunk, best.Commands); got != tt.want {
				t.Errorf("%s: got %s, expected %s", tt.name, got, tt.want)
			}
		})
	}
}

func TestOnlyNewBugsAreShrunkInFull(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		with := model()
		inner := with.shrink
		with.shrink = func(ctx context.Context, text string, class knownbugs.ViolationClass, o shrink.Options) (shrink.Result, error) {
			if full := o.Budget == 0; full != class.New() {
				t.Errorf("%s got the budget %d", class, o.Budget)
			}
			return inner(ctx, text, class, o)
		}
		merged := merge(t, finish(t, seeds(t, 12, 2), with).Dir) // so the mark must survive explore.json
		if len(merged.New) == 0 || len(merged.Known) == 0 {
			t.Fatalf("%+v", merged)
		}

		for _, b := range append(merged.New, merged.Known...) {
			text, _ := os.ReadFile(b.File)
			known := !b.Classes[0].New()
			marked := strings.HasPrefix(string(text), "# short\n#\n# This scenario is only partly shrunk.")
			if b.Stage != searchstate.Shrunk || b.Partly != known || marked != known {
				t.Errorf("%+v has the file\n%s", b, text)
			}
		}
	})
}

func TestKnownDoesNotStarveTheSearch(t *testing.T) {
	tier.Slow(t)
	synctest.Test(t, func(t *testing.T) {
		with := model()
		with.run = trials(func(seed uint64, number int) ([]knownbugs.ViolationClass, int) {
			return []knownbugs.ViolationClass{{Rule: "r", Findings: []string{fmt.Sprint("finding", seed, "-", number)}}}, 10
		})
		// A seed takes 10 s, and leaves 150 s of shrinking.
		if sum, _ := try(t, seeds(t, 0, 1), with, 5*time.Minute); sum.Seeds < 7 || sum.Seeds > 24 {
			t.Errorf("explored %d seeds, expected about 15", sum.Seeds)
		}
	})
}

func TestScenarioThatDoesNotShowItAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		with := model()
		with.shrink = unshrinkable
		sum := finish(t, seeds(t, 12, 2), with)
		if everything(t, sum); sum.New[0].Stage != searchstate.Failed || sum.New[0].Commands != sum.New[0].Original {
			t.Errorf("%+v", sum.New)
		}
	})
}

func TestKilledShrinkingIsRepeated(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		with, calls := model(), 0
		with.shrink = func(ctx context.Context, text string, class knownbugs.ViolationClass, o shrink.Options) (shrink.Result, error) {
			if calls++; calls%2 == 1 {
				return shrink.Result{}, engine.ErrDied
			}
			return model().shrink(ctx, text, class, o)
		}
		if got, want := everything(t, finish(t, seeds(t, 4, 1), with)), everything(t, finish(t, seeds(t, 4, 1), model())); got != want {
			t.Error(golden.Difference(got, want))
		}
	})
}

func TestPanicIsAnError(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		with := model()
		with.shrink = func(context.Context, string, knownbugs.ViolationClass, shrink.Options) (shrink.Result, error) {
			panic("oops")
		}
		_, err := try(t, seeds(t, 12, 3), with, time.Hour)
		wantError(t, err, "bug in raftscope: panic: oops")
	})
}

func TestDeathsAreRepeated(t *testing.T) {
	for _, tt := range []struct {
		name string
		dies func(pass, trial int) bool
		want string
	}{
		{"once", func(pass, trial int) bool { return pass == 1 && trial == 3 }, "5 clusters, 0 new, <nil>"},
		{"in other trials", func(pass, trial int) bool { return pass < 4 && trial == 4-pass }, "5 clusters, 0 new, <nil>"},
		{"in every pass", func(_, trial int) bool { return trial == 2 || trial == 4 }, "5 clusters, 1 new, <nil>"},
		{"all the time", func(pass, trial int) bool { return trial == 1+(pass-1)%modelTrials }, "0 clusters, 0 new, seed 7: clusters died"},
	} {
		synctest.Test(t, func(t *testing.T) {
			with, pass := model(), 0
			with.run = trials(func(_ uint64, number int) ([]knownbugs.ViolationClass, int) {
				if number == 1 {
					pass++
				}
				if tt.dies(pass, number) {
					return []knownbugs.ViolationClass{deathClass}, 4
				}
				return nil, 0
			})
			sum, err := try(t, seeds(t, 1, 1), with, time.Hour)
			if got := fmt.Sprintf("%d clusters, %d new, %v", sum.Clusters, len(sum.New), err); !strings.HasPrefix(got, tt.want) {
				t.Errorf("%s: got %s, expected %s", tt.name, got, tt.want)
			}
		})
	}
}

// Trouble of this computer ends the search. It is no finding, and the search can continue afterwards.
func TestTroubleOfTheHost(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		want := everything(t, finish(t, seeds(t, 12, 1), model()))
		opt, running, shrinking := seeds(t, 12, 3), model(), model()
		running.run = func(context.Context, uint64, time.Duration, random.Options, func(random.Trial)) error {
			return engine.ErrHost
		}
		shrinking.shrink = func(context.Context, string, knownbugs.ViolationClass, shrink.Options) (shrink.Result, error) {
			return shrink.Result{}, engine.ErrHost
		}
		for _, with := range []searchTools{running, shrinking} {
			if _, err := try(t, opt, with, time.Hour); !errors.Is(err, engine.ErrHost) {
				t.Errorf("got %v", err)
			}
		}
		blocked := filepath.Join(opt.Dir, "known", "wrong-commit.txt")
		if err := errors.Join(os.RemoveAll(blocked), os.MkdirAll(blocked, 0o700)); err != nil {
			t.Fatal(err)
		}
		_, err := try(t, opt, model(), time.Hour)
		wantError(t, err, "write "+blocked)
		os.Remove(blocked)
		if got := everything(t, finish(t, opt, model())); got != want {
			t.Error(golden.Difference(got, want))
		}
	})
}

func TestFolderIsRefused(t *testing.T) {
	opt := seeds(t, 2, 1)
	first, err := open(opt, modelIdentity(opt.Spec), model())
	if err != nil {
		t.Fatal(err)
	}
	_, err = open(opt, modelIdentity(opt.Spec), model())
	wantError(t, err, "is in use by another raftscope explore")
	first.Close()
	for want, change := range map[string]func(*Options, *searchIdentity){
		`with "--seed 7", not "--seed 8"`:              func(_ *Options, id *searchIdentity) { id.Seed = 8 },
		`with "--seed 7", not "--seed 7 --faults net"`: func(_ *Options, id *searchIdentity) { id.Faults = []string{"net"} },
		`with "--seed 7", not "--seed 7 --nodes=5"`:    func(_ *Options, id *searchIdentity) { id.Cluster = map[string]string{"nodes": "5"} },
		"with other files for --from":                  func(_ *Options, id *searchIdentity) { id.Files = "0123" },
		"with raftscope v1.0.0, not v1.1.0":            func(_ *Options, id *searchIdentity) { id.Versions["raftscope"] = "v1.1.0" },
		"with raft (unknown), not v1.7.0":              func(_ *Options, id *searchIdentity) { id.Versions["raft"] = "v1.7.0" },
		"with all shards, not --shard 1/2":             func(o *Options, _ *searchIdentity) { o.Shard = Shard{1, 2} },
		"has other files, like notes.txt": func(o *Options, _ *searchIdentity) {
			o.Dir = t.TempDir()
			write(t, o.Dir, "notes.txt", "")
		},
	} {
		opt, id := opt, modelIdentity(opt.Spec)
		change(&opt, &id)
		before := files(opt.Dir)
		_, err := open(opt, id, model())
		if wantError(t, err, want); !slices.Equal(files(opt.Dir), before) {
			t.Errorf("%s: left %q", want, files(opt.Dir))
		}
	}
}

// The contents of the files for --from count, and not where they are.
func TestDigest(t *testing.T) {
	var digests []string
	for _, text := range []string{"a", "a", "b"} {
		dir := t.TempDir()
		write(t, dir, "raft.db", text)
		d, err := digest(dir)
		if err != nil {
			t.Fatal(err)
		}
		digests = append(digests, d)
	}
	if digests[0] != digests[1] || digests[0] == digests[2] {
		t.Error(digests)
	}
}

func TestNames(t *testing.T) {
	for want, class := range map[string]knownbugs.ViolationClass{
		"new-log-matching-in-raft-appendEntries": newClass,
		"new-process":                            deathClass,
		"new-r-in-raft-Raft-run-":                {Rule: "r", Place: "../raft.go, (*Raft).run"},
	} {
		if got := namesOf(class)[0]; !strings.HasPrefix(got, want) || !validName.MatchString(got) || strings.HasSuffix(want, "-") != (got != want) {
			t.Errorf("%s is called %s, expected %s", class, got, want)
		}
	}
}
