package blame

import (
	"slices"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// faultHit is what one fault has done to an operation.
type faultHit struct {
	by   Causes
	cost sm.Time // of a delay or a hold. For a failure, it is facts.Forever
}

// hitsOn returns all faults of an operation, which may be the zero view. Its attributes only have the last, which can be the smallest.
func hitsOn(v replay.View, op replay.MachineView) (all []faultHit) {
	if !op.Known() || len(v.Faults()) == 0 {
		return nil
	}

	for _, position := range op.Events() {
		e := v.Timeline().Event(int(position))
		if e.Type != sm.Attributed {
			continue
		}

		then := v.Timeline().At(int(position))
		switch e.Key {
		case catalog.AttrHeldBy:
			for _, hold := range catalog.ParseHolds(e.Text) {
				all = append(all, faultHit{commandOf(then, op, hold), heldFrom(v, op, e.At)})
			}
		case catalog.AttrFault:
			f, _ := catalog.ParseFault(e.Text)
			all = append(all, hitOf(then, op, f))
		}
	}
	return all
}

// hitOf returns the hit of a fault that is about to be recorded. It is zero if that costs the operation no time by itself.
func hitOf(v replay.View, op replay.MachineView, f catalog.Fault) faultHit {
	//raftscope:covers recordedFault
	//raftscope:except FaultHeld FaultDuplicated FaultReordered: only a hold that follows can cost time
	switch f.Verb {
	case catalog.FaultLost:
		from, to, _ := op.Ends()
		return faultHit{cuts(v, from, to), facts.Forever}
	case catalog.FaultDelayed:
		delay, _ := time.ParseDuration(f.How)
		return faultHit{commandOf(v, op, facts.FaultOf(f).By), sm.Time(delay)}
	case catalog.FaultFails, catalog.FaultFailed, catalog.FaultCrashes, catalog.FaultCrashed, catalog.FaultDropped, catalog.FaultCorrupted:
		if f.How == catalog.SinceFull {
			return faultHit{badDisk(v, op.Node(), grammar.DiskFull), facts.Forever}
		}
		return faultHit{commandOf(v, op, facts.FaultOf(f).By), facts.Forever}
	}
	return faultHit{}
}

// heldFrom returns for how long an operation stayed held after a time.
func heldFrom(v replay.View, op replay.MachineView, at sm.Time) sm.Time {
	for _, hold := range op.Holds() {
		if hold.From <= at && at < hold.To {
			return min(hold.To, facts.EndOf(v, op.Machine), v.Now()) - at
		}
	}
	return 0
}

// commandOf returns the command behind a fault that is about to be recorded.
func commandOf(v replay.View, op replay.MachineView, by catalog.Hold) Causes {
	if by.Cause == catalog.HoldFreeze {
		return freeze(v, by.Node)
	}

	faults := v.Injected()
	if by.Rule > 0 {
		return commandsOf(faults.Rule(by.Rule))
	}
	for _, f := range slices.Backward(faults.Singles()) {
		if f.Op == op.ID() {
			return commandsOf(f)
		}
	}
	return nil
}

// faultsOf returns the faults that have failed an operation, or that explain more than a minor part of a wait for it.
func faultsOf(v replay.View, op replay.MachineView, waited sm.Time) (all Causes) {
	for _, h := range hitsOn(v, op) {
		if h.cost >= waited/minorPart {
			all = Join(all, h.by)
		}
	}
	return all
}

// Failure returns the faults that have failed an operation.
func Failure(v replay.View, op replay.MachineView) Causes { return faultsOf(v, op, facts.Forever) }

// Operation returns why an operation hangs, is slow, or has failed. It may be the zero view.
func Operation(v replay.View, op replay.MachineView) Causes {
	if !op.Known() {
		return nil
	}

	if op.IsHeld() { // however briefly so far
		return Join(holdsOn(v, op), Failure(v, op))
	}

	began := op.Born()
	ends := max(min(facts.EndOf(v, op.Machine), v.Now()), op.Due())
	if facts.IsKind(op, catalog.Entry) { // it is much older than its apply
		began = min(facts.FirstEntered(v, op.Machine, catalog.Applying), op.Since())
		ends = max(op.Since(), op.Due())
	}
	return faultsOf(v, op, max(ends-began, noticeable))
}

// holdsOn returns the faults that hold an operation now.
func holdsOn(v replay.View, op replay.MachineView) (all Causes) {
	if !op.IsHeld() {
		return nil
	}

	then := v.Timeline().At(facts.SetAt(op, catalog.AttrHeldBy))
	for _, hold := range catalog.ParseHolds(op.Text(catalog.AttrHeldBy)) {
		all = Join(all, commandOf(then, op, hold))
	}
	return all
}

// noticeable is the shortest time for which an operation counts as slow. A usual apply is so short that any delay doubles it.
const noticeable = sm.Time(10 * time.Millisecond)

// Request returns the command that has asked for an operation. Raft and the clients also begin some by themselves.
func Request(v replay.View, op replay.MachineView) Causes {
	if !op.Known() {
		return nil
	}

	//raftscope:covers adminRequestKind
	switch before := facts.ViewBefore(v, op); op.Kind().Model() {
	case catalog.Transfer:
		return handover(before)
	case catalog.ConfigChange:
		return newestFault[grammar.Change](before, nil)
	case catalog.UserRestore:
		return newestFault[grammar.Restore](before, nil)
	case catalog.Exec:
		if v.Client(op.Machine) == 0 {
			return givenAt(before, op.Born(), func(grammar.Write) bool { return true })
		}
	case catalog.Snapshot:
		return givenAt(before, op.Born(), func(c grammar.Snapshot) bool { return c.Node == op.Node() })
	}
	return nil
}

// givenAt returns the last command at a time that passes a test. It finds normal work, which is not in the list of faults.
func givenAt[C grammar.Command](v replay.View, at sm.Time, test func(C) bool) Causes {
	for _, position := range slices.Backward(v.Commands()) {
		if v.Timeline().Event(int(position)).At != at {
			break
		}
		if c, ok := commandAt[C](v, int(position)); ok && test(c) {
			return Causes{int(position)}
		}
	}
	return nil
}
