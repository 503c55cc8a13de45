package latency

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// introducingBlocker is a Blocker that has its own words before the request that follows it in a chain.
type introducingBlocker interface{ introduce(request string) string }

func (g MainGoroutine) after(before Blocker, is string) string {
	switch before.(type) {
	case introducingBlocker, FullQueue, EmptyRequest:
		return ", behind " + g.Noun()
	}
	return ", which " + is + " waiting for " + g.Noun()
}

// requestNoun returns the noun of an [OperationBlocker] that stands for requests.
func requestNoun(op OperationBlocker) string {
	switch {
	case op.kind() == catalog.InstallRPC:
		return human.Pick(op.Count, "the snapshot", strconv.Itoa(op.Count)+" snapshots")
	case op.Count > 1: // each can have other entries
		return strconv.Itoa(op.Count) + " requests"
	case op.Entries.Last == 0:
		return "an update of the commit index"
	}
	return "the request with " + op.entries()
}

// PeerReplication is the leader's goroutine for one peer, while it waits for the answer to a request.
type PeerReplication struct {
	Peer  string
	Does  SendPurpose
	IsNew bool // the peer is just becoming a voter, and has to catch up
}

// SendPurpose is why a [PeerReplication] sends a request.
type SendPurpose uint8

// The kinds of work.
const (
	Unpipelined   SendPurpose = iota // it only has earlier entries
	Delivers                         // it has the write's entry
	CatchesUp                        // the peer lacks more entries than fit into a request
	StepsBack                        // the peer rejects it, and the next one begins at an earlier entry
	SendsSnapshot                    // the peer needs entries that the leader has compacted
)

func (w SendPurpose) catchesUp() bool { return w == CatchesUp || w == SendsSnapshot }

// Noun implements Blocker.
func (r PeerReplication) Noun() string {
	if r.IsNew {
		return "the new voter " + PeerReplication{Peer: r.Peer, Does: r.Does}.Noun()
	}

	switch r.Does {
	case Delivers:
		return r.Peer + "'s response"
	case CatchesUp:
		return r.Peer + " to catch up, one batch at a time"
	case StepsBack:
		return "the search for where " + r.Peer + "'s log matches, one rejection at a time"
	case SendsSnapshot:
		return r.Peer + " to catch up by a snapshot"
	}
	return r.Peer + "'s response to an earlier request"
}

func (r PeerReplication) introduce(request string) string { return ": " + request }

// PipelineConnection is the pipeline to a peer, which keeps the order of its requests and answers.
type PipelineConnection struct{ Peer string }

// Noun implements Blocker.
func (c PipelineConnection) Noun() string { return "earlier requests on the connection to " + c.Peer }

func (c PipelineConnection) introduce(request string) string { return ": " + request }

// NetworkTransit is the network, while the request before it in the chain is on its way.
type NetworkTransit struct {
	Peer string
	Back bool // its answer is
}

// Noun implements Blocker.
func (w NetworkTransit) Noun() string { return "the network to " + w.Peer }

func (w NetworkTransit) after(before Blocker, is string) string {
	if op, ok := before.(OperationBlocker); ok && op.kind() == catalog.Install {
		return " that " + is + " still on the way"
	}
	if w.Back {
		return ", answered and on the way back from " + w.Peer
	}
	return " on the way to " + w.Peer
}

// EmptyRequest is an AppendEntries without news, which has no machine unless quiet=off.
type EmptyRequest struct{ Failed bool }

// Noun implements Blocker.
func (EmptyRequest) Noun() string { return "an empty request" }

func (e EmptyRequest) after(before Blocker, _ string) string {
	text := ", behind " + e.Noun()
	if i, ok := before.(introducingBlocker); ok {
		text = i.introduce(e.Noun())
	}
	if e.Failed {
		text += " had failed"
	}
	return text
}

// ReplicationTimer is a timer of the replication to a peer.
type ReplicationTimer struct {
	Kind timerKind
	Peer string
	Set  time.Duration // the value of its option; 0 if that is not recorded
}

// timerKind says which timer it is.
type timerKind uint8

// The timers.
const (
	commitTimer     timerKind = iota // wakes a replication that no new entry wakes, after one to two times its option
	rpcTimer                         // ends the wait for an answer
	retransmitTimer                  // lets TCP send a lost message again
)

var timerOptions = [...]string{commitTimer: "CommitTimeout", rpcTimer: "rpc-timeout"}

