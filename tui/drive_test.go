package tui

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/engine"
	"raftscope/internal/grammar"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/theme"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	tier.RelaxGC()
	os.Exit(m.Run())
}

// session controls a cluster for the cockpit. It is simpler than the one of the command
// line, without rules and recordings.
type session struct{ s *engine.Session }

func (c session) Do(ctx context.Context, cmd grammar.Command) Report {
	err := c.s.DoContext(ctx, cmd)
	r := c.State()
	var refused *engine.CommandError
	switch r.Err = err; {
	case err == nil:
	case errors.Is(err, engine.ErrInterrupted):
		r.Interrupted, r.Err = true, nil
	case errors.As(err, &refused):
		r.Refused, r.TimedOut = true, refused.TimedOut()
	default:
		r.Dead = &Death{Reason: err.Error()}
		if d := c.s.Death(); d != nil {
			r.Dead = &Death{Reason: d.Reason, Stacks: d.Stacks}
		}
	}
	return r
}

func (c session) Now() sm.Time { return c.s.Now() }

func (c session) State() Report {
	return Report{At: c.s.Status().At, Breaks: c.s.Breaks(), Stop: c.s.Stop(), Rules: c.s.Status().Rules}
}

// brancher starts branches without preparing them.
type brancher struct{ t testing.TB }

func (brancher) Check(at replay.View) error { return engine.Resumable(at) }
func (brancher) Prepare(replay.View)        {}
func (brancher) Progress() float64          { return 0.4 }
func (brancher) Drop(c Controller)          { c.(session).s.Close() }

func (b brancher) Branch(ctx context.Context, at replay.View, _ int) (*replay.Timeline, Controller, error) {
	j, err := engine.JournalOf(at)
	if err != nil {
		return nil, nil, err
	}
	s, err := engine.Resume(ctx, j, engine.SessionOptions{})
	if err != nil {
		return nil, nil, err
	}
	b.t.Cleanup(func() { s.Close() })
	return s.Timeline(), session{s}, nil
}

func (b brancher) Repeat(ctx context.Context, run replay.View, with grammar.Cluster, _ int) (r Repeated, err error) {
	j, err := engine.JournalOf(run)
	if err != nil {
		return r, err
	}
	v := j.With(with)
	s, err := v.Run(ctx, engine.SessionOptions{})
	if err != nil {
		return r, err
	}
	b.t.Cleanup(func() { s.Close() })
	r = Repeated{Run: s.Timeline(), Controller: session{s}, Refused: v.Refused}
	for _, m := range v.Misfits {
		r.Misfits = append(r.Misfits, m.String())
	}
	return r, nil
}

func (brancher) Refused(ctx context.Context, at replay.View) ([]int, error) {
	j, err := engine.JournalOf(at)
	if err != nil {
		return nil, err
	}
	return j.Refused(ctx, engine.SessionOptions{})
}

