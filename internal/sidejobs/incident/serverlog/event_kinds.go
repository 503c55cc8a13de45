package serverlog

// lineTrait is something that a line shows.
type lineTrait uint16

const (
	leading     lineTrait = 1 << iota // its server leads
	replicating                       // its server leads, or has led: the goroutines that replicate can log long after a step-down
	following                         // its server has heard from a leader
	winning                           // its server has just won
	newRound                          // its server begins a campaign
	voting                            // its server is in the middle of a campaign
	answered                          // its peer has answered
	unanswered                        // its peer has not
	hearing                           // its server has got a message
	early                             // a process can log it before "initial configuration"
	upkeep                            // it does not change who leads, or who must answer
	complaint                         // it is a warning or an error, even if the log has lost its level
)

// hasTrait reports whether a line has any of some traits.
func (e *Event) hasTrait(some lineTrait) bool { return e.traits&some != 0 }

// kindMeaning is what the lines of a Kind mean.
type kindMeaning struct {
	// needs is the role that a server must have to write the line, and leaves the one that it has after it.
	// Only the lines of raft's main goroutine have them.
	needs, leaves Role
	traits        lineTrait
	sentence      string // see Event.fill
}

var kinds = map[Kind]kindMeaning{
	Started:         {"", Follower, 0, "starts[ with $voters][ and $nonvoters]"},
	Recovered:       {"", "", early, "recovers from peers.json"},
	BecameFollower:  {"", Follower, 0, "becomes a follower[ of $leader]"},
	BecameCandidate: {"", Candidate, newRound, "becomes a candidate[ for term $term]"}, // in a transfer, no timeout precedes it
	BecameLeader:    {Candidate, Leader, leading | winning, "becomes the leader[ in term $term]"},
	SteppedDown:     {Leader, Follower, leading, "$reason"},
	Transferring:    {Leader, Leader, leading, "begins to transfer its leadership[ to $knownPeer]"},

	Panicked:       {"", Stopped, early | complaint, "panics[: $error]"},
	Died:           {"", Stopped, early | complaint, "dies[: $error]"},
	StartFailed:    {"", Stopped, early | complaint, "fails to start[: $error]"},
	AppError:       {"", "", early | complaint, "logs: $text"},
	NeighborFailed: {"", "", early | complaint, "shares its host with $program, which fails: $text"},

	Launched:     {"", Stopped, early, "starts its process"},
	Advertised:   {"", "", early | upkeep, "announces itself: $text"},
	ShuttingDown: {"", "", early, "is asked to stop"},
	ShutDown:     {"", Stopped, early, "shuts down"},
	Sealing:      {"", "", early, "begins to seal"},
	Sealed:       {"", Stopped, early, "is sealed"},
	Unsealed:     {"", "", early | upkeep, "is unsealed"},
	LoadedBackup: {"", "", upkeep, "has loaded a backup"},

	NowLeads:      {"", Leader, leading | winning, "says that it leads"},
	NoLongerLeads: {"", Follower, 0, "says that it no longer leads"},
	NowFollows:    {"", Follower, following, "follows [$leader|a leader]"},
	KnowsNoLeader: {"", "", 0, "knows no leader"},
	HandsOver:     {"", "", 0, "asks raft to transfer its leadership"},
	TakesOver:     {"", "", hearing, "is asked to take over the leadership"},

	HeartbeatTimeout: {Follower, Candidate, newRound | complaint, "hears [nothing from $leader|from no leader], and starts an election"},
	CannotCampaign:   {Follower, Follower, complaint, "hears from no leader, and cannot campaign[: $reason]"},
	ElectionTimeout:  {Candidate, Candidate, newRound | complaint, "gets no majority in time, and tries again"},
	VotedForSelf:     {Candidate, Candidate, voting, "gives itself its $vote[ for term $term]"},
	AskedForVote:     {Candidate, Candidate, voting, "asks $peer for its $vote[ for term $term]"},
	VotesNeeded:      {Candidate, Candidate, voting, "needs [$votes|a majority]"},
	GotVote:          {Candidate, Candidate, voting | answered, "gets the $vote of $peer[, and has $tally]"},
	DeniedVote:       {Candidate, Candidate, voting, "does not get the $vote of $peer"},
	Won:              {Candidate, Candidate, leading | winning, "wins the election[ for term $term][ with $votes]"},
	Lost:             {Candidate, Candidate, voting, "cannot get enough pre-votes[ for term $term]"},
	SawNewerTerm:     {Candidate, Follower, voting | hearing, "learns of a newer term[, $term], and gives up"},
	AskedInNewerTerm: {"", "", hearing, "is asked for its $vote in a newer term"},
	DuplicateVote:    {"", "", hearing, "is asked again by $knownPeer, which has its vote|has already voted in term $term|has already voted"},
	RefusedVote:      {"", "", hearing | complaint, "refuses $peer its $vote[: $reason]"},

	AddedPeer:      {Leader, Leader, leading, "begins to replicate to $peer"},
	RemovedPeer:    {Leader, Leader, leading, "stops replicating to $peer, which is removed"},
	Reconfigured:   {Leader, Leader, leading, "proposes to [$reason|change] $peer[, which makes $voters][ and $nonvoters]"},
	Pipelining:     {"", "", replicating | answered | hearing, "starts a pipeline to $peer, which has accepted entries"},
	PipelineEnded:  {"", "", 0, "ends its pipeline to $peer"},
	NoContact:      {Leader, Leader, leading | unanswered | complaint, "has had no answer from $peer[ for $silence]"},
	RequestFailed:  {"", "", replicating | unanswered | complaint, "fails to send [$reason|a request] to $peer[: $error]"},
	PeerNewerTerm:  {"", "", replicating | answered | complaint, "learns that $peer has a newer term"},
	AppendRejected: {"", "", replicating | answered | complaint, "is rejected by $peer, and tries again[ from entry $index]"},
	LogMismatch: {"", "", following | complaint,
		"rejects entries: [it does not find entry $index|its log differs from the leader's][, and its log ends at $last]"},
	Truncated: {"", "", following | complaint, "removes [$entries|entries], because the leader has others"},

	SnapshotStarted:   {"", "", upkeep, "begins a snapshot[ up to entry $index]"},
	SnapshotTaken:     {"", "", upkeep, "has taken a snapshot[ up to entry $index]"},
	Compacted:         {"", "", upkeep, "compacts [$entries|entries]"},
	SendingSnapshot:   {"", "", replicating, "sends $peer its snapshot[ up to entry $index]"},
	SnapshotArriving:  {"", "", following, "receives a snapshot[, and is at $percent %]"},
	Restoring:         {"", "", early, "restores a snapshot[, and is at $percent %]"},
	InstalledSnapshot: {"", "", following, "has installed a snapshot from the leader"},
	Restored:          {"", "", early, "has restored its snapshot[ up to entry $index]"},
	UserRestored:      {Leader, Leader, leading, "has restored a user's snapshot[ as entry $index]"},
	SnapshotFailed:    {"", "", early | complaint, "logs: $text"},
	DiskFailed:        {"", "", early | complaint, "logs: $text"},
	Other:             {"", "", early | upkeep, "logs: $text"},
}

