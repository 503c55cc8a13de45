package dqlite

// raftStep is what a line of dqlite's raft says. The wording of its verb shows which fields it has.
type raftStep struct {
	verb       stepVerb
	self, peer uint64 // IDs of servers
	term       uint64
	index      uint64 // in an AppendEntries, of the entry before its own
	logTerm    uint64 // of the entry at index
	count      uint64 // of entries
	commit     uint64
	last       uint64 // index at the end of a log
	rejected   uint64 // the previous index of a rejected AppendEntries, or 0
	standing   uint64 // in a configuration: 0 is a standby, 1 a voter, 2 a spare
	status     int64  // 0 is success

	from, to         serverRole
	preVote, granted bool
}

// serverRole is the role of a server, with dqlite's number.
type serverRole uint8

const (
	unavailable serverRole = iota
	follower
	candidate
	leader
)

// stepVerb is what a server does in a step.
type stepVerb uint8

const (
	starts stepVerb = iota + 1
	loadsSnapshot
	changesRole
	leads
	campaigns
	bumpsTerm
	electsItself
	commitsAlone
	losesLeadership

	proposes
	proposesBarrier
	addsServer
	assignsRole
	removesServer
	leaderWrote
	commits

	sendsAppend
	getsAppend
	rejectsTerm
	rejectsMissing
	rejectsMismatch
	ignoresAppend
	truncates
	followerWrote
	staysSilent
	transmits
	getsResult

	getsVoteRequest
	getsVote
	getsTimeoutNow

	getsSnapshot
	installsSnapshot

	configBegins
	configMember
	configEnds
	configChanges
	configCommits
	configRollsBack
)
