package find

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
