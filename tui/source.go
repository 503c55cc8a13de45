package tui

import (
	"context"
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/peek"
)

// peekEvery is the shortest real time between two questions about the source while the clock runs.
const peekEvery = 250 * time.Millisecond

// peeking is the newest question about the source.
type peeking struct {
	asked  peek.Question
	when   time.Time
	cancel context.CancelFunc // nil once it is answered
}

// due reports whether a question must be asked now. A running clock would outdate each one before its answer, so it waits for that.
func (p *peeking) due(q peek.Question, runs bool, now time.Time) bool {
	if q.Topic != p.asked.Topic || q.Change != p.asked.Change || q.At.Timeline() != p.asked.At.Timeline() {
		return true
	}
	return q.At != p.asked.At && (!runs || p.cancel == nil && now.Sub(p.when) >= peekEvery)
}

// stop cancels the question, if it is still open.
func (p *peeking) stop() {
	if p.cancel != nil {
		p.cancel()
		p.cancel = nil
	}
}

// showsSource reports whether the user looks into raft. That costs a second cluster, so an inspector without the cursor does not count.
func (d *display) showsSource() bool { return d.view == viewSource || d.focus == regionExplain }

// sourceQuestion returns what the source view is about.
func (m *Model) sourceQuestion() peek.Question {
	q := peek.Question{Topic: m.scene.Topic(), At: m.scene.View}
	if c := &m.changed; c.of.field != "" && c.holds(&m.display) {
		q.Change = peek.Change{Node: c.of.node, Field: c.of.field, Event: c.Event}
	}
	return q
}

// askSource keeps the scene's source up to date, in the background.
func (m *Model) askSource() tea.Cmd {
	p, s := &m.peeking, &m.scene
	if !m.display.showsSource() {
		p.stop()
		if p.asked = (peek.Question{}); s.Source != nil {
			s.Source = nil
			s.Touch()
		}
		return nil
	}
	q := m.sourceQuestion()
	runs := m.pace.on || m.moment.end && (m.onWallClock() && m.live() || !m.loading.Done)
	if m.queue.busy && m.moment.end && !runs || !p.due(q, runs, m.clock.Now()) {
		return nil
	}
	if back := m.cursor().hop(-1); back.moves && covers(s.View.Timeline(), m.run, back.to) && !s.Hurried && !m.run.WallClock() {
		q.Before = back.to.view(s.View.Timeline())
	}
	p.stop()
	ctx, cancel := context.WithCancel(m.ctx)
	*p = peeking{q, m.clock.Now(), cancel}
	target := m.src.Target
	return guarded(func() tea.Msg {
		answer := peek.Ask(ctx, target, q)
		return resumeMsg(func() tea.Cmd {
			if ctx.Err() == nil {
				p.stop()
				s.Source = answer
				s.Touch()
			}
			return nil
		})
	})
}

// showSource shows the source view for a node or a machine.
func (m *Model) showSource(t peek.Topic) {
	m.show(viewSource)
	if m.display.blame(false); t.Node != "" {
		m.scene.Choose(pane.SelectNode(m.scene.View, t.Node))
		m.display.looked.at = m.scene.Selection() // the next view is about the subject again
	} else {
		m.pick(t.Machine)
	}
}

// withSourceKeys adds the keys of the source view to the last row.
func (d *display) withSourceKeys(all []keys.Binding, st *status) []keys.Binding {
	if d.view != viewSource || d.focus != regionSubject || st.pace.on || st.stage.Walk.IsLesson() {
		return all
	}
	if st.stage.Walk == nil && !(st.wall && st.now) { // here, the user steps through the code
		all = slices.DeleteFunc(all, func(b keys.Binding) bool { return b.Verb == verbStep || b.Verb == verbBack })
		all = slices.Insert(all, 0, binding(verbStep), binding(verbBack))
	}
	all = slices.DeleteFunc(all, func(b keys.Binding) bool { return b.Verb == verbSource })
	own := []keys.Binding{{Keys: []string{"h l"}, Short: "nodes"}, {Keys: []string{"pgup"}, Short: "scroll"}, {Keys: []string{"enter"}, Short: "stack"}}
	if d.scene.Topic().Machine != 0 && !st.run.Dated() { // Delve repeats the run up to a move
		own = slices.Insert(own, 2, keys.Binding{Keys: []string{":debug"}, Short: "locals"})
	}
	return slices.Insert(all, min(2, len(all)), own...)
}
