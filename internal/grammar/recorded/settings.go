package recorded

import (
	"sort"

	"raftscope/internal/grammar"
)

// reloaded has the settings after the command reload at an event. The cluster only records one that it accepts.
type reloaded struct {
	event    int
	settings *grammar.Settings
}

// Settings is Cluster for one node after a number of events, with what the command reload has changed by then.
func Settings(t Timeline, events int, node string) (options *grammar.Cluster, ok bool) {
	options, ok = Cluster(t)
	all := listed(&stateOf(t).reloads)
	if n := sort.Search(len(all), func(i int) bool { return all[i].event >= events }); n > 0 {
		options = all[n-1].settings.Of(node)
	}
	return options, ok
}

// AddReload changes what Settings returns after an event. Only package replay calls it, in the order of the events.
func AddReload(t Timeline, event int, c grammar.Reload) {
	options, _ := Cluster(t)
	all, before := listed(&stateOf(t).reloads), options.Settings()
	if len(all) > 0 {
		before = all[len(all)-1].settings
	}
	stateOf(t).reloads.Store(new(append(all, reloaded{event, before.After(c)})))
}
