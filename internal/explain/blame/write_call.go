package blame

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// waits returns the faults that explain more than a minor part of a write's critical path. A path that is shorter than atLeast
// counts as that long.
func waits(v replay.View, write replay.MachineView, path []latency.PathStretch, atLeast sm.Time) Causes {
	b := faultCostsOf(v, write, path)
	waited := max(b.total, atLeast)
	all := b.above(waited / minorPart)

	// A path follows one voter, but each of the others would have done as well.
	if entry := v.Outcome(write.Machine).Entry; entry != nil && b.replicating > b.total/minorPart {
		halfway := b.sent + b.replicating/2
		return Join(all, uncommitted(facts.ViewAt(v, halfway).Later(halfway), entry, b.sent, waited))
	}
	return all
}

// hitsIn returns the faults at the root of a stretch, each with the time of the stretch that it explains.
func hitsIn(v replay.View, leader string, s latency.PathStretch) (all []faultHit) {
	if variable, ok := s.Root().(latency.ChangedVariable); ok {
		return []faultHit{{blockedBy(v, facts.VariableBlockage(variable)), s.Took}}
	}

	then := facts.ViewAt(v, s.From)
	if entry, ok := s.Root().(latency.UnreadableLog); ok {
		return []faultHit{{badEntry(then, entry), s.Took}}
	}

	switch s.Cause.Resource {
	case latency.OnFreeze:
		return []faultHit{{freeze(then, s.Cause.Node), s.Took}}
	case latency.OnBandwidth:
		all = append(all, faultHit{bandwidth(then, leader, s.Cause.Node), s.Took})
	}

	op := operationOf(v, s)
	count := 1
	for _, b := range s.Chain {
		if several, ok := b.(latency.OperationBlocker); ok {
			count = several.Count
		}
	}

	for _, h := range hitsOn(v, op) {
		all = append(all, faultHit{h.by, min(s.Took, min(s.Took, h.cost)*sm.Time(count))})
	}
	if origin := facts.CauseChain(v, op, 0); len(origin) > 0 && !s.Faulted() {
		isUsualWrite := facts.IsKind(v.Of(origin[0]), catalog.Exec) && s.Payload == nil
		if !isUsualWrite {
			all = append(all, faultHit{Join(Request(v, v.Of(origin[0])), largeLoad(v, v.Of(origin[0]))), s.Took})
		}
		if forced := endedCampaign(v, op); len(forced) > 0 {
			all = append(all, faultHit{forced, s.Took})
		}
	}
	return all
}

// largeLoad returns the command of a write's background client, if that command gives its writes a size.
func largeLoad(v replay.View, op replay.MachineView) Causes {
	if !facts.IsKind(op, catalog.Exec) {
		return nil
	}

	client, position, ok := facts.ClientCommand(v, op)
	if !ok || client.Size == 0 {
		return nil
	}
	return Causes{position}
}

// Error returns why an attempt of a write, a read or an administrator's request has failed.
func Error(v replay.View, call replay.MachineView) Causes {
	then := facts.AtEnd(v, call)
	switch e := facts.ErrorOf(beforeNextCommand(v, then.Events()), call); e.Cause {
	case facts.NotLeader:
		if e.StepDown.Led {
			return Join(Causes{e.StepDown.Event}, leaderless(then))
		}
		return leaderless(then)
	case facts.LostLeadership:
		return Causes{e.StepDown.Event}
	case facts.NodeDown:
		return Join(endOf(v, v.Of(e.By.Machine)), leaderless(then))
	case facts.Transferring:
		if e.By.Known() && call.Since()-e.By.Born() > noticeable { // a transfer without any fault also refuses writes for a moment
			return Join(Request(v, e.By), stalledTransfer(then, e.By, call.Since()))
		}
		return Request(v, e.By)
	case facts.TransferFailed:
		return stalledTransfer(then, call, call.Since())
	}

	if restore := then.Newest(catalog.UserRestore, call.Node()); facts.IsOpen(restore) { // it aborts the writes in flight
		return Request(v, restore)
	}
	return nil
}

// stalledTransfer returns what has kept a transfer from succeeding until some time. The view ends then.
func stalledTransfer(v replay.View, transfer replay.MachineView, until sm.Time) Causes {
	x := facts.TransferOf(v, v.Of(transfer.Machine))
	w := peerWait{View: v, node: transfer.Node(), since: transfer.Born(), took: until - transfer.Born(), messages: entries}
	return Join(faultsOf(v, x.Slowest, w.took), w.obstacles(x.Target))
}

// beforeNextCommand ends a view at the first command from a position on. That can share the instant of an answer, but not cause it.
func beforeNextCommand(v replay.View, position int) replay.View {
	if later := commandsFrom(v, position); len(later) > 0 {
		return v.Timeline().At(int(later[0]))
	}
	return v
}

// StaleRead returns why the node of a read had old data.
func StaleRead(v replay.View, read replay.MachineView) Causes {
	then := facts.AtEnd(v, read)
	return Join(Follower(then, read.Node()), Operation(then, facts.EntryInApply(then, read.Node())))
}

// WithoutMinorDelays returns a path in which a write's own work only counts as delayed if that made a difference.
func WithoutMinorDelays(v replay.View, path []latency.PathStretch) []latency.PathStretch {
	if !slices.ContainsFunc(path, latency.PathStretch.Faulted) {
		return path
	}

	path = slices.Clone(path)
	for i, s := range path {
		hits := hitsOn(v, operationOf(v, s))
		matters := func(h faultHit) bool { return h.cost >= s.Took/minorPart }
		if s.Own && s.Faulted() && len(hits) > 0 && !slices.ContainsFunc(hits, matters) {
			path[i].Chain = nil
		}
	}
	return path
}

// operationOf returns the operation at the root of a stretch, or the zero view.
func operationOf(v replay.View, s latency.PathStretch) replay.MachineView {
	op := v.Of(s.Operation())
	if s.Own && s.Stage == latency.FollowerDisk {
		return cmp.Or(facts.EffectAs(v, op, catalog.StoresBy), op)
	}
	return op
}
