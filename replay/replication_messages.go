package replay

import (
	"cmp"
	"slices"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/base/quantity"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Pending is an operation in flight: a message, a disk operation, or another machine whose next
// move has a known time.
type Pending struct {
	Machine *Machine
	Node    string
	What    string  // its state, such as "writing"
	Due     sm.Time // when it continues, 0 if unknown
	Since   sm.Time // when it entered that state
	Held    bool    // a user holds it
}

// Known reports whether Due is known.
func (p Pending) Known() bool { return p.Due != 0 }

// Pending returns the operations in flight, the next due first. Those with an unknown time come
// last, in order of birth.
func (v View) Pending() []Pending {
	var out []Pending
	for _, id := range v.t.pendings.set(v.n) {
		if p, ok := v.PendingOf(v.t.machine(sm.ID(id))); ok {
			out = append(out, p)
		}
	}
	slices.SortFunc(out, func(a, b Pending) int {
		byDue := cmp.Compare(cmp.Or(a.Due, notYet), cmp.Or(b.Due, notYet))
		return cmp.Or(byDue, cmp.Compare(a.Machine.id, b.Machine.id))
	})
	return out
}

// PendingOf returns the operation of one machine. It returns false if the machine has finished or
// waits for another one.
func (v View) PendingOf(m *Machine) (p Pending, ok bool) {
	w := v.Of(m)
	if !w.isOpen() {
		return Pending{}, false
	}
	due, held := w.continuesAt(), w.IsHeld()
	if !held && due == 0 && !catalog.IsMessage(m.model()) {
		return Pending{}, false
	}
	if w.neverLeaves(due) {
		due = 0
	}
	return Pending{m, m.Node(), w.StateName(), due, w.Since(), held}, true
}

// Late returns a message that is still on its way, or its answer, although its sender has given up.
// The network does not know that nobody waits. Since and What are from before the sender gave up.
func (v View) Late(m *Machine) (p Pending, ok bool) {
	w := v.Of(m)
	if !w.Known() || !catalog.IsMessage(w.model()) || w.StateName() != catalog.Failed || w.lastMove() == m.born {
		return Pending{}, false
	}
	then := v.t.At(int(w.lastMove()))
	before := then.Of(m)
	p = Pending{m, w.Node(), before.StateName(), w.continuesAt(), before.Since(), w.IsHeld()}
	if _, lost := then.Lost(m); p.Due == 0 && !p.Held && !lost {
		p.Due = before.continuesAt()
	}
	return p, p.Held || p.Due > v.Now() && !w.neverLeaves(p.Due)
}

// updatePending updates the lists of pending and held machines. Under load, thousands of machines
// are open, but only a few are in these lists.
func (t *Timeline) updatePending(m *Machine, e *sm.Event, at uint32) {
	now := m.now.Load()
	next := now
	switch e.Type {
	case sm.Born, sm.Moved:
		next = withBit(next, machineDue, e.Due != 0)
	case sm.Failed:
		next &^= machineDue
	case sm.Abandoned:
		next &^= machineHeld
	case sm.Attributed:
		switch {
		case e.IsText:
		case e.Key == catalog.AttrDue:
			next = withBit(next, machineDue, e.Num != 0)
		case e.Key == catalog.AttrHeld:
			next = withBit(next, machineHeld, e.Num != 0)
			if e.Num != 0 {
				next &^= machineDue
			}
		}
	}
	k := m.group.kind
	next = withBit(next, machinePending, k.openIn(next) && (catalog.IsMessage(k.model) || next&(machineDue|machineHeld) != 0))
	if next == now {
		return
	}
	m.now.Store(next)
	if (now^next)&machineHeld != 0 {
		t.held.noteChange(at, m, next&machineHeld != 0)
	}
	if (now^next)&machinePending != 0 {
		t.pendings.noteChange(at, m, next&machinePending != 0)
	}
}

func withBit(bits, bit uint32, on bool) uint32 {
	if on {
		return bits | bit
	}
	return bits &^ bit
}

// continuesAt returns when an open machine continues, 0 if that is unknown. It is the time from
// its last move, or the attribute due if that is newer.
func (m MachineView) continuesAt() sm.Time {
	for _, event := range slices.Backward(m.events()) {
		switch w := m.row(event); w.typ {
		case sm.Attributed:
			switch key := m.t().strings.get(w.key); {
			case key == catalog.AttrFault && faultOf(m.t().strings.get(w.text)).Over():
				return 0 // a lost message never arrives
			case w.bits&rowIsText != 0:
			case key == catalog.AttrDue:
				return sm.Time(w.aux)
			case key == catalog.AttrHeld && w.aux != 0:
				return 0
			}
		case sm.Born, sm.Moved:
			return sm.Time(w.aux)
		case sm.Failed:
			return 0
		}
	}
	return 0
}

// Requests returns the AppendEntries and InstallSnapshot requests that a node has sent to a peer since its start, the oldest
// first. The caller must not change the slice.
func (v View) Requests(node, peer string) []*Machine {
	if to := v.life(node).sentTo(peer); to != nil {
		return bornBefore(items(&to.requests), v.n)
	}
	return nil
}

// Unfinished returns the open machines of a kind in order of birth. Its cost does not grow with the length of the run.
func (v View) Unfinished(kind *sm.Kind) (out []MachineView) {
	if k := v.t.Kind(kind.Name()); k != nil {
		for _, id := range k.openings.set(v.n) {
			out = append(out, v.Machine(sm.ID(id)))
		}
	}
	return out
}

// MessageLoss says why a message in flight, or its answer, will not arrive. The zero value means that it may.
type MessageLoss struct {
	Cause  LossCause
	Fault  catalog.Fault // of an InjectedFault
	Behind string        // of a BrokenPipeline: the name of the request that broke it
}

// LossCause is a way to lose a message.
type LossCause uint8

// The causes of a [MessageLoss].
const (
	NotLost LossCause = iota
	InjectedFault
	CutLink
	BrokenPipeline
)

// String returns a remark like "dropped by rule 1", or "" for NotLost.
func (l MessageLoss) String() string {
	switch l.Cause {
	case InjectedFault:
		return l.Fault.String()
	case CutLink:
		return "dropped on a cut link"
	case BrokenPipeline:
		return "pipeline broken by " + l.Behind
	}
	return ""
}

// Brief is String in one or two words.
func (l MessageLoss) Brief() string {
	switch l.Cause {
	case InjectedFault:
		return l.Fault.Verb
	case CutLink:
		return "cut link"
	case BrokenPipeline:
		return "pipeline broken"
	}
	return ""
}

// Lost reports whether a message under way, or its answer, was lost already
// though its sender does not know that yet: a user lost it, its link was cut when
// it left, or it left on a pipeline that one before it has broken. why says which:
// "dropped by rule 1". A message that TCP will retransmit is not lost.
func (v View) Lost(m *Machine) (why string, lost bool) {
	loss := v.loss(m)
	return loss.String(), loss.Cause != NotLost
}

// Loss returns why a message in flight, or its answer, will not arrive. It is the typed form of Lost.
func (v View) Loss(message *Machine) MessageLoss { return v.loss(v.own(message).Machine) }

func (v View) loss(m *Machine) MessageLoss {
	w := v.Of(m)
	if !w.isOpen() || !catalog.IsMessage(w.model()) || w.IsHeld() {
		return MessageLoss{}
	}
	if own := w.ownLoss(); own.Cause != NotLost || w.model() != catalog.AppendRPC || w.StateName() != catalog.Sent || !w.request().pipelined {
		return own
	}
	for _, before := range v.Unfinished(catalog.AppendRPC) {
		if before.id >= m.id {
			break
		}
		if before.life == m.life && before.subject == m.subject && before.request().pipelined && before.breaks() {
			return MessageLoss{Cause: BrokenPipeline, Behind: before.Name()}
		}
	}
	return MessageLoss{}
}

// ownLoss is loss without what happened to other messages.
func (m MachineView) ownLoss() MessageLoss {
	state := m.StateName()
	if state != catalog.Sent && state != catalog.Answered {
		return MessageLoss{}
	}
	if fault := m.Fault(); fault.Over() {
		return MessageLoss{Cause: InjectedFault, Fault: fault}
	}
	from, to, ok := m.Ends()
	if !ok || from != m.Node() {
		return MessageLoss{}
	}
	if state == catalog.Answered {
		from, to = to, from
	}
	isLost := m.t().At(int(m.lastMove())+1).IsCut(from, to)
	if options, _ := m.t().Options(); options.Retransmits() {
		isLost = m.Fault() == catalog.Fault{Verb: catalog.FaultLost, Error: catalog.LinkIsCut}
	}
	if isLost {
		return MessageLoss{Cause: CutLink}
	}
	return MessageLoss{}
}

// breaks reports whether nothing arrives that was sent behind a message on the same
// pipeline: it was lost itself, or its receiver has dealt with it, or is gone, and
// no answer left.
func (m MachineView) breaks() bool {
	switch m.StateName() {
	case catalog.Sent:
		return m.ownLoss().Cause != NotLost
	case catalog.Delivered:
		f := m.effect(catalog.AppendFollower, "")
		return f.Known() && !f.Open()
	}
	return false
}

// NoticeablePayload is the shortest time for which bytes matter.
const NoticeablePayload = 100 * time.Microsecond

// Payload is the bytes of an entry, a request or a disk operation. The zero value means that they do not matter.
type Payload struct {
	Size   quantity.Size
	Rate   quantity.Rate // of the link or the disk; zero if it has no limit
	OnDisk bool

	// These are for a request on a link with a rate.
	Began   quantity.Rate // the link's rate when the request began, if that has changed since
	Leaving bool          // not all of its bytes have left, and it has not ended
	Arrived quantity.Size // of a snapshot that has not arrived whole
	Wire    time.Duration // until its last byte had left; zero before that
}

// Payload returns the bytes of the machine, if they matter. m may be the zero view.
func (m MachineView) Payload() (p Payload) {
	if !m.Known() {
		return p
	}
	options, simulated := m.t().Options()
	if !simulated {
		return p
	}
	p.Size = quantity.Size(cmp.Or(m.Number(catalog.AttrSize), m.Number(catalog.AttrBytes)))
	modeled := m.Number(catalog.AttrModeled) > 0
	switch kind := m.model(); {
	case kind == catalog.AppendRPC, kind == catalog.InstallRPC:
		p.readLink(m)
	case kind == catalog.Replication:
		p = Payload{Size: quantity.Size(m.Number(catalog.AttrReading)), Rate: options.DiskRate, OnDisk: true}
		modeled = options.SnapshotSize > 0
	case kind == catalog.Install:
		modeled = options.SnapshotSize > 0
	case catalog.IsDisk(kind):
		p.Rate, p.OnDisk = options.DiskRate, true
	}
	if p.Size == 0 || !modeled && max(p.Time(), p.Wire) < NoticeablePayload {
		return Payload{}
	}
	return p
}

func (p *Payload) readLink(m MachineView) {
	began, arrived := quantity.Rate(m.Number(catalog.AttrRate)), quantity.Size(m.Number(catalog.AttrArrived))
	if began == 0 && arrived == 0 {
		return
	}
	p.Wire = time.Duration(m.Number(catalog.AttrWire))
	if p.Leaving = p.Wire == 0 && m.Open(); arrived < p.Size {
		p.Arrived = arrived
	}
	v := m.view()
	if !p.Leaving {
		v.n = m.leftAt()
	}
	from, to, _ := m.Ends()
	if p.Rate = cmp.Or(v.Bandwidth(from, to), began); p.Rate != began {
		p.Began = began
	}
}

// leftAt returns the position at which a request had left, or else that of its newest event.
func (m MachineView) leftAt() (at uint32) {
	for _, at = range m.events() {
		if m.t().Event(int(at)).Key == catalog.AttrWire {
			break
		}
	}
	return at
}

// Known reports whether the bytes matter.
func (p Payload) Known() bool { return p.Size > 0 }

// Time returns how long the bytes take at their rate, if nothing else shares it.
func (p Payload) Time() time.Duration { return p.Rate.Time(p.Size) }

// Amount returns "15 MB", or "4 GB of 10 GB" for a snapshot that has arrived in part. It is empty for the zero value.
func (p Payload) Amount() string {
	switch {
	case !p.Known():
		return ""
	case p.Arrived > 0:
		return p.Arrived.Rounded() + " of " + p.Size.Rounded()
	}
	return p.Size.Rounded()
}

// Pace returns the rate as users type it, "100Mbit" or "200MB/s". It is empty without a limit.
func (p Payload) Pace() string {
	switch {
	case p.Rate == 0:
		return ""
	case p.OnDisk:
		return p.Rate.InBytes()
	case p.Began > 0:
		return p.Began.String() + ", then " + p.Rate.String()
	}
	return p.Rate.String()
}

// String returns "15 MB at 100Mbit".
func (p Payload) String() string {
	if p.Rate == 0 {
		return p.Amount()
	}
	return p.Amount() + " at " + p.Pace()
}

// WithWire is String with the time on the wire, which tells that from the link's delay.
func (p Payload) WithWire() string {
	if p.Wire == 0 {
		return p.String()
	}
	return p.String() + ", " + human.Duration(sm.Time(p.Wire)) + " on the wire"
}
