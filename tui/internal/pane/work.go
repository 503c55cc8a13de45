package pane

import "time"

// Worker is a pane that does long work in small steps, such as a search through all events. While it
// is busy and on the screen, the cockpit gives it some time in each frame.
type Worker interface {
	// Busy reports whether there is work to do.
	Busy(s *Scene) bool
	// Work continues the work for about as long as the budget. The cockpit carries out the action, as
	// for Do.
	Work(s *Scene, budget time.Duration) Action
}
