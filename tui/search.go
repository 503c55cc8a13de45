package tui

import (
	"context"
	"errors"
	"time"

	"raftscope/internal/debugger"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/cond/words"
	"raftscope/tui/internal/background"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/recap"
	"raftscope/tui/internal/search"
)

// searchCursor is one move through the list of a search. Each n makes a new one, for the same list. That fills in the background, for as
// long as the move waits for its hit, or the screen shows the count.
type searchCursor struct {
	list    *search.List // nil: no search
	problem string       // why the text cannot be searched for
	line    *searchLine  // nil unless the move comes from the search line

	from  search.Spot
	dir   int
	stops bool       // at the end of the run, instead of continuing at the other one
	then  restOfLine // called at the hit; may be nil
	since time.Time  // when the move began

	move    *background.Task // see seeking
	answer  search.NextResult
	hit     search.Spot
	moment  debugger.Moment // at which the move began, and then that of its hit
	what    string          // happened there; empty until the hit is on the screen
	hasText bool            // the words in quotes have a hit there too
	said    string          // the message about this move

	part *replay.Timeline // what the list has read last; nil while it rests
}

// searchLine is the search as it was when its line opened. The history has the place.
type searchLine struct {
	spot search.Spot
	list *search.List
}

// openSearch opens the line for what to search for.
func (m *Model) openSearch() {
	m.setHits(&searchCursor{list: m.searchCursor.list, dir: 1, line: &searchLine{m.spot(), m.searchCursor.list}})
	m.playback.stop()
	m.display.dialogs.open(dialog.NewSearchLine("a key, an event like truncation, words on the screen, or node:n2", m.aboutHits))
}

// spot returns where a new search begins. The recap is about the whole run, so the moment behind it does not count.
func (m *Model) spot() search.Spot {
	if m.display.page() == pageRecap {
		return search.Spot{Event: -1}
	}
	return search.Spot{Event: m.scene.View.Events() - 1, At: m.scene.View.Now()}
}

// searchFor goes to the first hit of the search line, from where that was opened. Without a text, it only goes back there.
func (m *Model) searchFor(text string) {
	h := m.searchCursor.retyped(m.spot())
	if h.lookFor(text, m.currentBranch().Run(), m.scene.End) {
		m.seekHit(h)
		return
	}
	m.setHits(h)
	m.leaveHits(h)
	m.showMatches()
}

// retyped returns the move for another text in the search line. It begins where that was opened.
func (h *searchCursor) retyped(here search.Spot) *searchCursor {
	if h.line == nil { // the branch has changed meanwhile
		return &searchCursor{from: here, dir: 1}
	}
	return &searchCursor{list: h.line.list, line: h.line, from: h.line.spot, dir: 1}
}

// lookFor starts a list for a text, up to the end of a run. It returns false if the text is empty or has a problem.
func (h *searchCursor) lookFor(text string, run *replay.Timeline, end replay.View) bool {
	q, err := search.Parse(run, text)
	if !q.Filter.Empty() {
		h.list = search.NewList(q, end)
		return true
	}
	if wrong, ok := errors.AsType[*words.Error](err); ok {
		h.problem = wrong.Message()
	}
	return false
}

// leaveHits undoes what the search line has shown.
func (m *Model) leaveHits(h *searchCursor) {
	if began, ok := m.history().Left(); ok && h.line != nil {
		m.returnTo(began)
	}
}

// search goes to the next hit of a query. It calls then there, which may be nil.
func (m *Model) search(q search.Query, then restOfLine) {
	m.seekHit(&searchCursor{list: search.NewList(q, m.scene.End), from: m.spotIn(q), dir: 1, then: then})
}

// nextHit goes to the next hit of the search, or to the previous one.
func (m *Model) nextHit(dir int) {
	if m.searchCursor.list == nil {
		m.message.say("press / to search first")
		return
	}
	q := m.searchCursor.list.Query()
	m.seekHit(&searchCursor{list: m.listFor(q), from: m.spotIn(q), dir: dir})
}

