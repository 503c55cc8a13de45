package tui

import (
	"context"
	"time"

	"raftscope/tui/internal/background"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/code"
)

// peekEvery is the shortest real time between two questions about the source while the clock runs.
const peekEvery = 250 * time.Millisecond

// sourceQuery is the newest question about the source.
type sourceQuery struct {
	asked pane.SourceQuestion
	when  time.Time
	task  *background.Task
}

// due reports whether a question must be asked now. A running clock would outdate each one before its answer, so it waits for that.
func (p *sourceQuery) due(q pane.SourceQuestion, runs bool, now time.Time) bool {
	if q.SourceTopic != p.asked.SourceTopic || q.Change != p.asked.Change || q.At.Timeline() != p.asked.At.Timeline() {
		return true
	}
	return q.At != p.asked.At && (!runs || !p.task.Runs() && now.Sub(p.when) >= peekEvery)
}

// ask notes the question that a task answers.
func (p *sourceQuery) ask(q pane.SourceQuestion, now time.Time, task *background.Task) {
	*p = sourceQuery{asked: q, when: now, task: task}
}

// withdraw gives up the question.
func (p *sourceQuery) withdraw() {
	p.task.End()
	p.asked = pane.SourceQuestion{}
}

// showsSource reports whether the user looks into raft. That costs a second cluster, so an inspector without the cursor does not count.
func (d *display) showsSource() bool { return d.view == viewSource || d.focus == regionExplain }

// sourcePlace returns the place that the source view shows. It is nil in other views, and while the view waits for its answer.
func (d *display) sourcePlace() *pane.SourcePlace {
	if p, ok := d.panes.views[d.view].(*code.Pane); ok && d.scene.SourceIsCurrent() {
		return p.Chosen(d.scene)
	}
	return nil
}

// sourceNode returns the node whose variables the source view shows. It is empty in other views.
func (d *display) sourceNode() string {
	if d.view != viewSource {
		return ""
	}
	if at := d.sourcePlace(); at != nil {
		return at.Node
	}

	topic := d.scene.Topic()
	if w := d.scene.View.Machine(topic.Machine); w.Known() {
		return w.Node()
	}
	return topic.Node
}

// question returns what the source view is about.
func (c *lastChange) question(d *display) pane.SourceQuestion {
	q := pane.SourceQuestion{SourceTopic: d.scene.Topic(), At: d.scene.View}
	if c.of.field != "" && c.holds(d) {
		q.Change = pane.FieldChange{Node: c.of.node, Field: c.of.field, Event: c.Event}
	}
	return q
}

// askSource keeps the scene's source up to date, in the background.
func (m *Model) askSource() {
	p, s := &m.sourceQuery, &m.scene
	if !m.display.showsSource() {
		p.withdraw()
		s.Source = nil
		return
	}
	q, runs := m.changed.question(&m.display), m.timePasses()
	if m.queue.busy && m.currentBranch().Moment().End && !runs || !p.due(q, runs, m.clock.Now()) {
		return
	}
	if back := m.cursor().HopToStop(-1); back.Moves && m.dbg.Window().Covers(back.To) && !s.Hurried && !m.currentBranch().Run().WallClock() {
		q.Before = back.To.In(s.View.Timeline())
	}
	p.withdraw()
	target := m.src.Target
	task := m.startTask(background.Rules{}, func(ctx context.Context) func(bool) {
		answer := pane.Peek(ctx, target, q)
		return func(canceled bool) {
			if !canceled {
				s.Source = answer
			}
		}
	})
	p.ask(q, m.clock.Now(), task)
}

// showSource shows the source view for a node or a machine.
func (m *Model) showSource(t pane.SourceTopic) {
	m.showView(viewSource)
	m.display.showCulprit(false)
	if t.Node != "" {
		m.scene.Choose(pane.SelectNode(m.scene.View, t.Node))
	} else {
		m.display.pick(t.Machine)
	}
}

// sourceKeys returns the candidates for the last place of the row, in the source view.
func (d *display) sourceKeys(st *runStatus) (all []keyHint) {
	if d.view != viewSource {
		return nil
	}
	if d.scene.Topic().Machine != 0 && !st.Part.Records().Dates && !st.Wall { // Delve repeats the run up to a move
		all = append(all, keyHint{":debug", "locals"})
	}
	return append(all, keyHint{"h l", "nodes"})
}
