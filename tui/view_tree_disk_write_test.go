package tui

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/testing/runtest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
)

// heldDisk returns a cockpit in which the first of three writes is the subject, and the leader's disk write of it is held.
func heldDisk(t testing.TB, w, h int) *cockpit {
	c := liveCockpit(t, "cluster nodes=3 seed=1", w, h, "run until leader n2", "advance 200ms")
	c.command("hold append n2 ; set x 1 ; advance 1ms ; set y 2 ; set z 3 ; advance 10ms ; root exec@1")
	return c
}

func (c *cockpit) clickPath(step string) {
	c.t.Helper()
	c.screen()
	y := c.layout().crumbs.Y
	before, _, found := strings.Cut(c.line(y), step)
	if !found {
		c.t.Fatalf("the path lacks %q:\n%s", step, c.screen())
	}
	c.tell(tea.MouseClickMsg{X: grid.Width(before), Y: y, Button: tea.MouseLeft})
}

func TestOpenedDiskWrite(t *testing.T) {
	c := heldDisk(t, 80, 24)
	c.shows("H release", "X truncate")
	c.hides("enter open", "all ›")

	c.keys("j", "j", "j").shows("H release")
	c.keys("enter").shows("all › set x 1 › proposal › entry 3 › disk write", "You hold n2's write of entry 3. 3 writes wait for it.",
		"start ─▶ pending, held ●", "─▷ writing ─▷ done", "set x 1  its entry is in it", "set z 3  queued behind it", "it carries 1 entry")

	c.command("why")
	c.matches(`set y 2 +queued behind it`)
	c.keys("i", "j", "j", "j").shows("H release", "X truncate")
	c.keys("enter").shows("set y 2 can still be lost", "It is waiting")
	c.keys("backspace").shows("›n2  set y 2")

	c.keys("p").shows("proposal › entry 3 ─")
	c.clickPath("set x 1")
	c.shows("set x 1 can still be lost", "It is waiting")
	c.keys("backspace", "backspace").command("clear all ; advance 100ms")
	c.shows("3 writes waited for it.", "›n2  set y 2")
	c.keys("k", "k").shows("▶ writing", "▶ done ●")
	c.clickPath("all")
	if c.subject().Known() {
		t.Errorf("the subject is still %s", c.subject().Name())
	}
}

func TestQueueComesBeforePages(t *testing.T) {
	tier.Slow(t)
	c := heldDisk(t, 80, 24)
	c.keys("j", "j", "j", "enter").shows("bbolt will write 12 KiB and sync twice. … 5 steps")
	c.hides("fdatasync")
	c.keys("j", "enter").shows("fdatasync")

	heldDisk(t, 120, 40).keys("j", "j", "j", "enter").shows("fdatasync", "set z 3  queued behind it")
}

func TestDiskOperationsOfANode(t *testing.T) {
	c := heldDisk(t, 120, 36)
	c.command("clear all ; advance 100ms")

	c.keys("tab").shows("d disk")
	c.keys("d").shows("The disk operations of n1, newest first.")
	c.keys("enter").shows("AppendEntries to n1 › stores")
	if got, want := c.subject(), c.at().Newest(catalog.Append, "n1"); got.Machine != want.Machine {
		t.Errorf("the subject is %s, want %s", got.Name(), want.Name())
	}
	c.keys("backspace").shows("The disk operations of n1")
}

func TestPathAfterARestart(t *testing.T) {
	c := heldDisk(t, 120, 36)
	c.command("clear all ; advance 100ms ; crash n1 ; restart n1 ; advance 100ms")

	c.keys("tab", "l", "enter").shows("all › set ", "AppendEntries to n1")
	if c.selected().Number(catalog.AttrLoaded) == 0 {
		t.Errorf("%s is not from n1's second life", c.selected().Name())
	}
	if c.subject().Node() == "n1" || !replay.SameEntry(c.subject().Machine, c.selected().Machine) {
		t.Errorf("the root is %s, want the leader's copy", c.subject().Name())
	}
}

// The lists are the same whole and in windows: in the present, in the past, and on a branch after a restart.
func TestOpenedDiskWriteInWindows(t *testing.T) {
	tier.Slow(t)
	runtest.Compare(t, func(s *runtest.Session) {
		c := newCockpit(s.T, sourceOf(s.T, runtest.Live, nil, 1), 120, 40)
		for _, line := range []string{
			"client rate=200 set=100 ; advance 1s",
			"goto -500ms",
			"crash n1 ; restart n1 ; advance 1s",
		} {
			c.command(line)
			c.isFine()
			for _, node := range c.at().Nodes() {
				c.command("root " + c.at().Newest(catalog.Append, node).Name())
				c.shows("all › set k", "it carries")
				s.Sees(c.line(c.layout().crumbs.Y) + c.underCursor())
			}
		}
	})
}

// crowdedDisk opens a held disk write for which a thousand writes wait.
func crowdedDisk(t testing.TB, w, h int) *cockpit {
	c := heldDisk(t, w, h)
	c.command("client rate=2000 set=100 ; advance 500ms")
	c.command("root " + c.at().Newest(catalog.Append, "n2").Name())
	return c
}

func TestOpenedDiskWriteUnderLoad(t *testing.T) {
	tier.Slow(t)
	c := crowdedDisk(t, 80, 24)
	c.shows("At least 64 writes wait for it.", "more writes in flight, not checked", "it carries 1 entry")

	c.keys("G", "k").matches(`› +… \d+ more`)
	c.keys("enter").matches(`rows 7–15 of 70.*\n›n2  set z 3 .*\n n2  set k9 c1-1 `) // what has unfolded is in view
	if c.selected().Kind().Model() != catalog.Exec || c.subject().Kind().Model() != catalog.Append {
		t.Errorf("%s is selected below %s", c.selected().Name(), c.subject().Name())
	}
}

// BenchmarkDiskWrite200x60 draws that disk write, each time at another moment.
func BenchmarkDiskWrite200x60(b *testing.B) {
	c := crowdedDisk(b, 200, 60)
	end := c.run().Events()
	b.ReportAllocs()
	for i := 0; b.Loop(); i++ {
		c.place(end - i%64)
		c.drawFrame()
	}
}
