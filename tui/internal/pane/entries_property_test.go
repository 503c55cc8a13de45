package pane_test

import (
	"fmt"
	"iter"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/cluster"
	"raftscope/tui/internal/pane/figure"
	"raftscope/tui/internal/pane/logs"
	"raftscope/tui/internal/theme"
)

// widths have both sides of each width at which the columns change.
var widths = []int{80, 90, 99, 100, 101, 120, 159, 160, 200}

// steps yields the scene at each visible instant of a run, from an event on.
func steps(t *testing.T, tl *replay.Timeline, from int) iter.Seq[*pane.Scene] {
	return func(yield func(*pane.Scene) bool) {
		for at, ok := tl.NextVisible(from, 1); ok; at, ok = tl.NextVisible(at, 1) {
			s := sceneAt(t, tl, "")
			s.View = tl.At(at)
			if !yield(s) {
				return
			}
		}
	}
}

// commandAt returns the position of the first command that begins with a text.
func commandAt(t *testing.T, tl *replay.Timeline, text string) int {
	t.Helper()
	for _, at := range tl.View().Commands() {
		if strings.HasPrefix(tl.Event(int(at)).Text, text) {
			return int(at)
		}
	}
	t.Fatalf("no command %q", text)
	return 0
}

func oneLine(g *grid.Grid) string { return strings.Join(strings.Fields(g.Plain()), " ") }

// lastingFaults has each fault that lasts, the words for it, and a line that ends it. n1 leads.
var lastingFaults = []struct{ line, words, end string }{
	{"cut n2 | n3", "cut off from n3", "heal"},
	{"cut n4 > n3", "cannot reach n3", "heal"},
	{"bandwidth n1 > n2 1Mbit", "1Mbit to n2", ""},
	{"hold snapshot n2", "will hold snapshot", "clear all"},
	{"hold vote-rpc all>n5", "will hold vote request from all", "clear all"},
	{"fail truncate n3", "truncation will fail", "clear all"},
	{"drop heartbeat n1>n4 p=0.1", "drops heartbeat to n4", "clear all"},
	{"delay message n3>all by=1ms ; delay message all>n3 by=1ms", "slow network", "clear all"},
	{"delay disk all by=1ms", "slow disk", "clear all"},
	{"delay fsm n2 by=1ms", "slow FSM", "clear all"},
	{"duplicate append-rpc n1>n2", "duplicates AppendEntries to n2", "clear all"},
	{"reorder prevote-rpc n2>n1", "reorders pre-vote to n1", "clear all"},
	{"corrupt fsm n4 skip=100", "corrupts FSM", "clear all"},
	{"crash snapshot n4 before", "will crash at snapshot", "clear all"},
	{"freeze n5", "frozen", "thaw n5"},
	{"disk n5 full", "disk full", "disk n5 heal"},
	{"disk n5 unreadable 1", "cannot read 1", "disk n5 heal"},
	{"timeouts n2 x2", "timeouts x2", "timeouts n2 x1"},
}

const ledByN1 = "cluster nodes=5 seed=3\nrun until leader\nrun until idle\ntransfer n1 wait\nrun until commit all >= 3\nrun until idle\n"

// A new fault needs a row in lastingFaults. A node that is down shows that as its role, and truncate runs other faults.
// A timeout lasts only an instant, and leaves a candidate.
func TestEveryFaultVerbIsTried(t *testing.T) {
	for _, v := range grammar.Verbs() {
		tried := v.Name == "stop" || v.Name == "truncate" || v.Name == "timeout"
		for _, f := range lastingFaults {
			tried = tried || strings.HasPrefix(f.line, v.Name+" ")
		}
		if v.Class == grammar.FaultClass && !tried {
			t.Errorf("no test looks for %s on the screen", v.Name)
		}
	}
}

