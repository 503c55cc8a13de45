package otlp

import (
	"raftscope/internal/sidejobs/export"
	"raftscope/sm"
)

// story is the trace that has commands, notes and violations. Its root covers the run.
type story struct {
	ids         ids
	spans       uint64 // how many IDs it has given out; the root has number 0
	begun       bool
	first, last sm.Time
}

// nextID returns an ID for a span that has no machine.
func (s *story) nextID() spanID {
	s.spans++
	return s.ids.spanID(s.spans)
}

// tell adds an event to the story, if it belongs there. Raft's log lines do not: OpenTelemetry has another signal for logs.
func (w *Writer) tell(e export.Event) error {
	if !w.story.begun {
		w.story.begun, w.story.first, w.story.last = true, e.At, e.At
	}
	w.story.first, w.story.last = min(w.story.first, e.At), max(w.story.last, e.At)
	if !e.IsRemark() || e.Type == sm.Log {
		return nil
	}
	s := w.newSpan(e.Type.Word(), e.At, e.At)
	s.trace, s.id, s.parent = w.story.ids.traceID(0), w.story.nextID(), w.story.ids.spanID(0)
	s.addText("raftscope.text", e.Text)
	// No span link is possible. The machine may not have its parent yet, and so its trace is unknown.
	if e.Of.Known() {
		s.addText("raftscope.about", nameOf(e.Of))
	}
	if s.failed = e.Type == sm.Violation; s.failed {
		s.message = cut(e.Text, textMax)
	}
	return w.batcher.add(e.Node, s)
}

// endStory writes the root, which says if something is missing from the recording.
func (w *Writer) endStory(e export.Ending) error {
	s := w.newSpan("run", w.story.first, max(w.story.last, e.At))
	s.trace, s.id = w.story.ids.traceID(0), w.story.ids.spanID(0)
	if !e.Complete {
		s.addText("raftscope.outcome", export.Interrupted.String())
	}
	if e.Lost > 0 {
		s.add(number("raftscope.lost_events", int64(e.Lost)))
	}
	return w.batcher.add("", s)
}
