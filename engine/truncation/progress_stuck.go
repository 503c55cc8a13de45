package truncation

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/injected"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/replay/keyframe"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Hindrance is why a truncation does not get further. It lists the user's other faults, and does not guess which is to blame.
type Hindrance struct {
	Stalemate bool    // no node can win an election
	Waited    sm.Time // since the injection, if that is too long; else 0
	Faults    []injected.Remedy
}

// hindrance returns nil if the truncation takes its usual course.
func (p *Progress) hindrance(v replay.View) *Hindrance {
	if p.isFinal() {
		return nil
	}

	var h Hindrance
	_, h.Stalemate = facts.StalemateOf(v)
	if waited := v.Now() - p.At; waited >= sm.Time(overdueRounds*electionRound(v)) && p.InProgress() {
		h.Waited = waited
	}

	// The truncation's own cut ends in the instant that decides the fate.
	staysCut := p.Stage == Healing && v.Timeline().IsSettled(v.Events()) && !v.Records().RunsBetweenCommands
	isHeld := p.Stage == Removing && slices.ContainsFunc(heldByUser(v), func(op replay.Held) bool {
		return slices.Contains(p.Holders, op.Machine.Node()) && facts.IsDisk(v.Of(op.Machine))
	})
	if !h.Stalemate && h.Waited == 0 && !staysCut && !isHeld && p.InProgress() {
		return nil
	}

	active := injected.Active(v)
	h.Faults = append(p.otherCuts(v, active), active.Hindrances().Remedies(v)...)
	return &h
}

// otherCuts returns the cuts that the user must heal. While the fate is open, that is not the truncation's own.
func (p *Progress) otherCuts(v replay.View, active injected.List) (all []injected.Remedy) {
	nodes := v.Roster()
	if p.Fate == replay.FateUndecided && len(p.others) > 0 {
		nodes = p.others
	}

	for i, node := range nodes {
		peers := slices.DeleteFunc(slices.Clone(nodes[i+1:]), func(peer string) bool { return !active.Cuts(node, peer) && !active.Cuts(peer, node) })
		if len(peers) > 0 {
			links := grammar.Cut{Left: []string{node}, Right: peers}
			all = append(all, injected.Remedy{Kind: faultlist.Cut, What: links.String(), End: grammar.Heal(links)})
		}
	}
	return all
}

// A follower replaces entries in two disk operations: it truncates, and then it appends. A fault can interrupt either one.
// If n1 must replace its entry 3, and the fault hits the truncation:
//
//	fault          n1's log then       what follows
//	hold           the old entry 3     the append waits for the release
//	fail           the old entry 3     the leader tries again
//	crash before   the old entry 3     after a restart, n1 truncates again
//	crash after    no entry 3          after a restart, n1 only appends

// logWrites are those two kinds of operations.
var logWrites = []*sm.Kind{catalog.Truncate, catalog.Append}

// isInterruptedSince reports whether a node that has begun to remove the entry had a write held, failed or cut short by a crash.
// Only the events from a position on count.
func (in Injection) isInterruptedSince(v replay.View, event int) bool {
	for _, node := range v.Roster() {
		if len(in.attempts(v, node)) == 0 {
			continue
		}

		for _, kind := range logWrites {
			for op := range v.Recent(kind, node, keyframe.RareKept) {
				if lastEvent(v, op, interrupts) >= event {
					return true
				}
			}
		}
	}
	return false
}

func interrupts(e sm.Event) bool {
	isHold := e.Type == sm.Attributed && e.Key == catalog.AttrHeld && e.Num != 0
	return isHold || e.Type == sm.Failed || e.Type == sm.Abandoned
}

// lastEvent returns the position of the newest matching event of an operation, or -1.
func lastEvent(v replay.View, op replay.MachineView, matches func(sm.Event) bool) int {
	for _, event := range slices.Backward(op.Events()) {
		if matches(v.Timeline().Event(int(event))) {
			return int(event)
		}
	}
	return -1
}

// interruption returns a condition that holds once a fault interrupts the work of a node on its log.
func interruption(v replay.View, node string) cond.Cond {
	var found cond.Cond = cond.NodeState{Node: node, Role: catalog.Crashed}
	for _, kind := range logWrites {
		newest := cond.Ref{Form: cond.NewestOn, Kind: kind.Name(), Node: node}
		var held cond.Cond = cond.Attr{Machine: newest, Key: catalog.AttrHeld, Op: cond.Equal, Value: cond.Number(1)}
		if !facts.IsOpen(v.Newest(kind, node)) { // one that a crash has ended keeps the attribute
			held = both(oneMore(v, kind, node, ""), held)
		}

		found = either(found, held)
		found = either(found, oneMore(v, kind, node, catalog.Failed))
	}
	return found
}

// oneMore holds once another operation of a node is in a state. An empty state stands for any.
func oneMore(v replay.View, kind *sm.Kind, node, state string) cond.Cond {
	return cond.Count{Kind: kind.Name(), Node: node, State: state, Op: cond.Greater, N: uint64(v.CountOn(kind, node, state))}
}

// heldWrite returns the held truncation or append of a node, or the zero view.
func heldWrite(v replay.View, node string) replay.MachineView {
	for _, kind := range logWrites {
		if op := v.Newest(kind, node); facts.IsOpen(op) && op.IsHeld() {
			return op
		}
	}
	return replay.MachineView{}
}

// Held returns a held operation if the truncation cannot continue without a release. Otherwise it returns the zero view.
func (p Progress) Held(v replay.View) (op replay.MachineView) {
	for _, node := range slices.Backward(p.workers(v)) {
		op = heldWrite(v, node)
		if !op.Known() {
			break
		}
	}
	return op
}

// workers returns the nodes whose disks the stage waits for.
func (p *Progress) workers(v replay.View) []string {
	switch p.Stage {
	case Removing:
		return working(v, p.Holders)
	case Replacing:
		return working(v, p.Unreplaced)
	}
	return nil
}

// unreplaced returns the members that have crashed right after they removed the entry, and have stored nothing since.
func (in Injection) unreplaced(v replay.View) (nodes []string) {
	for _, node := range v.Roster() {
		if in.isUnreplaced(v, node) && v.Configuration().Of(node) != replay.Outside {
			nodes = append(nodes, node)
		}
	}
	return nodes
}

func (in Injection) isUnreplaced(v replay.View, node string) bool {
	removal := in.removalOn(v, node)
	return removal.Known() && removal.Abandoned() && !isReplaced(v, removal)
}

// isReplaced reports whether a node has stored entries or a snapshot after a removal.
func isReplaced(v replay.View, removal replay.MachineView) bool {
	first, _, _ := removal.Range()
	if facts.LastStored(v, removal.Node()) >= first {
		return true
	}

	for write := range v.Recent(catalog.Append, removal.Node(), keyframe.RareKept) { // the log may have been truncated again
		if write.ID() > removal.ID() && facts.IsIn(write, catalog.Done) {
			return true
		}
	}
	return false
}