// All faults are visible together, at each step and width. Then each one is gone with its end.
func TestActiveFaultsAreVisible(t *testing.T) {
	tier.Slow(t)
	const together = 6
	for first := 0; first < len(lastingFaults); first += together {
		faults := lastingFaults[first:min(first+together, len(lastingFaults))]
		text := ledByN1
		var ends []string
		for _, f := range faults {
			text += f.line + "\n"
			if !slices.Contains(ends, f.end) {
				ends = append(ends, f.end)
			}
		}
		tl := run(t, text+"write n1 set x 1\nadvance 40ms\nnote ends\n"+strings.Join(ends, "\n")+"\nadvance 40ms\n")

		checked, end := 0, commandAt(t, tl, "note ends")
		for s := range steps(t, tl, commandAt(t, tl, "write n1")) {
			if s.View.Events() > end {
				break
			}
			checked++
			for _, w := range widths {
				g := drawnCluster(s, w)
				for _, f := range faults {
					if !strings.Contains(oneLine(g), f.words) {
						t.Fatalf("%d columns hide %q:\n%s", w, f.line, g.Plain())
					}
				}
			}
		}
		if checked == 0 {
			t.Fatalf("no step with %v", faults)
		}

		g := drawnCluster(sceneAt(t, tl, ""), 200)
		for _, f := range faults {
			if f.end != "" && strings.Contains(oneLine(g), f.words) {
				t.Errorf("%q outlasts %q:\n%s", f.line, f.end, g.Plain())
			}
		}
	}
}

// A fault of few operations is visible until these have ended.
func TestPassingFaults(t *testing.T) {
	tier.Slow(t)
	for _, test := range []struct{ before, after, words string }{
		{"drop append-rpc n1>n2 count=1", "write n1 set x 1 wait ; advance 15s", "drops AppendEntries to n2"},
		{"delay append n2 by=1s count=1 ; write n1 set x 1 wait ; advance 50ms", "advance 2s", "slow disk"},
		{"write n1 set x 1 ; run until append-rpc@n1 sent ; hold append-rpc@n1 ; advance 20ms", "release all ; advance 1ms", "held"},
		{"delay disk n2 by=1ms for=100ms", "advance 200ms", "slow disk"},
		{"cut n2 | n1 n3 n4 n5 ; crash n2", "heal", "cut off"},
	} {
		tl := run(t, ledByN1+test.before+"\nnote now\n"+test.after+"\n")
		s := sceneAt(t, tl, "")
		if g := drawnCluster(s, 80); strings.ContainsRune(g.Plain(), theme.Fault) {
			t.Errorf("%q outlasts %q:\n%s", test.before, test.after, g.Plain())
		}
		s.View = tl.At(commandAt(t, tl, "note now"))
		if g := drawnCluster(s, 80); !strings.Contains(oneLine(g), test.words) {
			t.Errorf("%q is hidden:\n%s", test.before, g.Plain())
		}
	}
}

// A node without a row still shows its fault.
func TestFaultOfHiddenNode(t *testing.T) {
	s := sceneAt(t, run(t, ledByN1+"delay fsm n2 by=1ms\nfreeze n3\ndisk n4 full\ntimeouts n5 x2\n"), "")
	g := grid.New(80, 4)
	p := new(cluster.Pane)
	below := p.Overflow(s, 80, 4)
	p.Draw(g.All(), s, false)
	for _, words := range []string{"slow FSM", "frozen", "n4: disk full", "n5: timeouts x2"} {
		if !strings.Contains(oneLine(g)+below, words) {
			t.Errorf("%q is hidden:\n%s", words, g.Plain())
		}
	}
}

// diverging returns a run in which the leader is cut off with some writes, which it later removes.
func diverging(seed, nodes, writes int) string {
	return fmt.Sprintf(`cluster nodes=%d seed=%d
run until leader
write leader set a 1 x4 wait
run until idle
note diverges
truncate entries=%d
run until idle
`, nodes, seed, writes)
}

