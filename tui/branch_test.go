package tui

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

// written returns a cockpit after two writes.
func written(t *testing.T, w, h int) *cockpit { return writtenOn(t, sevenSource(t), w, h) }

// writtenOn is written for a variant of sevenSource.
func writtenOn(t *testing.T, src Source, w, h int) *cockpit {
	c := newCockpit(t, src, w, h)
	c.command("run until idle ; write leader set x 1 wait ; write leader set y 2 wait ; run until idle")
	return c
}

// journal returns the commands of the current branch, after those that written has run.
func (c *cockpit) journal() string {
	var all []string
	for _, at := range c.run().View().Commands()[3:] {
		all = append(all, c.run().Event(int(at)).Text)
	}
	return strings.Join(all, " ; ")
}

func (c *cockpit) hasJournal(want string) {
	c.t.Helper()
	if got := c.journal(); got != want {
		c.t.Fatalf("the journal is %q, expected %q:\n%s", got, want, c.screen())
	}
}

const bothWrites = "write leader set x 1 wait ; write leader set y 2 wait ; run until idle"

func TestKeysActInThePast(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for keys, want := range map[string]string{
		"w enter": "write leader set x 3", "H": "hold append#52", "G x H": "hold append#52", "tab x c": "crash n1", "X 1": "note plan: ",
		": heal enter": "heal",
	} {
		c := written(t, 120, 36)
		old, events := c.run(), c.run().Events()
		c.keys("{", "}", "]", "]").shows("PAST", "set y 2")
		at := c.at().Now()
		c.keys(strings.Fields(keys)...).shows("branch 2 of 2")
		want = "write leader set x 1 wait ; write leader set y 2 wait ; " + want
		firstOfBranch := c.run().Event(int(c.run().View().Commands()[5]))
		if !strings.HasPrefix(c.journal(), want) || firstOfBranch.At != at {
			t.Errorf("%s: at %d, the journal is %q, expected %q at %d", keys, firstOfBranch.At, c.journal(), want, at)
		}
		waitsForEqualLogs := keys == "X 1"
		if moved := c.at().Now() != at; moved != waitsForEqualLogs {
			t.Errorf("%s: the time went from %d to %d", keys, at, c.at().Now())
		}
		if old.Events() != events {
			t.Errorf("%s has changed the first branch", keys)
		}
	}
}

func TestLookingStartsNoBranch(t *testing.T) {
	t.Parallel()
	c := written(t, 120, 36)
	c.keys("{", "}", "s", "S", "f", "[", "x", "esc", "w", "esc", "b", "enter", "m").hides("starts branch")
	c.keys("enter")
	c.command("step 2 ; advance 1ms ; print nodes")
	c.keys("esc").command("start n1") // it is refused
	c.shows("PAST", "n1 is already running")
	c.hides("branch 2")
}

func TestUndoAndRedo(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := written(t, 120, 36)
	c.command("start n1") // a refused command is nothing to undo
	c.keys("u").shows("undid write leader set y 2 wait", "branch 2 of 2")
	c.hasJournal("write leader set x 1 wait")
	c.keys("u").shows("branch 2 of 2") // an empty branch does not stay
	c.hasJournal("")
	c.keys("u").shows("nothing to undo")
	c.keys("U").shows("redid write leader set x 1 wait")
	c.hasJournal("write leader set x 1 wait")
	c.keys("U").hides("branch 2")
	c.hasJournal(bothWrites + " ; start n1")
	c.keys("U").shows("nothing to redo")
	c.command("undo 3")
	c.shows("only 2 commands")
	c.command("undo 2 ; crash n2 ; redo")
	c.shows("nothing to redo", "branch 2 of 2")
	c.hasJournal("crash n2")
}

// The rules of the menu are those of the moment on the screen.
func TestRulesInThePast(t *testing.T) {
	t.Parallel()
	c := written(t, 120, 36)
	c.command("hold append n2 ; write leader set z 3 wait ; clear 1 ; hold append n3 ; write leader set z 4 wait")
	c.keys("{", "]", "x").shows("will hold disk writes on n2")
	c.hides("disk writes on n3")
}

func TestPrintInThePast(t *testing.T) {
	t.Parallel()
	c := written(t, 120, 36)
	c.command("hold append n2 ; write leader set z 3 wait ; clear 1 ; hold append n3 ; write leader set z 4 wait")
	c.keys("{", "]").command("print rules")
	c.shows("rule 1: hold append n2; never matched")
	c.hides("rule 2:", "cleared")
	c.keys("esc").command("print breaks")
	c.shows("no breakpoints")

	c = newCockpit(t, runSource(c.run()), 120, 36)
	c.keys("end").command("print rules")
	c.shows("rule 1: hold append n2; matched once, and is cleared", "rule 2: hold append n3; matched")
}