// reasons has the values of $reason.
var reasons = map[Kind]map[Reason]string{
	SteppedDown: {
		NoQuorum:  "steps down: it has lost contact with a majority",
		NewerTerm: "steps down: a check of its leadership has failed",
		Removed:   "steps down: it is no longer a voter",
		Shutdown:  "shuts down: it is no longer a voter",
	},
	CannotCampaign: {NoPeers: "it has no configuration", NotVoter: "it is not a voter"},
	RefusedVote: {
		HasLeader:  "it has a leader[, $leader]",
		NotMember:  "$peer is not in its configuration",
		NotVoter:   "$peer is not a voter",
		OlderTerm:  "its own last entry has a newer term",
		ShorterLog: "its own log is longer",
	},
	Reconfigured:  {AddVoter: "add the voter", AddNonvoter: "add the non-voter", Demote: "demote", Removed: "remove"},
	RequestFailed: {Heartbeat: "a heartbeat", Append: "AppendEntries", Vote: "a vote request", Snapshot: "a snapshot"},
}

// kindMeaningOf returns the row of a line's Kind, with what the values in the line change.
func kindMeaningOf(e *Event) kindMeaning {
	s := kinds[e.Kind]
	switch {
	case e.Reason == Shutdown:
		s.leaves = Stopped
	case e.Reason == NoQuorum, e.Reason == NewerTerm:
		s.traits |= complaint
	case e.Reason == Vote:
		s.traits &^= replicating
	case e.Reason == Snapshot: // it can also fail because of a disk
		s.traits &^= unanswered
	case e.Kind == Won && e.PreVote:
		s.traits, s.sentence = voting, "has enough pre-votes[ for term $term]"
	case e.Kind == GotVote && e.Peer == e.Server:
		s.traits, s.sentence = voting, "counts its own $vote"
	case e.Kind == NoContact && e.Count > 1: // Silence is the longest of these lines
		s.sentence = "has no answer from $peer[ for up to $silence]"
	case e.Reason == HasLeader && e.Leader == e.Server:
		s.traits, s.sentence = s.traits|leading, "refuses $peer its $vote: it is the leader itself"
	case e.Reason == HasLeader, e.Leader != "":
		s.traits |= following
	}
	if e.Line.Level == "WARN" || isError(e) {
		s.traits |= complaint
	} else if e.Line.Level == "DEBUG" && e.Kind == NoContact { // after three leases (raft.go, checkLeaderLease)
		s.traits &^= complaint
	}
	return s
}

// ProvesLeader reports whether only a server that leads at that time logs the line.
func (e *Event) ProvesLeader() bool { return kindMeaningOf(e).traits&leading != 0 }

// ProvesRole reports whether the line itself shows the Role of its server.
func (e *Event) ProvesRole() bool {
	s := kindMeaningOf(e)
	return s.leaves != "" || s.traits&following != 0
}

// IsAnswer reports whether the line says that its peer has answered.
func (e *Event) IsAnswer() bool { return kindMeaningOf(e).traits&answered != 0 }

// IsFailure reports whether the line names a peer that was not reached.
func (e *Event) IsFailure() bool { return e.Peer != "" && kindMeaningOf(e).traits&unanswered != 0 }

// IsUndated reports whether the line tells of a death, and only has the time of the line before it.
func (e *Event) IsUndated() bool { return e.Crash != nil && e.Crash.untimed && endsProcess(e.Kind) }

// leaderIn returns the server that a line shows as the leader, or nothing.
func leaderIn(e *Event) string {
	steppedDown := e.Role != Leader && e.Role != ""
	if e.hasTrait(leading) || e.hasTrait(replicating) && !steppedDown {
		return e.Server
	}
	return e.Leader
}
