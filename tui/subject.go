package tui

import (
	"cmp"

	"raftscope/internal/debugger"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/story"
	"raftscope/tui/internal/place"
)

// subjectTracker decides what the subject of a branch is: what the user chose or caused, or else the newest request.
type subjectTracker struct {
	viewRequest
	history place.History

	awaited awaitedSubject
	opened  int   // number of events when the cockpit opened the cluster
	parked  sm.ID // see parkRow
	isHit   bool  // a breakpoint has opened the subject, so a load does not slow down for it

	lastCause lastCause

	unloaded sm.ID // the chosen one, if its load has been put off while the run grows; else 0
}

// wanted returns the machine whose tree the user wants to see, or 0.
func (u *subjectTracker) wanted() sm.ID {
	if u.wantsOverview() {
		return 0
	}
	return u.chosen
}

// inherit starts a new branch, which has some events, on the overview or the voters that the user had open.
func (u *subjectTracker) inherit(from *subjectTracker, events int) {
	*u = subjectTracker{opened: min(from.opened, events)}
	if hasVoters := from.asked == pageVoters && from.since <= events; hasVoters || from.wantsOverview() {
		u.asked, u.since = from.asked, from.since
	}
}

// openCluster notes after how many events the user first sees the cluster.
func (u *subjectTracker) openCluster(events int) { u.opened = events }

// wayBack returns the places to which backspace leads.
func (u *subjectTracker) wayBack() *place.History { return &u.history }

// forgetWayBack makes the place on the screen the first one.
func (u *subjectTracker) forgetWayBack() { u.history = place.History{} }

// openForHit calls open for a breakpoint, and notes if that changes the subject.
func (u *subjectTracker) openForHit(open func()) {
	wasOpen, wasHit := u.wanted(), u.isHit
	open()
	u.isHit = wasHit || u.wanted() != wasOpen
}

// putOffLoad notes whether the tree of the wanted machine is still to be loaded.
func (u *subjectTracker) putOffLoad(w *debugger.Window) {
	u.unloaded = 0
	if id := u.wanted(); w.Lacks(id) {
		u.unloaded = id
	}
}

// expect makes what a command will cause the next subject.
func (u *subjectTracker) expect(a awaitedSubject) { u.awaited = a }

// stopAwaiting keeps the subject, whatever the last command causes.
func (u *subjectTracker) stopAwaiting() { u.awaited = awaitedSubject{} }

// awaitedSubject is what the command of a slide, or a recorded one, will cause soon, such as an election. It becomes the subject.
type awaitedSubject struct {
	kind   *sm.Kind // nil: nothing
	events int      // of the run before the command
}

// in returns the awaited machine, or the zero view until it has begun. An election can fail, so the newest one stands in until one is won.
func (a awaitedSubject) in(v replay.View) (_ replay.MachineView, isFinal bool) {
	if a.kind == nil {
		return replay.MachineView{}, false
	}
	w := v.Newest(a.kind, "")
	if !w.Known() || w.BornEvent() < a.events {
		return replay.MachineView{}, false
	}

	if leader := v.NewestLeader(); leader != "" && a.kind == catalog.Election {
		if won := v.Newest(catalog.Election, leader); won.Known() && won.BornEvent() >= a.events {
			return won, true
		}
	}
	return w, a.kind != catalog.Election
}

// causedKind returns what a command has caused or will cause, nil if that is a request or nothing.
//
//raftscope:covers adminRequestKind
func causedKind(cmd grammar.Command, v replay.View) *sm.Kind {
	//raftscope:covers faultCommand
	//raftscope:except Bandwidth Fault Disk Timeouts CorruptRaft Truncate: they do not remove a leader at once
	switch cmd.(type) {
	case grammar.Crash, grammar.Stop, grammar.Freeze, grammar.Cut:
		if name := v.NewestLeader(); name == "" || v.CutOff(name) || v.Node(name).Frozen {
			return catalog.Election // the other nodes have lost their leader
		}
	case grammar.Recover:
		return catalog.Node
	case grammar.Elect, grammar.Timeout:
		return catalog.Election
	case grammar.Change:
		return catalog.ConfigChange
	case grammar.Transfer:
		return catalog.Transfer
	case grammar.Restore:
		return catalog.UserRestore
	case grammar.Snapshot:
		return catalog.Snapshot
	}
	return nil
}

