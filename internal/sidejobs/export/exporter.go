package export

import (
	"maps"
	"slices"
	"strings"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const (
	// lingerLen is how many finished machines wait to be written. Meanwhile they can still get attributes and effects.
	lingerLen = 1 << 15
	// heldMax is how many machines an Exporter holds. If more are running, it writes the older half as they are.
	heldMax = 1 << 17
	// heldBytesMax is about how much memory they may take. It only matters if they have long texts or long lists.
	heldBytesMax = 96 << 20
)

// Exporter gives the events of a run to a Writer, and the machines that they describe. It is an sm.Sink. It is not safe for
// concurrent use. After an error, do not call it again.
type Exporter struct {
	run   Run
	to    Writer
	begun bool

	register  Register
	held      map[sm.ID]*Machine
	heldBytes int
	recent    *Machine      // one of held, or nil; most events are about the same machine as the one before
	finished  []queueTicket // oldest first
	turns     uint64
	now       sm.Time
	early     int   // see Early
	settled   sm.ID // the Writer may rely on the roots of machines up to this one
}

// queueTicket is a place in the queue of finished machines. It is stale if the machine has run again since then.
type queueTicket struct {
	id     sm.ID
	number uint64
}

// New returns an Exporter that has not written anything yet.
func New(run Run, to Writer) *Exporter {
	return &Exporter{run: run, to: to, held: map[sm.ID]*Machine{}}
}

// AddKinds adds kinds of machines. Call it before Take. If two have the same name, the first one counts. It fails with sm.ErrKind.
func (x *Exporter) AddKinds(specs []sm.KindSpec) error { return x.register.AddKinds(specs) }

// Take implements sm.Sink. It fails with the error of the Writer, or of the temporary file.
func (x *Exporter) Take(events []sm.Event) error {
	if err := x.begin(); err != nil {
		return err
	}
	for i := range events {
		e, refused := x.register.Take(&events[i])
		x.now = max(x.now, e.At)
		if e.Refused = refused != ""; !e.Refused {
			x.follow(&e)
		}
		if err := x.register.Err(); err != nil {
			return err
		}
		if err := x.to.Event(e); err != nil {
			return err
		}
		if err := x.makeRoom(); err != nil {
			return err
		}
	}
	return nil
}

// End writes the remaining machines, and ends the Writer. It fails with the error of the Writer, or of the temporary file.
func (x *Exporter) End(e Ending) error {
	x.now = max(x.now, e.At)
	if err := x.begin(); err != nil {
		return err
	}
	if err := x.writeFinished(0); err != nil {
		return err
	}
	if err := x.writeOldest(0); err != nil {
		return err
	}
	return x.to.End(e)
}

// Close removes the temporary file that a long run needs.
func (x *Exporter) Close() { x.register.Close() }

func (x *Exporter) begin() error {
	if x.begun {
		return nil
	}
	x.begun, x.run.Kinds = true, x.register.kinds
	return x.to.Begin(x.run)
}

// follow adds an event to its machine, if that is still held.
func (x *Exporter) follow(e *Event) {
	m := x.find(e.Machine)
	switch {
	case e.Type == sm.Born:
		m = newMachine(e)
		x.held[m.ID], x.recent = m, m
		x.grow(m, machineBytes+len(e.Key)+len(e.Text))
	case e.Type == sm.Linked:
		x.link(m, e)
	case m == nil:
	case e.Type == sm.Moved || e.Type == sm.Failed:
		x.grow(m, m.move(e.Event))
	case e.Type == sm.Attributed:
		x.grow(m, m.set(e.Event))
	case e.Type == sm.Closed || e.Type == sm.Abandoned:
		m.close(e.At)
	}
	switch {
	case m == nil:
	case !m.done():
		m.turn = 0
	case m.turn == 0:
		x.turns++
		m.turn, x.finished = x.turns, append(x.finished, queueTicket{m.ID, x.turns})
	}
}

// find returns a machine, or nil if it is not held.
func (x *Exporter) find(id sm.ID) *Machine {
	if x.recent == nil || x.recent.ID != id {
		x.recent = x.held[id]
	}
	return x.recent
}

func (x *Exporter) grow(m *Machine, bytes int) {
	m.bytes += bytes
	x.heldBytes += bytes
}

// link adds a link to both of its ends, and updates e. effect is nil if it is no longer held.
func (x *Exporter) link(effect *Machine, e *Event) {
	e.Late = effect == nil || len(effect.Causes) == ListMax
	if e.Late {
		x.settled = max(x.settled, e.Machine, e.Other)
	}
	role := strings.Clone(e.Key)
	if effect != nil {
		if x.isOrphan(effect, e.At) {
			x.adopt(effect, e.Cause, role)
			e.Of.Root = effect.Root
		}
		x.grow(effect, add(&effect.Causes, Link{e.Cause, role}, linkBytes+len(role), &effect.Dropped.Causes))
	}
	if cause := x.held[e.Cause.ID]; cause != nil {
		x.grow(cause, add(&cause.Effects, Link{e.Of, role}, linkBytes+len(role), &cause.Dropped.Effects))
	}
}

// makeRoom writes the machines that have lingered long enough. If too much is still held, it writes others early.
func (x *Exporter) makeRoom() (err error) {
	if len(x.finished) > lingerLen {
		err = x.writeFinished(lingerLen)
	}
	for err == nil && x.heldBytes > heldBytesMax && len(x.finished) > 0 {
		err = x.writeFinished(len(x.finished) - 1)
	}
	for err == nil && (len(x.held) > heldMax || x.heldBytes > heldBytesMax) {
		running := x.running()
		err = x.writeOldest(len(x.held) / 2)
		x.early += running - x.running()
	}
	return err
}

func (x *Exporter) running() (n int) {
	for _, m := range x.held {
		if !m.done() {
			n++
		}
	}
	return n
}

// Early returns how many machines were written as running because too many ran at once. They may have finished later.
func (x *Exporter) Early() int { return x.early }

// writeFinished writes the machines that finished first, until only keep are left.
func (x *Exporter) writeFinished(keep int) error {
	for ; len(x.finished) > keep; x.finished = x.finished[1:] {
		if m := x.held[x.finished[0].id]; m != nil && m.turn == x.finished[0].number {
			if err := x.write(m); err != nil {
				return err
			}
		}
	}
	return nil
}

// writeOldest writes the machines that were born first, until only keep are left.
func (x *Exporter) writeOldest(keep int) error {
	ids := slices.Sorted(maps.Keys(x.held))
	for _, id := range ids[:len(ids)-keep] {
		if err := x.write(x.held[id]); err != nil {
			return err
		}
	}
	return nil
}

func (x *Exporter) write(m *Machine) error {
	delete(x.held, m.ID)
	x.heldBytes, x.recent = x.heldBytes-m.bytes, nil
	x.settle(m)
	if m.Moves = m.Moves[:m.counted]; m.Motion == replay.Running {
		m.End = max(m.End, x.now)
	}
	if m.Reason == "" && m.Outcome() == Failed { // a rejection or a crash
		m.Reason = m.Attribute(catalog.AttrReason).Text
	}
	if err := x.register.Err(); err != nil {
		return err
	}
	return x.to.Machine(m)
}
