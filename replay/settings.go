package replay

import (
	"slices"
	"sort"
	"sync"

	"raftscope/internal/base/quantity"
	"raftscope/replay/grammar"
)

var defaultOptions = sync.OnceValue(func() *grammar.Cluster { return new(grammar.DefaultCluster()) })

// Options returns the options that a run began with. Do not change them. Real servers and traces record none: then ok is
// false, and the options are the defaults.
func (t *Timeline) Options() (options *grammar.Cluster, ok bool) {
	if c := t.cluster.Load(); c != nil {
		return &c.Cluster, true
	}
	return defaultOptions(), false
}

// reloadedSettings has the settings after the command reload at an event. The cluster only records one that it accepts.
type reloadedSettings struct {
	event    uint32
	settings *grammar.Settings
}

// Settings is Timeline.Options for one node, with what the command reload has changed so far.
func (v View) Settings(node string) (options *grammar.Cluster, ok bool) {
	options, ok = v.t.Options()
	all := items(&v.t.reloads)
	if n := sort.Search(len(all), func(i int) bool { return all[i].event >= v.n }); n > 0 {
		options = all[n-1].settings.Of(node)
	}
	return options, ok
}

func (t *Timeline) noteReload(c grammar.Reload, at uint32) {
	options, _ := t.Options()
	before := options.Settings()
	if all := items(&t.reloads); len(all) > 0 {
		before = all[len(all)-1].settings
	}
	push(&t.reloads, reloadedSettings{at, before.After(c)})
}

// rateLimit is a bandwidth command, and its position.
type rateLimit struct {
	grammar.Bandwidth
	event uint32
}

// Bandwidth returns the rate of one direction of a link. Zero means that it has no limit.
func (v View) Bandwidth(from, to string) quantity.Rate {
	for _, l := range slices.Backward(items(&v.t.limits)) {
		if l.event < v.n && l.Links().Covers(from, to) {
			return l.Rate
		}
	}
	options, _ := v.t.Options()
	return options.Bandwidth
}

// HasRates reports whether bytes can take time anywhere in the run so far.
func (t *Timeline) HasRates() bool {
	options, _ := t.Options()
	return options.Bandwidth > 0 || options.DiskRate > 0 || len(items(&t.limits)) > 0
}
