package recorded

import (
	"slices"

	"raftscope/internal/base/quantity"
	"raftscope/internal/grammar"
)

// limit is a bandwidth command, and its position.
type limit struct {
	grammar.Bandwidth
	event int
}

// Bandwidth returns the rate of one direction of a link after some events. Zero means that it has no limit.
func Bandwidth(t Timeline, events int, from, to string) quantity.Rate {
	for _, l := range slices.Backward(listed(&stateOf(t).limits)) {
		if l.event < events && l.Links().Covers(from, to) {
			return l.Rate
		}
	}
	options, _ := Cluster(t)
	return options.Bandwidth
}

// HasRates reports whether bytes can take time anywhere in a run so far.
func HasRates(t Timeline) bool {
	options, _ := Cluster(t)
	return options.Bandwidth > 0 || options.DiskRate > 0 || len(listed(&stateOf(t).limits)) > 0
}

// AddBandwidth changes what Bandwidth returns after an event. Only package replay calls it, in the order of the events.
func AddBandwidth(t Timeline, event int, c grammar.Bandwidth) {
	stateOf(t).limits.Store(new(append(listed(&stateOf(t).limits), limit{c, event})))
}

// repairs reports whether a command of a verb for faults ends one.
func repairs(t Timeline, c grammar.Command) bool {
	switch c := c.(type) {
	case grammar.Disk:
		return c.State == grammar.DiskHeal
	case grammar.Bandwidth:
		options, _ := Cluster(t)
		return c.Rate == 0 || c.Rate == options.Bandwidth
	}
	return false
}