// findUnloaded goes to a match of view 5 that is not loaded.
func (m *Model) findUnloaded(what pane.FindEvent) {
	q := search.Query{Filter: what.Filter, Literal: true}
	if m.searchCursor.lists(what.Filter) {
		q = m.searchCursor.list.Query()
	}
	m.seekHit(&searchCursor{list: m.listFor(q), from: search.Spot{Event: what.From}, dir: what.Dir, stops: what.Stops})
}

// listFor returns the list of a query up to the end of the run. One without a hit starts over if the run has grown, because the
// new events may give the query another meaning.
func (m *Model) listFor(q search.Query) *search.List {
	l, end := m.searchCursor.list, m.scene.End
	if !m.searchCursor.isFor(q) || l.Count(search.Events) == 0 && l.Events() < end.Events() {
		return search.NewList(q, end)
	}
	l.Grow(end)
	return l
}

// spotIn is spot, but it returns the hit of a query if that is still on the screen. Its instant can have more of them.
func (m *Model) spotIn(q search.Query) search.Spot {
	h, here := m.searchCursor, m.spot()
	switch isAtHit := h.isFor(q) && h.what != "" && h.moment == m.currentBranch().Moment() && m.display.page() != pageRecap; {
	case isAtHit && h.hit.Row > 0:
		here.Row = h.hit.Row
	case isAtHit:
		here.Event = h.hit.Event
	}
	return here
}

func (h *searchCursor) isFor(q search.Query) bool {
	return h.list != nil && h.list.Query().Literal == q.Literal && h.list.Query().Filter.String() == q.Filter.String()
}

// lists reports whether the hits are the events of a filter.
func (h *searchCursor) lists(f replay.Filter) bool {
	return h.list != nil && h.list.Meaning().Filter.String() == f.String()
}

func (h *searchCursor) hasHit() bool {
	return h.answer == search.Ahead || h.answer == search.Wrapped && !h.stops
}

// onBranch returns the same search for the branch with some end.
func (h *searchCursor) onBranch(end replay.View) *searchCursor {
	if h.list == nil {
		return &searchCursor{}
	}
	return &searchCursor{list: search.NewList(h.list.Query(), end), dir: 1}
}

// seeking reports whether the move still waits for its hit.
func (h *searchCursor) seeking() bool { return h.move.Runs() }

// begin starts the move at a moment. It takes over the part of the run that the last move has read.
func (h *searchCursor) begin(move *background.Task, now time.Time, at debugger.Moment, last *searchCursor) {
	h.move = move
	h.since = now
	h.moment = at
	h.part = last.part
}

// add gives the list what a step has read.
func (h *searchCursor) add(r *search.ReadJob) {
	h.list.Add(r)
	h.part = r.Part
}

// dropPart lets go of what the list has read last.
func (h *searchCursor) dropPart() { h.part = nil }

// decide ends the wait with the list's answer.
func (h *searchCursor) decide(hit search.Spot, answer search.NextResult) {
	h.move.End()
	h.hit = hit
	h.answer = answer
}

// reach notes that the hit is on the screen, and what has happened there.
func (h *searchCursor) reach(at debugger.Moment, v replay.View, what string) {
	h.moment = at
	h.what = what
	h.hasText = h.list.HasTextAt(v)
}

// fail ends the search, because the run cannot be read. Model.scan shows the error.
func (h *searchCursor) fail(err error) {
	h.move.End()
	*h = searchCursor{line: h.line, problem: err.Error(), said: err.Error()}
}

// setHits replaces the move.
func (m *Model) setHits(h *searchCursor) {
	m.searchCursor.move.End()
	m.searchCursor = h
}

// seekHit begins a move.
func (m *Model) seekHit(h *searchCursor) {
	last := m.searchCursor
	m.setHits(h)
	move := m.work.Start(m.ctx, background.Rules{Hold: m.holdForHit, Stopped: m.stopSearch, Left: m.withdrawProgress})
	h.begin(move, m.clock.Now(), m.currentBranch().Moment(), last)

	m.playback.stop()
	m.followSearch()
}

