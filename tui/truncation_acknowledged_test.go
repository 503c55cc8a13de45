package tui

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftscope/engine/truncation"
	"raftscope/internal/debugger"
	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/runtest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// lossChoices has the rows of the menu for each way, and what they must say.
var lossChoices = []struct{ way, row, assumption string }{
	{"power", "disks without fsync lose power", "assumption that a disk keeps a write that it has acknowledged."},
	{"wipe", "nodes return with empty disks", "assumption that a server never forgets its log and its vote under its old name."},
}

// afterItsOK returns a cockpit that shows a finished write.
func afterItsOK(t *testing.T, nodes int) *cockpit {
	t.Helper()
	return liveCockpit(t, fmt.Sprintf("cluster nodes=%d seed=7", nodes), 80, 24, "run until leader", "advance 100ms").keys("w", "enter", "f")
}

// marks opens the menu of truncations, and moves down to the row with a label and a remark.
func (c *cockpit) marks(label, remark string) *cockpit {
	c.t.Helper()
	return c.keys("X").marksBelow("truncate what?", label, remark)
}

// marksNew is marks for a way to lose new entries after their ok.
func (c *cockpit) marksNew(how string) *cockpit {
	c.t.Helper()
	return c.marks("new entries, after their ok…", "").keys("enter").marksBelow("lose new entries after their ok", how, "")
}

func (c *cockpit) marksBelow(heading, label, remark string) *cockpit {
	c.t.Helper()
	lines := strings.Split(c.screen(), "\n")
	title := slices.IndexFunc(lines, func(l string) bool { return strings.Contains(l, heading) })
	row := slices.IndexFunc(lines, func(l string) bool { return strings.Contains(l, label) && strings.Contains(l, remark) })
	if title < 0 || row <= title {
		c.t.Fatalf("the menu has no row %q with %q:\n%s", label, remark, c.screen())
	}

	c.keys("pgup")
	for range row - title - 1 {
		c.keys("down")
	}
	return c
}

// isAtStartOf checks that the screen shows a write in the past, in the instant of its birth.
func (c *cockpit) isAtStartOf(write sm.ID) {
	c.t.Helper()
	w := c.subject()
	if !w.Known() || w.ID() != write || !w.Open() || c.at().Now() != w.Born() || c.m.currentBranch().AtPresent() {
		c.t.Fatalf("this is not the start of #%d:\n%s", write, c.screen())
	}
	if told := c.run().View().Outcome(w.Machine).Told; told != catalog.ToldOK {
		c.t.Fatalf("at the present, the client was told %q", told)
	}
}

// showsRemovalOf checks that an acknowledged write is gone, and that the cursor is on its removal.
func (c *cockpit) showsRemovalOf(write sm.ID) {
	c.t.Helper()
	o := c.at().Outcome(c.at().Machine(write).Machine)
	if o.Told != catalog.ToldOK || o.Fate != replay.FateTruncated || !facts.IsKind(c.selected(), catalog.Truncate) {
		c.t.Fatalf("the client was told %q, and the entry is %s, want a selected truncation:\n%s", o.Told, o.Fate, c.screen())
	}
}

// standing is what an undo must restore.
type standing struct {
	branch, events int
	moment         debugger.Moment
	now            sm.Time
	subject        sm.ID
}

func (c *cockpit) standing() standing {
	return standing{c.branchNumber(), c.run().Events(), c.m.currentBranch().Moment(), c.at().Now(), c.scene().Subject}
}

func (c *cockpit) standsAt(want standing) {
	c.t.Helper()
	if got := c.standing(); got != want {
		c.t.Fatalf("the user is at %+v, want %+v:\n%s", got, want, c.screen())
	}
}

func TestMenuOffersBothLossesAfterTheRewind(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := afterItsOK(t, 9)
	c.keys("X").says("Forks at the last step at which a partition is enough.")
	c.matches(`truncate what\?.*\n.*this write  +set x 1: too late.*\n.*this write, after its ok.*power.*\n.*this write, after its ok.*empty disks`)
	c.keys("esc")

	for _, choice := range lossChoices {
		c.marks("this write, after its ok", choice.row).says(choice.assumption)
		c.says("then remove it.")
		c.shows("this write  ", "interrupt it…")

		c.keys("esc").marksNew(choice.row).says(choice.assumption)
		c.says("then remove the new entries.")
		c.keys("esc", "esc")
	}
}

