package serverlog

import "time"

// Story is what the logs of some servers say together. All its strings are safe to print.
//
// Its times are in UTC and aligned: each server's Clock.Offset is already subtracted.
type Story struct {
	// Chronology is nil if the lines have no times, or are of several clusters.
	Chronology *Chronology `json:"chronology,omitempty"`
	// Leadership is that of the Chronology, or nil.
	Leadership Leadership `json:"-"`

	Findings []Finding `json:"findings"` // most important first
	Servers  []Server  `json:"servers"`  // by name; also those that are only mentioned by others
	Files    []File    `json:"files"`    // in the order of the inputs
	Notes    []string  `json:"notes"`    // sentences about what was skipped or assumed
	Events   []*Event  `json:"events"`   // by time; those of one server in the order of its lines

	// Zone is the time zone in which the first log was written. Sentences give times in it.
	Zone *time.Location `json:"-"`
	// NoYear is set if no line has a year. The times are then in the year 2000.
	NoYear bool `json:"no_year,omitempty"`
	// NoDate is set if no line has a day either. Do not show the dates then.
	NoDate bool `json:"-"`

	// StoreProblems are those of the data directories. The caller of Read fills them in.
	StoreProblems []StoreProblem `json:"-"`

	first, last time.Time // of the events
}

// Server returns the server with this name, or nil.
func (s *Story) Server(name string) *Server {
	for i := range s.Servers {
		if s.Servers[i].Name == name {
			return &s.Servers[i]
		}
	}
	return nil
}

// Server is a server that wrote a log, or that a log mentions.
type Server struct {
	Name    string `json:"name"`              // unique, and valid as the name of a node
	ID      string `json:"id,omitempty"`      // raft's ServerID; empty if no line tells it
	Address string `json:"address,omitempty"` // the newest one; empty if no line tells it
	Cluster int    `json:"cluster"`           // 0, unless the logs are of several clusters

	// The rest is zero for a server without a log.
	Files []string  `json:"files,omitempty"` // paths, oldest first
	First time.Time `json:"first,omitzero"`  // of raft's lines
	Last  time.Time `json:"last,omitzero"`
	Clock Clock     `json:"clock,omitzero"`
	Gaps  []Gap     `json:"gaps,omitempty"` // by time

	clone *clonedID // nil unless it has taken the ID of another server

	Shows      Coverage   `json:"shows,omitzero"`
	Leadership Leadership `json:"-"` // of its cluster, or of its file if that has no times

	OwnAddress string    `json:"own_address,omitempty"` // the last one that it gives itself, if callers can use it
	LostData   time.Time `json:"lost_data,omitzero"`    // when a line shows that it has come back empty
	Death      *Death    `json:"-"`                     // nil if it has not died, or has been at work since

	levels   []levelSpan // see ShowsAt
	lastInfo time.Time   // see MayHideStart
	untimed  bool        // its lines have no times, so theirs are made up
}

// HasLog reports whether the server wrote any of the lines.
func (s *Server) HasLog() bool { return len(s.Files) > 0 }

// Clock says how a server's clock relates to that of another server.
type Clock struct {
	// Reference is the server that it was compared with. That server has its own name here.
	// It is empty if the lines do not decide the offset.
	Reference string `json:"reference,omitempty"`
	// Offset is how far the clock is ahead. If it is undecided, it is a shift that puts
	// no effect before its cause, and 0 if that is one.
	Offset time.Duration `json:"offset_ns"`
	// Error is how far Offset may be off, in either direction.
	Error time.Duration `json:"error_ns"`
}

// Decided reports whether the lines tell the offset.
func (c Clock) Decided() bool { return c.Reference != "" }

// Gap is a time between two lines of a server in which its role is unknown.
// Silence alone is no gap, because a healthy server logs nothing.
type Gap struct {
	From time.Time `json:"from"`
	To   time.Time `json:"to"`
	Why  GapCause  `json:"why"`
}

// GapCause says why there is a gap.
type GapCause string

// The causes of gaps.
const (
	GapRestart GapCause = "restart" // the server stopped at some time in the gap, and started at its end
	GapMissing GapCause = "missing" // the line at its end cannot follow the line at its start
	GapThinned GapCause = "thinned" // the log is long, and its lines here are only counted
)

// File is an input, and how much of it was raft's.
type File struct {
	Path      string `json:"path"`
	Lines     int    `json:"lines"`
	RaftLines int    `json:"raft_lines"`
	Failures  int    `json:"failure_lines,omitempty"`   // other lines that tell of a crash, a failed start or an error about raft
	Lifecycle int    `json:"lifecycle_lines,omitempty"` // other lines that tell of a start, a stop, a seal or an address

	Unread []UnreadLines `json:"unread,omitempty"` // one for each cause

	firstError *Line // among the lines that are skipped
}

// Used reports whether any line of the file is part of the story.
func (f *File) Used() bool { return f.RaftLines+f.Failures+f.Lifecycle > 0 }

// count adds to the number of lines of a record's sort.
func (f *File) count(rec *lineRecord, lines int) {
	switch {
	case isAlarm(rec.Kind):
		f.Failures += lines
	case isLifecycle(rec.Kind):
		f.Lifecycle += lines
	default:
		f.RaftLines += lines
	}
}

// Finding is something that the lines show.
type Finding struct {
	Topic    Topic     `json:"topic"`
	Severity Severity  `json:"severity"`
	Headline string    `json:"headline"`         // one sentence; it says "may" if it is a guess
	Detail   string    `json:"detail,omitempty"` // more sentences
	At       time.Time `json:"at,omitzero"`      // the moment to look at
	Servers  []string  `json:"servers,omitempty"`
	Events   []Event   `json:"events,omitempty"` // a few lines that show it, by time

	// Settled is set if later lines show that the trouble has ended, and it did not overlap an outage. It is a Notice then.
	Settled bool `json:"settled,omitempty"`

	wasProblem bool             // until it was settled
	episode    *incidentEpisode // nil unless it can be the headline

	// Covers says how many warnings and errors of each server it counts or shows. Exactly one finding covers each.
	Covers map[string]int `json:"-"`
}

// Severity says how much a finding matters.
type Severity string

// The severities.
const (
	Problem Severity = "problem" // something was wrong
	Notice  Severity = "notice"  // something happened that can be part of normal operation
)