// failedStart returns the first life of a node in which raft did not start, after a number of events. It is 0 if there is none.
func failedStart(t *replay.Timeline, events int) sm.ID {
	for i := t.NextNotable(events-1, 1); i >= 0; i = t.NextNotable(i, 1) {
		if e := t.Event(i); e.Type != sm.Born {
			if w := t.View().Machine(e.Machine); w.Known() && w.Kind().Model() == catalog.Node && isNoStart(w.Text(catalog.AttrReason)) {
				return w.ID()
			}
		}
	}
	return 0
}

func isNoStart(reason string) bool {
	cause := catalog.ParseCrash(reason).Cause
	return cause == catalog.CrashNoStart || cause == catalog.PanicAtStart
}

// await makes what a command has caused the subject, once it has begun. It reports whether it has selected that.
func (u *subjectTracker) await(s *pane.Scene) bool {
	v, a := s.View, u.awaited
	w, isFinal := a.in(v)
	if !w.Known() {
		return false
	}
	if a.kind != catalog.Election {
		u.pick(s, w.ID())
		return true
	}
	shown := v.Machine(u.chosen)
	isRetry := shown.Known() && shown.BornEvent() >= a.events
	if isFinal {
		a = awaitedSubject{}
	}
	movedOn := isRetry && (s.Node != "" || u.wantsOverview()) // the user's next key is for what they have selected since
	selects := u.chosen != w.ID() && !movedOn
	if selects {
		u.pick(s, w.ID())
	}
	u.chosen, u.awaited = w.ID(), a
	return selects
}

// follow keeps the subject of a scene up to date. logs is the story of a derived run, or nil. See Model.causedSubject for caused.
func (u *subjectTracker) follow(s *pane.Scene, logs *story.Story, caused func() sm.ID) {
	if s.Node != "" { // each life of a node is another machine
		s.Choose(pane.SelectNode(s.View, s.Node))
	}
	id := sm.ID(0)
	switch chosen := u.shownChoice(s); {
	case u.wantsOverview():
	case u.showsVoters(s.View):
		id = u.followElections(s)
	case chosen != 0:
		id = chosen
	default:
		id = cmp.Or(stalledCampaign(s), caused(), u.newest(s, logs))
	}
	showSubject(s, id)
}

// showSubject gives a scene its subject. The selection goes along if it was on the last one.
func showSubject(s *pane.Scene, id sm.ID) {
	if id == s.Subject {
		return
	}
	if id != 0 && s.Node == "" && (s.Selected == s.Subject || s.Subject == 0 || !s.Machine().Known()) {
		s.Selected = id // the cursor was on the old subject, or in the list of all
	}
	s.Subject = id
}

// newest returns the newest request at this moment, or else the newest election.
// Clients in the background write all the
// time, so a request of theirs is not replaced by another one. A write of real servers stays up to the step that answers it.
func (u *subjectTracker) newest(s *pane.Scene, logs *story.Story) sm.ID {
	v := s.View
	if logs != nil { // the selected finding, if it has begun
		if w := v.Of(logs.Finding()); w.Known() {
			return w.ID()
		}
		return 0
	}
	if w := v.LastExec(); w.Known() {
		if now := v.Machine(s.Subject); (v.Client(w.Machine) > 0 || v.Records().UnseenClients && wasOpenBeforeStep(v, now)) && now.Known() && catalog.IsCall(now.Kind().Model()) {
			return now.ID()
		}
		return w.ID()
	}

	since := 0
	if s.Mode == pane.Live { // the first screen says what you can do, and not how the leader was elected
		since = u.opened
	}
	if e := v.Newest(catalog.Election, ""); e.Known() && e.BornEvent() >= since {
		// A loser can begin last. Once it has given up, the winner matters more.
		if won := v.Newest(catalog.Election, v.NewestLeader()); !e.Open() && won.Known() && won.BornEvent() >= since {
			return won.ID()
		}
		return e.ID()
	}
	return 0 // the list says what you can do first
}