// stopSearch ends the search at the user's request.
func (m *Model) stopSearch() {
	m.withdrawProgress()
	m.setFilter(replay.Filter{})
}

// withdrawProgress removes the message of a move that has ended without an answer.
func (m *Model) withdrawProgress() {
	if m.message.text == m.searchCursor.said {
		m.message.clear()
	}
}

// searchHold is how long keys wait for a hit. They are meant for it, but the user must be able to leave a slow search.
const searchHold = time.Second

// holdForHit says whether keys wait for a hit.
func (m *Model) holdForHit() background.InputHold {
	switch took := m.clock.Now().Sub(m.searchCursor.since); {
	case !m.searchCursor.seeking() || m.display.dialogs.searching() || took >= searchHold:
		return background.Free
	case took <= busyShown:
		return background.Brief
	}
	return background.Stoppable
}

// hitUnit returns what counts as a hit. Only view 5 can show single events.
func (m *Model) hitUnit() search.HitUnit {
	if m.display.view == viewEvents {
		return search.Events
	}
	return search.Operations
}

// countsMatches reports whether the headline of view 5 needs the list. In a short run, that view has all matches itself.
func (m *Model) countsMatches() bool {
	return m.display.view == viewEvents && m.currentBranch().Whole().Long() && !m.scene.Listed().Empty()
}

// wantsHits reports whether the list should fill in.
func (m *Model) wantsHits() bool {
	h := m.searchCursor
	showsCount := h.hasHit() && (m.display.dialogs.searching() || h.said == m.message.text)
	return h.list != nil && (h.seeking() || showsCount || m.countsMatches())
}

// followSearch acts on what the list has found by now.
func (m *Model) followSearch() {
	defer m.tellHits()
	h := m.searchCursor
	if !m.wantsHits() {
		h.dropPart()
		return
	}

	m.updateList(h.list)
	m.showMatches()
	if h.seeking() {
		m.tryMove(h)
	}
	if m.holdForHit() != background.Free {
		m.requestFrames() // the keys must not wait for the end of a long step
	}
}

// updateList gives a list what it needs besides its readings.
func (m *Model) updateList(l *search.List) {
	s := &m.scene
	keepsUp := m.isFinal() || m.countsMatches() && l.IsDecided() && !m.searchCursor.seeking()
	if keepsUp && l.IsComplete() && l.Events() < s.End.Events() {
		l.Grow(s.End)
	}
	if m.awaitsEnd() { // the rest of the file may have a hit
		return
	}

	l.Reconsider()
	if !l.NeedsRows() {
		return
	}
	switch run, _, err := m.display.panes.times.Whole(s.End); {
	case run != nil && run.Events() >= l.Events():
		l.SetRows(recap.Searchable(run, s), s.Shown)
	case err != nil: // if the events cannot be read either, the search says so
		l.SetRows(nil, s.Shown)
	}
	l.Reconsider()
}

// tryMove ends a move if the list has the answer.
func (m *Model) tryMove(h *searchCursor) {
	hit, answer := h.list.Next(h.from, h.dir, m.hitUnit())
	lacksEnd := m.awaitsEnd() || m.isFinal() && h.list.Events() < m.scene.End.Events()
	if answer == search.Unknown || answer != search.Ahead && lacksEnd {
		return
	}

	h.decide(hit, answer)
	if !h.hasHit() {
		if hasStayed := h.moment == m.currentBranch().Moment(); hasStayed {
			m.leaveHits(h)
		}
		return
	}

	if row, ok := h.list.Row(hit); ok {
		m.showRow(h, row)
	} else {
		m.loadEvent(h)
	}
}

// isFinal reports whether the run is a recording that only grows until it is read.
func (m *Model) isFinal() bool { return m.currentBranch().IsRecording() && !m.src.Follow }

