package scenario

import (
	"slices"

	"raftscope/internal/app"
	"raftscope/replay"
	"raftscope/sm"
)

// Ignored has the paths of App.Ignore that have left out a field.
type Ignored []string

// Add takes them from the events of a view, from a position on.
func (paths *Ignored) Add(v replay.View, from int) {
	for i := from; i < v.Events() && v.Timeline().App() != ""; i++ {
		e := v.Timeline().Event(i)
		if e.Type == sm.Attributed && e.Key == app.IgnoredKey && !slices.Contains(*paths, e.Text) {
			*paths = append(*paths, e.Text)
		}
	}
}
