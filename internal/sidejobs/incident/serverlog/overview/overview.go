// Package overview has the first screen of an incident as values: the headline, the causes and the chronology.
//
// Package serverlog fills it in, a derived run stores it, and the text report and the cockpit lay it out for their sizes.
package overview

import (
	"strings"
	"time"

	"raftscope/internal/base/human"
)

// Page is the first screen.
type Page struct {
	Headline string // one sentence
	More     string // the sentences that follow it
	Causes   []string

	Frame
	Rows    []Row    // by time; at least one
	Changes []Change // by time

	printed []Line // replaces the three fields above in a recording of 0.6.0
}

// Frame is what all rows of a chronology share.
type Frame struct {
	Servers []string `json:"servers"`
	Zone    string   `json:"zone"`              // the name of the zone that all times are in
	Days    bool     `json:"days,omitempty"`    // the times need their day
	Omitted int      `json:"omitted,omitempty"` // changes that a long log has lost
}

// Row is a time in which no server changes its state.
type Row struct {
	From       time.Time  `json:"from"`
	To         time.Time  `json:"to"`
	States     []string   `json:"states"` // of the Servers; empty if unknown
	Leadership Leadership `json:"leadership"`
}

func (r *Row) duration() time.Duration { return r.To.Sub(r.From) }

// Leadership says whether a server leads.
type Leadership string

// The values of Leadership.
const (
	Led           Leadership = "led"
	NoLeader      Leadership = "none"
	UnknownLeader Leadership = "unknown"
)

// Change is a line at which something happens to a server.
type Change struct {
	At     time.Time `json:"at"`
	Server string    `json:"server"`
	Text   string    `json:"text"`
	Plural string    `json:"plural,omitempty"` // follows the names of several servers with this change; empty if it stands alone
	File   string    `json:"file"`
	Line   int       `json:"line"`
	Weight Weight    `json:"weight"`
}

// Weight says how much a change matters. If a table has no room for all, the lightest go first. Recordings store these numbers.
type Weight int

// The weights.
const (
	Routine Weight = iota
	Lifecycle
	Trouble
	Outage
	Fault
)

// Text returns the page for a report. Unless all is set, the table only keeps what matters most.
func (p *Page) Text(width int, all bool) string {
	text := human.Hang("", strings.TrimSpace(p.Headline+" "+p.More), width)
	for _, cause := range p.Causes {
		text += human.Hang("! ", cause, width)
	}
	return text + "\n" + p.TableText(width, all)
}
