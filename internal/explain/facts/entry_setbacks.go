package facts

import (
	"cmp"
	"slices"
	"time"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// CopySetback is something that has stopped a copy of an entry, for a while or forever.
type CopySetback struct {
	Kind        SetbackKind
	First, Last SetbackEvidence
	Count       int
	Varies      bool // the operations have not all failed with the same error
}

// SetbackEvidence shows a setback.
type SetbackEvidence struct {
	Op    replay.MachineView // a request, a disk operation or a copy. For NotSent, the leader's copy
	Event int                // when the setback began
}

// SetbackKind says how far a copy had got.
type SetbackKind uint8

// The kinds, in the order of the write path.
const (
	NotSent        SetbackKind = iota // the leader had it on its disk, but sent no request with it for a while
	Undelivered                       // a request is lost, or has failed without arriving
	SlowRequest                       // a request or its answer was held or delayed
	Unhandled                         // a request has arrived, but ended before the node took its entries
	Refused                           // the node has rejected a request, for its term or its log
	SlowWrite                         // the disk write was held or delayed
	DiskError                         // it has failed
	CrashedWriting                    // the node went down during it
	AnswerLost                        // the node has stored it, but the sender does not hear that
	SlowApply                         // the apply was held or delayed
	FailedApply                       // the FSM has not applied it, although raft counts it as applied
	WrongApply                        // the FSM has applied it with a wrong result
	SlowRemoval                       // a truncation was held or delayed
	FailedRemoval                     // it has failed, or the node went down during it
)

// SpoilsData reports whether the setback leaves the FSM with other data than its log leads to.
func (s CopySetback) SpoilsData() bool { return s.Kind == FailedApply || s.Kind == WrongApply }

// HasEnded reports whether the setback belongs to a request of an earlier term than the present leader's. That leader sends its own
// requests, so the evidence no longer says why a node lacks one of its entries.
func (e SetbackEvidence) HasEnded(v replay.View) bool {
	return IsKind(e.Op, catalog.AppendRPC) && isBefore(e.Op, v.Node(v.NewestLeader()).Term)
}

// IsSpoiled reports whether an apply of the entry has failed on the node, or had a wrong result.
func (c *EntryCopy) IsSpoiled() bool { return slices.ContainsFunc(c.Setbacks, CopySetback.SpoilsData) }

// Setback returns the copy's setback of a kind, if it has had one.
func (c *EntryCopy) Setback(kind SetbackKind) (_ CopySetback, ok bool) {
	if at, found := c.search(kind); found {
		return c.Setbacks[at], true
	}
	return CopySetback{}, false
}

func (c *EntryCopy) search(kind SetbackKind) (at int, found bool) {
	return slices.BinarySearchFunc(c.Setbacks, kind, func(s CopySetback, k SetbackKind) int { return cmp.Compare(s.Kind, k) })
}

func (c *EntryCopy) add(kind SetbackKind, op replay.MachineView, event int) {
	evidence := SetbackEvidence{op, event}
	at, found := c.search(kind)
	if !found {
		c.Setbacks = slices.Insert(c.Setbacks, at, CopySetback{Kind: kind, First: evidence, Last: evidence})
	}

	s := &c.Setbacks[at]
	s.Count++
	s.Varies = s.Varies || op.Reason() != s.First.Op.Reason()
	if event < s.First.Event {
		s.First = evidence
	}
	if event > s.Last.Event {
		s.Last = evidence
	}
}

// wasSlowed reports whether a user has held or delayed an operation, or paused its node.
func wasSlowed(op replay.MachineView) bool {
	return op.Fault().Verb == catalog.FaultDelayed || len(op.Holds()) > 0
}

// addWrite adds what has happened to the disk write of a copy.
func (c *EntryCopy) addWrite(write replay.MachineView) {
	if !write.Known() {
		return
	}

	if wasSlowed(write) {
		c.add(SlowWrite, write, write.BornEvent())
	}
	switch {
	case write.Interrupted(): // only the recording has ended
	case write.Abandoned() && !write.DoneAnyway():
		c.add(CrashedWriting, write, LastEvent(write))
	case IsIn(write, catalog.Failed):
		c.add(DiskError, write, LastMove(write))
	}
}

// addApply adds what has happened to the apply of a copy. A spoiled apply ends in the same state as any other.
func (c *EntryCopy) addApply(m replay.MachineView) {
	if wasSlowed(m) {
		c.add(SlowApply, m, LastMove(m))
	}

	event, _, isApplied := m.Entered(catalog.EntryApplied)
	if !isApplied {
		return
	}
	switch m.Fault().Verb {
	case catalog.FaultFails, catalog.FaultFailed:
		c.add(FailedApply, m, event)
	case catalog.FaultCorrupted:
		c.add(WrongApply, m, event)
	}
}

func (c *EntryCopy) addRemoval(op replay.MachineView) {
	c.Removals = slices.Insert(c.Removals, 0, op)
	if wasSlowed(op) {
		c.add(SlowRemoval, op, op.BornEvent())
	}
	if op.Failed() && !op.Interrupted() {
		c.add(FailedRemoval, op, LastEvent(op))
	}
}

// addRequests adds the newest requests in which a node has sent its copy.
func (all EntryAccount) addRequests(v replay.View, m replay.MachineView) {
	left := requestsBack
	for l := range m.EffectsBack {
		if left == 0 {
			return
		}
		left--

		if request := v.Of(l.Machine); IsKind(request, catalog.AppendRPC) {
			_, to, _ := request.Ends()
			all.On(to).addRequest(v, request)
		}
	}
}

func (c *EntryCopy) addRequest(v replay.View, request replay.MachineView) {
	c.Sent = Milestone{true, request.Born()}
	if request.Open() {
		c.Requests = append(c.Requests, request)
	}
	if wasSlowed(request) {
		c.add(SlowRequest, request, request.BornEvent())
	}
	if request.StateName() == catalog.Done {
		c.Confirmed = Milestone{true, request.Since()}
		return
	}

	hasFailed := !request.Open() && !request.Interrupted()
	if hasFailed {
		c.Tries = append(c.Tries, request)
	}

	isLost := hasFailed || TripOf(v, request).IsLost()
	switch handler := EffectAs(v, request, catalog.ArrivesAs); {
	case !handler.Known():
		if isLost && v.Records().Arrivals {
			c.add(Undelivered, request, request.BornEvent())
		}
	case IsIn(handler, catalog.Done):
		isUnheard := AtEnd(v, handler).IsCut(c.Node, request.Node()) // even if TCP keeps trying
		if isLost || isUnheard {
			c.add(AnswerLost, request, LastMove(handler))
		}
	case EffectAs(v, handler, catalog.StoresBy).Known():
		if handler.Abandoned() && EffectAs(v, handler, catalog.StoresBy).DoneAnyway() {
			c.add(AnswerLost, request, LastEvent(handler))
		}
	case IsIn(handler, catalog.Rejected):
		c.add(Refused, request, LastMove(handler))
	case isLost:
		c.add(Unhandled, request, handler.BornEvent())
	}
}

// sendsWithin is how soon a leader sends a stored entry to a peer, unless something is in the way.
const sendsWithin = sm.Time(time.Millisecond)

// addUnsent covers the time before the first request to each peer. first is the oldest copy.
func (all EntryAccount) addUnsent(v replay.View, first replay.MachineView) {
	event, stored, ok := first.Entered(catalog.EntryStored)
	if !ok || !v.Records().Arrivals || !EffectAs(v, first, catalog.StoredBy).Known() {
		return
	}

	members, _ := v.Timeline().At(event + 1).Members(first.Node())
	for i := range all {
		c := &all[i]
		isPeer := c.Node != first.Node() && members != nil && members.Of(c.Node) != replay.Outside
		if sent := cmp.Or(c.Sent.At, c.Arrived.At, v.Now()); isPeer && sent-stored > sendsWithin {
			c.add(NotSent, first, event)
		}
	}
}
