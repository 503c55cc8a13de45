package replay

import (
	"cmp"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// route says how far a message got, and when it reached each stage.
type route struct {
	rpc    MachineView
	stage  stage
	at     [stageDone + 1]sm.Time
	silent bool // the follower has dealt with it, but no answer is on its way
}

type stage int

const (
	stageFailed stage = iota
	stageSent
	stageDelivered
	stageAnswered
	stageDone
)

// follow returns the route of a message. If its sender gave up after the follower got it, it counts as delivered:
// the follower can still store the entry. A message that is lost on its way has failed.
func (v View) follow(m *Machine) (r route) {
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
	case lost && r.stage == stageSent, v.t.Traced() && rpc.Abandoned():
		r.stage = stageFailed
	case lost:
		r.silent = true
	case r.stage == stageDelivered:
		there := r.handler()
		if there.Known() && !there.Open() {
			_, took := there.Motion()
			r.silent = there.Born()+took < v.Now() // an answer leaves at once
		}
	}
	return r
}

// handler returns how the follower deals with the message, or the zero view.
func (r route) handler() MachineView {
	for link := range r.rpc.EffectsBack {
		if there := (MachineView{link.Machine, r.rpc.n}); there.ordinary() == catalog.AppendFollower && there.Number(catalog.AttrCopy) == 0 {
			return there
		}
	}
	return MachineView{}
}

// ahead orders routes: those without an answer come last. Of the others, the one that got further comes
// first, then the one that was faster.
func (r route) ahead(other route) int {
	if r.silent != other.silent {
		if r.silent {
			return 1
		}
		return -1
	}
	return cmp.Or(
		cmp.Compare(other.stage, r.stage),
		cmp.Compare(r.at[r.stage], other.at[r.stage]),
		cmp.Compare(r.rpc.id, other.rpc.id))
}