// Noun implements Blocker.
func (t ReplicationTimer) Noun() string {
	if t.Kind == retransmitTimer {
		return "TCP's retransmission"
	}
	option := timerOptions[t.Kind]
	if t.Set > 0 {
		option += "=" + t.Set.String()
	}
	if t.Kind == rpcTimer {
		return "the timeout (" + option + ")"
	}
	return "the timer that wakes the replication to " + t.Peer + " (" + option + ")"
}

func (t ReplicationTimer) introduce(request string) string {
	switch t.Kind {
	case rpcTimer:
		return " of " + request
	case retransmitTimer:
		return " for " + request
	}
	return ", after " + request
}

// BatchLimit is the limit of MaxAppendEntries: a pipeline sends one request each time that it is woken (pipelineReplicate).
type BatchLimit struct{ Size int }

// Noun implements Blocker.
func (b BatchLimit) Noun() string {
	return "one batch of MaxAppendEntries (" + strconv.Itoa(b.Size) + ")"
}

func (b BatchLimit) after(Blocker, string) string {
	return ", because a pipeline sends only " + b.Noun() + " per wake-up"
}

// FullBatches is the earlier requests to a peer, while each carries as many entries as it may.
type FullBatches struct {
	Peer           string
	Size, InFlight int
}

// Noun implements Blocker.
func (b FullBatches) Noun() string {
	return "full batches to " + b.Peer + " (MaxAppendEntries=" + strconv.Itoa(b.Size) + ", MaxRPCsInFlight=" + strconv.Itoa(b.InFlight) + ")"
}

// Backoff is raft's pause before it sends to a peer again. No option sets it: it doubles from 10 ms to 10.24 s.
type Backoff struct {
	Peer     string
	Failures int // in a row

	varies bool // it stands for several pauses, and Failures is that of the longest
}

// Noun implements Blocker.
func (b Backoff) Noun() string {
	failures := human.Plural(b.Failures, "failure")
	if b.varies {
		failures = "up to " + failures
	}
	return "raft's backoff for " + b.Peer + " (" + failures + ")"
}

func (b Backoff) introduce(request string) string { return ", after " + request }

func (b Backoff) alike(other Blocker) bool {
	o, ok := other.(Backoff)
	return ok && o.Peer == b.Peer
}

func (b Backoff) merge(other Blocker) Blocker {
	o := other.(Backoff)
	b.varies = b.varies || o.varies || b.Failures != o.Failures
	b.Failures = max(b.Failures, o.Failures)
	return b
}

// RequestFailure is why the request before it in the chain failed. That was before the stretch.
type RequestFailure struct {
	Cause  RequestFailureCause
	Text   string           // the error, or the peer's reason
	Behind OperationBlocker // that it was waiting for when it timed out, or that failed; zero if there is none
	Root   Blocker          // an [InjectedFault], [MessageLoss], [AbsentNode] or [HaltedNode]; may be nil
}

// RequestFailureCause says how a request failed.
type RequestFailureCause uint8

// The causes of a [RequestFailure].
const (
	TimedOut   RequestFailureCause = iota
	CallFailed                     // the connection broke, or the peer answered with an error
	DiskFailed                     // on the peer
	LogDiffers                     // the peer lacks the previous entry
	Refused                        // for another reason
)

// Noun implements Blocker.
func (f RequestFailure) Noun() string { return "a request that" + f.after(nil, "was") }

func (f RequestFailure) after(Blocker, string) string {
	detail := human.Clip(f.Text, 2*labelMax)
	if fault, ok := f.Root.(InjectedFault); ok {
		detail += ", by " + fault.Noun()
	}
	switch f.Cause {
	case CallFailed:
		return " had failed (" + detail + ")"
	case DiskFailed:
		return " had failed in " + f.Behind.Noun() + " (" + detail + ")"
	case LogDiffers:
		return " had been rejected because the logs differ"
	case Refused:
		return " had been rejected (" + detail + ")"
	}
	text, before := " had timed out", Blocker(f)
	if f.Behind.Machine != nil {
		text, before = text+" behind "+f.Behind.Noun(), f.Behind
	}
	if root, ok := f.Root.(continuingBlocker); ok {
		text += root.after(before, "was")
	}
	return text
}

