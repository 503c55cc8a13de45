package narrate

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// nodeFinding describes a node in one of its lives.
func nodeFinding(v replay.View, m replay.MachineView) explainedHeadline {
	node, n := m.Node(), v.Node(m.Node())
	term := " of term " + itoa(m.Number(catalog.AttrTerm))
	state := m.StateName()
	switch {
	case v.Timeline().Traced() && m.Open():
		return newHeadline(node + " is " + roleWords(state) + termAfter(" in ", m))
	case m.IsRecovery():
		return recoveryFinding(v, m)
	case state == catalog.Unseen:
		return newHeadline(unseenWords(m), "It was "+roleWords(m.Kind().StateName(m.StateBefore()))+term+", and may have run on.")
	case PowerLoss(v, m) != "":
		f := newHeadline(node + " lost power")
		f.More = PowerLoss(v, m)
		return f
	case state == catalog.Crashed && facts.EndsByPowerCut(m):
		return newHeadline(node + " lost power" + cacheAtEnd(v, m))
	case state == catalog.Crashed:
		if cause, rule := whyNoStart(v, m); cause != "" {
			return newHeadline(node+" cannot start: "+cause+facts.TamperingBeforePanic(v, m).Postscript(), rule)
		}
		if why := whyEnded(v, m); why != "" {
			return newHeadline(node+" crashed", human.Sentence(human.Capital(why)))
		}
		return newHeadline(node+" crashed"+cacheAtEnd(v, m), "What is on its disk survives. Everything in its memory is gone.")
	case state == catalog.Stopped, m.Abandoned():
		return newHeadline(node + " was shut down")
	case state == catalog.Alone:
		return newHeadline(node+" runs without raft", "You use its disk directly.")
	case n.Stopping:
		return shutdownFinding(v, n)
	case n.Paused:
		return newHeadline(node+" is frozen", "Not even raft's timers continue. To the others, it looks dead.")
	case n.Frozen && n.Role == catalog.Leader && facts.MainBlockerOf(v, node).Root.Known():
		return newHeadline(node+" is frozen", "Raft is waiting for its disk, so it cannot even step down. To the others, it looks dead.")
	case n.Frozen:
		return newHeadline(node+" is frozen", "Only raft's timers continue. To the others, it looks dead.")
	case state == catalog.Candidate:
		if e := v.Newest(catalog.Election, node); facts.IsOpen(e) {
			return electionFinding(v, e)
		}
		return newHeadline(node + " wants to become leader")
	}
	f := newHeadline(node + " is the leader" + term)
	if state != catalog.Leader {
		f = newHeadline(node + " follows " + n.Leader + " in term " + itoa(n.Term))
		if n.Leader == "" {
			f = newHeadline(node+" is waiting for a leader", "If none contacts it within its HeartbeatTimeout, it starts an election.")
			switch {
			case v.Restoring(node).Known():
				f = newHeadline(node+" is starting", "Until its snapshot is loaded, it answers no other node and starts no election.")
			case !v.Quorum(node).HasVote():
				f.Why = "It is not a voter, so it does not start an election."
				f.More = unelectable(v)
			}
		}
	}
	full, _ := facts.BadDisk(v, node)
	lacks, wait := leftBehind(v, n)
	switch disk, entry := facts.MainBlockerOf(v, node).Root, slowApply(v, node); {
	case lacks > 0 && cannotSend(v, wait.Leader, node) != "":
		f.More = "It is " + itoa(lacks) + " behind, and " + cannotSend(v, wait.Leader, node) + "."
	case lacks > 0:
		f.More = "It is " + itoa(lacks) + " behind, and " + wait.Leader + " waits before it retries."
		f.Why = wait.Leader + " backs off after " + human.Plural(wait.Failures, "failed request") + ". The wait doubles with each failure, up to 10 s. A restart of " + node + " does not shorten it."
	case catchingUp(v, n) != "":
		f.More = "It is " + catchingUp(v, n) + "."
	case disk.Known():
		f.More = "It is " + diskWorkWords(v, disk) + butUser(disk) + "."
	case v.CutOff(node):
		f.More = "It is cut off."
	case state == catalog.Leader && full:
		f.More, f.Why = "Its disk is full.", "Heartbeats need no disk, so it only steps down when a write fails."
	case state == catalog.Leader && awaitsOthers(v, n).Machine != nil:
		f.More = "It is waiting for other nodes to store its entries."
	case entry.Known():
		f.More = "It is applying entry " + indexOf(entry) + " of " + itoa(n.Commit) + ByUser(entry) + "."
	case f.More == "":
		f.More = Around("It has not synced ", CacheContents(v, node), ".")
	}
	return f
}
