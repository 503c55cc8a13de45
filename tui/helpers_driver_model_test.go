package tui

import (
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/engine/truncation"
	"raftscope/internal/base/memory"
	"raftscope/internal/base/progress"
	"raftscope/internal/scenario/lesson"
	"raftscope/internal/source"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/recap"
	"raftscope/tui/internal/search"
	"raftscope/tui/internal/theme"
	"raftscope/tui/internal/walk"
)

// option is what a user would choose on the command line.
type option func(*Options)

func withTheme(name string) option    { return func(o *Options) { o.Theme = name } }
func withSettings(file string) option { return func(o *Options) { o.Settings = file } }
func withHistory(file string) option  { return func(o *Options) { o.History = file } }
func inASCII(o *Options)              { o.ASCII = true }

// startingCockpit is newCockpit before any work in the background has finished.
func startingCockpit(t testing.TB, src Source, w, h int, options ...option) *cockpit {
	c := &cockpit{t: t, msgs: make(chan tea.Msg, 1000), clock: &fakeClock{}, deadline: deadline(t)}
	opt := Options{Theme: theme.None, clock: c.clock}
	for _, set := range options {
		set(&opt)
	}
	c.m = New(t.Context(), src, opt)
	c.begin(c.m.Init())
	c.update(tea.WindowSizeMsg{Width: w, Height: h})
	return c
}

// Input.

func (c *cockpit) deliver(msg tea.Msg) tea.Cmd {
	_, cmd := c.m.Update(msg)
	return cmd
}

// act carries out an action as if a dialog had returned it. It does not wait.
func (c *cockpit) act(a pane.Action) { c.begin(c.actWithoutWork(a)) }

// actWithoutWork is pressWithoutWork for an action.
func (c *cockpit) actWithoutWork(a pane.Action) tea.Cmd {
	return c.deliver(resumeMsg(func() {
		c.m.depart()
		c.m.message.clear()
		c.m.runAction(a)
	}))
}

// refresh lets the model notice a change that no message has brought.
func (c *cockpit) refresh() { c.update(resumeMsg(nothing)) }

// nextFrame delivers the tick of a frame, however much work is pending.
func (c *cockpit) nextFrame() { c.update(frameMsg{}) }

// endReading acts as if Source.Load had returned.
func (c *cockpit) endReading() { c.update(resumeMsg(func() { c.m.onLoaded(nil) })) }

// The screen.

// frame returns what the terminal gets.
func (c *cockpit) frame() tea.View { return c.m.View() }

// screen returns the screen as plain text.
func (c *cockpit) screen() string {
	c.frame()
	return c.m.display.frame.screen.Plain()
}

// styleAt returns the style of a cell of the last frame.
func (c *cockpit) styleAt(x, y int) grid.Style {
	_, style := c.m.display.frame.screen.At(x, y)
	return style
}

func (c *cockpit) layout() screenLayout { return c.m.display.layout }
func (c *cockpit) view() viewNumber     { return c.m.display.view }
func (c *cockpit) focus() screenRegion  { return c.m.display.focus }

// statement returns what view 1 has to say above its tree, before that is fitted to the screen.
func (c *cockpit) statement() treeHeadlineText { return c.m.display.statement("") }

// keyUnder returns the key that a click at a column of the last row would press, or "".
func (c *cockpit) keyUnder(x int) string {
	c.frame()
	if span, ok := c.m.display.frame.spanAt(x); ok {
		return span.keyAt(x)
	}
	return ""
}

// offered returns the keys of the last row.
func (c *cockpit) offered() []keySpan {
	c.frame()
	return slices.Clone(c.m.display.frame.keys)
}

// dialog returns the uppermost one, or nil.
func (c *cockpit) dialog() dialog.Dialog { return c.m.display.dialogs.top() }

// asks reports whether the prompt or a menu is open.
func (c *cockpit) asks() bool {
	switch c.m.display.dialogs.top().(type) {
	case *dialog.Prompt, *dialog.Menu:
		return true
	}
	return false
}

// prepared returns the moment that the cockpit asks its pool to prepare, or the zero View.
func (c *cockpit) prepared() replay.View { return c.m.momentToPrepare() }

// underCursor returns what y would copy.
func (c *cockpit) underCursor() string { return c.m.display.focused().Copy(c.scene()) }

// message returns the whole message, which the screen may wrap or cut.
func (c *cockpit) message() string { return c.m.message.text }

// complains reports whether the message is an error.
func (c *cockpit) complains() bool { return c.m.message.bad }

// The run, and the user's place in it.

// scene returns what the panes draw.
func (c *cockpit) scene() *pane.Scene { return &c.m.scene }

// outdatePanes has all panes drawn again after the next message, as the end of a scan's step does.
func (c *cockpit) outdatePanes() { c.m.scans.deliver() }

// run returns the timeline with the end of the current branch.
func (c *cockpit) run() *replay.Timeline { return c.scene().End.Timeline() }

// at returns the moment on the screen.
func (c *cockpit) at() replay.View { return c.scene().View }

func (c *cockpit) selected() replay.MachineView { return c.scene().Machine() }
func (c *cockpit) subject() replay.MachineView  { return c.at().Machine(c.scene().Subject) }

// position is a moment that can be compared between cockpits.
type position struct {
	events int
	now    sm.Time
	atEnd  bool // the cursor follows the end of the run
}

