package derive

import (
	"cmp"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/incident/serverlog"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// sentence says what a line means. The server's name goes before it. It says no more than the line does.
func sentence(e *serverlog.Event) string {
	if text := cmp.Or(roleWords(e), electionWords(e), replicationWords(e), snapshotWords(e)); text != "" {
		return text
	}
	return "logs: " + e.Line.Text
}

func roleWords(e *serverlog.Event) string {
	switch e.Kind {
	case serverlog.Started:
		return "starts" + members(" with", e.Members)
	case serverlog.Recovered:
		return "recovers from peers.json"
	case serverlog.Panicked:
		return "panics" + after(": ", e.Err)
	case serverlog.Died:
		return "dies" + after(": ", e.Err)
	case serverlog.StartFailed:
		return "fails to start" + after(": ", e.Err)
	case serverlog.NeighborFailed:
		return "shares its host with " + e.Crash.Program + ", which fails: " + e.Line.Text
	case serverlog.BecameFollower:
		return "becomes a follower" + after(" of ", e.Leader)
	case serverlog.BecameCandidate:
		return "becomes a candidate" + term(" for", e.Term)
	case serverlog.BecameLeader:
		return "becomes the leader" + term(" in", e.Term)
	case serverlog.SteppedDown:
		if e.Reason == serverlog.Shutdown {
			return "shuts down: it is no longer a voter"
		}
		return "steps down" + after(": ", stepDownReasons[e.Reason])
	case serverlog.Transferring:
		return "begins to transfer its leadership" + after(" to ", e.Peer)
	}
	return ""
}

var stepDownReasons = map[serverlog.Reason]string{
	serverlog.NoQuorum:  "it has lost contact with a majority",
	serverlog.NewerTerm: "a check of its leadership has failed",
	serverlog.Removed:   "it is no longer a voter",
}

func electionWords(e *serverlog.Event) string {
	vote, peer := "vote", cmp.Or(e.Peer, "a server")
	if e.PreVote {
		vote = "pre-vote"
	}
	switch e.Kind {
	case serverlog.HeartbeatTimeout:
		return cmp.Or(after("hears nothing from ", e.Leader), "hears from no leader") + ", and starts an election"
	case serverlog.CannotCampaign:
		if e.Reason == serverlog.NoPeers {
			return "hears from no leader, and cannot campaign: it has no configuration"
		}
		return "hears from no leader, and cannot campaign: it is not a voter"
	case serverlog.ElectionTimeout:
		return "gets no majority in time, and tries again"
	case serverlog.VotedForSelf:
		return "gives itself its " + vote + term(" for", e.Term)
	case serverlog.AskedForVote:
		return "asks " + peer + " for its " + vote + term(" for", e.Term)
	case serverlog.VotesNeeded:
		return "needs " + human.Plural(e.Tally, "vote")
	case serverlog.GotVote:
		if e.Peer == e.Server {
			return "counts its own " + vote
		}
		return "gets the " + vote + " of " + peer + after(", and has ", count(e.Tally))
	case serverlog.DeniedVote:
		return "does not get the " + vote + " of " + peer
	case serverlog.Won:
		if e.PreVote {
			return "has enough pre-votes" + term(" for", e.Term)
		}
		return "wins the election" + term(" for", e.Term) + after(" with ", plural(e.Tally, "vote"))
	case serverlog.Lost:
		return "cannot get enough pre-votes" + term(" for", e.Term)
	case serverlog.SawNewerTerm:
		return "learns of a newer term" + after(", ", count(e.Term)) + ", and gives up"
	case serverlog.AskedInNewerTerm:
		return "is asked for its " + vote + " in a newer term"
	case serverlog.DuplicateVote:
		if e.Peer != "" {
			return "is asked again by " + e.Peer + ", which has its vote"
		}
		return "has already voted" + cmp.Or(term(" in", e.Term), " in this term")
	case serverlog.RefusedVote:
		return "refuses " + peer + " its " + vote + after(": ", refusal(e, peer))
	}
	return ""
}

func refusal(e *serverlog.Event, peer string) string {
	switch e.Reason {
	case serverlog.HasLeader:
		if e.Leader == e.Server {
			return "it is the leader itself"
		}
		return "it has a leader" + after(", ", e.Leader)
	case serverlog.NotMember:
		return peer + " is not in its configuration"
	case serverlog.NotVoter:
		return peer + " is not a voter"
	case serverlog.OlderTerm:
		return "its own last entry has a newer term"
	case serverlog.ShorterLog:
		return "its own log is longer"
	}
	return ""
}

var (
	requests = map[serverlog.Reason]string{
		serverlog.Heartbeat: "a heartbeat", serverlog.Append: "AppendEntries", serverlog.Vote: "a vote request", serverlog.Snapshot: "a snapshot",
	}
	changes = map[serverlog.Reason]string{
		serverlog.AddVoter: "add the voter", serverlog.AddNonvoter: "add the non-voter", serverlog.Demote: "demote", serverlog.Removed: "remove",
	}
)

func replicationWords(e *serverlog.Event) string {
	peer := cmp.Or(e.Peer, "a server")
	switch e.Kind {
	case serverlog.AddedPeer:
		return "begins to replicate to " + peer
	case serverlog.RemovedPeer:
		return "stops replicating to " + peer + ", which is removed"
	case serverlog.Reconfigured:
		return "proposes to " + cmp.Or(changes[e.Reason], "change") + " " + peer + members(", which makes", e.Members)
	case serverlog.Pipelining:
		return "starts a pipeline to " + peer + ", which has accepted entries"
	case serverlog.PipelineEnded:
		return "ends its pipeline to " + peer
	case serverlog.NoContact:
		if e.Silence <= 0 {
			return "has no answer from " + peer
		}
		if e.Count > 1 { // Silence is the longest of these lines
			return "has no answer from " + peer + " for up to " + human.Duration(sm.Time(e.Silence))
		}
		return "has had no answer from " + peer + " for " + human.Duration(sm.Time(e.Silence))
	case serverlog.RequestFailed:
		return "fails to send " + cmp.Or(requests[e.Reason], "a request") + " to " + peer + after(": ", e.Err)
	case serverlog.PeerNewerTerm:
		return "learns that " + peer + " has a newer term"
	case serverlog.AppendRejected:
		return "is rejected by " + peer + ", and tries again" + after(" from entry ", count(e.Index))
	case serverlog.LogMismatch:
		if e.Index == 0 {
			return "rejects entries: its log differs from the leader's"
		}
		return "rejects entries: it does not find entry " + count(e.Index) + after(", and its log ends at ", count(e.Last))
	case serverlog.Truncated:
		return "removes " + entries(e) + ", because the leader has others"
	}
	return ""
}

func snapshotWords(e *serverlog.Event) string {
	upTo := after(" up to entry ", count(e.Index))
	switch e.Kind {
	case serverlog.SnapshotStarted:
		return "begins a snapshot" + upTo
	case serverlog.SnapshotTaken:
		return "has taken a snapshot" + upTo
	case serverlog.Compacted:
		return "compacts " + entries(e)
	case serverlog.SendingSnapshot:
		return "sends " + cmp.Or(e.Peer, "a server") + " its snapshot" + upTo
	case serverlog.SnapshotArriving:
		return "receives a snapshot" + progress(e)
	case serverlog.Restoring:
		return "restores a snapshot" + progress(e)
	case serverlog.InstalledSnapshot:
		return "has installed a snapshot from the leader"
	case serverlog.Restored:
		return "has restored its snapshot" + upTo
	case serverlog.UserRestored:
		return "has restored a user's snapshot" + after(" as entry ", count(e.Index))
	}
	return "" // raft's own words say best what has failed
}

func progress(e *serverlog.Event) string {
	if e.Percent == 0 {
		return ""
	}
	return ", and is at " + strconv.FormatFloat(e.Percent, 'g', 3, 64) + " %"
}

// gapWords says why a server's role is unknown.
func gapWords(why serverlog.GapCause) string {
	switch why {
	case logEnds:
		return "has no more lines from raft, so its role is unknown"
	case serverlog.GapRestart:
		return "stops at some time before its next start, so its role is unknown"
	case serverlog.GapThinned:
		return "has too many lines to show them all, so its role is not shown"
	}
	return "has lines missing here, so its role is unknown"
}

// after returns a text after a prefix, or nothing if the text is empty.
func after(prefix, text string) string {
	if text == "" {
		return ""
	}
	return prefix + text
}

// count returns a number, or nothing for 0, which stands for a number that the line does not have.
func count[N int | uint64](n N) string {
	if n <= 0 {
		return ""
	}
	return strconv.FormatUint(uint64(n), 10)
}

func plural(n int, thing string) string {
	if n <= 0 {
		return ""
	}
	return human.Plural(n, thing)
}

func term(preposition string, n uint64) string { return after(preposition+" term ", count(n)) }

func entries(e *serverlog.Event) string {
	switch {
	case e.Index == 0 || e.Last < e.Index:
		return "entries"
	case e.Index == e.Last:
		return "entry " + count(e.Index)
	}
	return "entries " + catalog.Range{First: e.Index, Last: e.Last}.Text()
}

// members returns a text like " with 3 voters and 1 non-voter", or nothing if there are none.
func members(prefix string, all []serverlog.Member) string {
	voters := 0
	for _, m := range all {
		if !m.Nonvoter {
			voters++
		}
	}
	if len(all) == 0 {
		return ""
	}
	return prefix + " " + human.Plural(voters, "voter") + after(" and ", plural(len(all)-voters, "non-voter"))
}
