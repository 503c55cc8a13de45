package perfetto

import (
	"cmp"
	"io"
	"maps"
	"slices"
	"strings"

	"raftscope/internal/sidejobs/export"
	"raftscope/replay"
	"raftscope/sm"
)

// The categories of slices, for queries. Commands, notes, log lines and violations have the type of their event.
const (
	ofMachine   = "machine"
	ofState     = "state"
	ofLink      = "link"
	ofAnswer    = "answer"
	ofAttribute = "attribute"
	ofFailure   = "failure"
	ofRole      = "role"
)

const (
	// groupsMax is how many nodes get a process. A log line can name a node that has no machines.
	groupsMax = 2 * replay.NodesMax
	// heldBytesMax is about how much memory attributes and causes may take while they wait for the end of their slice.
	heldBytesMax = 64 << 20
)

// Writer is an export.Writer. It only holds the machines that are running.
type Writer struct {
	out    packetWriter
	groups map[string]*trackGroup // by node
	lanes  int
	flows  flowID // how many links and answers have one

	open      map[sm.ID]*openSlice
	heldBytes int // of their attributes and causes

	// These wait for the end of the instant. So states that take no time get no slice, and late attributes still find their machine.
	links    []pendingLink
	finished []*openSlice
	moved    []*openSlice
}

// New returns a Writer that makes many small writes to w.
func New(w io.Writer) *Writer {
	return &Writer{out: newSequence(w), groups: map[string]*trackGroup{}, open: map[sm.ID]*openSlice{}}
}

// Begin implements export.Writer.
func (w *Writer) Begin(run export.Run) error {
	w.out.start(run.Header.Start)
	w.group("")
	return w.out.err
}

// Event implements export.Writer. If an event is older than the one before, it gets the time of that one.
func (w *Writer) Event(e export.Event) error {
	if e.At > w.out.now || len(w.moved) > lanesMax { // one instant can have any number of machines
		w.endInstant()
		w.out.now = max(w.out.now, e.At)
	}
	switch {
	case e.IsRemark():
		w.remark(e)
	case e.Of.Known() && !e.Refused:
		w.follow(e)
	}
	return w.out.err
}

// Machine implements export.Writer. It does nothing, because the events have all the data.
func (w *Writer) Machine(*export.Machine) error { return nil }

// End implements export.Writer. It ends all slices, because an end has the attributes of its machine.
func (w *Writer) End(e export.Ending) error {
	w.endInstant()
	w.out.now = max(w.out.now, e.At)
	for _, id := range slices.Sorted(maps.Keys(w.open)) {
		w.end(w.open[id])
	}
	for _, name := range slices.Sorted(maps.Keys(w.groups)) {
		w.showRole(w.groups[name], "")
	}
	return w.out.err
}

func (w *Writer) endInstant() {
	w.endFinished()
	for _, m := range w.moved {
		w.beginState(m)
	}
	w.moved = w.moved[:0]
}

// remark writes an event that is a text.
func (w *Writer) remark(e export.Event) {
	word := e.Type.String()
	m, g := trackEvent{category: word, name: cmp.Or(e.Text, word), rare: e.Type != sm.Log}, w.group("")
	if e.Node != "" {
		m.args = append(m.args, text(argNode, e.Node))
	}
	switch {
	case e.Type == sm.Log:
		// Raft's values follow the message. Without them, equal messages have the same name.
		m.name, _, _ = strings.Cut(m.name, ": ")
		m.args, g = append(m.args, text("level", e.Key), text("line", e.Text)), w.group(e.Node)
	case e.Of.Known():
		m.args, m.flows = append(m.args, text(argMachine, e.Of.Name())), []flowID{flowOf(e.Machine)}
	}
	w.out.instant(w.named(g, stepText+word+"s"), m)
}
