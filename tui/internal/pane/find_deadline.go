package pane

import "time"

// Deadline is the end of a slice, on the caller's clock. The zero value has already passed.
type Deadline struct {
	now func() time.Time
	at  time.Time
}

// Within returns the deadline of a slice that begins now.
func Within(budget time.Duration, now func() time.Time) Deadline {
	return Deadline{now: now, at: now().Add(budget)}
}

func (d Deadline) passed() bool { return d.now == nil || !d.now().Before(d.at) }

// SearchState is the result of a slice.
type SearchState uint8

const (
	// SearchMore: the time is up. Call again to continue.
	SearchMore SearchState = iota
	// SearchFound: there is a match.
	SearchFound
	// SearchNone: there is no match.
	SearchNone
)

// clockEvery is the number of events between two looks at the clock, which cost about as
// much as a simple condition.
const clockEvery = 8
