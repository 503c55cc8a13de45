package otlp

import (
	"strings"

	"raftscope/internal/sidejobs/export"
	"raftscope/sm"
)

// lateLinksMax is how many late links go into one span. OpenTelemetry's SDKs have this limit, so back ends expect it.
const lateLinksMax = 128

// lateLinks are links with the same cause that came after their effects were written. For example, a snapshot replaces entries that
// were applied an hour ago. A span cannot be changed, so the cause gets a child that links to these effects.
type lateLinks struct {
	cause export.Ref
	at    sm.Time
	links []spanLink
}

func (w *Writer) addLate(e export.Event) error {
	if l := &w.late; l.cause.ID != e.Cause.ID || l.at != e.At || len(l.links) == lateLinksMax {
		if err := w.flushLate(); err != nil {
			return err
		}
	}
	w.late = lateLinks{e.Cause, e.At, append(w.late.links, w.linkTo(e.Of, "raftscope.effect", strings.Clone(cut(e.Key, nameMax))))}
	return nil
}

func (w *Writer) flushLate() error {
	l := &w.late
	if len(l.links) == 0 {
		return nil
	}
	s := w.newSpan("links", l.at, l.at)
	s.trace, s.parent = w.idsOf(l.cause)
	s.id = w.runTrace.nextID()
	s.links, l.links = append(s.links, l.links...), l.links[:0]
	return w.batcher.add(l.cause.Node, s)
}
