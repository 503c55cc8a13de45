package tui

import (
	"os"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

// Truncate a log step by step, on a terminal that changes its size, and find its disk
// operations.
func TestStoryTruncate(t *testing.T) {
	c := seven(t, 120, 36)
	c.keys("X", "1").shows("◆ losing")
	for i := 0; c.truncation().InProgress(); i++ {
		if i > 60 {
			t.Fatalf("the plan does not end:\n%s", c.screen())
		}
		c.tell(tea.WindowSizeMsg{Width: 60 + 37*i%140, Height: 16 + 11*i%50})
		c.keys("s")
		c.wholeFrame()
	}
	c.tell(tea.WindowSizeMsg{Width: 200, Height: 36})
	c.command("find kind:truncate type:born")
	c.keys("N").shows("PAST")
	w := c.selected()
	if !w.Known() || w.Kind().Model() != catalog.Truncate {
		t.Fatalf("N has found %v:\n%s", w, c.screen())
	}
	c.keys("enter", "f", "i").shows("truncate#")
	if v := c.scene().Last; len(v.ByKind(catalog.Truncate)) == 0 {
		t.Error("there was no truncation")
	}
}

// Stop a run with a breakpoint, hold an operation, and drop its message.
func TestStoryBreakHoldDrop(t *testing.T) {
	c := seven(t, 120, 36)
	c.keys(":", "break kind:append node:n1 state:writing", "enter", "w", "x 1", "enter", "+", "+", "+", "+", "+")
	c.press("space")
	c.until(func() bool { return !c.running() && !c.busy() })
	c.settle()
	c.shows("breakpoint 1", "n1 starts writing entry 3 to disk")
	w := c.selected()
	if w.Kind().Model() != catalog.Append || w.Node() != "n1" || w.StateName() != catalog.Writing {
		t.Fatalf("%s of %s in %s is selected", w.Name(), w.Node(), w.StateName())
	}
	c.keys("H").shows("held")
	c.keys("B", "space", "esc")
	c.command("run until answered")
	if !c.selected().IsHeld() {
		t.Error("it is held no more")
	}
	c.keys("H", "f")
	if got := c.selected().StateName(); got != "DONE" {
		t.Errorf("after its release it is %s", got)
	}
	c.command("write leader set y 2 ; run until append-rpc@last sent")
	c.command("drop append-rpc@last")
	c.isFine()
	c.command("finish append-rpc@last")
	if w := c.at().Newest(catalog.AppendRPC, ""); !w.Known() {
		t.Error("no message")
	}
}

// A run continues by itself until you press space, and you can make it faster.
func TestStoryPace(t *testing.T) {
	c := seven(t, 80, 24)
	c.keys("w", "x 1", "enter", "+", "space").shows("16/s")
	began := c.run().Events()
	c.until(func() bool { return c.run().Events() > began+20 })
	for range fastSpeeds {
		c.press("+")
	}
	c.shows("max")
	c.until(func() bool { return c.at().Exec(1).StateName() == catalog.Done })
	c.press("space")
	c.settle()
	stopped := c.run().Events()
	c.elapse(time.Second).settle()
	if c.running() || c.busy() || c.run().Events() != stopped {
		t.Error("it continues")
	}
	c.submit("run until commit all >= 1000 timeout=23h")
	c.press("esc")
	c.settle()
	c.shows("interrupted")
}

// Search a recording, run to breakpoints and conditions, and go through its notable events.
func TestStoryReplay(t *testing.T) {
	c := replayCockpit(t, recordedTruncation(t), 120, 36)
	c.shows("recording")
	c.keys("/", "kind:truncate", "enter", "n")
	first := c.at().Events()
	if w := c.selected(); w.Kind().Model() != catalog.Truncate {
		t.Fatalf("n has found %s", w.Name())
	}
	c.keys("n", "N")
	if got := c.at().Events(); got != first {
		t.Errorf("n and N lead from %d to %d", first, got)
	}
	c.keys("esc", "home").command("break kind:truncate type:born")
	c.command("run")
	c.shows("breakpoint 1")
	if w := c.selected(); w.Kind().Model() != catalog.Truncate {
		t.Errorf("the breakpoint has stopped at %s", w.Name())
	}
	c.command("goto home ; delete all ; run until leader")
	if c.at().Leader() == "" {
		t.Error("run until leader leads to a moment without one")
	}
	at := c.at().Now()
	c.command("goto +1s")
	if got := c.at().Now(); got < at {
		t.Errorf("goto +1s leads from %d to %d", at, got)
	}
	c.command("goto event 100")
	if got := c.at().Seq(); got != 100 {
		t.Errorf("goto event 100 leads to %d", got)
	}
	c.keys("home")
	notable := 0
	for before := -1; before != c.at().Events() && notable < 1000; notable++ {
		before = c.at().Events()
		c.keys("e")
	}
	if notable < 5 || notable == 1000 {
		t.Errorf("%d notable events", notable)
	}
	c.keys("w").shows("acting continues live, as branch 2")
	c.keys("esc", "q")
	if !c.quit {
		t.Error("a recording asks before it is quit")
	}
}

// After the cluster's process was killed, you can still look at the run and save it.
func TestStoryDeath(t *testing.T) {
	tier.Slow(t)
	for _, running := range []bool{false, true} {
		src := sevenSource(t)
		c := newCockpit(t, src, 120, 36)
		c.keys("w", "x 1", "enter", "s")
		if running {
			c.keys(":", "pace max", "enter").press("space")
			c.until(func() bool { return c.busy() })
		}
		killCluster(src)
		if !running {
			c.press("s")
		}
		c.until(func() bool { return c.death() != "" })
		c.settle()
		c.shows("the cluster's process died")
		c.keys("esc").shows("has died")
		c.command("print log")
		c.shows("print log", "process died: "+c.death(), "before that:")
		c.keys("esc")
		if c.running() || c.busy() || !c.idle() {
			t.Error("something is running")
		}
		for _, k := range []string{"w", "x", "X", "s", "S", "f", "H", "space", "n"} {
			c.keys(k)
			if c.dialog() != nil {
				t.Fatalf("%s opens something:\n%s", k, c.screen())
			}
			c.wholeFrame()
		}
		c.keys("[", "[").shows("PAST")
		c.keys("s", "{", "home", "e", "end")
		t.Chdir(t.TempDir()) // a long path would wrap or cut the messages
		path := "dead.rsc"
		c.command("save " + path)
		c.shows("saved")
		c.keys("q")
		if !c.quit {
			t.Errorf("it asks though it is saved:\n%s", c.screen())
		}
	}
}

// A saved run is the same after you open it.
func TestStorySaveAndOpen(t *testing.T) {
	c := seven(t, 120, 36)
	c.keys("w", "x 1", "enter", "f")
	t.Chdir(t.TempDir()) // a long path would wrap or cut the messages
	path := "run.rsc"
	c.command("save " + path)
	c.shows("To continue it, type: raftscope resume")
	c.keys("w", "enter", "f").command("save " + path)
	c.shows("saved")
	if err := os.WriteFile(path, []byte("somebody else's"), 0o600); err != nil {
		t.Fatal(err)
	}
	c.command("save " + path)
	c.shows("already exists")
	c.command("save " + path + " force")
	c.shows("saved")
	again := replayCockpit(t, path, 120, 36).keys("end")
	if got, want := again.digest(), c.digest(); got != want {
		t.Errorf("the digest is %s, expected %s", got, want)
	}
	tree := func(c *cockpit) string { return c.line(14) }
	if got, want := tree(again), tree(c); got != want {
		t.Errorf("the tree shows %q, expected %q", got, want)
	}
	c.keys("s", "q").shows("This run")
	c.keys("esc")
	if c.quit || c.dialog() != nil {
		t.Error("esc does not stay")
	}
	t.Chdir(t.TempDir())
	c.keys("q", "s")
	if files, _ := os.ReadDir("."); !c.quit || len(files) != 1 {
		t.Errorf("save and quit: quit %v, files %v", c.quit, files)
	}
}

// The intact part of a cut recording is shown.
func TestStoryCutRecording(t *testing.T) {
	path := recordedTruncation(t)
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	for _, keep := range []int{len(text) / 2, len(text) - 1} {
		if err := os.WriteFile(path, text[:keep], 0o666); err != nil {
			t.Fatal(err)
		}
		src := recordingSource(t, path)
		c := newCockpit(t, src, 120, 36).keys("end", "e", "E", "5", "G")
		c.wholeFrame()
		c.hides("recording, reading")
		read := src.Loading()
		if read.Damage.String() == "" && read.Complete {
			t.Errorf("%d of %d bytes: %+v", keep, len(text), read)
		}
		// The cockpit says where the file is damaged.
		if r := read.Damage.Reasons(); len(r) > 0 {
			replayCockpit(t, path, 200, 36).shows(r[0])
		}
	}
}
