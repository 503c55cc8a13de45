package tui

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/debugger"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/runtest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

var sessionSeeds = flag.Int("session-seeds", 8, "how many sessions TestEveryKindOfRun plays on each kind of run")

// The same keys must give the same facts, whether a run is whole or in windows. In the end, a saved file has all of the session.
//
// After each input, both runs must have the same branches, notes, moment and state of the nodes. The cockpit must also give the same
// message, dialog and tree of a write. Servers' recordings and a trace of dqlite only get the inputs that read.
// The debugger's TestModel plays such sessions without the cockpit.
func TestEveryKindOfRun(t *testing.T) {
	for i, kind := range runtest.Kinds {
		input := kind.Source(t)
		for seed := range *sessionSeeds {
			t.Run(kind.Name(seed), func(t *testing.T) {
				tier.Sample(t, seed)
				tier.SlowIf(t, seed > 0)
				tier.SlowAfterFirst(t)
				runtest.Compare(t, func(s *runtest.Session) {
					c := newCockpit(s.T, sourceOf(s.T, kind, input, seed), 140, 40)
					if long := window.RunOf(c.run()).Long(); long != (s.InWindows && kind.Splits()) {
						s.Fatalf("the run is long: %t", long)
					}

					p := player{cockpit: c, chance: rand.New(rand.NewPCG(uint64(seed), uint64(i))), acts: kind.Simulated()}
					p.play(":goto end")                       // a long recording of servers opens elsewhere, because its first write is far away
					c.m.placed = c.m.currentBranch().Moment() // or summaries would differ on a return to that moment
					for range tier.Rounds(40) {
						s.Sees(p.play(p.pick()))
					}
					p.saveAndReplay()
				})
			})
		}
	}
}

// These are the places where branches, windows and files meet, which few random sessions all reach.
func TestForkSwitchAndSaveOverALongRecording(t *testing.T) {
	tier.Slow(t)
	inputs := []string{
		":goto 0s ; note before all", ":goto 3s", ":crash follower", ":branch 1", "|",
		":save run.rsc force", ":note x", ":save other.rsc force", renameInput,
		":set x 1 wait", ":root exec@2 ; why", ":branch 3 drop", ":with disk=5ms",
	}

	runtest.Compare(t, func(s *runtest.Session) {
		p := player{cockpit: newCockpit(s.T, sourceOf(s.T, runtest.Replayed, nil, 2), 140, 40)}
		for _, input := range inputs {
			s.Sees(p.play(input))
		}
		p.saveAndReplay()
	})
}

func TestDropABranchThatWasSavedOverTheRecording(t *testing.T) {
	tier.Slow(t)
	runtest.Compare(t, func(s *runtest.Session) {
		p := player{cockpit: newCockpit(s.T, sourceOf(s.T, runtest.Replayed, nil, 2), 140, 40)}
		for _, input := range []string{":goto 3s", ":crash follower", ":branch 1", ":save run.rsc force", ":branch 2 drop"} {
			s.Sees(p.play(input))
		}
		p.saveAndReplay()
	})
}

// Nobody has chosen the newest write, and it is older than the window. Its tree must still be whole.
func TestTreeOfAnOldWriteThatWasNotChosen(t *testing.T) {
	tier.Slow(t)
	runtest.Compare(t, func(s *runtest.Session) {
		p := player{cockpit: newCockpit(s.T, sourceOf(s.T, runtest.Replayed, nil, 11), 140, 40)}
		for _, input := range []string{":goto end", "w enter s s X enter f", "d g enter", ":step 40", "s", ":with disk=5ms", "["} {
			s.Sees(p.play(input))
		}
	})
}

func TestFaultAndUndoOnAWriteThatIsOlderThanTheWindow(t *testing.T) {
	tier.Slow(t)
	for name, inputs := range map[string][]string{
		"the voters open":   {":root exec@1", ":goto 6.441111s", ":crash leader"},
		"the write returns": {":goto end", ":root exec@2", ":crash leader", "1", ":undo"},
	} {
		t.Run(name, func(t *testing.T) {
			runtest.Compare(t, func(s *runtest.Session) {
				p := player{cockpit: newCockpit(s.T, sourceOf(s.T, runtest.Replayed, nil, 6), 140, 40)}
				for _, input := range inputs {
					s.Sees(p.play(input))
				}
			})
		})
	}
}

func TestEventsSelectAfterAJumpToAnotherBranch(t *testing.T) {
	tier.Slow(t)
	runtest.Compare(t, func(s *runtest.Session) {
		p := player{cockpit: newCockpit(s.T, sourceOf(s.T, runtest.Replayed, nil, 37), 140, 40)}
		for _, input := range []string{":goto 992 ; note here", ":goto 6s ; crash follower", "5", ":notes 1"} {
			s.Sees(p.play(input))
		}
		if p.recentSelection() == 0 {
			s.Error("the event under the cursor has not selected its machine")
		}
	})
}