func TestMenuWarnsOfNoSpentRule(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for rule, isSpent := range map[string]bool{"fail append n2 count=1": true, "fail truncate n2 count=1": false} {
		c := written(t, 120, 36)
		c.command(rule + " ; write leader set z 3 ; advance 8s")

		c.keys("[").marks("new entries on…", "").keys("enter") // new entries need no rewind to a moment before the rule was spent
		if isSpent {
			c.hides("rule 1 (")
		} else {
			c.shows("rule 1 (")
		}
	}
}

// The events do not say that a command was refused, and a cut has no events either.
func TestUndoSkipsEarlierRefusals(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	src := sevenSource(t)
	first := writtenOn(t, src, 120, 36)
	for _, line := range []string{"cut n1 | n2", "start n1", "heal n1 | n3", "advance 10ms"} {
		first.command(line)
	}
	c := newCockpit(t, resumableSource(t, first.run()), 120, 36)
	c.keys("end", "u", "u").shows("undid cut n1 | n2")

	c = newCockpit(t, src, 120, 36)
	c.keys("u").shows("undid cut n1 | n2")
	c.keys("u").shows("undid write leader set y 2 wait")
}

// Keys that are typed while a branch starts are for that branch.
func TestTypingAhead(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := written(t, 120, 36)
	c.press("u", "u", ":", "h", "e", "a", "l", "enter")
	c.settle()
	c.hasJournal("heal")
}

func TestBranchDoesNotStart(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := written(t, 120, 36)
	work := c.pressWithoutWork("u")
	c.press("w")
	c.elapse(time.Second)
	c.shows("going back: 0%, esc stops")
	c.press("esc")
	c.resume(work).shows("interrupted", "paused")
	c.hides("── command") // the key w was for the other branch
	c.hasJournal(bothWrites)
	src, fail := failingBranches(t, sevenSource(t))
	c = writtenOn(t, src, 120, 36)
	c.keys("{", "}", "H").shows("PAST")
	work = c.submitWithoutWork("heal")
	fail(errors.New("the disk is full"))
	c.resume(work).shows("the disk is full", "PAST")
	c.hasJournal(bothWrites)
}

// A run in real time only draws after each slice, but the first one may have to start the branch's cluster.
func TestSlowStageShowsItsProgress(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for key, want := range map[string]string{"u": "going back: 50%", "s": "re-executing the run: 50%", "space": "re-executing the run: 50%"} {
		c := written(t, 120, 36)
		c.command("pace 1x")
		events := c.run().Events()
		work := c.pressWithoutWork(key)
		c.frame()

		end := c.reachStage("re-executing the run", 0.5)
		c.elapse(time.Second).nextFrame()
		if screen := c.frame().Content; !strings.Contains(screen, want) {
			t.Errorf("after %s, expected %q in:\n%s", key, want, screen)
		}

		c.press("ctrl+c")
		end()
		c.resume(work).shows("interrupted", "paused")
		if got := c.run().Events(); got != events {
			t.Errorf("after %s, the run has %d events, want %d", key, got, events)
		}
	}
}

// threeBranches returns a cockpit on the third branch.
func threeBranches(t *testing.T, w, h int) *cockpit {
	c := written(t, w, h)
	c.keys("{", "}", "]", "]").command("crash n1 ; run until leader ; write leader set z 3 wait")
	c.command("undo ; cut n2 | n3 ; advance 2s")
	return c
}

func TestListOfBranches(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	var screens []string
	for _, size := range [][2]int{{60, 16}, {80, 24}, {120, 36}} {
		c := threeBranches(t, size[0], size[1]).lookIntoRaft()
		screens = append(screens, c.keys("|").screen(), c.keys("up", "up", "d").screen())
		c.wholeFrame()
	}
	golden.Same(t, "testdata/branches.golden", strings.Join(screens, "\n"))
}

func TestListShowsLostAcknowledgedWrites(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, size := range [][2]int{{60, 16}, {80, 24}} {
		c := newCockpit(t, sevenSource(t), size[0], size[1])
		c.command("crash n1 ; run until leader ; write leader set x 1 wait ; write leader set y 2 wait ; advance 1s")
		c.command("write leader set y 3 wait")
		c.command("undo ; crash n2 ; crash n3 ; recover n1 ; start n1 ; run until leader ; write leader set z 3 wait")
		c.keys("enter") // yes, a recovery and no restart
		if c.keys("|").matches(`(?m)^ › 2 .* lost 2 ack`); strings.Count(c.screen(), "lost 2 ack") != 1 {
			t.Errorf("expected the loss only in the row of branch 2:\n%s", c.screen())
		}
	}
}

func TestDropBranches(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := threeBranches(t, 120, 36)
	c.keys("|", "up", "D").shows("Branch 2 is not saved", "branch 3 of 3")
	c.keys("D").shows("branch 3  ", "└ 1.283 s   crash n1") // it has become a child of the first one
	c.keys("D", "D").shows("This is the only branch")
	c.keys("D", "D", "esc").hasJournal(bothWrites)
	c.command("branch 1 drop")
	c.shows("the only branch")
	c.command("branch 3")
	c.shows("there is no branch 3, only 1")
}