// unequal returns the indexes at which the logs differ, by comparing every entry.
func unequal(v replay.View) (all []int) {
	var terms [][]uint64
	longest := 0
	for _, node := range v.Roster() {
		var log []uint64
		for _, e := range v.Log(node) {
			term, _, _ := e.Position()
			log = append(log, term)
		}
		terms = append(terms, log)
		longest = max(longest, len(log))
	}
	for i := range longest {
		if slices.ContainsFunc(terms, func(log []uint64) bool { return len(log) <= i || len(terms[0]) <= i || log[i] != terms[0][i] }) {
			all = append(all, i+1)
		}
	}
	return all
}

// numbersIn returns the words of a text that are numbers. A folded range like 1–3 is none.
func numbersIn(text string) (all []int) {
	for word := range strings.FieldsSeq(text) {
		if n, err := strconv.Atoi(word); err == nil {
			all = append(all, n)
		}
	}
	return all
}

var (
	rowIndex    = regexp.MustCompile(`(?m)^ +(\d+)( |$)`)
	figureIndex = regexp.MustCompile(`(?m)^ +(\d[\d– ]*)$`)
)

// Entries at which the nodes differ are folded last, and a wider window never shows fewer entries.
func TestDifferencesAreFoldedLast(t *testing.T) {
	tier.SlowSweep(t)
	for i, size := range []struct{ nodes, writes int }{{3, 7}, {5, 3}, {9, 5}, {3, 30}, {5, 12}, {7, 1}} {
		t.Run(fmt.Sprint(size.nodes, "x", size.writes), func(t *testing.T) {
			tier.QuickIf(t, i < 2)
			tl := run(t, diverging(i+1, size.nodes, size.writes))
			most := 0
			for s := range steps(t, tl, commandAt(t, tl, "note diverges")) {
				differ := unequal(s.View)
				most = max(most, len(differ))
				for _, s.Heartbeats = range []bool{false, true} {
					checkFolding(t, s, differ)
				}
			}
			if most < size.writes {
				t.Errorf("the logs only differ in %d entries", most)
			}
		})
	}
}

func checkFolding(t *testing.T, s *pane.Scene, differ []int) {
	t.Helper()
	views := map[string]func(w int) (screen, indexes string){
		"cluster": func(w int) (string, string) {
			screen := drawnCluster(s, w).Plain()
			header, _, _ := strings.Cut(screen, "\n")
			return screen, header
		},
		"logs": func(w int) (string, string) {
			g := grid.New(w, 14)
			logs.New().Draw(g.All(), s, false)
			return g.Plain(), strings.Join(rowIndex.FindAllString(g.Plain(), -1), " ")
		},
		"figure": func(w int) (string, string) {
			g := grid.New(w, 14)
			new(figure.View).Draw(g.All(), s, false)
			return g.Plain(), figureIndex.FindString(g.Plain())
		},
	}
	for name, draw := range views {
		narrower := 0
		for _, w := range widths {
			screen, indexes := draw(w)
			shown := numbersIn(indexes)
			if len(shown) < max(1, narrower) {
				t.Fatalf("%s: %d columns show %d entries, and fewer show %d:\n%s", name, w, len(shown), narrower, screen)
			}
			narrower = len(shown)

			folds := slices.ContainsFunc(differ, func(index int) bool { return !slices.Contains(shown, index) })
			showsEqual := slices.ContainsFunc(shown, func(index int) bool { return !slices.Contains(differ, index) })
			// The user has asked for the timers, and the row of a node that only lags says where its log ends.
			mayTime := s.Heartbeats && !strings.Contains(screen, "differs")
			hasTimers := strings.ContainsAny(screen, string([]rune{theme.TimerBar, theme.Perhaps}))
			if folds && (showsEqual || hasTimers && !mayTime) {
				t.Fatalf("%s: %d columns fold some of the entries %v:\n%s", name, w, differ, screen)
			}
		}
	}
}
