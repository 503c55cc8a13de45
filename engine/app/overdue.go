package app

// setAlarm starts the alarm for a call of the user's code. Only a cluster's process has one.
var setAlarm func() (stop func())

// OnOverdue makes each Guard call set before the user's code, and stop after it. Call it before any Guard.
func OnOverdue(set func() (stop func())) { setAlarm = set }
