package tui

import (
	"slices"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"raftscope/replay"
	"raftscope/replay/cond/words"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/faults"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/walk"
)

// runScreen is the mainScreen for a run with all its events, live or recorded.
type runScreen struct{ *Model }

func (runScreen) header(st *status) (string, []headerPart) { return st.time(), st.headerParts() }

func (s runScreen) draw(c grid.Canvas, st *status, sheet walk.Sheet) {
	d := &s.display
	if untouched := d.view == viewTree && d.focus == regionSubject && d.scene.Selected == d.scene.Subject; untouched && st.stage.OnlyNodes() && !d.layout.cluster.Empty() {
		d.drawPane(&d.frame.regions[regionCluster], d.panes.regions[regionCluster], d.layout.cluster, false)
	} else {
		d.panes.timeline.Draw(c.Sub(d.layout.timeline), d.scene)
		d.drawRun(c, st)
	}
	sheet.Draw(c, d.layout.page)
}

func (s runScreen) likelyKeys(st *status) []keys.Binding {
	return s.display.withSourceKeys(s.display.withLiveKeys(st.bug.withKeys(st.likelyKeys()), st), st)
}

func (s runScreen) help(about string) *dialog.Help {
	maps := s.display.keyMaps(new(s.status()))
	d := dialog.NewHelp(about, maps, firstKeys(maps), mouseActions)
	if s.run.Joined() {
		d.RealServers()
	}
	d.Nodes(s.scene.Alias.Legend())
	return d
}

func (s runScreen) verbOf(key string) (keys.Verb, tea.Cmd) {
	if actions, ok := s.stage().Key(key); ok {
		return "", s.play(s.walk(), actions...)
	}
	p := s.display.focused()
	for _, keyMap := range []*keys.Map{p.Keys(), &pane.Motion} {
		if v := keyMap.Verb(key); v != "" {
			if s.display.pagesExplanation(v) {
				p = s.display.panes.regions[regionExplain]
			}
			return "", s.act(p.Do(v, &s.scene))
		}
	}
	global := globalVerb(key)
	if s.run.Joined() && global == "" {
		global = joinedKeys.Verb(key)
	}
	if s.src.Bug != nil && global == "" {
		global = bugKeys.Verb(key)
	}
	if waits := global == verbExplain && s.lacksSelected(); global == "" || !waits && s.lookAround(global) {
		return "", nil
	}
	s.message.clear()
	return global, nil
}

func (s runScreen) do(v keys.Verb) tea.Cmd {
	if s.queue.postpone(v) {
		return nil
	}
	if s.bugView().seeking && v != verbQuit && v != verbInterrupt {
		return nil
	}
	if s.onWallClock() {
		if s.message.fail(notOnWallClock(v, s.atNow())) {
			return nil
		}
	}
	if s.lacksSelected() && slices.Contains(onSelected, v) {
		s.take(s.cursor().withSelected(s.subjects.chosen))
		return pager(s).then(func() tea.Cmd { return s.carryOutVerb(v) })
	}
	return s.carryOutVerb(v)
}

// onSelected are the verbs that need the selected machine.
var onSelected = []keys.Verb{verbChanged, verbFinish, verbStepThis, verbExplain, verbMark, verbBreak}

func (s runScreen) lacksSelected() bool {
	return isOlder(s.scene.Selected, s.scene.View.Timeline()) && !s.scene.Machine().Known()
}

func (s runScreen) carryOutVerb(v keys.Verb) tea.Cmd {
	if cmd, ok := s.travel(v); ok {
		return cmd
	}
	if s.lookAround(v) {
		return nil
	}
	if cmd, ok := s.changeRun(v); ok {
		return cmd
	}
	if s.openDialog(v) {
		return nil
	}
	switch v {
	case verbMark:
		s.prompt("expect " + strings.Join(describe(s.scene.View, s.scene.Node, s.scene.Machine()), " and "))
	case verbBreak:
		s.prompt(breakLike(s.scene.Machine()))
	case verbNext:
		return s.next(1)
	case verbPrevious:
		return s.next(-1)
	case verbCopy:
		return s.copy()
	case verbAgain:
		return s.again()
	case verbToBug:
		return s.showBug()
	case verbSolution:
		return s.solve(walk.SolveStepwise)
	case verbNextLesson:
		s.showPage(walk.NextLesson{})
	case verbClose:
		return s.close()
	case verbQuit:
		return s.quit()
	case verbSuspend:
		return tea.Suspend
	case verbInterrupt:
		if s.interrupt() {
			return nil
		}
		return s.quit()
	}
	return nil
}

