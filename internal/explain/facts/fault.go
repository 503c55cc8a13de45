package facts

import (
	"slices"
	"time"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// OperationFault is what a user's command or rule has done to an operation. It is zero if there is none.
type OperationFault struct {
	Verb string       // catalog.FaultHeld, catalog.FaultDelayed and so on
	By   catalog.Hold // a rule, a command (HoldByHand), or a frozen node
}

// Held reports whether the operation is paused.
func (f OperationFault) Held() bool { return f.Verb == catalog.FaultHeld }

// Slows reports whether the operation is paused or delayed.
func (f OperationFault) Slows() bool { return f.Held() || f.Verb == catalog.FaultDelayed }

// FaultOn returns what holds an operation now, or else what decides its result, or else what has delayed it. op may be the zero view.
func FaultOn(op replay.MachineView) OperationFault {
	switch {
	case !op.Known():
		return OperationFault{}
	case op.IsHeld():
		return OperationFault{catalog.FaultHeld, origin(op.Text(catalog.AttrHeldBy))}
	}

	hits := op.Hits()
	if i := slices.IndexFunc(hits, func(f catalog.Fault) bool { return slices.Contains(decisive, f.Verb) }); i >= 0 {
		return FaultOf(hits[i])
	}
	if delay, _ := delayAmong(hits); delay.Slows() {
		return delay
	}
	return FaultOf(op.Fault())
}

// decisive has the verbs of the faults that decide an operation's result.
//
//raftscope:covers recordedFault
//raftscope:except FaultHeld FaultDelayed FaultDuplicated FaultReordered: the operation can still succeed
var decisive = []string{
	catalog.FaultFails, catalog.FaultFailed, catalog.FaultCrashes, catalog.FaultCrashed,
	catalog.FaultDropped, catalog.FaultLost, catalog.FaultCorrupted,
}

// DelayOn returns what has delayed an operation, and by how much in all. The operation must be known.
func DelayOn(op replay.MachineView) (OperationFault, time.Duration) { return delayAmong(op.Hits()) }

// delayAmong adds up the delays among some faults. It names a rule or a command only if all others together have added at most a tenth.
func delayAmong(hits []catalog.Fault) (delay OperationFault, total time.Duration) {
	added := map[string]time.Duration{}
	for _, f := range hits {
		if f.Verb == catalog.FaultDelayed {
			length, _ := time.ParseDuration(f.How)
			added[f.By] += length
			total += length
		}
	}
	if len(added) == 0 {
		return OperationFault{}, 0
	}

	for by, own := range added {
		if len(added) == 1 || own > 0 && total-own <= total/10 {
			return OperationFault{catalog.FaultDelayed, origin(by)}, total
		}
	}
	return OperationFault{catalog.FaultDelayed, catalog.Hold{Cause: catalog.HoldBySeveral}}, total
}

// SlowingFault is FaultOn, but only for a hold or a delay that still lasts.
func SlowingFault(op replay.MachineView) OperationFault {
	if f := FaultOn(op); f.Held() || f.Slows() && op.Open() {
		return f
	}
	return OperationFault{}
}

// FaultOf returns the [OperationFault] in an attribute. It ignores a hold, which may have ended, and a loss on a cut link, which is a
// [PeerAbsence].
func FaultOf(f catalog.Fault) OperationFault {
	if f.Verb == "" || f.Verb == catalog.FaultHeld || f.Verb == catalog.FaultLost {
		return OperationFault{}
	}
	return OperationFault{f.Verb, origin(f.By)}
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
func FaultBehind(v replay.View, op replay.MachineView) OperationFault {
	if !op.Known() {
		return OperationFault{}
	}
	_, peer, isRequest := op.Ends()
	if !isRequest {
		return FaultOn(op)
	}

	failed := FailedDisk(v, EffectAs(v, op, catalog.ArrivesAs))
	before := ViewAt(v, op.Since()-1).Of(op.Machine) // a hold ends with its request
	blocker := MainBlockerOf(ViewAt(v, op.Since()), peer).Root
	for _, suspect := range []replay.MachineView{op, failed, before, blocker} {
		if f := FaultOn(suspect); f.Held() || slices.Contains(decisive, f.Verb) {
			return f
		}
	}

	// A delay only fails a request by its timeout, which those on the way and those on the receiver use up together.
	hits := op.Hits()
	if blocker.Known() {
		hits = append(hits, blocker.Hits()...)
	}
	delay, _ := delayAmong(hits)
	return delay
}
