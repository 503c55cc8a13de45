package truncation

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/injected"
	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm"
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