// pick makes a machine the subject and selects it.
func (u *subjectTracker) pick(s *pane.Scene, id sm.ID) {
	u.setRequest(viewRequest{chosen: id})
	s.Choose(pane.Select{Machine: id})
	s.Subject = id
	u.liftCopy(s)
	u.showCopy(s)
}

// liftCopy replaces a chosen copy of an entry with the root of that entry's tree. The copy stays selected.
func (u *subjectTracker) liftCopy(s *pane.Scene) {
	root := idOf(facts.RootOf(s.View, s.View.Machine(u.chosen)))
	if root == 0 || root == u.chosen {
		return
	}

	if s.Subject == u.chosen {
		s.Subject = root
	}
	u.copy = u.chosen
	u.chosen = root
}

// dropCopy makes the headline about the subject again, instead of one copy of its entry.
func (u *subjectTracker) dropCopy(s *pane.Scene) {
	u.copy = 0
	u.showCopy(s)
}

// showCopy gives the scene the copy that its headline is about.
func (u *subjectTracker) showCopy(s *pane.Scene) {
	s.Copy = u.copy
}

// followSubject keeps the subject up to date.
func (m *Model) followSubject() {
	m.subjects().liftCopy(&m.scene) // it may only just have been loaded
	m.subjects().showCopy(&m.scene)
	m.parkRow()
	if m.dbg.Window().Lacks(m.neededSubject()) {
		m.followAwaited() // it replaces the subject, so it need not wait for that one's tree
	}
	if m.dbg.Window().Lacks(m.neededSubject()) { // no other one may take its place meanwhile
		m.showUnloaded()
		return
	}
	m.subjects().putOffLoad(m.dbg.Window())

	guided := m.isGuided()
	m.scene.Guided = guided
	m.scene.Loaded = !guided && m.hasLoad()
	races := m.playback.on && !guided && (m.playback.rate() == 0 || m.playback.rate() > readableRate)
	staysOnWrite := m.cursor().Followed().Known() || m.playback.on && m.playback.plays != 0 // R also shows the step that settles it
	if m.liveView.follow(&m.display, m.queue.busy || m.timePasses(), races, staysOnWrite) {
		return
	}
	defer m.display.placePage()
	m.display.panes.voters.Offer(!guided && m.scene.View.Records().SimulatedNetwork && m.dbg.CanAct() == nil)
	m.followAwaited()
	m.subjects().follow(&m.scene, m.display.logged.story, m.causedSubject)
	m.subjects().returnToRow(&m.scene)
}

// parkRow remembers the selected row of view 1 if a step back has led to before that row or its page. The cursor returns with them.
func (m *Model) parkRow() {
	u, s, d := m.subjects(), &m.scene, &m.display
	if isOnRow := d.view == viewTree && d.focus == regionSubject && s.Node == ""; isOnRow && !s.Guided {
		u.park(s)
	} else {
		u.unpark()
	}
}

// park remembers the selected row if it or its page is yet to begin. The first such row stays.
func (u *subjectTracker) park(s *pane.Scene) {
	if u.parked == 0 && (isYetToBegin(s.View, s.Selected) || isYetToBegin(s.View, u.wanted())) {
		u.parked = s.Selected
	}
}

// unpark forgets the parked row, so the cursor does not return to it.
func (u *subjectTracker) unpark() { u.parked = 0 }

