package otlp

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"math"
	"strings"
	"time"

	"raftscope/internal/sidejobs/export"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Options say how to write a run.
type Options struct {
	// JSON selects JSON, with one batch in each line. Otherwise, batches are protobuf.
	JSON bool
	// Start is the date and time of time 0.
	Start time.Time
	// Digest is the digest of all events. Together with Start, it determines the IDs of traces and spans. So a back end keeps different runs
	// apart, even if they begin alike.
	Digest sm.Digest
}

// Writer is an export.Writer for OTLP. Its methods fail with the error of the function that gets the batches.
type Writer struct {
	start    int64  // nanoseconds since 1970
	runID    string // for people who search
	name     string // of the recording
	machines idGenerator
	batcher  spanBatcher
	span     span // a buffer

	runTrace runTrace
	late     lateLinks
}

// New returns a Writer that passes each batch to out. There is at least one batch, and none is empty.
func New(o Options, out func(Batch) error) *Writer {
	w := &Writer{start: max(int64(o.Start.Sub(time.Unix(0, 0))), 0)}
	key := sha256.Sum256(fmt.Appendf(nil, "%d %d", w.start, o.Digest))
	w.runID = hex.EncodeToString(key[:8])
	word := func(i int) uint64 { return binary.BigEndian.Uint64(key[8*i:]) }
	w.machines = idGenerator{high: word(0), low: word(1), span: word(2)}
	w.runTrace.ids = idGenerator{high: word(1), low: word(0), span: word(3)}
	w.batcher = spanBatcher{encoding: protoEncoding{}, resource: w.resource, out: out, byNode: map[string]*nodeSpans{}}
	if o.JSON {
		w.batcher.encoding = jsonLines{}
	}
	return w
}

// RunID returns the value of the resource attribute raftscope.run, which all spans of the run have.
func (w *Writer) RunID() string { return w.runID }

// Begin implements export.Writer.
func (w *Writer) Begin(run export.Run) error {
	w.name = run.Name
	return nil
}

// Event implements export.Writer.
func (w *Writer) Event(e export.Event) error {
	if e.Late {
		return w.addLate(e)
	}
	return w.addToRunTrace(e)
}

// Machine implements export.Writer.
func (w *Writer) Machine(m *export.Machine) error {
	s := w.newSpan(m.Kind.Name(), m.Born, m.End)
	s.trace, s.id = w.idsOf(m.Ref)
	s.kind = kindOf(m.Kind)
	if m.Parent != 0 {
		s.parent = w.machines.spanID(uint64(m.Parent))
	}
	describe(s, m)
	causes := m.Causes
	if len(causes) > 0 && causes[0].ID == m.Parent {
		s.addText("raftscope.role", causes[0].Role)
		causes = causes[1:]
	}
	for _, c := range causes {
		s.links = append(s.links, w.linkTo(c.Ref, "raftscope.cause", c.Role))
	}
	for _, a := range m.Attributes {
		a.Text = cut(a.Text, textMax)
		s.add(spanAttribute{"raft." + strings.ReplaceAll(cut(a.Key, nameMax), "-", "_"), a.Value})
	}
	for _, move := range m.Moves {
		s.events = append(s.events, spanEvent{w.nanos(move.At), cut(m.Kind.StateName(move.To), nameMax)})
	}
	s.droppedAttributes += m.Dropped.Attributes
	s.droppedEvents = m.Dropped.Moves
	return w.batcher.add(m.Node, s)
}

// End implements export.Writer.
func (w *Writer) End(e export.Ending) error {
	if err := w.flushLate(); err != nil {
		return err
	}
	if err := w.endRunTrace(e); err != nil {
		return err
	}
	return w.batcher.flush()
}

// describe says in a span what a machine is about, and how it ended.
func describe(s *span, m *export.Machine) {
	state := m.Kind.StateName(m.State)
	s.addText("raftscope.machine", nameOf(m.Ref))
	s.addText("raftscope.subject", m.Subject)
	s.addText("raftscope.label", m.Label)
	s.addText("raftscope.state", state)
	s.addText("raftscope.outcome", m.Outcome().String())
	if m.Life > 0 {
		s.add(number("raftscope.life", int64(m.Life)))
	}
	if s.failed = m.Outcome() == export.Failed; s.failed {
		s.message = cut(cmp.Or(m.Reason, state), textMax)
	}
}

// kindOf makes the two ends of an RPC a client and a server. Back ends draw their graphs of services from such pairs.
func kindOf(k *sm.Kind) spanKind {
	switch own := catalog.ByName(k.Name()); {
	case catalog.IsMessage(own):
		return client
	case catalog.IsHandling(own):
		return server
	}
	return internal
}

// resource describes a node. Each node is a service of its own, because Jaeger labels and colors spans by service.name only.
func (w *Writer) resource(node string) []spanAttribute {
	return []spanAttribute{
		text("service.name", cut(cmp.Or(node, "raftscope"), nodeMax)),
		text("service.namespace", "raftscope"),
		text("raftscope.recording", cut(w.name, nodeMax)),
		text("raftscope.run", w.runID),
	}
}

// newSpan returns an empty span, which is valid until the next call.
func (w *Writer) newSpan(name string, start, end sm.Time) *span {
	w.span = span{name: cut(name, nameMax), kind: internal, start: w.nanos(start), end: w.nanos(end),
		attributes: w.span.attributes[:0], events: w.span.events[:0], links: w.span.links[:0]}
	return &w.span
}

func (w *Writer) idsOf(m export.Ref) (traceID, spanID) {
	return w.machines.traceID(uint64(m.Root)), w.machines.spanID(uint64(m.ID))
}

// linkTo returns a link to a machine. The key says which end of the link that is.
func (w *Writer) linkTo(m export.Ref, key, role string) spanLink {
	l := spanLink{attributes: [2]spanAttribute{text("raftscope.role", cut(role, nameMax)), text(key, nameOf(m))}}
	l.trace, l.span = w.idsOf(m)
	return l
}

func nameOf(m export.Ref) string { return cut(m.Name(), nameMax) }

// nanos returns a time of the run in nanoseconds since 1970. OTLP reads zero as no time, and most readers use signed numbers. So it
// stays between 1 and the year 2262.
func (w *Writer) nanos(at sm.Time) uint64 {
	return uint64(max(w.start+min(int64(at), math.MaxInt64-w.start), 1))
}
