package narrate

import (
	"cmp"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// messageFinding describes a message as its sender sees it.
func messageFinding(v replay.View, m replay.MachineView) explainedHeadline {
	from, to := endsOf(m)
	what, is := sentBy(m)
	loss := v.Loss(m.Machine)
	lost := loss.Cause != replay.NotLost
	next, retransmits := facts.NextRetransmission(m)
	switch state := m.StateName(); {
	case m.Outlives():
		return outlivingFinding(v, m)
	case m.Abandoned():
		return newHeadline(wentDown(m) + " before " + to + " had answered")
	case lost && state == catalog.Answered:
		return newHeadline(to+"'s response will not reach "+from, lostWords(v, loss, from))
	case lost:
		return newHeadline(what+" will not reach "+to, lostWords(v, loss, from))
	case retransmits && state == catalog.Answered:
		return newHeadline("A partition has dropped "+to+"'s response to "+from+ByUser(m), retransmissionWords(v, m, next))
	case retransmits && state == catalog.Sent:
		return newHeadline("A partition has dropped "+what+" on the way to "+to+ByUser(m), retransmissionWords(v, m, next))
	case state == catalog.Sent && v.Unseen(to):
		return newHeadline(from+" is waiting for "+to+" to answer "+what, to+" is not recorded, so it is not known whether that has arrived.")
	case state == catalog.Sent && !v.Records().Arrivals && facts.MainBlockerOf(v, to).Disk.Known(): // the transport reads a request after it has answered the one before
		return newHeadline(to+" has not read "+what+" yet", to+" is still "+diskWorkWords(v, facts.MainBlockerOf(v, to).Disk)+".")
	case state == catalog.Sent:
		return newHeadline(what + " " + is + " on the way to " + to + ByUser(m))
	case state == catalog.Delivered, state == catalog.Done, state == catalog.Rejected:
		return arrived(v, m, what, to)
	case state == catalog.Answered:
		return newHeadline(to + "'s response is on the way to " + from + ByUser(m))
	case state == catalog.Failed:
		return unansweredFinding(v, m)
	}
	return otherFinding(m)
}

// outlivingFinding describes a request that was held when its sender went down.
func outlivingFinding(v replay.View, m replay.MachineView) explainedHeadline {
	from, to := endsOf(m)
	what, is := sentBy(m)
	if len(m.Effects()) > 0 {
		f := arrived(v, m, what, to)
		f.Why = strings.TrimSpace(f.Why + " Nobody reads the response, because " + from + " went down after it had sent the request.")
		return f
	}
	_, late := v.Late(m.Machine)
	if _, lost := v.Lost(m.Machine); lost || !m.Open() && !late {
		return newHeadline(what + " did not reach " + to)
	}
	return newHeadline(what+" "+is+" still on the way to "+to+ByUser(m), from+" went down meanwhile.")
}

// unansweredFinding describes a message whose sender has given up. The message can still arrive.
func unansweredFinding(v replay.View, m replay.MachineView) explainedHeadline {
	from, to := endsOf(m)
	what, is := sentBy(m)
	p, late := v.Late(m.Machine)
	switch {
	case late && p.What == catalog.Answered:
		return newHeadline(to+"'s response is still on the way to "+from+ByUser(m), from+" no longer waits for it.")
	case late:
		return newHeadline(what+" "+is+" still on the way to "+to+ByUser(m), from+" no longer waits for a response.")
	}
	f := newHeadline(from+" got no response from "+to, "The message or its response was dropped, or "+to+" is down or slow. "+from+" cannot tell which.")
	reason, _, _ := m.Failure()
	if why := brokenConnection(v, m, reason, inPast); why != "" {
		f.Why = Sentence(v, why)
	} else if reason != "" && v.Records().AppTransport {
		f.Why = "Its transport says: " + human.Sentence(clipReason(reason))
	}
	if r := newestEffect(v, m, catalog.AppendFollower, ""); r.Known() && !r.Open() {
		what := appendFinding(v, r)
		f.Why = JoinSentences(what.Text, what.Sequel, what.Why)
	}
	return f
}

// lostWords says why a message is lost, and what its sender does.
func lostWords(v replay.View, loss replay.MessageLoss, from string) string {
	text := from + " does not know that yet. It waits for a response until its timeout."
	switch {
	case loss.Cause == replay.CutLink && facts.OptionsOf(v).Retransmits():
		return "A partition has dropped it, and TCP does not retransmit it in time. " + text
	case loss.Cause == replay.CutLink:
		return "The link is cut. " + text
	case loss.Fault.Verb == catalog.FaultDropped:
		return "You dropped it. " + text
	}
	return text
}

// retransmissionWords says when TCP sends a lost message again. A hold or a delay postpones that.
func retransmissionWords(v replay.View, m replay.MachineView, next sm.Time) string {
	if m.IsHeld() {
		return "TCP retransmits it after its release."
	}
	return "TCP retransmits it in " + human.Exact(max(next, m.Due())-v.Now()) + "."
}

// arrived describes a message by what its receiver does with it, or did.
func arrived(v replay.View, m replay.MachineView, what, to string) explainedHeadline {
	//raftscope:covers handlingKind
	switch handling := facts.EffectAs(v, m, catalog.ArrivesAs); {
	case facts.IsKind(handling, catalog.AppendFollower):
		return appendFinding(v, handling)
	case facts.IsKind(handling, catalog.Vote):
		return voteFinding(v, handling)
	case facts.IsKind(handling, catalog.Install):
		return installFinding(v, handling)
	case m.Open():
		return newHeadline(to + " is handling " + what)
	case newestEffect(v, m, catalog.Election, catalog.Starts).Known():
		return newHeadline(to + " has started an election, as " + m.Node() + " asked")
	case m.StateName() == catalog.Rejected:
		return newHeadline(to + " rejected " + what)
	}
	return newHeadline(to + " answered " + what)
}

// appendFinding describes how a node handles an AppendEntries request.
func appendFinding(v replay.View, m replay.MachineView) explainedHeadline {
	_, to := endsOf(m)
	what, is := sentBy(m)
	switch state := m.StateName(); {
	case m.Abandoned():
		return newHeadline(wentDown(m) + " before it had answered " + what)
	case state == catalog.Received:
		return queueFinding(v, what+" "+is, to, m.Since())
	case state == catalog.Truncating, state == catalog.Appending:
		if disk := facts.MainBlockerOf(v, to).Root; facts.IsKind(disk, catalog.Truncate) {
			return truncateFinding(v, disk)
		} else if disk.Known() {
			return diskFinding(v, disk)
		}
	case state == catalog.Rejected:
		return newHeadline(to+" rejected "+what, Sentence(v, whyRejected(v, m, inPast)))
	case state == catalog.Done && m.Number(catalog.AttrNewEntries) > 0:
		return storedFinding(v, m, to, what)
	case state == catalog.Done:
		return newHeadline(to + " " + appendWords(m, inPast))
	}
	return newHeadline(to + " is handling " + what)
}

// storedFinding describes how a node stored new entries, and what it removed to make room for them.
func storedFinding(v replay.View, m replay.MachineView, to, what string) explainedHeadline {
	in := " in " + timeOf(m)
	removal := newestEffect(v, m, catalog.Truncate, "")
	if !removal.Known() {
		return newHeadline(to + " stored " + what + in)
	}
	f := newHeadline(to + " removed its " + spanWords(removal) + " and stored " + what + in)
	f.Sequel = lossOf(v, removal)
	return f
}

// installFinding describes how a node installs the leader's snapshot.
func installFinding(v replay.View, m replay.MachineView) explainedHeadline {
	from, to := endsOf(m)
	switch state := m.StateName(); {
	case m.Abandoned():
		return newHeadline(wentDown(m) + " before it had installed " + from + "'s snapshot")
	case state == catalog.Done:
		return newHeadline(installed(m)+" in "+timeOf(m),
			cmp.Or(outdated(facts.AtEnd(v, m), m), "It continues with the entries after the snapshot."))
	case state == catalog.Rejected, state == catalog.Failed:
		return newHeadline(to + " did not install " + from + "'s snapshot")
	}
	f := newHeadline(to+" is installing "+messageWords(m), outdated(v, m))
	if request := facts.CauseAs(v, m, catalog.ArrivesAs); f.Why == "" && request.Known() {
		f.Why = human.Sentence(whySnapshotSent(facts.ViewBefore(v, request), from, to, inPast))
	}
	switch disk := facts.MainBlockerOf(v, to).Disk; {
	case !disk.Known():
	case facts.IsKind(disk, catalog.Snapshot):
		f.More = "It is saving the snapshot to disk" + butUser(disk) + "."
	case facts.IsKind(disk, catalog.Restore):
		f.More = "It is loading the snapshot into its FSM" + butUser(disk) + "."
	default:
		f.More = "It is " + diskWorkWords(v, disk) + butUser(disk) + "."
	}
	return f
}

// outdated says that the leader's log does not continue after the snapshot that a node installs, or
// returns "".
func outdated(v replay.View, install replay.MachineView) string {
	from, to := endsOf(install)
	next := install.Number(catalog.AttrLastIndex) + 1
	lacks := lacksFor(v, from, next, inPresent)
	if lacks == "" || next == 1 || v.NewestLeader() != from {
		return ""
	}
	return to + " needs another snapshot after this one: its next entry is " + itoa(next) + ", but " + lacks + ". With more TrailingLogs, " + from + " keeps more entries."
}

// replicationFinding describes how a leader sends entries to a peer.
func replicationFinding(v replay.View, m replay.MachineView) explainedHeadline {
	from, to := endsOf(m)
	if m.Abandoned() {
		return newHeadline(wentDown(m) + " while it replicated its log to " + to)
	}
	isActive := m.Open() && m.State() != catalog.ReplicationEnding && m.StateName() != catalog.Stuck
	if why := cannotSend(v, from, to); isActive && why != "" {
		return newHeadline(why)
	}
	switch m.StateName() {
	case catalog.Pipelining, catalog.Sequential:
		next := v.Progress(from, to).Next
		if missing := v.MissingFor(from, to); missing > 0 {
			return newHeadline(from + " needs entry " + itoa(missing) + " for its next request to " + to + ", but its log lacks it")
		}
		if next > v.Node(from).Last {
			return newHeadline(from + " has sent " + to + " all its entries")
		}
		return newHeadline(from + " will send " + to + " entry " + itoa(next) + " next")
	case catalog.Backoff:
		f := newHeadline(from+" is waiting before it tries "+to+" again", "The wait doubles with each failure, up to 10 s. A healed network does not shorten it.")
		if w, ok := v.Waits(to); ok && w.Due > v.Now() {
			f.Text = from + " tries " + to + " again in " + human.Duration(w.Due-v.Now()) + "."
		}
		return f
	case catalog.SendingSnapshot:
		why := human.Sentence(whySnapshotSent(v, from, to, inPresent))
		if facts.IsReading(m) {
			return newHeadline(from+" is reading its snapshot, to send it to "+to, why)
		}
		return newHeadline(from+" is sending "+to+" a snapshot", why)
	case catalog.Stuck:
		return newHeadline(from+" will send "+to+" no more entries", "This is a deadlock in hashicorp/raft. Transfer the leadership, or kill and restart "+from+".")
	case catalog.Ending:
		return endingFinding(v, m)
	}
	return newHeadline(from + " no longer sends entries to " + to)
}

// endingFinding describes a replication that raft has yet to end.
func endingFinding(v replay.View, m replay.MachineView) explainedHeadline {
	from, to := endsOf(m)
	if !isRemoved(v, m) {
		return newHeadline(from+" is ending its replication to "+to, "Raft first waits for its request or its backoff. It may send one more request of the old term.")
	}
	f := newHeadline(from+" has removed "+to+", but may try to reach it once more",
		"Raft tries to tell a removed node, up to three times. Each try waits for the backoff, and heartbeats continue until the last one.")
	if wait := nextTry(v, m); wait > 0 {
		f.Text = from + " has removed " + to + ", but tries it again in " + human.Duration(wait) + "."
	}
	return f
}