// returnToRow selects the parked row once it exists again.
func (u *subjectTracker) returnToRow(s *pane.Scene) {
	if u.parked != 0 && !isYetToBegin(s.View, u.parked) && !isYetToBegin(s.View, u.wanted()) {
		s.Choose(pane.Select{Machine: u.parked})
		u.parked = 0
	}
}

// isYetToBegin reports whether a machine is born after a moment. It need not be loaded.
func isYetToBegin(v replay.View, id sm.ID) bool {
	return id != 0 && !v.Machine(id).Known() && !debugger.IsOlder(id, v.Timeline())
}

// followCursor selects what the cursor of view 1 is on. The tree gives any part of its story a row. But the user can go back to before
// the selection began, or the subject can change. Then keys must not act on something that the screen does not show.
func (m *Model) followCursor() {
	d, s := &m.display, &m.scene
	hasCursor := d.focus == regionSubject && !d.onFiles()
	isLoading := m.windowLoader.waiting() || m.queue.forking() || m.dbg.Window().Lacks(s.Subject)
	if !hasCursor || isLoading || s.Selected == s.Subject {
		return
	}

	var cursor pane.Action
	switch {
	case d.page().has(listsMachines):
		cursor = d.panes.tree.Cursor(s)
	case d.page() == pageVoters && s.Node == "":
		cursor = d.panes.voters.Enter(s)
	}
	if at, ok := cursor.(pane.Select); ok && at.Machine != s.Selected {
		s.Choose(at)
	}
}

// hasLoad reports whether clients write all the time. Real servers do not record their clients, so only their writes can tell.
func (m *Model) hasLoad() bool {
	if m.branch().clients.Demand(m.scene.View).Exists() {
		return true
	}
	return m.currentBranch().Run().Records().UnseenClients && health.Steady(m.scene.View)
}

// followAwaited moves the cursor to what a command has caused, once that has begun.
func (m *Model) followAwaited() {
	if !m.currentBranch().Moment().End {
		return
	}

	selected := m.subjects().await(&m.scene)
	if selected {
		m.display.focusSubject()
	}
}

// showUnloaded gives the scene the chosen subject while its tree is loading.
func (m *Model) showUnloaded() {
	s, u := &m.scene, m.subjects()
	selection := s.Selection()

	// The live view has stood in for the subject, but out of sight. So the selection is still the user's.
	keepsSelection := u.unloaded == u.chosen && s.Subject == 0 && m.display.view != viewTree
	showSubject(s, u.chosen)
	m.display.placePage()
	if keepsSelection {
		s.Choose(selection)
	}
}

// pick makes a machine the subject, and moves the cursor to it.
func (d *display) pick(id sm.ID) { d.pickOn(noPage, id) }

// pickOn is pick for a certain page.
func (d *display) pickOn(p viewPage, id sm.ID) {
	d.subjects.pick(d.scene, id)
	d.subjects.requestPage(p)
	d.focusSubject()
	d.placePage()
}

// openSubject makes a machine the subject, and shows its tree.
func (m *Model) openSubject(id sm.ID) {
	s := &m.scene
	if w := s.Last.Machine(id); m.display.derived() && w.Known() { // there is no tree, so it shows the lines where the machine begins
		m.display.openView(viewTree)
		m.jump(m.currentBranch().Run().EndOfInstant(w.BornEvent()))
		m.display.logged.story.ShowLines()
		return
	}
	if m.display.view == viewTree && s.Subject == id {
		m.subjects().hideRecap()
		m.subjects().dropCopy(s)
		s.Choose(pane.Select{Machine: id})
		return
	}
	m.goTo(m.display.currentPlace().Opening(id, place.Page(noPage)))
}

// openRow opens the machine of a row. That of the voters is the election, so it leads to its tree.
func (m *Model) openRow(id sm.ID) {
	if m.display.page() == pageVoters && m.scene.Subject == id {
		m.goTo(m.display.currentPlace().Opening(id, place.Page(pageTree)))
		return
	}
	m.openSubject(id)
}

