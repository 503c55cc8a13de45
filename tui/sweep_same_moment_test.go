package tui

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"slices"
	"testing"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/runtest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/window"
)

var (
	waySeed   = flag.Int("way-seed", 0, "the first seed of TestEveryWay")
	waySeeds  = flag.Int("way-seeds", 0, "how many runs TestEveryWay reads (default: one for each form of fault)")
	wayRate   = flag.Int("way-rate", 15, "the writes per second in these runs")
	wayWindow = flag.Int("way-window", 1500, "the events in one of their windows")
)

// way leads to the moments of a run.
type way struct {
	name      string
	peer      string // must read the same. It differs in one respect, so a failure names its cause
	inWindows bool
	read      func(*wayReader) readings
}

var ways = []way{
	{"present", "", false, (*wayReader).present},
	{"past", "present", false, (*wayReader).past},
	{"ended", "present", false, (*wayReader).ended},
	{"replayed", "past", false, (*wayReader).replayed},
	{"resumed", "past", false, (*wayReader).resumed},
	{"branch", "past", false, (*wayReader).onBranch},

	{"present-in-windows", "present", true, (*wayReader).present},
	{"past-in-windows", "past", true, (*wayReader).past},
	{"first-read", "replayed", true, (*wayReader).replayed},
	{"second-read", "replayed", true, (*wayReader).replayedAgain},
	{"resumed-in-windows", "resumed", true, (*wayReader).resumed},
	{"branch-in-windows", "branch", true, (*wayReader).onBranch},

	{"commands", "", false, (*wayReader).commands},
	{"commands-at", "commands", false, (*wayReader).commandsAt},
	{"commands-at-in-windows", "commands-at", true, (*wayReader).commandsAt},
	{"commands-first", "commands", true, (*wayReader).commandsFirst},
	{"commands-second", "commands", true, (*wayReader).commands},
}

// The same moment of the same run must read the same, however you reach it. This needs no oracle, and so it cannot find
// what is wrong in every way. sweep_same_moment_allowed_test.go has the exceptions. A later moment must also agree with an earlier
// one: see checkPast.
//
// Each seeded run has five moments. At each, the test compares views 1 to 4, the inspector, the fault menu and the output of commands.
// The full tier has a run for each form of fault in TestMatrix. This reads one run in one way, and prints the run's commands:
//
//	go test ./tui -v -run TestEveryWay/seed-7/second-read
func TestEveryWay(t *testing.T) {
	tier.SlowSweep(t)
	forms := wayForms(t)
	for i := range cmp.Or(*waySeeds, len(forms)) {
		seed := *waySeed + i
		t.Run(fmt.Sprint("seed-", seed), func(t *testing.T) {
			tier.QuickIf(t, i < 4)
			tier.SlowIf(t, i > 0)
			if !tier.OwnProcess(t) {
				return
			}
			t.Chdir(t.TempDir())
			windowtest.Whole(t)

			run := newWayRun(t, seed, forms[seed%len(forms)])
			t.Log(run.cluster)
			compareWays(t, run)
			t.Run("forward", func(t *testing.T) {
				checkPast(t, newWayReader(t, run, false).open(runtest.Replayed, run.file).run().View())
			})
		})
	}
}

// In this run, a snapshot repairs a node's data after the live view has explained a write with it.
func TestRepairedDataReadsTheSame(t *testing.T) {
	tier.FullOnly(t)
	t.Chdir(t.TempDir())
	windowtest.Whole(t)

	const seed = 7054
	forms := wayForms(t)
	compareWays(t, newWayRun(t, seed, forms[seed%len(forms)]))
}

func compareWays(t *testing.T, run wayRun) {
	known := map[string]readings{}
	read := func(t *testing.T, name string) readings {
		if known[name] == nil {
			w := ways[slices.IndexFunc(ways, func(w way) bool { return w.name == name })]
			known[name] = w.read(newWayReader(t, run, w.inWindows))
		}
		return known[name]
	}

	for _, w := range ways {
		if w.peer == "" {
			continue
		}
		t.Run(w.name, func(t *testing.T) {
			expected := read(t, w.peer)
			found := read(t, w.name)
			for _, q := range slices.SortedFunc(maps.Keys(found), func(a, b question) int { return cmp.Compare(a.String(), b.String()) }) {
				if got, want := withoutAllowed(w, q.topic, found[q], expected[q]); got != want {
					t.Errorf("%s differs from %q:%s", q, w.peer, golden.Difference(got, want))
				}
			}
			t.Logf("%d readings", len(found))
		})
	}
}