func TestQuitWithThreeBranches(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	c := threeBranches(t, 80, 24)
	c.keys("q").shows("3 branches are not saved", "save it as run-7.rsc")
	files, _ := filepath.Glob("*")
	if c.keys("s"); c.quit {
		files, _ = filepath.Glob("*")
	}
	if want := []string{"run-7.rsc"}; !slices.Equal(files, want) {
		t.Errorf("the files are %q, expected %q", files, want)
	}
}

func TestRecordingContinuesLive(t *testing.T) {
	t.Parallel()
	c := newCockpit(t, recordingSource(t, recordedTruncation(t)), 120, 36)
	c.keys("end", "u").shows("To continue live from here, press u again")
	c.keys("u").shows("paused", "branch 2 of 2", "undid truncate")
	c.keys("s", "|").shows("the recording ")
	c.keys("1").shows("recording  branch 1 of 2")
	c.keys("q").shows("Branch 2 is not saved")
}

func TestUndoAfterDeath(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	src := sevenSource(t)
	c := writtenOn(t, src, 120, 36)
	killCluster(src)
	c.keys("s", "esc", "w").shows("undo with u")
	c.keys("u", "w", "enter", "f").shows("client  ok", "branch 2 of 2")
}

func TestBranchKeepsSelectionAndBreakpoints(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := written(t, 120, 36)
	c.keys("{", "}", "]", "]").command("select append#52")
	if c.keys("H"); c.selected().Name() != "append#52" {
		t.Errorf("%s is selected", c.selected().Name())
	}
	c = newCockpit(t, recordingSource(t, recordedTruncation(t)), 120, 36)
	c.command("break kind:append ; heal ; branch 1")
	c.keys("B").shows("kind:append")
}

func TestMarksAreNotLost(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	c := written(t, 120, 36)
	c.keys("u", "m", "enter", "U", "q", "s").shows("Only a scenario keeps what you have marked", "story.txt")
	c.keys("s")
	story, err := os.ReadFile("story.txt")
	if text := string(story); !c.quit || strings.Count(text, "\nexpect ") != 1 || !strings.Contains(text, "expect told exec#32 ok and fate exec#32 applied") {
		t.Errorf("quit is %v, and the story is %q: %v", c.quit, story, err)
	}
}

// A command does not run on another branch than the one that it was typed for.
func TestCommandsStayOnTheirBranch(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := threeBranches(t, 120, 36)
	c.submit("print nodes ; crash n3")
	c.press("|", "1")
	c.settle()
	c.keys("esc").hasJournal(bothWrites)
	c.submit("step")
	c.submit("branch 1 drop")
	c.press("[")
	c.submit("crash n3")
	c.settle()
	c.shows("they did not run")
}

// Whatever a user presses, and however fast, the branches stay a tree.
func TestImpatientTraveler(t *testing.T) {
	keys := strings.Fields("u u U U | enter esc esc d D D 1 2 up [ [ { end s f w x c D H m enter space <")
	lines := []string{"crash n1", "restart n1", "write leader set x 1 wait", "branch 2 drop", "undo 2 ; heal", "break kind:append", "diff ; step"}
	seeds := 3
	if *long {
		seeds = 20
	}
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.Sample(t, seed)
			tier.SlowAfterFirst(t)
			t.Parallel()
			r, c := rand.New(rand.NewPCG(uint64(seed), 0)), written(t, 100, 30).lookIntoRaft()
			for range tier.Size(300) {
				if r.IntN(8) == 0 && !c.branching() {
					c.submit(lines[r.IntN(len(lines))])
				}
				c.press(keys[r.IntN(len(keys))])
				for n := r.IntN(4); n > 0 && c.busy(); n-- {
					c.one()
				}
				c.wholeFrame()
				c.branchesFormATree()
			}
			c.keys("esc", "esc", "esc")
		})
	}
}

func TestActWhileNothingHappens(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := written(t, 120, 36)
	c.command("advance 10s ; goto 5s")
	c.shows("5.000000 s   PAST")
	c.command("advance 1s ; crash n1")
	c.shows("6.000000 s  paused  branch 2 of 2")
	c.command("goto 5s")
	c.keys("[").hides("5.000000 s")
	if last, _ := c.run().NextVisible(c.at().Events(), 1); c.run().At(last).Now() != c.scene().Fork.Now() {
		t.Errorf("[ has skipped an instant:\n%s", c.screen())
	}
}

func TestUndoTakesBackWhatWasTyped(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := written(t, 120, 36)
	for _, line := range []string{"slow n2", "kill n1 n3", "restart n2"} {
		c.command(line)
		c.keys("u").hasJournal(bothWrites)
	}
	c.keys("U").hasJournal(bothWrites + " ; stop n2 ; restart n2")
}

func TestDroppingABranchStopsItsCluster(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	src := sevenSource(t)
	c := writtenOn(t, src, 120, 36).types("undo ; heal ; branch 1 drop ; undo ; heal")
	c.shows("branch 3")
	c.hides("branch 3 of")
	c.collectUntil("the dropped cluster", func() bool { return src.Process.Do(t.Context(), grammar.Step{N: 1}).Err != nil })
}
