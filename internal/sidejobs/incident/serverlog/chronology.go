package serverlog

import (
	"time"
)

// Chronology says what the lines show of each server, and who led. It has the form of the table of periods:
//
//	when (UTC)       for  s1     s2           s3
//	13:57:23.441  ◆ s1 wins term 2                                              s1.log:28
//	              15.6 s  leads  ?            ?
//	13:57:39.018  ◆ until 13:57:41.520, 9 requests from s1 to s2 fail: EOF      s1.log:38
//	               2.5 s  leads  unreachable  ?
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

	lastVacancy *Outage            // in which the logs end, if it is no outage
	lastStates  map[State][]string // the servers, by what their own last lines say
	removed     []string

	overrides    storedOverrides
	withoutLogs  []string
	newIDs       []string  // the servers that have had several IDs
	laterEntry   time.Time // the newest one in the data directories, if that is well after the last line
	storedVoters int       // 0 without data directories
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

	// AssumesDown is set if NoLeader only holds if the servers that refuse connections are down. A firewall can refuse them too.
	AssumesDown bool `json:"assumes_down,omitempty"`
}

// Duration returns the length of the period.
func (p *Period) Duration() time.Duration { return p.To.Sub(p.From) }

// State is what the lines show of a server. It ends at the last line that confirms it.
type State string

// The states.
const (
	StateUnknown     State = "unknown"     // it has no log, and no other line tells
	StateLeads       State = "leads"       // it has that role, by its own lines before and after
	StateUp          State = "up"          // it campaigns
	StateStarting    State = "starting"    // its process runs, and raft does not yet
	StateStopped     State = "stopped"     // in order
	StateSealed      State = "sealed"      // its process runs without raft
	StateDown        State = "down"        // a line says that it died, or failed to start
	StateUnreachable State = "unreachable" // the leader fails to reach it, or a candidate if there is none
	StateCutOff      State = "cut off"     // the leader fails to reach it, and it campaigns
	StateRemoved     State = "removed"     // from the configuration, as far as a leader has proposed it
	StateSilent      State = "silent"      // it logs nothing about raft, and no other line tells
)

// Outage is a time in which no line shows a leader. A short election after a start, a transfer or an orderly stop is none.
type Outage struct {
	From    time.Time `json:"from"`
	To      time.Time `json:"to"`
	Ongoing bool      `json:"ongoing,omitempty"` // the lines end in it

	// EarliestFrom is when it can have begun, if that is before From. It is zero if no line sets such a limit.
	EarliestFrom time.Time `json:"earliest_from,omitzero"`

	cause         Change        // at which it begins
	mayBeLonger   bool          // it can have begun before that line
	unknownBefore time.Duration // for how long before that line the leader is unknown

	// If a log or a level is missing, To is where the lines cease to rule out a leader, and these say what follows.
	unshown       time.Duration // from its beginning to the next line that shows a leader
	endsLogs      bool          // there is no such line
	mayHideLeader bool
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

	// Until is the time of the last of the Failures. An Undated death lies between At and Until, or after At if Until is zero.
	Until    time.Time       `json:"until,omitzero"`
	Undated  bool            `json:"undated,omitempty"`
	Failures *FailedRequests `json:"failures,omitempty"`

	weight  int    // see weightOf
	plural  string // see pluralAt
	details changeDetails
}

// FailedRequests is a run of failed requests to a server, with no logged answer between them.
type FailedRequests struct {
	Callers   []string `json:"callers"`
	Requests  int      `json:"requests"`        // 0 if a leader has only warned of a silence
	Error     string   `json:"error,omitempty"` // the most frequent one
	Campaigns int      `json:"campaigns"`       // of the server, between the first failure and the last one
	Answered  bool     `json:"answered"`        // a logged answer ends it

	counted interval      // see failureRun
	silence time.Duration // see failureRun
	differ  bool          // there are other errors too
	open    bool          // no later line shows contact
	matters bool          // it is neither brief nor part of an orderly restart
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
	ChangeUnreachable ChangeKind = "unreachable" // a run of Failures begins
	ChangeReachable   ChangeKind = "reachable"   // it answers
	ChangeSilence     ChangeKind = "silent"      // no later line confirms a state
	ChangeWipe        ChangeKind = "wiped"
	ChangeMove        ChangeKind = "moved"
	ChangeDisk        ChangeKind = "disk"
	ChangeRecovery    ChangeKind = "recovered"
	ChangeRestore     ChangeKind = "restored" // from a backup
	ChangeSnapshot    ChangeKind = "snapshot"
	ChangeMember      ChangeKind = "member"
	ChangeOther       ChangeKind = "other" // any line that changes a state, such as the first one of a server
)
