package narrate

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// describeFreezes describes nodes that are frozen or thawed. It returns the interventions that
// have another cause.
func (s *stepEvents) describeFreezes(all []userIntervention) (rest []userIntervention) {
	rest = all
	for _, c := range s.changes {
		e, ok := c.attr(catalog.AttrFrozen)
		if c.kind != catalog.Node || !ok || e.IsText {
			continue
		}
		var own []userIntervention
		own, rest = splitByFreeze(rest, c.node, e.Num != 0)
		switch {
		case c.ends() != "":
		case e.Num != 0:
			s.say(rankUser, freezes(c.node, true), ": its disk, its FSM and its messages in both directions stop", stopped(own), ifItLasts(s.after, c.node))
		case len(own) == 0:
			s.say(rankUser, freezes(c.node, false))
		default:
			s.say(rankUser, freezes(c.node, false), ": ", countOperations(own), human.Pick(len(own), " continues", " continue"), givenUp(own))
		}
	}
	return rest
}

// describePauses describes real servers whose process stops or continues. A simulated pause is a part of a freeze.
func (s *stepEvents) describePauses() {
	if !s.after.Records().ProcessPauses {
		return
	}
	for _, c := range s.changes {
		if e, ok := c.attr(catalog.AttrPaused); ok && c.kind == catalog.Node {
			s.say(rankUser, pauses(c.node, e.Num != 0))
		}
	}
}

// splitByFreeze separates the interventions that follow from freezing or thawing the node.
func splitByFreeze(all []userIntervention, node string, held bool) (own, rest []userIntervention) {
	for _, iv := range all {
		sameEffect := iv.released
		if held {
			sameEffect = iv.held
		}
		// A freeze stops the node's own operations, and its messages in both directions. It injects no other fault.
		isItsMessage := catalog.IsMessage(iv.kind) && (iv.from == node || iv.to == node)
		involvesNode := iv.node == node || isItsMessage
		if sameEffect && involvesNode && len(iv.injected) == 0 {
			own = append(own, iv)
		} else {
			rest = append(rest, iv)
		}
	}
	return own, rest
}

func stopped(all []userIntervention) string {
	return Around(" (", countOperations(all), human.Pick(len(all), " is stopped)", " are stopped)"))
}

// ifItLasts says what happens if the node stays frozen. The goroutine that reacts to raft's timers
// also waits for the disk.
func ifItLasts(v replay.View, node string) string {
	const goesOn = ", but its timers continue"
	role, waits := v.Node(node).Role, facts.MainBlockerOf(v, node).Disk.Known()
	switch {
	case v.Node(node).Paused && role == catalog.Leader:
		return "; its timers stop too, so it still believes that it leads when you thaw it"
	case v.Node(node).Paused:
		return "; its timers stop too"
	case waits && role == catalog.Leader:
		return "; raft's main goroutine is waiting for the disk, so it cannot even step down"
	case waits:
		return "; raft's main goroutine is waiting for the disk, so it does not react to its timers"
	case isOnlyNode(v, node):
	case role == catalog.Leader:
		return goesOn + "; if this lasts, it steps down when its lease expires, unless it begins a disk write first"
	case role == catalog.Follower:
		return goesOn + "; if this lasts, it becomes candidate when its HeartbeatTimeout expires, but nobody hears it"
	case role == catalog.Candidate:
		return goesOn + "; nobody hears it, so it cannot win its election"
	}
	return goesOn
}

// frozenWords names the frozen node that holds an operation, or returns "". it names a message or its answer.
func frozenWords(v replay.View, c *machineChange, answer bool, it string) string {
	from, to := c.from, c.to
	if answer {
		from, to = to, from
	}
	switch isMessage := catalog.IsMessage(c.kind); {
	case isMessage && v.Node(from).Frozen:
		return from + " is frozen, so " + it + " does not leave"
	case isMessage && v.Node(to).Frozen:
		return to + " is frozen, so " + it + " does not arrive"
	case !v.Node(c.node).Frozen:
		return ""
	case c.kind == catalog.Entry:
		return c.node + " is frozen, so its FSM does not apply it"
	}
	return c.node + " is frozen, so its disk does not begin"
}
