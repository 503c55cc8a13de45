package catalog

// Names of states. A name means the same in every kind. The doc of the state gives the
// details. Recordings store states as numbers, together with their names (sm.KindSpec), so
// readers look states up by name.
const (
	// Of requests and of operations.
	Start        = "start"
	Queued       = "queued"
	AwaitFSM     = "await-fsm"
	Executed     = "executed"
	Proposed     = "proposed"
	Verifying    = "verifying"
	Appending    = "appending"
	Replicating  = "replicating"
	Appended     = "appended"
	CatchingUp   = "catching-up"
	Pending      = "pending"
	AwaitBarrier = "await-barrier"
	Writing      = "writing"
	Deleting     = "deleting"
	Done         = "DONE"
	Failed       = "FAILED"

	// Of entries.
	Created     = "created"
	Stored      = "stored"
	Committed   = "committed"
	Applying    = "applying"
	Applied     = "APPLIED"
	Truncated   = "TRUNCATED"
	Compacted   = "COMPACTED"
	Replaced    = "REPLACED"
	Overwritten = "OVERWRITTEN"

	// Of barriers in a disk's queue.
	Set      = "set"
	Draining = "draining"
	Blocking = "blocking"
	Released = "RELEASED"

	// Of messages and their handling.
	Sent       = "sent"
	Delivered  = "delivered"
	Answered   = "answered"
	Received   = "received"
	Processing = "processing"
	Truncating = "truncating"
	Rejected   = "REJECTED"

	// Of a leader's replication to a peer.
	Sequential      = "sequential"
	Pipelining      = "pipelining"
	Backoff         = "backoff"
	SendingSnapshot = "snapshot"
	Stuck           = "stuck"
	Ending          = "ending"

	// Of elections.
	PreVoting = "prevote"
	Voting    = "voting"
	Won       = "WON"
	Lost      = "LOST"
	TimedOut  = "TIMEOUT"

	// Of nodes.
	Follower  = "follower"
	Candidate = "candidate"
	Leader    = "leader"
	Alone     = "alone"
	Stopped   = "STOPPED"
	Crashed   = "CRASHED"
	Unseen    = "UNSEEN"
)

// CurrentName returns today's name of a state. Recordings of release 0.1.0 call Stored "durable".
func CurrentName(kind, state string) string {
	if kind == Entry.Name() && state == "durable" {
		return Stored
	}
	return state
}
