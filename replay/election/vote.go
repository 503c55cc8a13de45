// Package election says who can win an election in hashicorp/raft, and so whether an entry can still be lost.
//
// It only compares logs and configurations. Terms, earlier votes, a known leader, crashes and cuts delay an election, but they pass.
// Package replay gets these values from events, and package evidence from servers' files.
package election

import (
	"slices"

	"raftscope/sm/catalog"
)

// Config is a configuration. The zero value is that of a node that has not joined a cluster yet.
type Config struct {
	Index  uint64 // of its entry
	Voters []string
}

// Needs returns how many votes are a majority.
func (c Config) Needs() int { return Majority(len(c.Voters)) }

// HasVote reports whether a node is a voter.
func (c Config) HasVote(node string) bool { return slices.Contains(c.Voters, node) }

// Admits reports whether a node with this configuration may vote for a candidate.
func (c Config) Admits(candidate string) bool { return len(c.Voters) == 0 || c.HasVote(candidate) }

// Majority reports whether something is true of a majority of the voters.
func (c Config) Majority(counts func(voter string) bool) bool {
	n := 0
	for _, voter := range c.Voters {
		if counts(voter) {
			n++
		}
	}
	return n >= c.Needs()
}

// Elects reports whether a candidate with this configuration wins. It only campaigns if it has a vote (raft.go, runFollower), and
// only asks its own voters (electSelf).
func (c Config) Elects(candidate string, grants func(voter string) bool) bool {
	return c.HasVote(candidate) && c.Majority(grants)
}

// Log is what a node campaigns and votes with.
type Log struct {
	End    catalog.Position // its last entry, or that of its snapshot
	Config Config           // the newest one in it, committed or not
	Has    bool             // it has the entry in question: see Cluster.Entry
}

// UpToDate reports whether the end of a candidate's log is new enough for a voter (section 5.4.1 of the Raft paper).
func UpToDate(candidate, voter catalog.Position) bool { return candidate.Compare(voter) >= 0 }

// Answer is a vote, or the reason for a refusal.
type Answer uint8

// The answers.
const (
	Granted   Answer = iota
	LogTooOld        // the voter's log is newer
	NotAVoter        // the log is new enough, but the candidate has no vote in the voter's configuration
)

// Vote returns the answer to a candidate whose log has an end (raft.go, requestVote). A node also answers if it has no vote in its
// own configuration.
func (l Log) Vote(candidate string, end catalog.Position) Answer {
	switch {
	case !UpToDate(end, l.End):
		return LogTooOld
	case !l.Config.Admits(candidate):
		return NotAVoter
	}
	return Granted
}
