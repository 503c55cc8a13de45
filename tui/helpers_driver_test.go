package tui

import (
	"fmt"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

// cockpit is the driver. It drives a model like Bubble Tea, but on one goroutine and with a fake clock. Tests press keys,
// type lines and read screens. Only the driver's files know how the model and its sources are built:
//
//   - helpers_driver_test.go sends input, and waits for the work that it starts.
//   - helpers_driver_screen_test.go checks screens.
//   - helpers_driver_clock_test.go lets real time pass.
//   - helpers_driver_source_test.go and helpers_driver_fakes_test.go make what the cockpit shows.
//   - helpers_driver_model_test.go answers what no screen shows.
//   - helpers_driver_bench_test.go has the shortcuts of benchmarks.
type cockpit struct {
	t         testing.TB
	m         *Model
	size      grid.Rect // of the terminal
	msgs      chan tea.Msg
	waiting   int // commands that are running
	clock     *fakeClock
	ticks     []tick // in the order in which they are due
	deadline  <-chan struct{}
	clip      string
	quit      bool
	suspended bool
}

// newCockpit shows a source on a screen of a given size.
func newCockpit(t testing.TB, src Source, w, h int, options ...option) *cockpit {
	t.Helper()
	c := startingCockpit(t, src, w, h, options...)
	c.settle()
	return c
}

// begin starts a command of Bubble Tea.
func (c *cockpit) begin(cmd tea.Cmd) {
	if cmd == nil {
		return
	}
	c.waiting++
	go func() { c.msgs <- cmd() }()
}

// tell sends a message to the model and waits until nothing is running.
func (c *cockpit) tell(msg tea.Msg) {
	c.t.Helper()
	c.update(msg)
	c.settle()
}

func (c *cockpit) update(msg tea.Msg) {
	switch msg := msg.(type) {
	case nil:
		return
	case tea.BatchMsg:
		for _, cmd := range msg {
			c.begin(cmd)
		}
		return
	case tick:
		c.schedule(msg)
		return
	case tea.WindowSizeMsg:
		c.size = grid.Rect{W: msg.Width, H: msg.Height}
	case tea.QuitMsg:
		c.quit = true
		return
	case tea.SuspendMsg:
		c.suspended = true
		return
	}
	if text, ok := clipboardText(msg); ok {
		c.clip = text
		return
	}
	c.begin(c.deliver(msg))
}

// clipboardText returns the text of the message from tea.SetClipboard, whose type is not
// exported.
func clipboardText(msg tea.Msg) (string, bool) {
	if strings.HasSuffix(fmt.Sprintf("%T", msg), ".setClipboardMsg") {
		return fmt.Sprint(msg), true
	}
	return "", false
}

// settle waits until nothing is running, except a run or a cluster on the wall clock, whose ticks never end.
func (c *cockpit) settle() {
	c.t.Helper()
	c.until(func() bool {
		if c.running() || c.onWallClock() {
			return !c.busy()
		}
		return c.idle()
	})
}

// one handles the next message. Time only passes if nothing but ticks is pending.
func (c *cockpit) one() {
	c.t.Helper()
	if c.waiting == 0 {
		if len(c.ticks) == 0 {
			c.t.Fatalf("the test waits, but nothing is running:\n%s", c.screen())
		}
		c.nextTick()
		return
	}
	select {
	case msg := <-c.msgs:
		c.waiting--
		c.update(msg)
	case <-c.deadline:
		c.t.Fatalf("the test is still waiting at its deadline:\n%s", c.screen())
	}
}

// keys presses keys by name, and types everything that is no key.
func (c *cockpit) keys(all ...string) *cockpit {
	c.t.Helper()
	for _, k := range all {
		if isKeyName(k) || len([]rune(k)) == 1 {
			c.key(k)
			continue
		}
		for _, r := range k {
			c.key(string(r))
		}
	}
	return c
}

var named = map[string]tea.Key{
	"enter": {Code: tea.KeyEnter}, "esc": {Code: tea.KeyEscape}, "tab": {Code: tea.KeyTab}, "space": {Code: ' ', Text: " "},
	"shift+tab": {Code: tea.KeyTab, Mod: tea.ModShift}, "up": {Code: tea.KeyUp}, "down": {Code: tea.KeyDown},
	"left": {Code: tea.KeyLeft}, "right": {Code: tea.KeyRight}, "home": {Code: tea.KeyHome}, "end": {Code: tea.KeyEnd},
	"pgup": {Code: tea.KeyPgUp}, "pgdown": {Code: tea.KeyPgDown}, "backspace": {Code: tea.KeyBackspace}, "delete": {Code: tea.KeyDelete},
	"f1": {Code: tea.KeyF1},
}

func isKeyName(k string) bool {
	_, ok := named[k]
	return ok || strings.HasPrefix(k, "ctrl+") || strings.HasPrefix(k, "alt+")
}

func (c *cockpit) key(k string) {
	c.t.Helper()
	c.tell(pressOf(k))
}

// pressOf returns the message for a key.
func pressOf(k string) tea.KeyPressMsg {
	if key, ok := named[k]; ok {
		return tea.KeyPressMsg(key)
	}
	if k == " " {
		return tea.KeyPressMsg(named["space"])
	}
	if letter, ok := strings.CutPrefix(k, "ctrl+"); ok && len(letter) == 1 {
		return tea.KeyPressMsg(tea.Key{Code: rune(letter[0]), Mod: tea.ModCtrl})
	}
	if letter, ok := strings.CutPrefix(k, "alt+"); ok {
		press := pressOf(letter)
		return tea.KeyPressMsg(tea.Key{Code: press.Code, Mod: press.Mod | tea.ModAlt})
	}
	if name, ok := strings.CutPrefix(k, "ctrl+"); ok {
		return tea.KeyPressMsg(tea.Key{Code: named[name].Code, Mod: tea.ModCtrl})
	}
	return tea.KeyPressMsg(tea.Key{Code: []rune(k)[0], Text: k})
}

// page runs the current page of the scenario, without playing what happened.
func (c *cockpit) page() *cockpit {
	c.t.Helper()
	c.keys("space")
	if c.running() {
		c.keys("space")
	}
	if c.dialog() != nil { // what the page printed
		c.keys("esc")
	}
	return c
}

// press presses a key while a command is running.
func (c *cockpit) press(keys ...string) {
	for _, k := range keys {
		c.update(pressOf(k))
	}
}

// until waits until a condition is true.
func (c *cockpit) until(so func() bool) {
	c.t.Helper()
	for !so() {
		c.one()
	}
}

// command runs a line like the prompt, and waits for it.
func (c *cockpit) command(line string) {
	c.t.Helper()
	c.submit(line)
	c.settle()
}

// submit is command without the wait. Unlike keys, it also works while a dialog is open.
func (c *cockpit) submit(line string) { c.act(pane.RunCommand{Line: line}) }

// jump moves the cursor to the moment after a number of events, and keeps the selection.
func (c *cockpit) jump(events int) {
	c.t.Helper()
	c.act(pane.GoTo{Events: events})
	c.settle()
}

// idle reports whether nothing can happen without input.
func (c *cockpit) idle() bool { return c.waiting == 0 && len(c.ticks) == 0 }

// pressWithoutWork presses a key, and returns its work for the background instead of starting it. See resume.
func (c *cockpit) pressWithoutWork(key string) tea.Cmd { return c.deliver(pressOf(key)) }

// handleArrived handles the messages that are already there.
func (c *cockpit) handleArrived() {
	for len(c.msgs) > 0 {
		c.one()
	}
}

// submitWithoutWork is the same for a line.
func (c *cockpit) submitWithoutWork(line string) tea.Cmd {
	return c.actWithoutWork(pane.RunCommand{Line: line})
}

// resume starts work that was held back, and waits for it.
func (c *cockpit) resume(work tea.Cmd) *cockpit {
	c.t.Helper()
	c.begin(work)
	c.settle()
	return c
}
