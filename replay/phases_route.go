package replay

import (
	"cmp"

	"raftscope/replay/election"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// messageRoute says how far a message got, and when it reached each stage.
type messageRoute struct {
	rpc    MachineView
	stage  messageStage
	at     [stageDone + 1]sm.Time
	silent bool // the follower has dealt with it, but no answer is on its way
}

type messageStage int

const (
	stageFailed messageStage = iota
	stageSent
	stageDelivered
	stageAnswered
	stageDone
)

// routeOf returns the route of a message. If its sender gave up after the follower got it, it counts as delivered:
// the follower can still store the entry. A message that is lost on its way has failed.
func (v View) routeOf(m *Machine) (r messageRoute) {
	rpc := v.Of(m)
	r.rpc = rpc
	for mv := range rpc.EachMove {
		s := stageFailed
		switch rpc.group.kind.StateName(mv.State) {
		case catalog.Sent:
			s = stageSent
		case catalog.Delivered:
			s = stageDelivered
		case catalog.Answered:
			s = stageAnswered
		case catalog.Done:
			s = stageDone
		}
		for between := r.stage + 1; between < s; between++ { // a recording of a real network has no such moves
			r.at[between] = mv.At
		}
		r.stage, r.at[s] = s, mv.At
	}
	if r.at[stageDelivered] > 0 && rpc.StateName() == catalog.Failed && r.handler().Known() {
		r.stage = stageDelivered
	}
	_, lost := v.Lost(m)
	switch {
	case lost && r.stage == stageSent, v.t.Records().MissingEnds && rpc.Abandoned():
		r.stage = stageFailed
	case lost:
		r.silent = true
	case r.stage == stageDelivered:
		there := r.handler()
		r.silent = there.Known() && !there.Open() && there.until() < v.Now() // an answer leaves at once
	}
	return r
}

// handler returns how the follower deals with the message, or the zero view.
func (r messageRoute) handler() MachineView {
	for link := range r.rpc.EffectsBack {
		if there := (MachineView{link.Machine, r.rpc.n}); there.ordinary() == catalog.AppendFollower && there.Number(catalog.AttrCopy) == 0 {
			return there
		}
	}
	return MachineView{}
}

// compareNearness orders routes by how close their answers are. Of equal ones, the faster comes first.
func (r messageRoute) compareNearness(other messageRoute) int {
	return cmp.Or(r.answer().Compare(other.answer()), r.sooner(other))
}

// overtakes is ahead for two messages to the same follower. A retry does not get past the fault that holds the first one.
func (r messageRoute) overtakes(other messageRoute) bool {
	return cmp.Or(r.progress().Compare(other.progress()), r.sooner(other)) < 0
}

func (r messageRoute) sooner(other messageRoute) int {
	return cmp.Or(cmp.Compare(r.at[r.stage], other.at[other.stage]), cmp.Compare(r.rpc.id, other.rpc.id))
}

func (r messageRoute) progress() election.Nearness {
	return election.Nearness{Lost: r.silent, Steps: int(stageDone - r.stage)}
}

func (r messageRoute) isSlowed() bool {
	a := r.answer()
	return a.Held || a.Delayed
}

// answer is progress with the faults.
func (r messageRoute) answer() election.Nearness {
	a, op := r.progress(), r.rpc
	if r.stage == stageSent && op.Open() {
		v := op.t().At(int(op.n))
		leader, peer, _ := op.Ends()
		a.Lost = !v.Quorum(leader).Reaches(peer) && !v.Unseen(peer)
	}
	if r.stage == stageDelivered && r.handler().Known() {
		op = r.handler().effect(catalog.Append, "")
	}
	if r.stage != stageDone && op.isOpen() {
		a.Held, a.Delayed = op.IsHeld(), op.Fault().Verb == catalog.FaultDelayed
	}
	return a
}
