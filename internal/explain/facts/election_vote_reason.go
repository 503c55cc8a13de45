package facts

import (
	"cmp"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// VoteCause says why a voter has given its answer, or none. It is zero if the events do not show that.
type VoteCause uint8

// The causes of a VoteReason, with the fields that they use.
const (
	OwnVote     VoteCause = 1 + iota
	OwnVoteTold           // and TimeoutNow has started the election
	SameLog               // both logs end with the same entry
	OlderLog              // the voter's log is older than the candidate's
	SameVote              // the voter's disk already has this vote, so it compares no logs
	Refusal               // Op is the handler, which has the Rejection

	NotAsked      // the candidate has not sent the request
	VoterDown     // Op is the node's life, which ended at Since. It is zero if the node has never started
	NodeFrozen    // Node
	LinkCut       // from Node to Peer
	WrongAddress  // Op is the request, which has the Detour
	MessageFault  // Fault has hit the request Op, or its Response
	InFlight      // the request Op, or its Response
	StoringVote   // the voter has been writing its term or its vote since Since. Op has the disk, and may have a Fault
	StoreFailed   // Op is the candidate's write of its own vote
	MainBlocked   // the voter's main goroutine has been waiting for the disk operation Op since Since. That may have a Fault
	FSMBlocked    // it waits for its state machine
	RequestFailed // Op is the request, which has the error
	VoterUnseen   // the voter is a real server without a recording
)

// VoteReason is the recorded fact behind a voter's answer.
type VoteReason struct {
	Cause      VoteCause
	At         replay.View // when it held
	Op         replay.MachineView
	Since      sm.Time
	Fault      OperationFault
	Node, Peer string
	Response   bool // the voter has answered, so the cause is about the way back
}

// LogEnd returns the last entry that a voter had when it answered, or else at the moment of the count. ok is false if that is not
// recorded.
func (b Ballot) LogEnd(x BallotVote) (end catalog.Position, ok bool) {
	if x.Voter == b.Candidate() {
		return b.candidateEnd()
	}
	if handler := b.Handler(x); hasAnswered(handler) {
		return LogEndOf(b.At.Timeline().At(LastMove(handler)), handler.Node())
	}
	return LogEndOf(b.At, x.Voter)
}

// candidateEnd returns the last entry that the candidate names in its requests.
func (b Ballot) candidateEnd() (end catalog.Position, ok bool) {
	for _, x := range b.Votes {
		if x.Request.Known() && x.Request.Number(catalog.AttrLastIndex) > 0 {
			return catalog.Position{Term: x.Request.Number(catalog.AttrLastTerm), Index: x.Request.Number(catalog.AttrLastIndex)}, true
		}
	}
	return LogEndOf(b.At.Timeline().At(b.Election.BornEvent()+1), b.Candidate())
}

// LogEndOf returns the last entry that a node's raft knows, or that a stopped node has on its disk. ok is false if that is not
// recorded.
func LogEndOf(v replay.View, node string) (end catalog.Position, ok bool) {
	n := v.Node(node)
	end = catalog.Position{Term: n.LastTerm, Index: n.Last}
	if n.Up {
		end.Term, end.Index = v.RaftEnd(node)
	}
	isEmpty := n.Life > 0 && v.Records().SimulatedNetwork && !MayLackAnswers(v) // elsewhere, the entries may only be missing from the events
	return end, !n.Unseen && (end.Term > 0 || end.Index == 0 && isEmpty)
}

func hasAnswered(handler replay.MachineView) bool {
	return IsIn(handler, catalog.Done) || IsIn(handler, catalog.Rejected)
}

// ReasonFor returns why a voter has given its answer, or why the candidate has none.
func (b Ballot) ReasonFor(x BallotVote) VoteReason {
	handler := b.Handler(x)
	switch {
	case x.Voter == b.Candidate():
		return b.ownReason(x)
	case !x.Request.Known() && MayLackAnswers(b.At):
		return VoteReason{}
	case !x.Request.Known():
		return VoteReason{Cause: NotAsked, At: b.At}
	case x.Answer == Awaited, x.Answer == Unanswered:
		return b.whySilent(x)
	case !handler.Known() && b.At.Unseen(x.Voter):
		return VoteReason{Cause: VoterUnseen, At: b.At}
	case !hasAnswered(handler):
		return VoteReason{}
	case x.Answer == Denied:
		return VoteReason{Cause: Refusal, At: b.At, Op: handler}
	}
	return VoteReason{Cause: b.whyGranted(x), At: b.At}
}

func (b Ballot) ownReason(x BallotVote) VoteReason {
	switch {
	case x.Answer != Granted && b.Election.Abandoned():
		return downReason(b.At, x.Voter)
	case x.Answer == Unanswered:
		write := b.ownWrite()
		return VoteReason{Cause: StoreFailed, At: b.At, Op: write, Fault: FaultOn(write)}
	case x.Answer == Awaited:
		return diskReason(b.At, x.Voter, StoringVote)
	case b.Election.Number(catalog.AttrTimeoutNow) != 0:
		return VoteReason{Cause: OwnVoteTold, At: b.At}
	}
	return VoteReason{Cause: OwnVote, At: b.At}
}

func (b Ballot) whyGranted(x BallotVote) VoteCause {
	if RejectionOf(b.Handler(x)).Cause == catalog.RejectVoted {
		return SameVote
	}
	own, hasOwn := b.LogEnd(x)
	asked, hasAsked := b.candidateEnd()
	switch {
	case !hasOwn || !hasAsked:
		return 0
	case own == asked:
		return SameLog
	case own.Compare(asked) < 0:
		return OlderLog
	}
	return 0
}

// whySilent follows a request to where it is, or to where it was when it failed.
func (b Ballot) whySilent(x BallotVote) VoteReason {
	v := b.At
	if x.Answer == Unanswered {
		v = v.Timeline().At(LastMove(x.Request))
	}
	request, handler := v.Of(x.Request.Machine), v.Of(b.Handler(x).Machine)

	r := whyNotPassed(v, request, x.Request.Fault())
	if r.Cause == 0 && !r.Response {
		r = whyNotHandled(v, x.Voter, handler)
	}
	keepsItsTime := v.Records().Repeatable && request.Text(catalog.AttrFault) == "" && len(request.Holds()) == 0
	isOverdue := keepsItsTime && request.Due() > 0 && request.Due() < v.Now()
	if r.Cause == 0 && !r.Response && isOverdue { // it may have arrived before a restart
		r = downReason(ViewAt(v, request.Due()), x.Voter)
	}
	if r.Cause != 0 {
		return r
	}

	isOnItsWay := v.Records().Arrivals && request.StateName() != catalog.Delivered && !isOverdue && !MayLackAnswers(v)
	switch {
	case isOnItsWay && SlowingFault(request).Slows():
		return VoteReason{Cause: MessageFault, At: v, Op: request, Fault: SlowingFault(request), Response: request.StateName() == catalog.Answered}
	case x.Answer == Unanswered:
		return VoteReason{Cause: RequestFailed, At: b.At, Op: x.Request}
	case isOnItsWay && request.Open():
		return VoteReason{Cause: InFlight, At: v, Op: request, Response: request.StateName() == catalog.Answered}
	case v.Unseen(x.Voter):
		return VoteReason{Cause: VoterUnseen, At: v}
	}
	return VoteReason{}
}

// whyNotPassed returns what stops a request or its response in the network. last is the newest fault that has hit them.
func whyNotPassed(v replay.View, request replay.MachineView, last catalog.Fault) VoteReason {
	r := VoteReason{At: v, Op: request, Response: request.StateName() == catalog.Answered}
	r.Node, r.Peer, _ = request.Ends()
	if r.Response {
		r.Node, r.Peer = r.Peer, r.Node
	}

	_, isLost := v.Lost(request.Machine)
	isRetransmitted := v.IsCut(r.Node, r.Peer) && request.StateName() != catalog.Delivered
	detour, isMisled := request.Detour()
	switch hold := FaultOn(request); {
	case hold.Held() && hold.By.Cause == catalog.HoldFreeze:
		r.Cause, r.Node = NodeFrozen, hold.By.Node
	case hold.Held():
		r.Cause, r.Fault = MessageFault, hold
	case last.Over(), last.Verb == catalog.FaultFails:
		r.Cause, r.Fault = MessageFault, FaultOf(last)
	case isMisled && detour.Reaches != detour.To:
		r.Cause = WrongAddress
	case isLost, last.Verb == catalog.FaultLost, isRetransmitted:
		r.Cause = LinkCut
	}
	return r
}

// whyNotHandled returns what keeps a voter from answering. handler is zero unless the request has arrived.
func whyNotHandled(v replay.View, voter string, handler replay.MachineView) VoteReason {
	switch n := v.Node(voter); {
	case handler.Known() && handler.Abandoned() && !handler.Interrupted(): // the voter may have restarted since
		return downReason(AfterInstant(v, LastEvent(handler)), voter)
	case isDown(v, n):
		return downReason(v, voter)
	case !IsOpen(handler):
		return VoteReason{}
	case n.Frozen:
		return VoteReason{Cause: NodeFrozen, At: v, Node: voter}
	case handler.StateName() == catalog.Processing:
		return diskReason(v, voter, StoringVote)
	case BlockingApply(v, voter).Known():
		return VoteReason{Cause: FSMBlocked, At: v}
	}
	return diskReason(v, voter, MainBlocked)
}

// isDown reports whether the events show that a node does not run.
func isDown(v replay.View, n replay.NodeState) bool {
	return !n.Up && !n.Unseen && (n.Role != "" || !MayLackAnswers(v))
}

func downReason(v replay.View, node string) VoteReason {
	if !isDown(v, v.Node(node)) {
		return VoteReason{}
	}
	r := VoteReason{Cause: VoterDown, At: v, Node: node, Op: v.Newest(catalog.Node, node)}
	if r.Op.Known() {
		r.Since = r.Op.Since()
	}
	return r
}

// diskReason returns a cause with the disk operation that a node waits for. It is zero if there is none.
func diskReason(v replay.View, node string, cause VoteCause) VoteReason {
	blocker := MainBlockerOf(v, node)
	if !blocker.Root.Known() {
		return VoteReason{}
	}
	fault := SlowingFault(blocker.Root)
	if fault.By.Cause == catalog.HoldFreeze {
		return VoteReason{Cause: NodeFrozen, At: v, Node: node}
	}
	since := cmp.Or(blocker.Disk, blocker.Root).Born()
	return VoteReason{Cause: cause, At: v, Op: blocker.Root, Since: since, Fault: fault, Node: node}
}