// The longest text has many nodes, other faults and a load.
func TestLossAfterTheOKWarnsOfOtherFaults(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := afterItsOK(t, 9).types("slow n3 5ms ; drop append-rpc n1>n2 ; client rate=5 set=1 ; advance 10ms")
	for _, choice := range lossChoices {
		c.marksNew(choice.row).says(choice.assumption)
		c.says("Other faults may prevent this")
		c.says("What the background clients write meanwhile is lost too.")
		c.keys("esc", "esc")
	}
}

func TestOnlyAnAcknowledgedWriteIsLostAfterItsOK(t *testing.T) {
	t.Parallel()
	c := atRisk(t).keys("X")
	c.shows("this write", "new entries, after their ok")
	c.hides("this write, after its ok")
}

func TestStepThroughTheLossOfAnAcknowledgedWrite(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, choice := range lossChoices {
		t.Run(choice.way, func(t *testing.T) {
			c := afterItsOK(t, 5)
			write := c.subject().ID()
			c.marks("this write, after its ok", choice.row).keys("enter").isAtStartOf(write)
			c.matches(`● client's ok +○ (n\d loses power|wipe n\d)`)

			var seen []string
			note := func(what string, holds bool) {
				if holds && !slices.Contains(seen, what) {
					seen = append(seen, what)
				}
			}
			term := c.at().Node(c.at().Leader()).Term
			for steps := 0; c.truncation().InProgress(); steps++ {
				c.shows("◆ losing set x 1", "u undo")
				before := c.at().Events()
				if c.keys("s"); c.at().Events() <= before || steps > 80 {
					t.Fatalf("step %d does not get further:\n%s", steps, c.screen())
				}

				v, w := c.at(), c.subject()
				note("ok", !w.Open() && v.Now() == v.Timeline().Event(facts.LastMove(w)).At)
				note("present", c.m.currentBranch().AtPresent())
				note("new leader", v.NewestLeader() != "" && v.Node(v.NewestLeader()).Term > term)
				note("removal", v.Outcome(w.Machine).Fate == replay.FateTruncated)
			}
			if want := []string{"ok", "present", "new leader", "removal"}; !slices.Equal(seen, want) {
				t.Errorf("the steps visit %q, want %q", seen, want)
			}
		})
	}
}

func TestUndoReturnsFromTheLossOfAnAcknowledgedWrite(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for name, prepare := range map[string]func(*cockpit){
		"at the present": func(*cockpit) {},
		"in the past":    func(c *cockpit) { c.types("advance 1s").types("goto -500ms") },
		"after an undo":  func(c *cockpit) { c.types("advance 1s").types("slow n3 5ms").keys("u").shows("undid") },
	} {
		t.Run(name, func(t *testing.T) {
			c := afterItsOK(t, 3)
			prepare(c)
			write, before := c.subject().ID(), c.standing()
			lose := func() *cockpit { return c.marks("this write, after its ok", lossChoices[0].row).keys("enter") }
			returns := func() {
				t.Helper()
				c.keys("u").shows("undid truncate")
				if name == "after an undo" { // an empty branch starts again, with the next number
					before.branch = c.branchNumber()
				}
				c.standsAt(before)
			}

			lose().isAtStartOf(write)
			returns()

			lose().keys("f").showsRemovalOf(write)
			lost := c.standing()
			returns()
			c.keys("U").shows("redid truncate")
			c.standsAt(lost)

			c.types("crash n1").keys("u").shows("undid crash n1")
			returns()
		})
	}
}

func TestLoseAnOldAcknowledgedWrite(t *testing.T) {
	tier.SlowSweep(t)
	for i, kind := range []runtest.Kind{runtest.Replayed, runtest.Live, runtest.Resumed} {
		t.Run(string(kind), func(t *testing.T) {
			tier.Slow(t)
			runtest.Compare(t, func(s *runtest.Session) {
				c := newCockpit(s.T, sourceOf(s.T, kind, nil, 1), 120, 36)
				c.command("goto end ; root exec@3")
				write, before := c.subject().ID(), c.standing()

				c.marks("this write, after its ok", lossChoices[i%2].row).keys("enter").isAtStartOf(write)
				c.shows("branch 2", "◆ losing")
				c.keys("f").showsRemovalOf(write)
				s.Sees(c.investigation())

				c.keys("u").standsAt(before)
			})
		})
	}
}

func TestLoseTheAcknowledgedAttemptOfARetriedWrite(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := liveCockpit(t, "cluster nodes=5 leader=n1", 120, 36, "run until leader", "advance 100ms")
	c.types("write n2 set x 1 retry").types("advance 1s").types("root exec@1")
	call := facts.CallOf(c.at(), c.subject().Machine)
	if len(call.Attempts) < 2 || call.Told != catalog.ToldOK {
		t.Fatalf("%d attempts end with %q", len(call.Attempts), call.Told)
	}

	write := call.Last().ID()
	c.marks("this write, after its ok", lossChoices[1].row).keys("enter").isAtStartOf(write)
	c.keys("f").showsRemovalOf(write)
}