func (c *cockpit) position() position {
	return position{c.at().Events(), c.at().Now(), c.m.currentBranch().Moment().End}
}

// chosenSubject returns the subject that the user has picked, even if it does not exist at this moment.
func (c *cockpit) chosenSubject() sm.ID { return c.m.subjects().chosen }

// actions returns the commands that have changed the cluster, oldest first.
func (c *cockpit) actions() (all []string) {
	for _, at := range c.run().View().Commands() {
		if cmd := c.run().ParseCommand(c.run().Event(int(at)).Text).Typed; cmd != nil && grammar.Acts(cmd) {
			all = append(all, cmd.String())
		}
	}
	return all
}

// branchNumber returns the number of the current branch.
func (c *cockpit) branchNumber() int { return c.m.currentBranch().Number() }

// branchesFormATree checks that the list reaches every branch, including the current one.
func (c *cockpit) branchesFormATree() {
	c.t.Helper()
	all, rows := c.m.dbg.Branches(), c.m.branchRows(c.m.checked, nil, 0)
	if len(rows) != len(all) || !slices.Contains(all, c.m.currentBranch()) {
		c.t.Fatalf("the tree has %d of %d branches, or not the current one", len(rows), len(all))
	}
}

func (c *cockpit) lesson() *lesson.Lesson  { return c.m.src.Lesson }
func (c *cockpit) walk() *walk.Walk        { return c.m.walk() }
func (c *cockpit) stage() walk.ScreenState { return c.m.walkState() }

// Work.

// running reports whether the run continues by itself, as after space.
func (c *cockpit) running() bool { return c.m.playback.on }

// onWallClock reports whether a cluster runs by itself. A recording of one does not.
func (c *cockpit) onWallClock() bool { return c.m.currentBranch().OnWallClock() }

// busy reports whether a command or another job is in progress.
func (c *cockpit) busy() bool { return c.m.queue.busy }

// reachStage acts as if the running job were in a slow stage.
func (c *cockpit) reachStage(doing string, share float64) (end func()) {
	return progress.Show(progress.With(c.m.ctx, &c.m.queue.meter), doing, func() float64 { return share })
}

// branching reports whether that job starts a branch.
func (c *cockpit) branching() bool { return c.m.queue.forking() }

// quitting is like quit, but needs no wait.
func (c *cockpit) quitting() bool { return c.m.quits }

// panicked returns the panic of a goroutine in the background, or nil.
func (c *cockpit) panicked() error { return c.m.failure }

// death says why the cluster's process has died, or is empty.
func (c *cockpit) death() string {
	if d := c.m.currentBranch().Report().Dead; d != nil {
		return d.Reason
	}
	return ""
}

// What Run does before and after the program.

func (c *cockpit) startStats() { c.m.stats.on = true }

func (c *cockpit) stats() string {
	var out strings.Builder
	c.m.stats.write(&out, c.m)
	return out.String()
}

func (c *cockpit) saveSettings() {
	c.t.Helper()
	if err := c.m.settings.save(); err != nil {
		c.t.Fatal(err)
	}
}

// Situations that no key brings about reliably.

// interrupt is esc, whichever dialog is open. It returns false if nothing was running.
func (c *cockpit) interrupt() bool { return c.m.interrupt() }

// toggleRun is space, even where a page has taken that key.
func (c *cockpit) toggleRun() { c.update(resumeMsg(c.m.runOrStop)) }

// enter puts the cursor into a region of a view.
func (c *cockpit) enter(v viewNumber, r screenRegion) {
	c.m.showView(v)
	c.m.display.enterRegion(r)
	c.tell(resumeMsg(nothing))
}

func (c *cockpit) showText(title, text string) { c.m.display.dialogs.showText(title, text) }

// truncation returns the newest truncation at the moment on the screen.
func (c *cockpit) truncation() truncation.Progress { return c.m.display.truncation.Progress }

func (c *cockpit) setTarget(target source.Target) { c.m.src.Target = target }
func (c *cockpit) setDiff(diff *source.Diff)      { c.m.src.Diff = diff }

func (c *cockpit) setMemory(limit memory.Limit) {
	c.m.memory.limit = limit
	c.refresh()
}

// undoWithoutResult does the work of an undo. The debugger only learns of it through finish.
func (c *cockpit) undoWithoutResult() (finish func()) {
	task, err := c.m.dbg.Undo(1)
	if err != nil {
		c.t.Fatal(err)
	}

	commit := task(c.m.ctx)
	return func() {
		if _, err := commit(false); err != nil {
			c.t.Error(err)
		}
	}
}

// isInTree reports whether a tree gets the next key.
func (c *cockpit) isInTree() bool {
	return c.m.display.page() == pageTree && c.focus() == regionSubject && c.dialog() == nil
}

// stallFigures keeps the live view from getting new figures, as on a computer that is overloaded.
func (c *cockpit) stallFigures() (resume func()) {
	c.until(func() bool { return !c.m.liveView.busy })
	c.m.liveView.busy = true
	return c.m.liveView.release
}

// outcomeRows returns the rows of the recap, which must be complete.
func (c *cockpit) outcomeRows() []search.OutcomeRow {
	run, _, _ := c.m.display.panes.times.Whole(c.scene().End)
	return recap.Searchable(run, c.scene())
}

// reportedRules returns the fault rules as the cluster has last reported them.
func (c *cockpit) reportedRules() []grammar.RuleState { return c.m.currentBranch().Report().Rules }
