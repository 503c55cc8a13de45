package random

import "slices"

// trapOccasion is a set of situations in which raft does rare work. A rule for a fault seldom hits such
// work by luck. So some actions bring an occasion about, and let others set a trap right before it.
type trapOccasion uint8

const (
	onConflict trapOccasion = 1 << iota // a node replaces entries of an old leader
	onElection                          // a node votes or campaigns
	onTakeover                          // a new leader stores its first entry
	onChange                            // a leader stores a new configuration
	onInstall                           // a node needs a snapshot
	onAbsence                           // a node is away, and will only learn from a snapshot what happens now
	onStrand                            // a leader is cut off, and will lose what it stores now
)

// trap usually runs one of the trial's traps for an occasion, against the node that will do the work.
func (t *trialRunner) trap(o trapOccasion, node string) {
	traps := slices.DeleteFunc(slices.Clone(t.actions), func(a *faultAction) bool { return a.traps&o == 0 })
	if len(traps) == 0 || node == "" || t.oneIn(5) {
		return
	}
	a := pick(t.rnd, traps...)
	t.target, t.aimed = node, true
	a.do(t)
	t.aimed = false
}
