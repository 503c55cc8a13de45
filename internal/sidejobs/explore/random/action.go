package random

import (
	"math/rand/v2"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay/grammar"
)

// Family is a group of actions that users choose by name.
type Family struct {
	Name    string
	Doc     string // for the help
	actions []faultAction
	chores  []func(*trialRunner) // an operator's everyday requests. Any trial may make them, whatever its actions
	finale  func(*trialRunner)   // ends each trial that has found no damage, whatever its actions; may be nil
}

// faultAction is one kind of trouble. It is general: it must not replay a known bug.
type faultAction struct {
	weight int // how many trials use it, compared to other actions; 2 is usual

	stages trapOccasion // what it brings about; it calls trialRunner.trap right before
	traps  trapOccasion // what its rule is worth setting for

	// do injects the fault, if the cluster's state allows it. It need not undo it: see repairs. It draws
	// only from trialRunner.rnd, so that a trial can repeat it with the same choices. It is nil if the
	// action only has a start.
	do func(*trialRunner)

	// shape changes the cluster's options so that the action has an effect. It may be nil. The
	// user's options win, so do and start must work with any cluster.
	shape func(*rand.Rand, *grammar.Cluster)

	// start prepares the nodes, and starts them. Its cluster has start=off. A trial uses at most one
	// start. It may be nil.
	start func(*trialRunner)
}

// Families returns all families in the order of the help.
func Families() []Family {
	return []Family{
		netFamily,
		crashFamily,
		diskFamily,
		membershipFamily,
		snapshotsFamily,
		transfersFamily,
		unreadableFamily,
		tornFamily,
		oneVoterFamily,
		restoresFamily,
		clocksFamily,
		forgedFamily,
	}
}

// actionsOf returns the actions of some families.
func actionsOf(families []Family) (all []*faultAction) {
	for _, f := range families {
		for i := range f.actions {
			all = append(all, &f.actions[i])
		}
	}
	return all
}

// choresOf returns the chores of some families.
func choresOf(families []Family) []func(*trialRunner) {
	all := []func(*trialRunner){(*trialRunner).readAndIdle}
	for _, f := range families {
		all = append(all, f.chores...)
	}
	return all
}

// finalesOf returns the finales of some families.
func finalesOf(families []Family) (all []func(*trialRunner)) {
	for _, f := range families {
		if f.finale != nil {
			all = append(all, f.finale)
		}
	}
	return all
}

// AllFamilies stands for all families.
const AllFamilies = "all"

// ParseFamilies reads names that are separated by commas.
func ParseFamilies(text string) ([]string, error) {
	names := strings.Split(text, ",")
	_, err := familiesNamed(names)
	return names, err
}

// familiesNamed returns the families with these names. No names mean AllFamilies.
func familiesNamed(names []string) ([]Family, error) {
	var expected []string
	for _, f := range Families() {
		expected = append(expected, f.Name)
	}
	expected = append(expected, AllFamilies)
	for _, name := range names {
		if !slices.Contains(expected, name) {
			return nil, human.Unknown("family of faults", name, expected)
		}
	}
	if len(names) == 0 || slices.Contains(names, AllFamilies) {
		return Families(), nil
	}
	return slices.DeleteFunc(Families(), func(f Family) bool { return !slices.Contains(names, f.Name) }), nil
}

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