// offerWrite opens the prompt with a write that enter completes.
func (s runScreen) offerWrite() {
	if s.run.App() == "" {
		value := s.scene.View.Calls() + 1 // a new one, so that you can tell the writes apart in the logs
		s.promptOr("write leader set ", "x "+strconv.FormatUint(value, 10))
	} else if drawn, err := s.src.AppCommand(s.scene.View, s.src.Seed); !s.message.fail(err) {
		s.promptOr("write leader apply ", words.Quote(string(drawn)))
	}
}

// changeRun carries out verbs that act on the cluster, or take that back.
func (s runScreen) changeRun(v keys.Verb) (cmd tea.Cmd, ok bool) {
	switch v {
	case verbWrite:
		if !s.message.fail(s.canAct()) {
			s.offerWrite()
		}
	case verbFaults:
		if s.display.selectCursor(); !s.message.fail(s.canAct()) {
			s.faults()
		}
	case verbLoad:
		s.chooseLoad()
	case verbTruncate:
		s.offerTruncation()
	case verbHold:
		s.display.selectCursor()
		cmd = s.hold()
	case verbUndo:
		if s.agrees("u") {
			cmd = s.undo(1, nothing)
		}
	case verbRedo:
		cmd = s.redo(nothing)
	default:
		return nil, false
	}
	return cmd, true
}

// openDialog carries out verbs that only open a dialog.
func (s runScreen) openDialog(v keys.Verb) bool {
	switch v {
	case verbBranches:
		s.listBranches()
	case verbBreaks:
		s.display.dialogs.open(dialog.NewBreaks(s.scene.Breaks))
	case verbPrompt:
		s.prompt("")
	case verbSearch:
		s.openSearch()
	case verbNote:
		s.prompt("note ")
	case verbGoTo:
		s.prompt("goto ")
	case verbHelp:
		s.display.dialogs.open(s.screen().help(""))
	case verbAdvice:
		s.display.dialogs.open(s.bugView().advice())
	case verbWords:
		s.display.dialogs.open(s.screen().help(dialog.WordsPage))
	default:
		return false
	}
	return true
}

// close ends the first of these that is active: a running command, a search, a plan, a
// zoom, a look at the past.
func (s runScreen) close() tea.Cmd {
	switch {
	case s.interrupt():
	case !s.scene.Found.Empty() || !s.scene.Filter.Empty():
		s.setFilter(replay.Filter{})
	case s.walk().IsPlan():
		s.leaveWalk(s.walk())
	case s.display.focus == regionExplain:
		s.display.inspect()
	case s.display.zoom:
		s.display.zoom = false
	case s.controller != nil && !s.moment.end:
		s.moment = moment{end: true}
	}
	return nil
}

// copy copies the selection to the terminal's clipboard (OSC 52).
func (s runScreen) copy() tea.Cmd {
	text := s.display.focused().Copy(&s.scene)
	if text == "" {
		s.message.say("there is nothing to copy here")
		return nil
	}
	return s.act(pane.Copy{Text: text})
}

// hold holds or releases the selected operation.
func (s runScreen) hold() tea.Cmd {
	w := s.scene.Machine()
	if !w.Known() {
		s.message.say("no operation is selected")
		return nil
	}
	if o := faults.Operation(s.scene.View, w); o.Known() {
		w = o
	} else if !w.IsHeld() {
		s.message.say("no message or disk write of this is in flight, so there is nothing to hold")
		return nil
	}
	if !s.agrees("H") {
		return nil
	}
	verb := "hold "
	if w.IsHeld() {
		verb = "release "
	}
	return s.line(verb + w.Name())
}

// faults opens the menu of faults for what the cursor is on.
func (s runScreen) faults() {
	menu := faults.Menu(&s.scene, s.activeRules(s.scene.View))
	menu.Notice = s.branches.notice(s.branch, s.scene.View)
	s.pace.on = s.pace.on && s.pace.live // the moment stays while the user chooses
	s.display.dialogs.open(menu)
}
