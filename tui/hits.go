package tui

import (
	"errors"
	"fmt"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
	"raftscope/sm"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/find"
	"raftscope/tui/internal/pane"
)

// hits are the events that match what the user searches for. They are found in slices, so that
// keys never wait long.
type hits struct {
	index   *find.Index // nil: no search
	problem string      // why the text cannot be searched for
	at      int         // position of the hit on the screen, or -1
	what    string      // what happened there

	seeking bool // for the next hit after the event at from or, if dir is negative, before it
	from    int
	dir     int
	wrapped bool           // it has already continued at the other end of the run
	then    func() tea.Cmd // called at the hit; may be nil
	said    string         // the message about this search

	began place
}

// place is what the screen showed when a search began.
type place struct {
	moment   moment
	chosen   sm.ID
	roots    bool
	selected pane.Select
	found    replay.Filter
}

// hitsMsg asks for the next slice of a search.
type hitsMsg struct{ of *hits }

// openSearch opens the line for what to search for.
func (m *Model) openSearch() {
	s := &m.scene
	m.hits = &hits{began: place{m.moment, m.subjects.chosen, m.subjects.roots, s.Selection(), s.Found}}
	m.pace.on = false
	about := func() string { return m.hits.about(m.src.Files != nil) }
	m.display.dialogs.open(dialog.NewSearch(`words on the screen, like "leads in term", or a condition like node:n2`, about))
}

// searchFor goes to the first hit of a text. It starts where the search began. Without a text, it
// only goes back there.
func (m *Model) searchFor(text string) tea.Cmd {
	began := m.hits.began
	m.moment, m.subjects.chosen, m.subjects.roots = began.moment, began.chosen, began.roots
	m.look()
	m.scene.Choose(began.selected)
	f, err := m.run.ParseFilter(text)
	m.hits = &hits{began: began}
	var wrong *words.Error
	if errors.As(err, &wrong) {
		m.hits.problem = wrong.Message()
	}
	if !f.Empty() {
		return m.find(f, 1, nil)
	}
	m.scene.Found = began.found
	m.scene.Touch()
	return nil
}

// find goes to the next event that matches a filter, or to the previous one if dir is negative. At the
// end of the run, it continues at the other end. Then it calls then, which may be nil.
func (m *Model) find(f replay.Filter, dir int, then func() tea.Cmd) tea.Cmd {
	m.scene.Found = f
	m.scene.Touch()
	m.hits = m.hits.again(m.scene.View, f, dir)
	m.hits.then = then
	return m.onHits(hitsMsg{m.hits})
}

// next goes to the next hit of the search.
func (m *Model) next(dir int) tea.Cmd {
	if m.scene.Found.Empty() {
		m.message.say("press / to search first")
		return nil
	}
	return m.find(m.scene.Found, dir, nil)
}

// onHits does a slice of the search. Once the hit is on the screen, it counts the others.
func (m *Model) onHits(msg hitsMsg) tea.Cmd {
	h := msg.of
	if h != m.hits {
		return nil // there is a newer search
	}
	next := func() tea.Msg { return msg }
	found := false
	if h.seeking {
		found = h.seek(m.run)
	} else if !h.index.Work(sliceTime) {
		next = nil
	}
	if found {
		m.goToEvent(h.at)
		if m.display.view != viewEvents { // the others show what an event has caused at once
			m.jump(m.run.EndOfInstant(h.at))
			m.look()
		}
		if m.display.view == viewEvents || !m.showNewTerm(h.at) {
			m.showSelected()
		}
	}
	if !m.display.dialogs.searching() {
		h.tell(&m.message, m.src.Files != nil)
	}
	if found && h.then != nil {
		m.look()
		return tea.Batch(h.then(), next)
	}
	return next
}

// again returns the search for the next hit of a filter after a moment, or before it if dir is negative.
func (h *hits) again(v replay.View, f replay.Filter, dir int) *hits {
	t, from, index := v.Timeline(), v.Events()-1, h.index
	if index != nil && h.at >= 0 && t.EndOfInstant(h.at) == from+1 {
		from = h.at // there can be more hits in this instant
	}
	if !index.Is(t, f) {
		index = find.NewIndex(t, f)
	}
	return &hits{index: index, at: -1, seeking: true, from: from, dir: dir, began: h.began}
}

// seek looks for the next hit, for a slice of time. It reports whether it has found it.
func (h *hits) seek(t *replay.Timeline) bool {
	i, state := h.index.Next(h.from, h.dir, time.Now().Add(sliceTime))
	switch {
	case state == find.Found:
		h.seeking, h.at, h.what = false, i, human.Clip(find.Why(t, h.index.Filter(), i), whatMax)
	case state == find.None && h.wrapped:
		h.seeking = false
	case state == find.None:
		h.wrapped = true
		h.from = -1
		if h.dir < 0 {
			h.from = t.Events()
		}
	}
	return state == find.Found
}

// tell updates the message about the search. It never replaces another message, or one that a key has removed.
func (h *hits) tell(g *message, files bool) {
	if h.said == "" || h.said == g.text {
		g.say(h.aboutWrap() + h.about(files))
		h.said = g.text
	}
}

// about says what the search has found. Without a hit, it points to the files of the servers, if these are open.
func (h *hits) about(files bool) string {
	if files && h.index != nil && !h.seeking && h.at < 0 {
		return h.String() + " To search the entries in the files, press 2 first."
	}
	return h.String()
}

// aboutWrap says that the search has continued at the other end of the run, because the time then moves
// against the key's direction.
func (h *hits) aboutWrap() string {
	switch {
	case !h.wrapped || h.at < 0:
		return ""
	case h.dir < 0:
		return "from the end again: "
	}
	return "from the beginning again: "
}

// whatMax is how much of an event's description is shown.
const whatMax = 200

// String says which hit is on the screen: "3 of 12", or "3 of 12+" until all are counted. It also
// says what happened there, because not every event changes the picture.
func (h *hits) String() string {
	if h.index == nil {
		return h.problem
	}
	n, _ := h.index.Count()
	all := human.Thousands(n)
	if !h.index.Done() {
		all += "+"
	}
	rank, ok := h.index.Rank(h.at)
	switch {
	case h.seeking:
		return "searching…"
	case h.at < 0:
		return nothingFound(h.index.Filter())
	case !ok:
		return all + " hits  " + h.what
	}
	return human.Thousands(rank) + " of " + all + "  " + h.what
}

func nothingFound(f replay.Filter) string {
	if text, ok := f.Cond.(cond.Says); ok {
		return fmt.Sprintf(`No write, message or event contains "%s".`, text.Text)
	}
	return fmt.Sprintf("No event matches %s.", f)
}
