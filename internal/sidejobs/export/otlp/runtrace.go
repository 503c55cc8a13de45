package otlp

import (
	"raftscope/internal/sidejobs/export"
	"raftscope/sm"
)

// runTrace is the trace that has commands, notes and violations. Its root covers the run.
type runTrace struct {
	ids         idGenerator
	spans       uint64 // how many IDs it has given out; the root has number 0
	begun       bool
	first, last sm.Time
}

// nextID returns an ID for a span that has no machine.
func (s *runTrace) nextID() spanID {
	s.spans++
	return s.ids.spanID(s.spans)
}

// addToRunTrace adds an event to the run's trace, if it belongs there. Raft's log lines do not: OpenTelemetry has another signal for logs.
func (w *Writer) addToRunTrace(e export.Event) error {
	if !w.runTrace.begun {
		w.runTrace.begun, w.runTrace.first, w.runTrace.last = true, e.At, e.At
	}
	w.runTrace.first, w.runTrace.last = min(w.runTrace.first, e.At), max(w.runTrace.last, e.At)
	if !e.IsRemark() || e.Type == sm.Log {
		return nil
	}
	s := w.newSpan(e.Type.Word(), e.At, e.At)
	s.trace, s.id, s.parent = w.runTrace.ids.traceID(0), w.runTrace.nextID(), w.runTrace.ids.spanID(0)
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

// endRunTrace writes the root, which says if something is missing from the recording.
func (w *Writer) endRunTrace(e export.Ending) error {
	s := w.newSpan("run", w.runTrace.first, max(w.runTrace.last, e.At))
	s.trace, s.id = w.runTrace.ids.traceID(0), w.runTrace.ids.spanID(0)
	if !e.Complete {
		s.addText("raftscope.outcome", export.Interrupted.String())
	}
	if e.Lost > 0 {
		s.add(number("raftscope.lost_events", int64(e.Lost)))
	}
	return w.batcher.add("", s)
}
