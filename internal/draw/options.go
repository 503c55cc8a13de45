package draw

import "raftscope/internal/explain/narrate"

// The names of the pictures. They are those of the cockpit's views.
const (
	TreeView     = "tree"
	MessagesView = "messages"
	LogsView     = "logs"
)

// Views returns the names of all pictures.
func Views() []string { return []string{TreeView, MessagesView, LogsView} }

// Options say how to draw a picture. The zero value is fine.
type Options struct {
	File   string   // the recording, for the line below the title
	Title  string   // replaces the finding
	Nodes  []string // the nodes of Messages and Logs, in this order; nil means all
	Unfold bool     // Tree draws each of many similar steps
	Depth  int      // the levels of Tree below the root; 0 means all
}

// title returns what is above the picture: the finding, unless the user wants another title.
func (o *Options) title(finding narrate.Headline) narrate.Headline {
	if o.Title != "" {
		return narrate.Headline{Text: o.Title}
	}
	return finding
}
