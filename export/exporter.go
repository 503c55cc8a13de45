package export

import (
	"fmt"
	"maps"
	"slices"

	"raftscope/replay"
	"raftscope/sm"
)

const (
	// lingerLen is how many machines must finish after one, before it is written. Until then it can still get attributes and effects.
	lingerLen = 1 << 15
	// heldMax is how many machines an Exporter holds. If more are running, it writes the older half as they are.
	heldMax = 1 << 17
	// nodesMax is as in a timeline.
	nodesMax = replay.NodesMax
)

// Exporter gives the events of a run to a Writer, and the machines that they describe. It is an sm.Sink. It is not safe for
// concurrent use. After an error, do not call it again.
type Exporter struct {
	run    Run
	to     Writer
	begun  bool
	counts Counts

	register register
	kind     map[string]int // positions in register.kinds
	held     map[sm.ID]*Machine
	finished []turn // oldest first
	turns    uint64
	lastID   sm.ID
	now      sm.Time
}

// turn is a place in the queue of finished machines. It is void if the machine has run again since then.
type turn struct {
	id     sm.ID
	number uint64
}

// Counts say how much was exported.
type Counts struct {
	Events   uint64 `json:"events"`
	Machines uint64 `json:"machines"`
	Links    uint64 `json:"links"` // between known machines
}

// New returns an Exporter that has not written anything yet.
func New(run Run, to Writer) *Exporter {
	return &Exporter{run: run, to: to, kind: map[string]int{}, held: map[sm.ID]*Machine{},
		register: register{pages: map[sm.ID]*page{}, node: map[string]uint16{}}}
}

// AddKinds adds kinds of machines. Call it before Take. If two have the same name, the first one counts. It fails with sm.ErrKind.
func (x *Exporter) AddKinds(specs []sm.KindSpec) error {
	for _, spec := range specs {
		if _, known := x.kind[spec.Name]; known {
			continue
		}
		k, err := sm.Build(spec)
		if err != nil {
			return err
		}
		if len(x.kind) == replay.KindsMax {
			return fmt.Errorf("%w: expected at most %d kinds", sm.ErrKind, replay.KindsMax)
		}
		x.kind[spec.Name], x.register.kinds = len(x.kind), append(x.register.kinds, k)
	}
	return nil
}

// Take implements sm.Sink. It fails with the error of the Writer.
func (x *Exporter) Take(events []sm.Event) error {
	if err := x.begin(); err != nil {
		return err
	}
	for i := range events {
		e := &events[i]
		x.counts.Events++
		x.now = max(x.now, e.At)
		late := x.isLate(e)
		x.follow(e)
		if err := x.to.Event(Event{e, x.register.ref(e.Machine), x.register.ref(e.Other), late}); err != nil {
			return err
		}
		if err := x.makeRoom(); err != nil {
			return err
		}
	}
	return nil
}

// End writes the remaining machines, and ends the Writer. It fails with the error of the Writer.
func (x *Exporter) End(e Ending) error {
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

// Counts returns how much the Writer has got so far.
func (x *Exporter) Counts() Counts { return x.counts }

func (x *Exporter) begin() error {
	if x.begun {
		return nil
	}
	x.begun, x.run.Kinds = true, x.register.kinds
	return x.to.Begin(x.run)
}

// follow adds an event to its machine, if that is still held.
func (x *Exporter) follow(e *sm.Event) {
	m := x.held[e.Machine]
	switch {
	case e.Type == sm.Born:
		m = x.born(e)
	case e.Type == sm.Linked:
		x.link(m, e)
	case m == nil:
	case e.Type == sm.Moved || e.Type == sm.Failed:
		m.move(e)
	case e.Type == sm.Attributed:
		m.set(e)
	case e.Type == sm.Closed || e.Type == sm.Abandoned:
		m.close(e.At)
	}
	switch {
	case m == nil:
	case !m.done():
		m.turn = 0
	case m.turn == 0:
		x.turns++
		m.turn, x.finished = x.turns, append(x.finished, turn{m.ID, x.turns})
	}
}

// born returns a new machine, or nil if a timeline would refuse it too.
func (x *Exporter) born(e *sm.Event) *Machine {
	kind, known := x.kind[e.Kind]
	if !known || e.Machine <= x.lastID || !x.register.add(e.Machine, kind, e.Node) {
		return nil
	}
	m := &Machine{Ref: x.register.ref(e.Machine)}
	m.begin(e)
	x.lastID, x.held[m.ID] = m.ID, m
	return m
}

// link adds a link to both of its ends. effect is nil if it is no longer held.
func (x *Exporter) link(effect *Machine, e *sm.Event) {
	from, to := x.register.ref(e.Other), x.register.ref(e.Machine)
	if !from.Known() || !to.Known() || from.ID == to.ID {
		return
	}
	x.counts.Links++
	if effect != nil {
		if len(effect.Causes)+len(effect.Effects) == 0 {
			x.adopt(effect, from, e.Key)
			to.Root = effect.Root
		}
		effect.Causes = add(effect.Causes, Link{from, e.Seq, e.At, e.Key}, &effect.Dropped.Causes)
	}
	if cause := x.held[from.ID]; cause != nil {
		cause.Effects = add(cause.Effects, Link{to, e.Seq, e.At, e.Key}, &cause.Dropped.Effects)
	}
}

// isLate reports whether an event is a link that no longer fits into the Causes of its effect.
func (x *Exporter) isLate(e *sm.Event) bool {
	if e.Type != sm.Linked || e.Other == e.Machine {
		return false
	}
	if effect := x.held[e.Machine]; effect != nil && len(effect.Causes) < ListMax {
		return false
	}
	return x.register.ref(e.Other).Known() && x.register.ref(e.Machine).Known()
}

func (x *Exporter) makeRoom() error {
	if err := x.writeFinished(lingerLen); err != nil || len(x.held) <= heldMax {
		return err
	}
	return x.writeOldest(heldMax / 2)
}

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
	x.counts.Machines++
	if m.Moves = m.Moves[:m.counted]; m.Motion == replay.Running {
		m.End = max(m.End, x.now)
	}
	return x.to.Machine(m)
}