// visit opens the machine of a row of a summary. If that row is a moment, it goes to where the machine ended. Summaries that
// covered the whole recording then still do.
func (m *Model) visit(a pane.VisitSubject) {
	isOnLive := m.display.page() == pageLive
	if isOnLive { // a long run only loads an old write while it rests
		m.playback.stop()
	}
	isMoment := m.currentBranch().IsRecording() && !isOnLive || isYetToBegin(m.scene.View, a.Machine)
	cannotRest := m.timePasses() && !m.playback.on // as on the wall clock, so the screen leaves the present
	if !isMoment && !cannotRest {
		m.goTo(m.display.currentPlace().Opening(a.Machine, place.Page(noPage)))
		return
	}

	whole := m.scene.Unmoved || m.currentBranch().Moment().End
	open := func() {
		m.subjects().setRequest(viewRequest{chosen: a.Machine}) // else the live view would follow to that moment
		t := m.dbg.Window().Part()
		op := t.View().Machine(a.Machine)
		if op.Known() && (!op.Open() || op.BornEvent() >= m.scene.View.Events()) {
			m.travelFor(m.cursor().MomentAfter(debugger.Ended(t, op.Machine)), whole)
		}
		m.goTo(m.display.currentPlace().Opening(a.Machine, place.Page(noPage)))
	}

	if a.Event > 0 && !m.cursor().Has(a.Event+1) {
		m.runSeek(m.cursor().Visit(debugger.LoadBeyond(m.currentBranch().Whole(), a.Event, 1), open))
	} else {
		open()
	}
}

// travelFor moves the cursor on the user's behalf. whole says that summaries keep covering the whole recording.
func (m *Model) travelFor(to debugger.Moment, whole bool) {
	if m.moveTo(to); whole {
		m.placed = to
	}
	m.updateScene()
}

// showSelected makes the selected machine the subject if the tree does not contain it.
func (d *display) showSelected() {
	w := d.scene.Machine()
	isBelowVoters := d.panes.pages[viewTree] == pageVoters && w.Known() && w.ID() != d.scene.Subject
	if isBelowVoters && w.Kind().Model() != catalog.Node && isBelow(w, d.scene.Subject) { // only the tree has a row for it
		d.pickOn(pageTree, d.scene.Subject)
		d.scene.Choose(pane.Select{Machine: w.ID()})
	}
	if !w.Known() || w.Kind().Model() == catalog.Node || isBelow(w, d.scene.Subject) || d.scene.WaitFor(w.Machine) != nil {
		return
	}
	if !hasRow(d.scene.View.Machine(d.scene.Subject), w.Machine) {
		d.pick(w.ID())
	}
}

// storyMax is how many rows hasRow checks.
const storyMax = 500

// hasRow reports whether the story of a root has a machine. Other copies of an entry and the snapshots that carry it do not lead up to it.
func hasRow(root replay.MachineView, m *replay.Machine) (found bool) {
	var walk replay.TreeWalk
	walk.Place = func(_ int, effect replay.MachineView, _ int) replay.Placement {
		found = found || effect.Machine == m
		if found || len(walk.Rows) >= storyMax {
			return replay.PlaceOmit
		}
		return replay.PlaceRow
	}
	walk.Walk(root)
	return found
}

// causesMax is how many causes isBelow checks. A machine that is further below the subject is
// not on the screen anyway.
const causesMax = 64

// isBelow reports whether a machine is the subject or one of its effects.
func isBelow(w replay.MachineView, subject sm.ID) bool {
	causes := []*replay.Machine{w.Machine}
	for i := 0; i < len(causes) && len(causes) < causesMax; i++ {
		if causes[i].ID() == subject {
			return true
		}
		for _, l := range causes[i].Now().AllCauses(nil) {
			if l.Machine != nil {
				causes = append(causes, l.Machine)
			}
		}
	}
	return false
}
