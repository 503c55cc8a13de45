package tui

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/testing/tier"
	"raftscope/tui/internal/background"
)

// heldTask is a kind of work in the background. begin starts it, and holds it back.
type heldTask struct {
	name      string
	stoppable bool
	begin     func(*testing.T) (*cockpit, tea.Cmd)
}

func heldLine(line string) func(*testing.T) (*cockpit, tea.Cmd) {
	return func(t *testing.T) (*cockpit, tea.Cmd) {
		c := seven(t, 120, 36).types("set a 1 wait ; set b 2 wait ; advance 100ms")
		return c, c.submitWithoutWork(line)
	}
}

var heldTasks = []heldTask{
	{"search", true, heldLine("find kind:exec")},
	{"command", true, heldLine("advance 1s")},
	{"undo", true, heldLine("undo")},
	{"save", true, heldLine("save held.rsc force")},
	{"print", false, heldLine("print digest")},
	{"load", true, func(t *testing.T) (*cockpit, tea.Cmd) {
		c := slowCockpit(t).keys(":", "goto 9s", "enter")
		return c, c.pressWithoutWork("home")
	}},
	{"check", true, func(t *testing.T) (*cockpit, tea.Cmd) {
		c := seven(t, 120, 36).types("set a 1 wait ; save large.rsc force")
		must(t, os.Truncate("large.rsc", 3<<20)) // too large for a quick check
		return c, c.pressWithoutWork("|")
	}},
}

// hold starts a task, and waits until the screen offers to stop it.
func (task heldTask) hold(t *testing.T) (*cockpit, tea.Cmd) {
	c, work := task.begin(t)
	if work == nil {
		t.Fatal("nothing runs in the background")
	}
	return c.elapse(searchHold + time.Millisecond), work
}

// Either input waits for the result, or the result leaves the user where the input has led.
func TestLateResultNeverMovesTheUser(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	presses := func(keys ...string) func(*cockpit) { return func(c *cockpit) { c.press(keys...) } }
	inputs := []struct {
		name string
		give func(*cockpit)
	}{
		{"prompt", presses(":")},
		{"menu", presses("x")},
		{"help", presses("?")},
		{"view", presses("2")},
		{"step back", presses("[")},
		{"the end", presses("end")},
		{"goto", presses(append(strings.Split(":goto 1s", ""), "enter")...)},
		{"paste", func(c *cockpit) { c.press(":"); c.update(tea.PasteMsg{Content: "crash n1"}) }},
		{"click", func(c *cockpit) { c.update(tea.MouseClickMsg{X: 8, Y: 3, Button: tea.MouseLeft}); c.press("w") }},
	}

	for _, task := range heldTasks {
		for _, input := range inputs {
			t.Run(task.name+" "+input.name, func(t *testing.T) {
				c, work := task.hold(t)
				c.frame()
				waits := c.m.work.Hold() != background.Free
				before := c.m.requestOrigin()
				input.give(c)
				chosen := c.m.requestOrigin()
				if waits && chosen != before {
					t.Fatalf("the input has not waited:\n%s", c.screen())
				}

				c.resume(work)
				now := c.m.requestOrigin()
				hasMoved := now.branch != chosen.branch || now.moment != chosen.moment || now.view != chosen.view
				if !waits && hasMoved || len(c.m.typed) > 0 {
					t.Errorf("it has moved from %+v to %+v, or %d keys still wait", chosen, now, len(c.m.typed))
				}
			})
		}
	}
}

func TestEscAndCtrlCStopTheSameThings(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	for _, task := range heldTasks {
		if !task.stoppable {
			continue
		}

		t.Run(task.name, func(t *testing.T) {
			var results []string
			for _, key := range []string{"esc", "ctrl+c"} {
				c, work := task.hold(t)
				before := c.position()
				c.press(key)
				c.resume(work)
				if c.position() != before || c.quitting() || strings.Contains(c.dialogText(), "not saved") {
					t.Errorf("%s has not just stopped it:\n%s", key, c.screen())
				}
				results = append(results, fmt.Sprint(c.message(), c.branchNumber(), c.dialogText()))
			}
			if results[0] != results[1] {
				t.Errorf("esc gives %q, and ctrl+c %q", results[0], results[1])
			}
		})
	}
}
