package explore

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/sidejobs/explore/random"
	"raftscope/internal/sidejobs/explore/shrink"
	"raftscope/replay/rules"
)

// Most tests run in virtual time, with a model of packages random and shrink. So they can try many
// orders in which workers finish.

const (
	modelSeed   = 10 * time.Minute
	modelTrials = 5
)

var (
	newClass   = knownbugs.ViolationClass{Rule: "log-matching", Place: "raft.go, appendEntries"}
	knownClass = knownbugs.ViolationClass{Rule: "election-safety", Findings: []string{"torn-vote"}}
	mixedClass = knownbugs.ViolationClass{Rule: "durable-log", Findings: []string{"torn-vote", "wrong-commit"}}
	deathClass = knownbugs.ViolationClass{Rule: knownbugs.ProcessRule}
)

// model returns tools whose results depend only on the seed, but which take a random time.
func model() searchTools {
	return searchTools{
		seedLength: modelSeed,
		run: trials(func(seed uint64, number int) (classes []knownbugs.ViolationClass, commands int) {
			rnd := rand.New(rand.NewPCG(seed, uint64(number)))
			for _, c := range []knownbugs.ViolationClass{newClass, knownClass, mixedClass} {
				if rnd.IntN(8) == 0 {
					classes = append(classes, c)
				}
			}
			return classes, 10 + rnd.IntN(50)
		}),
		shrink: func(ctx context.Context, text string, class knownbugs.ViolationClass, opt shrink.Options) (shrink.Result, error) {
			n := strings.Count(text, "step\n")
			opt.Progress(shrink.Intermediate{Scenario: "# shorter\n" + scenarioOf(n-1), Commands: n - 1})
			d := knownbugs.Diagnosis{Class: class, Violation: rules.Violation{Sentence: "short"}}
			if err := sleep(ctx, rand.N(time.Minute)); err != nil {
				return shrink.Result{}, err
			}
			return shrink.Result{Scenario: "# short\n" + scenarioOf(n/2), Diagnosis: d, Before: n, After: n / 2}, nil
		},
	}
}

// trials returns a model of random.Run, in which each trial shows what found says.
func trials(found func(seed uint64, number int) (classes []knownbugs.ViolationClass, commands int)) func(context.Context, uint64, time.Duration, random.Options, func(random.Trial)) error {
	return func(ctx context.Context, seed uint64, length time.Duration, _ random.Options, each func(random.Trial)) error {
		for number := 1; length > 0; number++ {
			if err := sleep(ctx, rand.N(4*time.Second)); err != nil {
				return err
			}
			t := random.Trial{Number: number, Virtual: modelSeed / modelTrials, Events: int(seed) + number, Coverage: cell(int(seed)*modelTrials + number)}
			classes, commands := found(seed, number)
			for _, c := range classes {
				t.Found = append(t.Found, knownbugs.Diagnosis{Class: c, Violation: rules.Violation{Sentence: "long"}})
				t.Scenario = scenarioOf(commands)
			}
			each(t)
			length -= t.Virtual
		}
		return nil
	}
}

func unshrinkable(context.Context, string, knownbugs.ViolationClass, shrink.Options) (shrink.Result, error) {
	return shrink.Result{}, shrink.ErrNotBroken
}

func sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return ctx.Err()
}

func scenarioOf(commands int) string { return strings.Repeat("step\n", commands) }

// cell returns a coverage with one cell.
func cell(n int) (c random.Coverage) {
	empty, _ := c.MarshalText()
	bitmap, _ := base64.StdEncoding.AppendDecode(nil, empty)
	bitmap[4*n%len(bitmap)] = 1
	if err := c.UnmarshalText(base64.StdEncoding.AppendEncode(nil, bitmap)); err != nil {
		panic(err)
	}
	return c
}

func modelIdentity(spec Spec) searchIdentity {
	return searchIdentity{Spec: spec, Versions: map[string]string{"raftscope": "v1.0.0"}}
}

// seeds returns the options of a search with n seeds in a new folder.
func seeds(t testing.TB, n, jobs int) Options {
	return Options{Dir: t.TempDir(), Spec: Spec{Seed: 7}, Length: time.Duration(n) * modelSeed, Jobs: jobs}
}

// try runs a search for at most some virtual time.
func try(t testing.TB, opt Options, with searchTools, limit time.Duration) (Summary, error) {
	t.Helper()
	s, err := open(opt, modelIdentity(opt.Spec), with)
	if err != nil {
		return Summary{}, err
	}
	defer s.Close()
	ctx, cancel := context.WithTimeout(t.Context(), limit)
	defer cancel()
	err = s.Run(ctx)
	return s.Summary(), err
}

// finish runs a search to its end.
func finish(t testing.TB, opt Options, with searchTools) Summary {
	t.Helper()
	sum, err := try(t, opt, with, 1000*time.Hour)
	if err != nil {
		t.Fatal(err)
	}
	return sum
}

// everything returns a summary with the texts of its scenarios, and without its folder.
func everything(t testing.TB, sum Summary) string {
	t.Helper()
	data, err := json.MarshalIndent(sum, "", " ")
	if err != nil {
		t.Fatal(err)
	}
	text := strings.ReplaceAll(string(data), sum.Dir, "DIR")
	for _, b := range append(sum.New, sum.Known...) {
		scenario, err := os.ReadFile(b.File)
		if err != nil || !strings.HasPrefix(string(scenario), "#") || strings.Count(string(scenario), "step\n") != b.Commands {
			t.Errorf("%s has %d bytes, expected %d commands; %v", b.File, len(scenario), b.Commands, err)
		}
	}
	return text
}

// set returns the part of a summary that does not depend on shards.
func set(sum Summary) string {
	text := fmt.Sprintln(sum.Virtual, sum.Seeds, sum.Clusters, sum.Events, sum.Covered, sum.Missing)
	for _, b := range append(sum.New, sum.Known...) {
		text += fmt.Sprintf("%s %d %d", b.Name, b.Count, b.Seed)
		for _, c := range b.Classes {
			text += fmt.Sprintf("; %s %d %d", c.ViolationClass, c.Count, c.Seed)
		}
		text += "\n"
	}
	return text
}

// files returns the paths of all files in a folder.
func files(dir string) (all []string) {
	fs.WalkDir(os.DirFS(dir), ".", func(path string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			all = append(all, path)
		}
		return err
	})
	return all
}

func write(t testing.TB, dir, name, text string) {
	t.Helper()
	if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

func wantError(t testing.TB, err error, text string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), text) {
		t.Errorf("got the error %v, expected %q", err, text)
	}
}
