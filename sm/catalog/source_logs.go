package catalog

import "raftscope/sm"

// This file has the kinds of a run that is derived from server logs. Logs show much less than probes do: no messages, no entries
// and no commit index. So these kinds only have the states that lines can prove.

// Names of their attributes, and of their links.
const (
	AttrStart   = "start"    // of the story: the date and time of time 0, as in RFC 3339
	AttrNoYear  = "no-year"  // flag of the story: the lines have no year
	AttrSeconds = "seconds"  // flag of the story: the lines only have whole seconds
	AttrID      = "id"       // of a server: raft's ServerID
	AttrFiles   = "files"    // of a server: the paths of its logs; missing if it has none
	AttrClockOf = "clock-of" // the server that its clock was compared with; missing if the lines do not decide the offset
	AttrAhead   = "ahead"    // how far its clock is ahead; the run's times are corrected by this
	AttrMargin  = "margin"   // how far that may be off, in either direction
	AttrRepeats = "repeats"  // of a line: how many lines say the same, if there are several
	AttrUntil   = "until"    // when the last of them was logged
	AttrRank    = "rank"     // of a finding: 1 is the most important one
	AttrMoment  = "moment"   // of a finding: the time to look at
	AttrDetail  = "detail"   // of a finding or the story: the sentences after its headline
	ShownBy     = "shown by" // finding, election or silence; line
)

// LoggedStory is the first machine of a derived run.
var LoggedStory = sm.MustBuild(sm.KindSpec{
	Name: "story",
	Doc:  "What the logs of some servers say together. Its notes say what was skipped or assumed.",
	States: []sm.StateSpec{
		{Name: "DERIVED", Flags: sm.Initial | sm.Final, Doc: "The run is derived from server logs. It only has what their lines show."},
	},
})

// The states of LoggedServer.
const (
	ServerUnknown sm.State = iota
	ServerFollower
	ServerCandidate
	ServerLeader
	ServerStopped
)

// LoggedServer is a server that wrote a log, or that a log mentions.
var LoggedServer = sm.MustBuild(sm.KindSpec{
	Name: "server",
	Doc:  "A server that wrote a log, or that a log mentions, with raft's role as its state. Raft only logs the terms of candidates and leaders.",
	States: []sm.StateSpec{
		ServerUnknown: {
			Name: "unknown", Flags: sm.Initial | sm.Final, Next: []string{"follower", "candidate", "leader", "STOPPED"},
			Doc: "No line shows the role: the log has not begun, has ended, or has a gap. A server that is killed logs nothing.",
		},
		ServerFollower: {
			Name: "follower", Next: []string{"unknown", "candidate", "leader", "STOPPED"},
			Doc: "The server is a follower. It logs nothing when its leader or its term changes.",
		},
		ServerCandidate: {
			Name: "candidate", Next: []string{"unknown", "follower", "leader", "STOPPED"},
			Doc: "The server tries to become the leader of a term. With pre-votes, it may not be in that term yet.",
		},
		ServerLeader: {
			Name: "leader", Next: []string{"unknown", "follower", "candidate", "STOPPED"},
			Doc: "The server takes itself for the leader.",
		},
		ServerStopped: {
			Name: "STOPPED", Flags: sm.Final, Next: []string{"unknown", "follower", "candidate", "leader"},
			Doc: "A line says that raft has stopped on the server.",
		},
	},
})

// The states of LoggedLine.
const (
	LineRoutine sm.State = iota
	LineNotable
	LineProblem
	LineGap
)

// LoggedLine is a line of a server's log. Its subject is "file:number", and its label says what it means. Unless it is a gap, the
// event after its birth has its level and text.
var LoggedLine = sm.MustBuild(sm.KindSpec{
	Name: "line",
	Doc:  "A line of a server's log, or several that say the same. Everything else that happens in its instant is derived from it.",
	States: []sm.StateSpec{
		LineRoutine: {Name: "LOGGED", Flags: sm.Initial | sm.Final, Doc: "The line is a detail of what the lines around it show."},
		LineNotable: {Name: "NOTABLE", Flags: sm.Initial | sm.Final, Doc: "The line shows a change, such as a start, a new leader or a new member."},
		LineProblem: {Name: "PROBLEM", Flags: sm.Initial | sm.Final | sm.Failure, Doc: "The line shows that something went wrong, such as a lost quorum or a failed disk."},
		LineGap:     {Name: "GAP", Flags: sm.Initial | sm.Final, Doc: "After this line, the log does not show the server's role."},
	},
})

// The states of LoggedElection.
const (
	CampaignRunning sm.State = iota
	CampaignWon
	CampaignLost
	CampaignTimeout
	CampaignUnknown
)

// LoggedElection is one attempt to become leader.
var LoggedElection = sm.MustBuild(sm.KindSpec{
	Name: "election",
	Doc:  "One attempt of a server to become leader, with the lines that it logged about it.",
	States: []sm.StateSpec{
		CampaignRunning: {Name: "campaigning", Flags: sm.Initial, Next: []string{"WON", "LOST", "TIMEOUT", "UNKNOWN"}, Doc: "The server is a candidate."},
		CampaignWon:     {Name: "WON", Flags: sm.Final, Doc: "The server became the leader."},
		CampaignLost:    {Name: "LOST", Flags: sm.Final | sm.Failure, Doc: "The server became a follower again."},
		CampaignTimeout: {Name: "TIMEOUT", Flags: sm.Final | sm.Failure, Doc: "The server got no majority in time."},
		CampaignUnknown: {Name: "UNKNOWN", Flags: sm.Final, Doc: "The log does not show how the election ended."},
	},
})

// The states of LoggedSilence.
const (
	SilenceLasts sm.State = iota
	SilenceEnded
)

// LoggedSilence is a time in which a server fails to reach another one. Its subject is the other one.
var LoggedSilence = sm.MustBuild(sm.KindSpec{
	Name: "silence",
	Doc:  "A time in which a server logs again and again that it cannot reach another one.",
	States: []sm.StateSpec{
		SilenceLasts: {Name: "failing", Flags: sm.Initial, Next: []string{"ENDED"}, Doc: "The server's requests to the other one fail, or get no answer."},
		SilenceEnded: {Name: "ENDED", Flags: sm.Final, Doc: "The server logs no more failures. It may get answers again, or it may have stopped asking."},
	},
})

// The states of LoggedFinding.
const (
	FindingShown sm.State = iota
	FindingProblem
	FindingNotice
)

// LoggedFinding is something that the lines show. Its subject is its topic, and its label is its headline.
var LoggedFinding = sm.MustBuild(sm.KindSpec{
	Name: "finding",
	Doc:  "Something that the logs show, with the lines that show it. It says \"may\" if it is a guess.",
	States: []sm.StateSpec{
		FindingShown:   {Name: "showing", Flags: sm.Initial, Next: []string{"PROBLEM", "NOTICE"}, Doc: "More of its lines follow."},
		FindingProblem: {Name: "PROBLEM", Flags: sm.Final | sm.Failure, Doc: "Something was wrong."},
		FindingNotice:  {Name: "NOTICE", Flags: sm.Final, Doc: "Something happened that can be part of normal operation."},
	},
})

// DerivedSpecs returns the descriptions of the kinds of a run that is derived from server logs.
func DerivedSpecs() (specs []sm.KindSpec) {
	for _, k := range derived {
		specs = append(specs, k.Spec())
	}
	return specs
}
