package app

import "time"

// overdue is the alarm for calls of the user's code. Only a cluster's process has one.
var overdue struct {
	after time.Duration
	alarm func()
}

// OnOverdue makes each Guard that has not returned after d call alarm, on a new goroutine. Call it before any Guard.
func OnOverdue(d time.Duration, alarm func()) { overdue.after, overdue.alarm = d, alarm }
