package latency

import (
	"fmt"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm"
)

// ChangedVariable is a node that a changed variable keeps from its next step.
type ChangedVariable facts.VariableBlockage

// Noun implements Blocker.
func (b ChangedVariable) Noun() string { return b.Change.Node + ", which " + b.predicate() }

// Clause returns a sentence without its period.
func (b ChangedVariable) Clause() string { return b.Change.Node + " " + b.predicate() }

func (b ChangedVariable) predicate() string {
	var does string
	switch b.Effect {
	case facts.BelowStart:
		does = fmt.Sprintf("commits nothing until a majority has entry %d", b.Index)
	case facts.Uncounted:
		does = fmt.Sprintf("ignores %s's response for entry %d", b.Peer, b.Index)
	case facts.MatchForgotten:
		does = fmt.Sprintf("has forgotten that %s has entry %d", b.Peer, b.Index)
	case facts.IndexReused:
		does = fmt.Sprintf("has reused the committed index %d", b.Index)
	case facts.EntryMissing:
		does = rules.LooksInVain(b.Index, b.Peer)
	case facts.EntryHidden:
		does = fmt.Sprintf("sends nothing after entry %d", b.Index)
	case facts.CommitCapped:
		does = fmt.Sprintf("commits nothing after entry %d", b.Index)
	case facts.AppliesSkipped:
		does = fmt.Sprintf("applies nothing until its leader commits entry %d", b.Index)
	}
	return fmt.Sprintf("%s, because you set its %s to %d", does, b.Change.Field, b.Change.New)
}

// uncommitted adds a time in which a leader needs no more answers for an entry, and has not committed it.
func (t *pathTracer) uncommitted(entry *replay.Machine, from, to sm.Time) {
	node := entry.Node()
	if !facts.IsTampered(t.v) {
		t.waitForMain(node, from, to, OnRaft)
		return
	}

	type state struct {
		blockage  facts.VariableBlockage
		behindFSM bool // after a claim, the wait for earlier applies is part of this time
	}
	stateIn := func(v replay.View) state {
		_, isClaimed := facts.ClaimOf(v, v.Of(entry))
		return state{facts.CommitBlockage(v, node, facts.IndexOf(entry)), isClaimed && facts.IsFSMBusy(v, node)}
	}

	for empty := from == to; from < to || empty; empty = false {
		then := t.at(from)
		now := stateIn(then)
		differs := func(v replay.View) bool { return stateIn(v) != now }

		end := min(to, t.nextEvent(t.v.Commands(), from))
		if last := t.at(max(from, end-1)); differs(last) {
			end = max(from+1, facts.FirstView(last, then.Events(), differs).Now())
		}

		switch {
		case now.blockage.Exists():
			t.wait(OnVariable.at(node), from, end, ChangedVariable(now.blockage))
		case now.behindFSM:
			t.waitForFSM(node, from, end)
		default:
			t.waitForMain(node, from, end, OnRaft)
		}
		from = end
	}
}
