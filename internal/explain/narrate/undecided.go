package narrate

import "raftscope/internal/base/human"

// UndecidedEvents says for how many events of a long run a filter has no answer. It has no period.
func UndecidedEvents(n int) string {
	return "Not decided for " + human.Count(n, "event") + " about old entries"
}