// wayReader reads a run in one way.
type wayReader struct {
	wayRun
	t         *testing.T
	inWindows bool
}

// newWayReader begins with an empty cache, because an index there would decide the size of the windows.
func newWayReader(t *testing.T, run wayRun, inWindows bool) *wayReader {
	if inWindows {
		windowtest.Tiny(t, *wayWindow)
	} else {
		windowtest.Whole(t)
	}
	return &wayReader{run, t, inWindows}
}

func (r *wayReader) present() readings {
	all := readings{}
	c := r.start(r.t)
	for i, m := range r.moments {
		c.repeat(m)
		all.readScreens(c, i, m)
	}
	r.checkLength(c)
	return all
}

func (r *wayReader) past() readings     { return r.visit(r.played()) }
func (r *wayReader) replayed() readings { return r.visit(r.open(runtest.Replayed, r.file)) }
func (r *wayReader) resumed() readings  { return r.visit(r.open(runtest.Resumed, r.saved())) }

// replayedAgain finds the index that the first read has left in the cache.
func (r *wayReader) replayedAgain() readings {
	openedSource(r.t, runtest.Replayed, r.file)
	c := r.open(runtest.Replayed, r.file)
	if window.RunOf(c.run()).Newest() != nil {
		r.t.Fatal("the second read has found no index")
	}
	return r.visit(c)
}

func (r *wayReader) ended() readings {
	all := readings{}
	for i, m := range r.moments {
		c := r.open(runtest.Replayed, m.file)
		c.command(fmt.Sprint("goto ", m.at))
		all.readScreens(c, i, m)
	}
	return all
}

// onBranch tries something else during the first fault, and takes it back. So the early moments belong to its parent.
func (r *wayReader) onBranch() readings {
	const shared = 2
	c := r.start(r.t)
	c.repeat(r.moments[:shared]...)
	c.command("client stop ; advance 1s")
	c.command("undo")
	c.repeat(r.moments[shared:]...)
	c.command(wayEnd)
	c.shows("branch 2")
	return r.visit(c)
}

func (r *wayReader) commands() readings      { return r.print(commandReader{}) }
func (r *wayReader) commandsFirst() readings { return r.print(commandReader{lacksIndex: true}) }
func (r *wayReader) commandsAt() readings    { return r.print(commandReader{file: r.saved()}) }

// print reads the last two moments. One is during a fault, and the other one is long after it.
func (r *wayReader) print(with commandReader) readings {
	all := readings{}
	for i := len(r.moments) - 2; i < len(r.moments); i++ {
		all.readCommands(r.t, with, i, r.moments[i])
	}
	return all
}

func (r *wayReader) visit(c *cockpit) readings {
	r.checkLength(c)
	all := readings{}
	for i, m := range r.moments {
		c.command(fmt.Sprint("goto ", m.at))
		all.readScreens(c, i, m)
	}
	return all
}

func (r *wayReader) checkLength(c *cockpit) {
	if isLong := window.RunOf(c.run()).Long(); isLong != r.inWindows {
		r.t.Fatalf("the run is long: %t", isLong)
	}
}

func (r *wayReader) open(kind runtest.Kind, file string) *cockpit {
	return newCockpit(r.t, openedSource(r.t, kind, file), wayWidth, wayHeight)
}

// played returns a live cluster at the end of the run.
func (r *wayReader) played() *cockpit {
	c := r.start(r.t)
	c.repeat(r.moments...)
	c.command(wayEnd)
	return c
}

// saved returns a recording of the whole run. In windows, it has an index of its own.
func (r *wayReader) saved() string {
	if !r.inWindows {
		return r.file
	}
	return r.played().record()
}

func (c *cockpit) repeat(moments ...wayMoment) {
	for _, m := range moments {
		for _, line := range m.lines {
			c.command(line)
			c.closeDialogs()
		}
	}
}