// showRow goes to the place of a row of the outcome.
func (m *Model) showRow(h *searchCursor, row search.OutcomeRow) {
	reach := func() { m.reachHit(h, m.scene.Shown(row.Words())) }
	if note := row.Place.Note; !note.Place.IsZero() {
		m.goToNote(note, reach)
		return
	}

	m.display.openStop(0)
	m.travel(m.cursor().ToPlace(row.Place), reach)
}

// loadEvent goes to an event. The list has often just loaded it.
func (m *Model) loadEvent(h *searchCursor) {
	c, after := m.cursor(), h.hit.Event+1
	if !c.Has(after) && h.part != nil {
		c.Part = h.part
	}
	if !c.Has(after) {
		m.runSeek(c.Visit(debugger.LoadAt(m.currentBranch().Whole().At, after), func() { m.showEvent(h) }))
		return
	}

	m.dbg.Window().Show(c.Part)
	m.showEvent(h)
}

// showEvent goes to an event that is loaded.
func (m *Model) showEvent(h *searchCursor) {
	t, i := m.dbg.Window().Part(), h.hit.Event
	m.display.openStop(0) // the page of a hit only depends on its moment
	m.goToEvent(i)
	if m.display.view != viewEvents { // the others show what an event has caused at once
		m.jump(narrate.EndOfStep(t, i))
		m.updateScene()
	}
	m.display.openHit(i)
	m.reachHit(h, search.Words(t, h.list.Meaning().Filter, i, m.hitUnit()))
}

// reachHit ends a move at its hit.
func (m *Model) reachHit(h *searchCursor, what string) {
	m.updateScene()
	if m.scene.Subject != 0 {
		m.keepPage()
	}
	h.reach(m.currentBranch().Moment(), m.scene.View, what)
	m.tellHits()
	if h.then != nil {
		h.then()
	}
}

// largeMargin is that of a run whose parts are worth a collection before the next one loads.
const largeMargin = 1 << 12

// searchStep returns the step that the list needs next.
func (m *Model) searchStep() pane.ScanStep {
	h := m.searchCursor
	switch {
	case !m.wantsHits():
		return pane.ScanStep{}
	case h.list.NeedsRows():
		return m.display.panes.times.ScanWhole(m.scene.End)
	}

	r := h.list.Plan(h.from, h.dir, m.scene.End, m.dbg.Window().Part(), h.part)
	if r == nil || r.Loads {
		h.dropPart()
	}
	if r == nil {
		return pane.ScanStep{}
	}

	dropsPart := r.Loads && m.currentBranch().Whole().Margin() >= largeMargin
	return pane.ScanStep{Of: h, Loads: r.Loads, Collects: true, Run: func(ctx context.Context) func() error {
		if dropsPart {
			collectGarbage()
		}
		err := r.Run(ctx)
		return func() error {
			if err != nil {
				h.fail(err)
				return err
			}
			h.add(r)
			return nil
		}
	}}
}

// setFilter narrows the lists to what matches, and searches for that. An empty filter shows all again.
func (m *Model) setFilter(f replay.Filter) {
	m.scene.Filter = f
	var list *search.List
	if !f.Empty() {
		list = search.NewList(search.Query{Filter: f, Literal: true}, m.scene.End)
		m.message.say("lists show only " + f.String() + " (n next, N previous, esc ends)")
	}
	m.setHits(&searchCursor{list: list, dir: 1})
	m.showMatches()
}

// showMatches tells the panes what is searched for, and how much of it a long run has.
func (m *Model) showMatches() {
	s, l := &m.scene, m.searchCursor.list
	switch {
	case l == nil:
		s.Found = replay.Filter{}
	case l.IsDecided():
		s.Found = l.Meaning().Filter
	}

	s.Matches = pane.MatchCount{}
	if m.searchCursor.lists(s.Listed()) {
		s.Matches = pane.MatchCount{
			Found: l.Count(search.Events), Events: l.Events(), Undecided: l.Undecided(),
			Done: l.IsComplete(), Skims: l.Meaning().Kind == search.Skimmed,
		}
	}
}
