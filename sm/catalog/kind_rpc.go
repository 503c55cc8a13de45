package catalog

import "raftscope/sm"

// The states of the messages: AppendRPC, Heartbeat, VoteRPC, PreVoteRPC,
// InstallRPC and TimeoutNow have the same ones.
const (
	AppendRPCSent sm.State = iota
	AppendRPCDelivered
	AppendRPCAnswered
	AppendRPCDone
	AppendRPCRejected
	AppendRPCFailed
)

// rpcDocs are the docs of a message's states, in their order.
type rpcDocs [6]string

// rpcKind builds a kind of message. All have the same states and moves. neverFails says why
// no scenario lets a delivered message fail, or is empty if one does.
func rpcKind(name, doc, neverFails string, docs rpcDocs) *sm.Kind {
	return sm.MustBuild(rpcSpec(name, doc, neverFails, docs))
}

func rpcSpec(name, doc, neverFails string, docs rpcDocs) sm.KindSpec {
	states := []sm.StateSpec{
		AppendRPCSent: {
			Name: "sent", Flags: sm.Initial, Next: []string{"delivered", "DONE", "FAILED", "REJECTED"},
			UnreachedNext: map[string]string{"DONE": onlyReal, "REJECTED": onlyReal},
		},
		AppendRPCDelivered: {Name: "delivered", Next: []string{"answered", "FAILED"}},
		AppendRPCAnswered:  {Name: "answered", Next: []string{"DONE", "REJECTED", "FAILED"}},
		AppendRPCDone:      {Name: "DONE", Flags: sm.Final},
		AppendRPCRejected:  {Name: "REJECTED", Flags: sm.Final | sm.Failure},
		AppendRPCFailed:    {Name: "FAILED", Flags: sm.Final | sm.Failure},
	}
	if neverFails != "" {
		states[AppendRPCDelivered].UnreachedNext = map[string]string{"FAILED": neverFails}
	}
	for i := range states {
		states[i].Doc = docs[i]
	}
	states[AppendRPCSent].Doc += rpcReal
	return sm.KindSpec{Name: name, Doc: doc, States: states}
}

const onlyReal = "only with a real network, which does not report when a message arrives"

const rpcReal = " On a real network, the next known state is the result of the call."

const rpcLost = "The sender got no answer. The message or its answer was lost, or the other node is down or slower than the RPC timeout. The sender cannot tell which. "

// AppendRPC is an AppendEntries request, seen from its sender.
var AppendRPC = rpcKind("append-rpc",
	"An AppendEntries request from the leader to one peer, with its answer: entries, the position of the previous entry, and the leader's commit index. "+
		"The attribute pipelined says that it did not wait for the previous answer.", "",
	rpcDocs{
		AppendRPCSent:      "The leader has sent the request, and it is on its way (replicateTo, or pipelineSend in steady state). The latency of the network is simulated.",
		AppendRPCDelivered: "The request has reached the other node, which is handling it or is still busy (appendEntries).",
		AppendRPCAnswered:  "The other node has answered, and the answer is on its way (rpc.Respond in appendEntries). Its latency is simulated.",
		AppendRPCDone:      "The leader now knows that the other node's log equals its own up to the last entry sent (updateLastAppended). If that node is a voter, it counts toward the majority for these entries.",
		AppendRPCRejected:  "The other node refused: its term is newer, its disk failed, or its log differs before the new entries. The leader steps down, or retries from an earlier index.",
		AppendRPCFailed:    rpcLost + "It sends the same entries again, which is safe. If the request was pipelined, the pipeline ends (pipelineDecode).",
	})

// Heartbeat is an empty AppendEntries request, seen from its sender.
var Heartbeat = rpcKind("heartbeat",
	"An empty AppendEntries request that keeps a follower from starting an election, sent every 0.1 to 0.2 HeartbeatTimeout. It has its own goroutine (heartbeat in replication.go), so that a busy disk does not delay it.",
	"the peer answers a heartbeat immediately, unless it has to write a newer term first",
	rpcDocs{
		AppendRPCSent:      "The heartbeat goroutine passed the request to the transport. The latency of the network is simulated.",
		AppendRPCDelivered: "The request is at the peer. Usually it takes the fast path, without the peer's main goroutine (processHeartbeat, attribute fast).",
		AppendRPCAnswered:  "The peer has answered, and the answer is in flight. Its latency is simulated.",
		AppendRPCDone:      "The peer still follows this leader. notifyAll counts the answer for reads that verify the leader.",
		AppendRPCRejected:  "The peer refused, because its term is newer. Reads that are verifying the leader fail (notifyAll).",
		AppendRPCFailed:    rpcLost + "It waits longer before the next one. After LeaderLeaseTimeout without contact to a majority, the leader steps down (checkLeaderLease).",
	})

// VoteRPC is a RequestVote request, seen from its sender.
var VoteRPC = rpcKind("vote-rpc",
	"A RequestVote request from a candidate to one peer, with its answer: the candidate's new term, and where its log ends.", "",
	rpcDocs{
		AppendRPCSent:      "The candidate has asked for the vote, and the request is on its way (electSelf). The latency of the network is simulated.",
		AppendRPCDelivered: "The request has reached the other node, which is handling it or is still busy (requestVote).",
		AppendRPCAnswered:  "The other node has answered, and the answer is on its way (rpc.Respond in requestVote). Its latency is simulated.",
		AppendRPCDone:      "The candidate got the vote, and counts it if the election is still running (runCandidate).",
		AppendRPCRejected:  "The vote was denied: the other node knows a leader, has voted for another candidate, has a newer log or a newer term, or the candidate is no voter in its configuration.",
		AppendRPCFailed:    rpcLost + "It counts the vote as denied.",
	})

// PreVoteRPC is a RequestPreVote request, seen from its sender.
var PreVoteRPC = rpcKind("prevote-rpc",
	"A RequestPreVote request: a candidate asks whether a peer would vote for it, before it raises its term. So a node that returns after a partition does not disturb a healthy leader.",
	"the peer answers immediately, unless its main goroutine is busy",
	rpcDocs{
		AppendRPCSent:      "The candidate has asked whether it would get the vote, and the request is on its way (preElectSelf). The latency of the network is simulated.",
		AppendRPCDelivered: "The request has reached the other node, which is handling it or is still busy (requestPreVote).",
		AppendRPCAnswered:  "The other node has answered, and the answer is on its way (rpc.Respond in requestPreVote). Its latency is simulated.",
		AppendRPCDone:      "The other node would vote for the candidate, which counts that if it still needs it (runCandidate). No disk was written.",
		AppendRPCRejected:  "The other node would not vote for the candidate: it knows a leader, has a newer log or a newer term, or the candidate is no voter in its configuration.",
		AppendRPCFailed:    rpcLost + "It counts the pre-vote as denied.",
	})
