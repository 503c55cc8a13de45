package scenario

import (
	"slices"

	"raftscope/engine/app"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

// IgnoredPaths has the paths of App.Ignore that have left out a field.
type IgnoredPaths []string

// Add takes them from the events of a view, from a position on.
func (paths *IgnoredPaths) Add(v replay.View, from int) {
	if v.Timeline().App() == "" {
		return
	}
	for _, e := range window.Loaded(v, from) {
		if e.Type == sm.Attributed && e.Key == app.IgnoredKey && !slices.Contains(*paths, e.Text) {
			*paths = append(*paths, e.Text)
		}
	}
}