func TestReturnToTheRecapFromAnotherWindow(t *testing.T) {
	tier.Slow(t)
	input := runtest.Servers.Source(t)
	runtest.Compare(t, func(s *runtest.Session) {
		p := player{cockpit: newCockpit(s.T, sourceOf(s.T, runtest.Servers, input, 0), 140, 40)}
		p.play(":goto 1168")
		p.play("d")
		s.Sees(p.play("O k enter backspace"))
	})
}

// player is a user who waits for each answer.
type player struct {
	*cockpit
	chance *rand.Rand
	acts   bool
}

// An input is a line after a colon, or keys. TIME, EVENT and NUMBER stand for random values.
var (
	readingInputs = []string{
		"[", "]", "s", "S", "f", "{", "}", "(", ")", "home", "end", "1", "2", "3", "4", "5", "|",
		":goto TIME", ":goto TIME", ":goto EVENT", ":root exec@NUMBER", ":step 40", ":advance 300ms",
		":note here", ":goto TIME ; note there", ":notes", ":notes 1",
		":break commit", ":break kind:election once", ":delete all", ":run timeout=1s", ":reverse-continue", ":run back until leader",
		":print nodes", ":print tree exec@NUMBER", ":print outcomes", ":expect leader", ":changed n1 term",
		":view tree ; root exec@NUMBER ; why",
		"d g enter", "d g enter G enter", "d g enter p", "O", "O enter", "O k enter backspace",
		":save run.rsc force", ":save other.rsc force", renameInput,
	}
	actingInputs = []string{
		":set x 1", ":set y 2 ; step 3", ":goto TIME ; set z 3", ":goto TIME ; crash follower", ":crash leader", ":restart n1",
		":isolate leader", ":heal", ":truncate", "X enter f", "w enter s s X enter f", ":hold append n2", ":clear all", "u", "U", ":undo 2", ":with disk=5ms",
		":branch 1", ":branch NUMBER", ":branch NUMBER drop", ":branch NUMBER drop ; note dropped", ":branch 1 ; goto TIME", "| up enter", ":diff",
		":save story.txt force",
	}
)

// renameInput moves the opened file away.
const renameInput = "mv"

func (p player) pick() string {
	inputs := readingInputs
	if p.acts {
		inputs = slices.Concat(readingInputs, actingInputs)
	}

	end := p.scene().End
	return strings.NewReplacer(
		"TIME", time.Duration(p.chance.Int64N(1+int64(end.Now()))).Truncate(time.Microsecond).String(),
		"EVENT", fmt.Sprint(1+p.chance.IntN(end.Events())),
		"NUMBER", fmt.Sprint(1+p.chance.IntN(3)),
	).Replace(inputs[p.chance.IntN(len(inputs))])
}

// play gives the cockpit an input, and returns the facts that it shows then.
func (p player) play(input string) string {
	p.t.Logf("%s, %s", input, p.where())
	before := p.selected()
	switch line, isLine := strings.CutPrefix(input, ":"); {
	case isLine:
		p.command(line)
	case input == renameInput:
		os.Rename(ownFile, debugger.UnusedName("renamed.rsc", nil)) // there may be none
	default:
		p.keys(strings.Fields(input)...)
	}

	// A list only has the loaded part. If a jump has left its selected row behind, both runs continue from the newest row.
	isLeftBehind := before.Known() && time.Duration(p.at().Now()-before.Born()) >= time.Second
	if isLeftBehind && p.dialog() == nil && p.m.display.page() == pageLists {
		p.keys("g")
	}

	must(p.t, p.panicked())
	must(p.t, p.frameFault())
	if strings.HasSuffix(input, ".rsc force") && p.complains() {
		p.t.Fatal(p.message())
	}

	facts := p.investigation() + runtest.Moment(p.at())
	facts += fmt.Sprintf("%s, and %d is selected\nmessage: %s\n%s\n", p.where(), p.recentSelection(), p.message(), p.dialogText())
	for p.dialog() != nil {
		p.keys("esc")
	}

	// Lists and charts only cover the loaded part, and say so.
	showsWrite := p.view() == viewTree && p.subject().Known() && p.subject().Kind().Model() == catalog.Exec
	if showsWrite || p.view() == viewTime {
		facts += p.sums() + p.copiesText()
	}
	return facts
}

// recentSelection returns the selected machine if it began in the last second, or else 0. A window need not have an older one.
func (p player) recentSelection() sm.ID {
	if m := p.selected(); m.Known() && time.Duration(p.at().Now()-m.Born()) < time.Second {
		return m.ID()
	}
	return 0
}

func (p player) saveAndReplay() {
	p.play(":save run.rsc force")

	src := openedSource(p.t, runtest.Replayed, ownFile)
	src.Return = true
	got := newCockpit(p.t, src, 140, 40).investigation()
	if want := p.investigation(); got != want {
		p.t.Errorf("the file has another investigation:%s", golden.Difference(got, want))
	}
}
