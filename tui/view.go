package tui

// view is the number of a view, which is also its key.
type view int

const (
	viewTree view = 1 + iota
	viewLogs
	viewMessages
	viewTime
	viewEvents
	viewSource
	viewsEnd
)

// hasCluster reports whether the cluster is above the view. The others show the nodes
// themselves, or need the room.
func (v view) hasCluster() bool { return v != viewLogs && v != viewTime }

// hasExplanation reports whether the explanation is next to the view.
func (v view) hasExplanation() bool { return v == viewTree || v == viewEvents }
