package narrate

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// atAddress is " at the address 10.0.0.9" for a life in which a node's address is not its name.
func atAddress(life replay.MachineView) string {
	return Around(" at the address ", clipLabel(life.Text(catalog.AttrAddress)), "")
}

// sentBy names what a message brings, with its verb: "n1's entries 4–6", "are".
func sentBy(m replay.MachineView) (what, is string) {
	first, last, ok := requestEntries(m)
	if !ok {
		return messageWords(m), "is"
	}
	from, _ := endsOf(m)
	return from + "'s " + Entries(first, last), human.Pick(int(last-first+1), "is", "are")
}

func installed(m replay.MachineView) string { return m.Node() + " installed " + messageWords(m) }

// previousRequest returns the request before this one to the same peer.
func previousRequest(v replay.View, m replay.MachineView) replay.MachineView {
	const back = 32
	seen := false
	for other := range v.Recent(m.Kind().Model(), m.Node(), back) {
		if seen && other.Subject() == m.Subject() && other.Life() == m.Life() {
			return other
		}
		seen = seen || other.Machine == m.Machine
	}
	return replay.MachineView{}
}

// followsUnanswered reports whether the previous request on a pipeline has no answer yet. Requests arrive one by one, and so do their answers.
func followsUnanswered(v replay.View, m replay.MachineView) bool {
	return m.Number(catalog.AttrPipelined) != 0 && facts.IsOpen(previousRequest(v, m))
}

// brokenConnection explains why a request failed, or returns "" if it merely timed out.
func brokenConnection(v replay.View, request replay.MachineView, reason string, tense tense) string {
	from, to := endsOf(request)
	switch d := catalog.ParseDisconnect(reason); d.Cause {
	case catalog.PeerUnknown:
		return replay.Detour{From: from, To: to, Address: d.Peer}.String()
	case catalog.PeerDown:
		// A node only listens once it has opened its files. A real server may have other reasons to refuse.
		peer := v.Timeline().At(facts.LastMove(request)).Node(to)
		if d.Peer == to && peer.Up && !peer.Stopping && v.Records().SimulatedNetwork {
			return to + " had not finished starting, and refused the connection"
		}
		if mayRun := peer.Up && !peer.Stopping || peer.Unseen || peer.Life == 0; mayRun && v.Records().AppTransport {
			return "the address that " + from + tense(" has for it refuses", " had for it refused") + " the connection"
		}
		return to + tense(" is down and refuses", " was down and refused") + " the connection"
	case catalog.PeerRestarted:
		return to + " has restarted, which ended the connection"
	case catalog.PeerReset:
		return "the connection broke"
	case catalog.PeerWentDown:
		return to + " went down before it answered"
	}
	switch catalog.ParseFailure(reason) {
	case catalog.FailPipelineClosed:
		return "the pipeline it was sent on has ended"
	case catalog.FailConnectionClosed:
		return from + " closed the connection, because an earlier request on it got no response"
	}
	return ""
}

// storeFailure says why a store has not taken a request's entries.
func storeFailure(r catalog.Rejection) string {
	if catalog.ParseFailure(r.Text) == catalog.FailNonMonotonic {
		return "store refused"
	}
	return "disk failed"
}

// OperationWords names an operation, or the answer to a message.
func OperationWords(v replay.View, m replay.MachineView, answer bool) string {
	from, to := endsOf(m)
	kind := m.Kind().Model()
	switch {
	case catalog.IsDisk(kind):
		return m.Node() + "'s " + workOf(m).NounOf(diskObject(v, m))
	case kind == catalog.Replication: // that is its only operation
		return from + "'s read of its snapshot for " + to
	case kind == catalog.Entry, kind == catalog.FSMApply:
		return m.Node() + "'s apply of entry " + indexOf(m)
	case !catalog.IsMessage(kind):
		return m.Name()
	case answer:
		return to + "'s response to " + messageWords(m)
	}
	return messageWords(m) + " to " + to
}

// messageWords names a request: "AppendEntries 7–9 from n1", "n1's heartbeat".
func messageWords(m replay.MachineView) string {
	from, _ := endsOf(m)
	return requestName(m, from+"'s", " from "+from)
}