// cockpit drives a model like Bubble Tea, but on one goroutine. It sends keys and waits for
// the commands that the model starts.
type cockpit struct {
	t         testing.TB
	m         *Model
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
func newCockpit(t testing.TB, src Source, opt Options, w, h int) *cockpit {
	t.Helper()
	c := startingCockpit(t, src, opt, w, h)
	c.settle()
	return c
}

// startingCockpit is newCockpit before any work in the background has finished.
func startingCockpit(t testing.TB, src Source, opt Options, w, h int) *cockpit {
	c := &cockpit{t: t, msgs: make(chan tea.Msg, 1000), clock: &fakeClock{}, deadline: deadline(t)}
	opt.Theme, opt.clock = cmp.Or(opt.Theme, theme.None), c.clock
	c.m = New(t.Context(), src, opt)
	c.begin(c.m.Init())
	c.update(tea.WindowSizeMsg{Width: w, Height: h})
	return c
}

// liveCockpit starts a cluster, and shows it when it has a leader.
func liveCockpit(t testing.TB, cluster string, w, h int, first ...string) *cockpit {
	t.Helper()
	return newCockpit(t, liveSource(t, cluster, first...), Options{}, w, h)
}

// liveSource returns a cluster after its first commands.
func liveSource(t testing.TB, cluster string, first ...string) Source {
	t.Helper()
	s := startSession(t, cluster, first...)
	cmds, err := grammar.ParseLine(1, cluster)
	if err != nil {
		t.Fatal(err)
	}
	of := cmds[0].(grammar.Cluster)
	return Source{Timeline: s.Timeline(), Controller: session{s}, Cluster: of, Seed: of.Seed, Save: saver, Brancher: brancher{t}, Target: looker(t)}
}

func looker(t testing.TB) *engine.Looker {
	l := engine.NewLooker(engine.SessionOptions{})
	t.Cleanup(l.Close)
	return l
}

func startSession(t testing.TB, cluster string, first ...string) *engine.Session {
	t.Helper()
	if race.Enabled && !strings.HasPrefix(t.Name(), "TestSoak") {
		t.Skip("what it expects follows from the seed, and under the race detector runs are not equal")
	}
	cmds, err := grammar.ParseLine(1, cluster)
	if err != nil {
		t.Fatal(err)
	}
	s, err := engine.Start(cmds[0].(grammar.Cluster), engine.SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	for _, line := range first {
		cmds, err := grammar.ParseLine(1, line)
		if err != nil {
			t.Fatal(err)
		}
		for _, cmd := range cmds {
			if err := s.Do(cmd); err != nil {
				t.Fatal(err)
			}
		}
	}
	return s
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
	_, cmd := c.m.Update(msg)
	c.begin(cmd)
}

// clipboardText returns the text of the message from tea.SetClipboard, whose type is not
// exported.
func clipboardText(msg tea.Msg) (string, bool) {
	if strings.HasSuffix(fmt.Sprintf("%T", msg), ".setClipboardMsg") {
		return fmt.Sprint(msg), true
	}
	return "", false
}

// settle waits until nothing is running, except a run or the wall clock, whose ticks never end.
func (c *cockpit) settle() {
	c.t.Helper()
	c.until(func() bool {
		if c.m.pace.on || c.m.onWallClock() {
			return !c.m.queue.busy
		}
		return c.waiting == 0 && len(c.ticks) == 0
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

// redraw makes the next screen a new frame.
func (c *cockpit) redraw() { c.m.display.frame.stale = true }

// benchmarkFrame measures a frame in which all panes are drawn again.
func (c *cockpit) benchmarkFrame(b *testing.B) {
	b.ReportAllocs()
	for b.Loop() {
		c.m.scene.Touch()
		c.m.Update(frameMsg{})
		c.m.View()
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
	if c.m.pace.on {
		c.keys("space")
	}
	if c.m.display.dialogs.top() != nil { // what the page printed
		c.keys("esc")
	}
	return c
}

// command runs a line like the prompt.
func (c *cockpit) command(line string) {
	c.t.Helper()
	c.m.message.clear()
	c.begin(c.m.line(line))
	c.m.look()
	c.m.display.frame.stale = true
	c.settle()
	for c.m.display.busyPane() != nil && !c.m.running() && !c.m.onWallClock() { // after a key, Update asks for frames until then
		c.begin(c.m.paneWork())
		c.m.display.frame.stale = true
		c.settle()
	}
}

// screen returns the screen as plain text.
func (c *cockpit) screen() string {
	c.m.View()
	return c.m.display.frame.screen.Plain()
}

// shows checks that the screen shows all of the texts.
func (c *cockpit) shows(texts ...string) {
	c.t.Helper()
	screen := c.screen()
	for _, text := range texts {
		if !strings.Contains(screen, text) {
			c.t.Fatalf("the screen does not show %q:\n%s", text, screen)
		}
	}
}

// hides checks that the screen shows none of the texts.
func (c *cockpit) hides(texts ...string) {
	c.t.Helper()
	screen := c.screen()
	for _, text := range texts {
		if strings.Contains(screen, text) {
			c.t.Fatalf("the screen shows %q:\n%s", text, screen)
		}
	}
}

func (c *cockpit) line(y int) string {
	lines := strings.Split(c.screen(), "\n")
	if y < 0 {
		y = len(lines) - 1 + y
	}
	return lines[y]
}

func mustParse(t *testing.T, text string) *grammar.File {
	t.Helper()
	f, err := grammar.ParseFile("test", strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	return f
}
