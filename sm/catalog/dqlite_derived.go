package catalog

import "raftscope/sm"

// Names in the events that are derived from the lines of dqlite's raft.
const (
	AttrCluster = "cluster"   // of a node, if a trace has several clusters: which one, from 2
	NoteGap     = AttrWarning // the key of a note that says what a trace lacks

	InferSentBy    = SentBy + " (inferred)"    // entry, append-rpc
	InferArrivesAs = ArrivesAs + " (inferred)" // append-rpc, append-follower

	DqliteWaitingApply = "WAITING_APPLY" // an exec of 2026 enters this state right after it has made an apply-request

	// The reasons of an append-follower, if the trace lacks the numbers for a Rejection.
	DqlitePrevMissing = "previous entry missing"
	DqlitePrevDiffers = "previous term differs"
)

// DqliteDerived returns Node and AppendRPC with docs about dqlite. It has no machines for them, but other lines of its traces say
// what they do.
func DqliteDerived() []sm.KindSpec {
	return []sm.KindSpec{
		inDqlite(Node, "One life of a dqlite node, from its start to its stop, with its role as the state (convertSetState).", []string{
			NodeFollower:  "The node accepts entries from a leader. If it is a voter and hears from no leader, it becomes a candidate.",
			NodeCandidate: "The node asks for votes. The only voter of a cluster becomes leader at once, and keeps its term.",
			NodeLeader:    "The node appends entries to its log. It sends them while its own disk is still writing them.",
			NodeStopped:   "The node was shut down.",
			NodeCrashed:   "The node was killed. A trace never says so: it just ends.",
			NodeAlone:     "Raft does not run on the node. No node of a trace is in this state.",
			NodeUnseen:    "The trace does not say how this life ended. The attribute reason says what it shows.",
		}),
		inDqlite(AppendRPC, "An AppendEntries request from dqlite's leader to one peer, with its answer. Without entries, it is a heartbeat. "+
			"Messages have no IDs, so the lines of both nodes are matched by their contents. A request is abandoned if no line is certainly about it.", []string{
			AppendRPCSent:      "The leader has sent the request (sendAppendEntries). It is in flight, or waits for a connection or for the peer's thread.",
			AppendRPCDelivered: "The peer is handling the request (recvAppendEntries).",
			AppendRPCAnswered:  "The peer has answered. The answer is in flight, or waits for the leader's thread.",
			AppendRPCDone:      "The leader knows that the peer has accepted the request (recvAppendEntriesResult).",
			AppendRPCRejected:  "The peer refused: its term is newer, its disk failed, or its log differs before the new entries.",
			AppendRPCFailed:    "The request was lost. A trace never says so, because dqlite does not wait for answers.",
		}),
	}
}

func inDqlite(k *sm.Kind, doc string, states []string) sm.KindSpec {
	spec := k.Spec()
	spec.Doc = doc
	for i, doc := range states {
		spec.States[i].Doc = doc
	}
	return spec
}