// requestName names a request after whose it is. One with entries is followed by its origin instead.
func requestName(m replay.MachineView, whose, origin string) string {
	first, last, carries := requestEntries(m)
	_, counted := m.Attr(catalog.AttrEntries) // a trace may not say what a request has
	//raftscope:covers messageKind
	//raftscope:except AppendRPC: it is the default
	switch kind := m.Kind().Model(); {
	case kind == catalog.VoteRPC:
		return whose + " vote request"
	case kind == catalog.PreVoteRPC:
		return whose + " pre-vote request"
	case kind == catalog.InstallRPC, kind == catalog.Install:
		return whose + " " + snapshotName(m)
	case kind == catalog.TimeoutNow:
		return whose + " TimeoutNow (start an election)"
	case kind == catalog.Heartbeat, m.Label() == catalog.LabelHeartbeat:
		return whose + " heartbeat"
	case carries:
		return "AppendEntries " + catalog.Range{First: first, Last: last}.Text() + origin
	case counted:
		return whose + " AppendEntries without entries"
	}
	return whose + " AppendEntries"
}

// requestEntries returns the range of entries in a request.
func requestEntries(m replay.MachineView) (first, last uint64, ok bool) {
	if l := catalog.ParseLabel(m.Label()); l.Form == catalog.LabelEntries && l.Entries.First <= l.Entries.Last {
		return l.Entries.First, l.Entries.Last, true
	}
	if n := m.Number(catalog.AttrEntries); n > 0 {
		first = m.Number(catalog.AttrPrevIndex) + 1
		return first, first + n - 1, true
	}
	return 0, 0, false
}

// isReplaced reports whether the previous entry has another term, although a snapshot covers it.
func isReplaced(v replay.View, node string, r catalog.Rejection) bool {
	return r.Cause == catalog.RejectPrevDiffers && r.Index <= v.Node(node).Snapshot
}

// whyRejected explains a rejection.
func whyRejected(v replay.View, m replay.MachineView, tense tense) string {
	from, to := endsOf(m)
	is := tense(" is ", " was ")
	missing := ", which " + tense("comes", "came") + " before," + is + "missing: "
	switch r := facts.RejectionOf(m); r.Cause {
	case catalog.RejectOlderTerm:
		return "it" + is + "of term " + itoa(r.Asked) + ", " + to + is + "in term " + itoa(r.Term)
	case catalog.RejectPrevCompacted, catalog.RejectCompacted:
		return to + tense(" has entry ", " had entry ") + itoa(r.Index) + " in its snapshot only, and raft " + tense("looks", "looked") + " for it in the log"
	case catalog.RejectLogEnds:
		return "entry " + itoa(r.Index) + missing + to + "'s log " + endsWith(r.Last, tense)
	case catalog.RejectLogBegins:
		return "entry " + itoa(r.Index) + missing + to + "'s log " + tense("begins", "began") + " with entry " + itoa(r.First)
	case catalog.RejectPrevDiffers:
		why := "its entry " + itoa(r.Index) + is + "of term " + itoa(r.Term) + ", " + from + "'s of term " + itoa(r.Asked)
		if isReplaced(v, to, r) {
			return why + " like the snapshot that " + to + " has. Raft compares with the old entry, which is still in the log"
		}
		return why
	case catalog.RejectMissing:
		return "entry " + itoa(r.Index) + is + "missing, although raft believes that it is stored"
	case catalog.RejectStoreFailed:
		return "its " + storeFailure(r) + colonReason(r.Text)
	}
	return clipReason(m.Text(catalog.AttrReason))
}

func endsWith(last uint64, tense tense) string {
	if last == 0 {
		return tense("is empty", "was empty")
	}
	return tense("ends with entry ", "ended with entry ") + itoa(last)
}

// isRemoved reports whether the node of a replication still leads, and has removed the peer.
func isRemoved(v replay.View, m replay.MachineView) bool {
	leader, peer := endsOf(m)
	members, _ := v.Members(leader)
	return v.Node(leader).Role == catalog.Leader && members != nil && members.Of(peer) == replay.Outside
}

// nextTry returns how long a replication still waits before its next request, or 0 if none is due.
func nextTry(v replay.View, m replay.MachineView) sm.Time {
	p, _ := v.PendingOf(m.Machine)
	return max(p.Due-v.Now(), 0)
}

// deadlockWords says what a deadlocked replication means, and what to do about it.
func deadlockWords(m replay.MachineView, reader audience) string {
	leader, peer := endsOf(m)
	return leader + " will send " + peer + " no more entries while it leads: a deadlock in hashicorp/raft" + reader.tag(" (", m, ")") +
		". Heartbeats continue, so " + peer + " does not start an election. Transfer the leadership, or kill and restart " + leader
}

// endsOf returns the sender and the receiver of a message.
func endsOf(m replay.MachineView) (from, to string) {
	from, to, _ = m.Ends()
	return from, to
}
