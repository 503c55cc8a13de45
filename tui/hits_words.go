package tui

import (
	"fmt"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay/cond"
	"raftscope/tui/internal/search"
)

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
