package facts

import (
	"cmp"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Fault is what a user's command or rule has done to an operation. It is zero if there is none.
type Fault struct {
	Verb string       // catalog.FaultHeld, catalog.FaultDelayed and so on
	By   catalog.Hold // a rule, a command (HoldByHand), or a frozen node
}

// Held reports whether the operation is paused.
func (f Fault) Held() bool { return f.Verb == catalog.FaultHeld }

// Slows reports whether the operation is paused or delayed.
func (f Fault) Slows() bool { return f.Held() || f.Verb == catalog.FaultDelayed }

// FaultOn returns what holds an operation now, or else the last fault that hit it. op may be the zero view.
func FaultOn(op replay.MachineView) Fault {
	switch {
	case !op.Known():
		return Fault{}
	case op.IsHeld():
		return Fault{catalog.FaultHeld, origin(op.Text(catalog.AttrHeldBy))}
	}
	return FaultOf(op.Fault())
}

// Slowing is FaultOn, but only for a hold or a delay that still lasts.
func Slowing(op replay.MachineView) Fault {
	if f := FaultOn(op); f.Held() || f.Slows() && op.Open() {
		return f
	}
	return Fault{}
}

// FaultOf returns the Fault in an attribute. It ignores a hold, which may have ended, and a loss on a cut link, which is an Absence.
func FaultOf(f catalog.Fault) Fault {
	if f.Verb == "" || f.Verb == catalog.FaultHeld || f.Verb == catalog.FaultLost {
		return Fault{}
	}
	return Fault{f.Verb, origin(f.By)}
}

// origin picks one of a fault's causes. A freeze comes first, because nothing continues until it ends.
func origin(by string) catalog.Hold {
	all := catalog.ParseHolds(by)
	if freeze, ok := all.Find(catalog.HoldFreeze); ok {
		return freeze
	}
	if len(all) > 0 {
		return all[0]
	}
	return catalog.Hold{Cause: catalog.HoldByHand}
}

// FailedDisk returns the disk operation that failed while the receiver handled a request, or the zero view.
func FailedDisk(v replay.View, handler replay.MachineView) replay.MachineView {
	return Effect(v, handler, func(op replay.MachineView, _ string) bool { return IsDisk(op) && op.Failed() })
}

// FaultBehind returns the fault that made an operation fail. For a request, that can be a fault of the receiver's disk, also of
// earlier work behind which the request timed out.
func FaultBehind(v replay.View, op replay.MachineView) Fault {
	if !op.Known() {
		return Fault{}
	}
	_, peer, isRequest := op.Ends()
	if !isRequest {
		return FaultOn(op)
	}
	then := At(v, op.Since())
	failed := FailedDisk(v, EffectAs(v, op, catalog.ArrivesAs))
	if f := cmp.Or(FaultOn(op), FaultOn(failed)); f.Verb != "" {
		return f
	}
	return cmp.Or(FaultOn(At(v, op.Since()-1).Of(op.Machine)), FaultOn(BlockerOf(then, peer).Root)) // a hold ends with its request
}
