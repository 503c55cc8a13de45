package tui

import (
	"fmt"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/search"
)

// openHit opens what a search has found in the event at position i. The screen is at its moment.
func (d *display) openHit(i int) {
	v, e := d.scene.View, d.timeline().Event(i)
	found := v.Machine(e.Machine)
	stake, _ := facts.StakeOf(v, found)
	if found.Known() { // on the way here, the live view may have taken the selection
		d.scene.Choose(pane.Select{Machine: found.ID()})
	}

	switch election := campaignAt(v, e); {
	case d.view == viewEvents: // it has a row for the event itself
		d.showSelected()
	case !found.Known(): // a command has no tree, so the screen shows what it has caused
		d.pick(0)
	case election.Known():
		d.pick(election.ID())
	case facts.IsKind(found, catalog.Apply) && stake.Call.Known(): // steps only stay on the request
		d.pick(stake.Call.ID())
		d.scene.Choose(pane.Select{Machine: found.ID()})
	default:
		d.openOperation(i, found)
	}
}

func (d *display) openOperation(i int, found replay.MachineView) {
	showsCause := d.showNewTerm(i)
	switch {
	case showsCause:
	case facts.IsKind(found, catalog.Node):
		d.pick(found.ID())
	default:
		d.showSelected()
	}
}

// campaignAt returns the election for which a node becomes candidate or leader with an event, or the zero view.
func campaignAt(v replay.View, e sm.Event) replay.MachineView {
	life := v.Machine(e.Machine)
	if !facts.IsKind(life, catalog.Node) || e.Type != sm.Moved {
		return replay.MachineView{}
	}

	if role := life.Kind().StateName(e.State); role != catalog.Candidate && role != catalog.Leader {
		return replay.MachineView{}
	}
	return v.Newest(catalog.Election, life.Node())
}

// tellHits updates the message about a move. It never replaces another message, or one that a key has removed.
func (m *Model) tellHits() {
	h, g := m.searchCursor, &m.message
	hasNews := h.seeking() || h.answer != search.Unknown || h.problem != ""
	isReplaced := h.said != "" && h.said != g.text
	if !hasNews || isReplaced || m.display.dialogs.searching() {
		return
	}

	if text := h.aboutWrap() + m.aboutHits(); text != h.said {
		h.tell(g, text)
	}
}

// tell shows a text as the message about the move.
func (h *searchCursor) tell(g *userMessage, text string) {
	g.say(text)
	h.said = g.text
}

// aboutWrap says that the search has continued at the other end of the run, because the time then moves
// against the key's direction.
func (h *searchCursor) aboutWrap() string {
	switch {
	case h.answer != search.Wrapped || h.what == "":
		return ""
	case h.dir < 0:
		return "from the end again: "
	}
	return "from the beginning again: "
}

// whatMax is how much of a hit's description is shown.
const whatMax = 200

// aboutHits says what the search has found. It also says what happened there, because not every event changes the picture.
func (m *Model) aboutHits() string {
	switch h := m.searchCursor; {
	case h.seeking():
		return m.searchProgress()
	case h.answer == search.Unknown:
		return h.problem
	case h.hasHit() && h.what == "":
		return "loading the hit…"
	case h.hasHit():
		return h.number(m.hitUnit()) + "  " + h.withScope(human.Clip(h.what, whatMax))
	case h.stops:
		return "the list ends here"
	case m.src.Files != nil && h.list.Meaning().Kind != search.Skimmed:
		return "No hit in the events. To search the entries in the files, press 2 first."
	default:
		return h.nothingFound(!m.display.derived())
	}
}

// number is "3 of 12", or "3 of 12+" until all hits are counted, and if some events are not decided.
func (h *searchCursor) number(u search.HitUnit) string {
	all := human.Thousands(max(1, h.list.Count(u)))
	if !h.list.IsComplete() || h.list.Undecided() > 0 {
		all += "+"
	}

	if rank, ok := h.list.Rank(h.hit, u); ok {
		return human.Thousands(rank) + " of " + all
	}
	return all + " hits"
}

// searchedIn names what each meaning looks at.
var searchedIn = map[search.QueryKind]string{search.Key: " the keys", search.Name: " the events", search.Outcome: " the outcome"}

// searchProgress says how far a search has got, once that takes a while.
func (m *Model) searchProgress() string {
	l := m.searchCursor.list
	if m.clock.Now().Sub(m.searchCursor.since) <= busyShown {
		return "searching…"
	}

	percent := l.Percent()
	if l.NeedsRows() {
		_, percent, _ = m.display.panes.times.Whole(m.scene.End)
	}
	return fmt.Sprintf("searching%s… %d%%, esc stops", searchedIn[l.Meaning().Kind], min(99, percent))
}

// scopes names all that a meaning covers.
var scopes = map[search.QueryKind]string{search.Key: "this key", search.Name: "this event", search.Outcome: "the outcome"}

// withScope adds to a text what the search leaves out. It only offers more in quotes if that search is sure to have a hit.
func (h *searchCursor) withScope(text string) string {
	if n := h.list.Undecided(); n > 0 {
		return strings.TrimSuffix(text, ".") + ". " + narrate.UndecidedEvents(n)
	}

	kind := h.list.Meaning().Kind
	if kind == search.Text {
		return text
	}

	text = strings.TrimSuffix(text, ".")
	switch {
	case kind == search.Skimmed:
		return fmt.Sprintf("%s. To include all routine traffic, search %q in quotes", text, h.list.Text())
	case h.hasText:
		return fmt.Sprintf("%s. For more than %s, search %q in quotes", text, scopes[kind], h.list.Text())
	}
	return text + ". This search covers only " + scopes[kind]
}

// nothingFound says where a search has no hit. The screen can still have the words.
func (h *searchCursor) nothingFound(hasOutcome bool) string {
	q := h.list.Query()
	if key, ok := search.KeyOf(q.Filter); ok {
		return fmt.Sprintf("No write has the key %q.", key)
	}

	says, isText := q.Filter.Cond.(cond.Says)
	switch {
	case h.list.Undecided() > 0:
		return fmt.Sprintf("%s. No other event matches %s.", narrate.UndecidedEvents(h.list.Undecided()), q.Filter)
	case !isText:
		return fmt.Sprintf("No event matches %s.", q.Filter)
	case h.list.Meaning().Kind == search.Skimmed:
		return h.withScope("No hit") + "."
	}

	searched := "the events"
	if hasOutcome && !q.Literal {
		searched += " or the outcome"
	}
	return fmt.Sprintf(`No hit for "%s" in %s. Other text on the screen is not searched.`, says.Text, searched)
}
