package serverlog

import (
	"slices"
	"time"
)

// Chronology says who was up, who led, and when nobody did. It has the form of the table of periods:
//
//	when (UTC)       for  s1     s2           s3
//	13:57:23.441  ◆ s1 becomes the leader in term 2               s1.log:28
//	              15.6 s  leads  up           up
//	13:57:39.018  ◆ s1 fails to reach s2: connection refused      s1.log:38
//	               2.5 s  leads  unreachable  up
//
// Each row begins at an event, and each event is a line. A failure can begin a timeout before its first line.
type Chronology struct {
	Servers []string `json:"servers"` // those with a column
	Rows    []Period `json:"rows"`    // by time. In a long log, only the worst and the newest ones remain
	Events  []Change `json:"events"`  // by time
	Omitted int      `json:"omitted_events,omitempty"`

	Outages int     `json:"outages"`
	Worst   *Outage `json:"worst_outage,omitempty"` // the one that lasts until the end, or else the longest

	// LongestElection is the longest time without a leader that is no outage.
	LongestElection time.Duration `json:"longest_election_ns"`
	LastLeader      string        `json:"last_leader,omitempty"`
	Shutdown        time.Time     `json:"shutdown,omitzero"` // when it begins, if the logs end with an orderly stop of all servers

	openLoss, lastVacancy *Outage // see outageTally

	overruled    overruled
	withoutLogs  []string
	newIDs       []string  // the servers that have had several IDs
	laterEntry   time.Time // the newest one in the data directories, if that is well after the last line
	storedVoters int       // 0 without data directories
}

func (ch *Chronology) stateIn(p *Period, server string) State {
	return p.States[slices.Index(ch.Servers, server)]
}

// Period is a time in which no server changes its state.
type Period struct {
	From   time.Time `json:"from"`
	To     time.Time `json:"to"`
	Leader string    `json:"leader"` // empty if nobody is known to lead
	States []State   `json:"states"` // of the Chronology's Servers

	// NoLeader is set if the lines rule out a leader. Without it and without a Leader, they cannot tell.
	NoLeader bool `json:"no_leader,omitempty"`
	Outage   bool `json:"outage,omitempty"`
}

// Duration returns the length of the period.
func (p *Period) Duration() time.Duration { return p.To.Sub(p.From) }

// State is what the lines show of a server.
type State string

// The states.
const (
	StateUnknown     State = "unknown"     // no line has mentioned it yet
	StateLeads       State = "leads"       // lines before and after show it
	StateUp          State = "up"          // it logs before and after, or the leader logs no failure to reach it
	StateStarting    State = "starting"    // its process runs, and raft does not yet
	StateStopped     State = "stopped"     // in order
	StateSealed      State = "sealed"      // its process runs without raft
	StateDown        State = "down"        // a line says that it died, or failed to start
	StateUnreachable State = "unreachable" // the leader fails to reach it, or a candidate if there is none
	StateCutOff      State = "cut off"     // the same, but it runs, and campaigns
	StateRemoved     State = "removed"     // from the configuration, as far as a leader has proposed it
	StateSilent      State = "silent"      // it logs nothing about raft, and no other line tells
)

// phrase follows "is". A silent server may well log about other things, or at a level that is off.
func (s State) phrase() string {
	if s == StateSilent || s == StateUnknown {
		return "in an unknown state"
	}
	return string(s)
}

// works reports whether a server takes part in the cluster, as far as the lines tell.
func (s State) works() bool { return s == StateLeads || s == StateUp }

// isAway reports whether a line shows that a server does not.
func (s State) isAway() bool {
	return s == StateStopped || s == StateSealed || s == StateDown || s == StateUnreachable || s == StateCutOff
}

// Outage is a time in which the lines show no leader. A short election after a start, a transfer or an orderly stop is none.
type Outage struct {
	From    time.Time `json:"from"`
	To      time.Time `json:"to"`
	Ongoing bool      `json:"ongoing,omitempty"` // the lines end in it

	cause Change // at which it begins
}

// Duration returns how long the lines show no leader.
func (o *Outage) Duration() time.Duration { return o.To.Sub(o.From) }

// Change is a line at which something happens to a server.
type Change struct {
	At     time.Time  `json:"at"`
	Server string     `json:"server"` // that it happens to
	Kind   ChangeKind `json:"kind"`
	Text   string     `json:"text"`
	Line   Line       `json:"line"`

	weight  int    // see weightOf
	plural  string // see pluralAt
	variant variant
}

// ChangeKind says what happens.
type ChangeKind string

// The kinds of changes.
const (
	ChangeStart       ChangeKind = "start"
	ChangeStop        ChangeKind = "stop"
	ChangeSeal        ChangeKind = "seal"
	ChangeUnseal      ChangeKind = "unseal"
	ChangeDeath       ChangeKind = "died"
	ChangeLeader      ChangeKind = "leader"
	ChangeStepDown    ChangeKind = "stepdown"
	ChangeTimeout     ChangeKind = "timeout"
	ChangeStall       ChangeKind = "stalled"
	ChangeUnreachable ChangeKind = "unreachable"
	ChangeReachable   ChangeKind = "reachable" // it answers, or the failures end
	ChangeSilence     ChangeKind = "silent"
	ChangeWipe        ChangeKind = "wiped"
	ChangeMove        ChangeKind = "moved"
	ChangeDisk        ChangeKind = "disk"
	ChangeRecovery    ChangeKind = "recovered"
	ChangeRestore     ChangeKind = "restored" // from a backup
	ChangeSnapshot    ChangeKind = "snapshot"
	ChangeMember      ChangeKind = "member"
	ChangeOther       ChangeKind = "other" // any line that changes a state, such as the first one of a server
)
