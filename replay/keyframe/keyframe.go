// Package keyframe has what a timeline needs to begin in the middle of a run. Package window explains how long runs use that.
package keyframe

import (
	"raftscope/replay/faultlist"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Point is a moment between two instants of a run.
type Point struct {
	Events   int     `json:"events"`
	Seq      uint64  `json:"seq"` // of the last event; above Events if some are lost
	At       sm.Time `json:"at"`
	Instants int     `json:"instants"`
	Machine  sm.ID   `json:"machine"` // the newest one
}

// Keyframe is a selection of the events before a Point, and the facts that the others have left behind.
type Keyframe struct {
	Point
	Carried  []Carried `json:"-"` // by position
	Excerpts []Excerpt `json:"-"`

	Tallies []Tally  `json:"tallies"`
	Lives   []Life   `json:"lives"`
	Refused []int    `json:"refused,omitempty"` // positions of commands
	Awaited []sm.ID  `json:"awaited,omitempty"` // failed calls that will be retried
	Unborn  []IDs    `json:"unborn,omitempty"`  // machines whose birth is lost
	LeftOut int      `json:"left_out,omitempty"`
	Reasons []string `json:"reasons,omitempty"` // see replay.Damage

	Faults []faultlist.Tally `json:"faults,omitempty"`
}

// Carried is an original event, with its position in the whole run.
type Carried struct {
	sm.Event
	Position   int
	Nth, NthOn int // of a birth: the machine's ordinal in its kind, and among those on its node
}

// IDs are the machines from First to Last.
type IDs struct {
	First sm.ID `json:"first"`
	Last  sm.ID `json:"last"`
}

// Has reports whether a machine is one of them.
func (r IDs) Has(id sm.ID) bool { return r.First <= id && id <= r.Last }

// Tally counts all machines of a kind on a node, by state.
type Tally struct {
	Kind   string `json:"kind"`
	Node   string `json:"node"`
	States []int  `json:"states"`
}

// Life has the facts about the newest life of a node that a selection of its events would get wrong.
type Life struct {
	Node string  `json:"node"`
	Log  []Terms `json:"log"`

	Indexes   map[string][]Step[uint64]           `json:"indexes"`
	Positions map[string][]Step[catalog.Position] `json:"positions"`
	Members   map[string][]Step[string]           `json:"members"`

	Saved     catalog.Position `json:"saved"`
	FoundTerm uint64           `json:"found_term"`
	Accepted  bool             `json:"accepted"`
	CatchUp   *Step[CatchUp]   `json:"catch_up,omitempty"`
	App       *App             `json:"app,omitempty"`
}

// Terms is a part of a log whose entries have the same term.
type Terms struct {
	First uint64 `json:"first"`
	Last  uint64 `json:"last"`
	Term  uint64 `json:"term"`
}

// Step is a value that holds from an event on.
type Step[T any] struct {
	Event int `json:"event"`
	Value T   `json:"value"`
}

// CatchUp is a replay.CatchUp.
type CatchUp struct {
	First  sm.ID  `json:"first"`
	Last   sm.ID  `json:"last"`
	Start  sm.ID  `json:"start"`
	From   uint64 `json:"from"`
	Has    uint64 `json:"has"`
	Commit uint64 `json:"commit"`
}

// App is a replay.AppState.
type App struct {
	Fields  map[string]string `json:"fields"`
	Partial bool              `json:"partial"`
	Clipped bool              `json:"clipped"`
}

// Finding is a violation or a divergence, with the position of the event at which the rules found it.
type Finding struct {
	Event      int                   `json:"event"`
	Violation  *rules.Violation      `json:"violation,omitempty"`
	Overridden bool                  `json:"overridden,omitempty"` // the JSON of a Violation lacks these three
	App        bool                  `json:"app,omitempty"`
	Reason     rules.Reason          `json:"reason,omitzero"`
	Divergence *rules.DataDivergence `json:"divergence,omitempty"`
}