func (f RequestFailure) alike(other Blocker) bool {
	o, ok := other.(RequestFailure)
	if !ok || o.Cause != f.Cause || o.Text != f.Text || o.Root != f.Root {
		return false
	}
	if f.Behind.Machine == nil || o.Behind.Machine == nil {
		return f.Behind.Machine == o.Behind.Machine
	}
	return f.Behind.alike(o.Behind)
}

func (f RequestFailure) merge(other Blocker) Blocker {
	if f.Behind.Machine != nil {
		f.Behind = f.Behind.merge(other.(RequestFailure).Behind).(OperationBlocker)
	}
	return f
}

// MessageLoss is why a request, or its answer, did not arrive.
type MessageLoss struct {
	Answer bool
	By     catalog.Hold // who dropped it; zero if the link was cut
}

// Noun implements Blocker.
func (l MessageLoss) Noun() string {
	if l.By.Cause == 0 {
		return "a cut link"
	}
	return facts.CauseWords(l.By)
}

func (l MessageLoss) after(before Blocker, _ string) string {
	how := "dropped by "
	if l.By.Cause == 0 {
		how = "dropped on "
	}
	if l.Answer {
		how = "its response " + how
	}
	return ", " + how + l.Noun()
}

// PipelineDeadlock is a pipeline that waits for room forever: the known bug of catalog.ReplicationStuck.
type PipelineDeadlock struct{ Replication *replay.Machine }

// Noun implements Blocker.
func (d PipelineDeadlock) Noun() string {
	_, peer, _ := d.Replication.Ends()
	return "the pipeline to " + peer + ", deadlocked after a rejection (a bug of raft)"
}

// UnreadableLog is a leader's log with an entry that GetLog fails to read, so that it cannot build the next request.
type UnreadableLog struct {
	Node  string
	Index uint64
}

// Noun implements Blocker.
func (u UnreadableLog) Noun() string {
	return u.Node + "'s disk, which cannot read entry " + strconv.FormatUint(u.Index, 10) + " (GetLog)"
}

// FailingDisk is a follower's disk that fails each write, so that it does not matter how long a request takes.
type FailingDisk struct{ Node string }

// Noun implements Blocker.
func (d FailingDisk) Noun() string { return d.Node + "'s disk, whose writes fail" }

// SnapshotRead is a leader's read of the snapshot that it will send.
type SnapshotRead struct{ Node, Peer string }

// Noun implements Blocker.
func (r SnapshotRead) Noun() string { return r.Node + "'s read of that snapshot" }

func (r SnapshotRead) after(Blocker, string) string { return ", behind " + r.Noun() }

// MissingQuorum is a majority of the voters. The blockers after it are the voters that are Absent.
type MissingQuorum struct{ Needs, Voters int }

// Noun implements Blocker.
func (q MissingQuorum) Noun() string {
	return "a majority (" + strconv.Itoa(q.Needs) + " of " + strconv.Itoa(q.Voters) + " voters)"
}

// AbsentNode is a node that cannot talk to the leader, or a leader that is frozen.
type AbsentNode struct {
	Node string
	Why  facts.PeerAbsence
	Also string // the other voters that are absent for this reason, separated by spaces
}

// Noun implements Blocker.
func (a AbsentNode) Noun() string { return a.Node }

// Clause returns "n2 was cut off". is is "is" or "was".
func (a AbsentNode) Clause(is string) string {
	if a.Also != "" {
		is = map[string]string{"is": "are", "was": "were"}[is]
	}
	return human.JoinAnd(slices.Sorted(strings.FieldsSeq(a.Node+" "+a.Also))) + " " + is +
		[...]string{facts.Down: " down", " frozen", " cut off from the leader", " unreachable", " unable to answer", " at another address", " behind a deadlocked pipeline"}[a.Why]
}

func (a AbsentNode) after(before Blocker, is string) string {
	if _, ok := before.(AbsentNode); ok {
		return " and " + a.Clause(is)
	}
	return " while " + a.Clause(is)
}

func (a AbsentNode) cause() Cause {
	//raftscope:covers absence
	//raftscope:except CutOff Unreachable Unheard: they are the default
	//raftscope:except Present Deadlocked: no wait is blamed on them
	switch a.Why {
	case facts.Down:
		return OnDown.at(a.Node)
	case facts.Frozen:
		return OnFreeze.at(a.Node)
	case facts.Misplaced:
		return OnAddress.at(a.Node)
	}
	return OnCut.at(a.Node)
}