func TestLoseNewEntriesAfterTheirOK(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, choice := range lossChoices {
		t.Run(choice.way, func(t *testing.T) {
			c := afterItsOK(t, 3)
			before := c.run().Events()
			c.marksNew(choice.row).keys("3")
			write := c.subject().ID()
			if c.isAtStartOf(write); c.subject().BornEvent() < before {
				t.Fatalf("the open write is an old one:\n%s", c.screen())
			}
			c.keys("f").showsRemovalOf(write)
			if lost := c.truncation().Loss.ToldOK; lost != 3 {
				t.Errorf("%d acknowledged writes are lost, want 3", lost)
			}

			if c.keys("u").shows("undid truncate"); c.run().Events() != before {
				t.Errorf("u leads to event %d, want %d", c.run().Events(), before)
			}
		})
	}
}

func TestLoseAcknowledgedWritesUnderLoad(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, choice := range lossChoices {
		t.Run(choice.way, func(t *testing.T) {
			c := liveCockpit(t, "cluster nodes=5 seed=7", 80, 24, "run until leader").withLoad()
			c.marksNew(choice.row).keys("enter", "f")
			if p := c.truncation(); p.InProgress() || p.Loss.ToldOK == 0 {
				t.Errorf("no acknowledged write is lost:\n%s", c.screen())
			}
		})
	}
}

func TestImpossibleLossIsDimWithItsCause(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := afterItsOK(t, 1)
	before := c.standing()
	for _, row := range [][2]string{{"this write, after its ok", "power"}, {"this write, after its ok", "empty"}, {"new entries, after their ok…", ""}} {
		c.marks(row[0], row[1]).keys("enter").says("this takes 3 voters, and the cluster has 1")
		c.matches(`› · +` + row[0])
		c.keys("esc").standsAt(before)
	}
}

func TestLossAfterTheOKKeepsThePaceAndTheView(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, choice := range lossChoices {
		t.Run(choice.way, func(t *testing.T) {
			c := settled(t).keys("L", "1")
			c.until(func() bool { return c.at().Calls() >= 5 })

			c.marksNew(choice.row).keys("enter")
			for c.truncation().Stage != truncation.Ended {
				if c.one(); !c.running() || c.scene().Traffic == nil || !c.m.currentBranch().AtPresent() {
					t.Fatalf("the live view has stopped:\n%s", c.screen())
				}
			}
			c.shows("running 1x")
			if c.truncation().Loss.ToldOK == 0 {
				t.Errorf("no acknowledged write is lost:\n%s", c.screen())
			}
		})
	}
}

func TestUndoOfALossWhoseOriginIsDropped(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := afterItsOK(t, 3)
	c.marks("this write, after its ok", lossChoices[1].row).keys("enter")
	c.command("branch 1 drop")

	c.keys("u").shows("undid truncate", "set x 1 can still be lost")
	if got := c.actions(); len(got) != 1 || !c.m.currentBranch().AtPresent() {
		t.Errorf("u leaves %q:\n%s", got, c.screen())
	}
}

func TestBreakpointKeepsTheScreenOfALoss(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := afterItsOK(t, 3).types("break commit")
	write, before := c.subject().ID(), c.standing()
	c.marks("this write, after its ok", lossChoices[0].row).keys("enter").shows("breakpoint 1")

	c.types("delete 1").keys("end").types(fmt.Sprintf("root exec#%d", write))
	c.keys("f").showsRemovalOf(write)
	c.keys("u").standsAt(before)
}

// The faults remove the leader of a safe write, which would open the election otherwise.
func TestRecordedLossAfterTheOKStaysOnItsWrite(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, choice := range lossChoices {
		c := liveCockpit(t, "cluster nodes=5 seed=7", 80, 24, "run until leader", "advance 100ms", "write leader set x 1",
			"truncate exec@1 acknowledged="+choice.way+" wait=off", "advance 10s")
		write := c.at().LastExec()
		c.jump(c.run().EndOfInstant(write.BornEvent()))
		if c.chosenSubject() != 0 {
			t.Fatalf("%s: the write is chosen, so the commands do not decide", choice.way)
		}

		for c.shows("◆ losing"); c.truncation().InProgress(); c.keys("]") {
			if c.scene().Subject != write.ID() {
				t.Fatalf("%s: the write is not open:\n%s", choice.way, c.screen())
			}
		}
	}
}
