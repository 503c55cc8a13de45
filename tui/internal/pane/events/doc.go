// Package events lists all events of a run, as view 5 of the cockpit.
//
// A run can have millions of events, so the view only keeps the visible ones. With a filter, it
// looks for them in short slices, first around its cursor. See pane.MatchIndex.
package events
