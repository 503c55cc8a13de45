package tui

import (
	"fmt"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/base/human"
	"raftscope/internal/grammar"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/tui/internal/find"
)

// search looks for the end of a run in the past. It works in slices, so that keys never wait
// long.
type search struct {
	on    bool
	gen   int
	in    *replay.Timeline // the part of the run that it is in; nil while the next one is loading
	at    int              // the next event to look at
	back  bool             // it searches toward the beginning
	label string
	meets func(t *replay.Timeline, i int) bool // whether the event at i is a match
	found func(i int) tea.Cmd                  // called with the match, once the screen has its timeline
	none  func()                               // called if there is no match
}

// sliceTime is the largest duration of a slice of a search, or of the work of a pane.
const sliceTime = 8 * time.Millisecond

// searchMsg asks for the next slice.
type searchMsg struct{ gen int }

func (s *search) stop() { *s = search{gen: s.gen} }

// begin starts a search.
func (m *Model) begin(s search) tea.Cmd {
	s.gen = m.search.gen + 1
	s.on, s.in = true, m.paging.part
	m.search = s
	return m.onSearch(searchMsg{s.gen})
}

// onSearch does a slice of the search.
func (m *Model) onSearch(msg searchMsg) tea.Cmd {
	s := &m.search
	if !s.on || msg.gen != s.gen {
		return nil
	}
	t, all := s.in, m.run.Events()
	dir, from, to := 1, 0, t.Events()
	more := to < all
	if s.back {
		dir, from, to = -1, window.Own(t), to+1 // it can also check the moment after the last event
		more = from > 0
	}
	i, state := find.Scan(from, to, func(i int) bool { return s.meets(t, i) }, s.at-dir, dir, find.Within(sliceTime, m.clock.Now))
	switch ended := *s; {
	case state == find.None && more:
		if s.in, s.at = nil, to; s.back {
			s.at = from - 1
		}
		return pager{m}.scout(s.at+max(0, -dir), dir, func(t *replay.Timeline) tea.Cmd {
			if s.on && s.gen == msg.gen {
				s.in = t
			}
			return m.onSearch(msg)
		})
	case state == find.None:
		s.stop()
		ended.none()
	case state == find.Found:
		s.stop()
		m.message.clear() // removes the progress
		pager{m}.show(t)
		return ended.found(i)
	default:
		s.at = i + dir
		done := s.at
		if s.back {
			done = all - i
		}
		m.message.say(fmt.Sprintf("%s: searched %s of %s events (esc stops)", s.label, human.Thousands(done), human.Thousands(all)))
		return func() tea.Msg { return msg }
	}
	return nil
}

// setFilter shows only matching events, and searches for them. An empty filter shows all again.
func (m *Model) setFilter(f replay.Filter) {
	m.scene.Filter, m.scene.Found = f, f
	m.hits = &hits{}
	m.scene.Touch()
	if !f.Empty() {
		m.message.say("showing only " + f.String() + " (n next, N previous, esc ends)")
	}
}

// seek moves the cursor to where a run until want would have stopped. If want is nil, only
// a breakpoint stops it.
func (m *Model) seek(c grammar.Command, want cond.Cond, then func() tea.Cmd) tea.Cmd {
	here := m.scene.View.Events()
	if want == nil && !m.local.set.Active() {
		m.message.fail(fmt.Errorf("%s: no breakpoint is enabled, so nothing would stop the run. Set one, like: break kind:append", c))
		return nil
	}
	var stop func()
	return m.begin(search{
		at: here, label: c.String(),
		meets: func(t *replay.Timeline, i int) bool {
			stop = m.checkBreaks(t, i, i+1)
			return stop != nil || want != nil && t.At(i+1).Holds(want)
		},
		found: func(i int) tea.Cmd {
			if stop != nil {
				stop()
			} else {
				m.jump(instantEnd(m.paging.part, i+1))
			}
			m.look()
			m.showNewTerm(i)
			return then()
		},
		none: func() {
			m.jump(m.run.Events())
			m.look()
			pager{m}.then(func() tea.Cmd {
				why := "no breakpoint was met"
				if want != nil {
					why = m.scene.View.Saw(want)
				}
				m.message.fail(fmt.Errorf("%s: this did not happen before the end (%s)", c, why))
				return nil
			})
		},
	})
}
