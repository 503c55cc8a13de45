package tui

// viewNumber is the number of a view, which is also its key.
type viewNumber int

const (
	viewTree viewNumber = 1 + iota
	viewLogs
	viewMessages
	viewTime
	viewEvents
	viewSource
	viewsEnd
)

// hasCluster reports whether the cluster is above the view. The others show the nodes
// themselves, or need the room.
func (v viewNumber) hasCluster() bool { return v != viewLogs && v != viewTime }

// hasExplanation reports whether the explanation is next to the view.
func (v viewNumber) hasExplanation() bool { return v == viewTree || v == viewEvents }
