package tui

import (
	"fmt"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay/cond"
	"raftscope/tui/internal/search"
)

// tellHits updates the message about a move. It never replaces another message, or one that a key has removed.
func (m *Model) tellHits() {
	h, g := m.hits, &m.message
	hasNews := h.seeking || h.answer != search.Unknown || h.problem != ""
	isReplaced := h.said != "" && h.said != g.text
	if !hasNews || isReplaced || m.display.dialogs.searching() {
		return
	}

	if text := h.aboutWrap() + m.aboutHits(); text != h.said {
		g.say(text)
		h.said = g.text
	}
}

// aboutWrap says that the search has continued at the other end of the run, because the time then moves
// against the key's direction.
func (h *hits) aboutWrap() string {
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
	switch h := m.hits; {
	case h.seeking:
		return m.searchProgress()
	case h.answer == search.Unknown:
		return h.problem
	case h.hasHit() && h.what == "":
		return "loading the hit…"
	case h.hasHit():
		return h.number(m.hitUnit()) + "  " + withAdvice(human.Clip(h.what, whatMax), h.list)
	case h.stops:
		return "the list ends here"
	case m.src.Files != nil:
		return nothingFound(h.list) + " To search the entries in the files, press 2 first."
	default:
		return nothingFound(h.list)
	}
}

// number is "3 of 12", or "3 of 12+" until all hits are counted.
func (h *hits) number(u search.Unit) string {
	all := human.Thousands(max(1, h.list.Count(u)))
	if !h.list.IsComplete() {
		all += "+"
	}

	if rank, ok := h.list.Rank(h.hit, u); ok {
		return human.Thousands(rank) + " of " + all
	}
	return all + " hits"
}

// searchedIn names what each meaning looks at.
var searchedIn = map[search.Kind]string{search.Key: " the keys", search.Name: " the events", search.Outcome: " the outcome"}

// searchProgress says how far a search has got, once that takes a while.
func (m *Model) searchProgress() string {
	l := m.hits.list
	if m.clock.Now().Sub(m.hits.since) <= busyShown {
		return "searching…"
	}

	percent := l.Percent()
	if l.NeedsRows() {
		_, percent, _ = m.display.panes.times.Whole(m.scene.End)
	}
	return fmt.Sprintf("searching%s… %d%%, esc stops", searchedIn[l.Meaning().Kind], min(99, percent))
}

// beyond names what each meaning leaves out.
var beyond = map[search.Kind]string{
	search.Key:     "For more than this key",
	search.Name:    "For more than this event",
	search.Outcome: "For more than the outcome",
	search.Skimmed: "To include all routine traffic",
}

// withAdvice adds to a text how to find what the meaning of a list leaves out.
func withAdvice(text string, l *search.List) string {
	advice, ok := beyond[l.Meaning().Kind]
	if !ok {
		return text
	}

	says, _ := l.Query().Filter.Cond.(cond.Says)
	if key, ok := search.KeyOf(l.Meaning().Filter); ok {
		says.Text = key
	}
	return fmt.Sprintf("%s. %s, search %q in quotes", strings.TrimSuffix(text, "."), advice, says.Text)
}

func nothingFound(l *search.List) string {
	f := l.Query().Filter
	if key, ok := search.KeyOf(f); ok {
		return fmt.Sprintf("No write has the key %q.", key)
	}

	says, isText := f.Cond.(cond.Says)
	switch {
	case !isText:
		return fmt.Sprintf("No event matches %s.", f)
	case l.Meaning().Kind == search.Skimmed:
		return withAdvice("No hit", l) + "."
	case l.Query().Literal:
		return fmt.Sprintf(`No write, message or event contains "%s". Without quotes, you also search the outcome.`, says.Text)
	}
	return fmt.Sprintf(`No write, message or event contains "%s".`, says.Text)
}
