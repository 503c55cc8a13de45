package catalog

import (
	"slices"
	"strings"

	"raftscope/sm"
)

// dqliteCounterpart is what a kind of dqlite is in raftscope's own terms.
type dqliteCounterpart struct {
	kind   *sm.Kind
	states map[string]string // those with another name
}

// counterparts has all kinds of dqlite. A REPLACED entry leaves dqlite's log at once, unlike that of hashicorp/raft.
var counterparts = map[*sm.Kind]dqliteCounterpart{
	DqliteExec:           {Exec, nil},
	DqliteNewExec:        {Exec, nil},
	DqliteApply:          {Apply, map[string]string{"COMPLETE": Done}},
	DqliteEntry:          {Entry, map[string]string{DqliteCreated: Created, DqliteCommitted: Committed, DqliteSnapshotted: Compacted, Replaced: Overwritten}},
	DqliteAppendFollower: {AppendFollower, map[string]string{"START": Processing}},
	DqliteAppend:         {Append, map[string]string{"WRITING": Writing}},
	DqliteTrunc:          {Truncate, map[string]string{"WORK": Deleting, "FAIL": Failed}},
	DqliteFixtureAppend:  {Append, map[string]string{"START": Writing, "END": Done, "FAIL": Failed}},
	DqliteFixtureTrunc:   {Truncate, map[string]string{"START": Deleting, "END": Done, "FAIL": Failed}},
}

// Ordinary returns the kind of All that does the job of a kind of dqlite. It returns other kinds as they are.
func Ordinary(k *sm.Kind) *sm.Kind {
	if c, ok := counterparts[k]; ok {
		return c.kind
	}
	return k
}

// OrdinaryState returns what Ordinary(k) calls a state of k. A state without a counterpart keeps its name.
func OrdinaryState(k *sm.Kind, state string) string {
	if name, ok := counterparts[k].states[state]; ok {
		return name
	}
	return state
}

// WithAliases returns some kinds, and those that do the same jobs under other names.
func WithAliases(kinds ...*sm.Kind) []*sm.Kind {
	all := slices.Clone(kinds)
	for _, k := range dqlite {
		if o := Ordinary(k); o.Name() != k.Name() && slices.Contains(kinds, o) {
			all = append(all, k)
		}
	}
	return all
}

// InferredSuffix ends the role of a link that no line of a trace states.
const InferredSuffix = " (inferred)"

// PlainRole returns the role of a link without InferredSuffix, and whether it had one.
func PlainRole(role string) (plain string, inferred bool) {
	return strings.CutSuffix(role, InferredSuffix)
}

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

// Names in imported traces of dqlite. A trace has no names for links, and does not say which exec made an apply-request.
const (
	AttrProcess   = "process" // of a machine from a trace with several processes: the process ID
	AttrNumber    = "sm_id"   // its number in that process
	AttrThread    = "thread"  // the ID of the thread that created the machine, if its node does not say so
	RelatedTo     = "related to"
	InferProposes = Proposes + " (inferred)" // exec, apply-request

	DqlitePolled  = "POLLED"  // an exec of 2024 in this state makes apply-requests
	DqliteRunning = "RUNNING" // the same for 2026
)

// dqliteRoles are the roles of links between dqlite's kinds, by the kinds of the cause and of the effect.
var dqliteRoles = map[[2]string]string{
	{DqliteApply.Name(), DqliteEntry.Name()}:                  Becomes,
	{DqliteEntry.Name(), DqliteAppend.Name()}:                 StoredBy,
	{DqliteEntry.Name(), DqliteFixtureAppend.Name()}:          StoredBy,
	{DqliteAppendFollower.Name(), DqliteEntry.Name()}:         Brings,
	{DqliteAppendFollower.Name(), DqliteTrunc.Name()}:         TruncatesBy,
	{DqliteAppendFollower.Name(), DqliteFixtureTrunc.Name()}:  TruncatesBy,
	{DqliteAppendFollower.Name(), DqliteAppend.Name()}:        StoresBy,
	{DqliteAppendFollower.Name(), DqliteFixtureAppend.Name()}: StoresBy,
}

// DqliteRole returns the role of a link in a trace, by the names of the kinds. removed says that the effect is an older entry,
// which a follower truncates.
func DqliteRole(cause, effect string, removed bool) string {
	switch role := dqliteRoles[[2]string{cause, effect}]; {
	case role == "":
		return RelatedTo
	case role == Brings && removed:
		return Removes
	default:
		return role
	}
}

// Names of states of DqliteEntry that raftscope's own entries do not have.
const (
	DqliteCreated     = "CREATED"
	DqliteCommitted   = "COMMITTED"
	DqliteSnapshotted = "SNAPSHOTTED"
)

// DqliteWrites reports whether a disk is busy while a machine of dqlite is in a state.
func DqliteWrites(k *sm.Kind, state string) bool {
	switch k {
	case DqliteAppend:
		return state == "WRITING"
	case DqliteTrunc:
		return state == "WORK" || state == "LISTED" || state == "TRUNCATED" || state == "REMOVED" || state == "SYNCED"
	case DqliteFixtureAppend, DqliteFixtureTrunc:
		return state == "START"
	}
	return false
}

// DqliteComputes reports whether SQLite is busy while a machine of dqlite is in a state.
func DqliteComputes(k *sm.Kind, state string) bool {
	switch k {
	case DqliteExec, DqliteNewExec:
		return state == "BARRIER" || state == "STEPPED" || state == "PREPARE_BARRIER" || state == DqliteRunning
	case DqliteEntry:
		return state == DqliteCommitted
	}
	return false
}

// IsDqliteExec reports whether a kind stands for SQL statements.
func IsDqliteExec(k *sm.Kind) bool { return k == DqliteExec || k == DqliteNewExec }
