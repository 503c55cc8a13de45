package draw

import (
	"path/filepath"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/logdiff"
	"raftscope/internal/explain/narrate"
	"raftscope/sm"
)

// The measures that all pictures share.
const (
	margin    = 28.0
	pageWidth = 1200.0
)

// The styles that all pictures share.
var (
	titleStyle = Style{Size: 22, Bold: true}
	whyStyle   = Style{Size: 14}
	noteStyle  = Style{Size: 13, Role: Soft} // of the lines below the title
	boldStyle  = Style{Size: 12, Bold: true}
	softStyle  = Style{Size: 12, Role: Soft}
	softCenter = Style{Size: 12, Role: Soft, Align: Center}
)

// titleMax is the largest number of characters of a title. A violation with its cause and its remedy fits.
const titleMax = 1000

// drawHeading draws the title, why it is so, and a note on how to read the picture. The title includes its second sentence if
// there is room. head returns where the picture can begin.
func drawHeading(s *Scene, title narrate.Headline, why, note, file string) (y float64) {
	width := s.W - 2*margin
	s.Title = human.Clean(human.Clip(title.Text, titleMax))
	if both := s.Title + " " + human.Clean(title.More); title.More != "" && titleStyle.Width(both) <= width {
		s.Title = both
	}
	if !strings.Contains(s.Title, ". ") {
		s.Title = strings.TrimSuffix(s.Title, ".") // a title with a single sentence has no period
	}
	const titleHeight = 27
	y = margin + 20 - titleHeight
	paragraph := func(text string, style Style, lineHeight float64) {
		for _, line := range style.Wrap(text, width) {
			y += lineHeight
			s.Text(margin, y, style.Cut(line, width), style)
		}
	}
	paragraph(s.Title, titleStyle, titleHeight)
	if why != "" {
		y += 3
		paragraph(why, whyStyle, 20)
	}
	if file != "" {
		note = clean(filepath.Base(file)) + ". " + note
	}
	paragraph(note, noteStyle, 19)
	return y + 20
}

// legendLayout explains the marks of a picture, below it.
type legendLayout struct {
	*Scene
	left float64 // where each line begins
	x, y float64 // of the next mark
}

// add explains a mark if it occurs. mark draws it above and to the right of a point.
func (l *legendLayout) add(occurs bool, width float64, text string, mark func(x, y float64)) {
	if !occurs {
		return
	}
	room := width + 7 + softStyle.Width(text)
	if l.x > l.left && l.x+room > l.W-margin {
		l.x, l.y = l.left, l.y+20
	}
	mark(l.x, l.y)
	l.Text(l.x+width+7, l.y, text, softStyle)
	l.x += room + 22
}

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

	Index  uint64  // Logs gives the entry at this index a box, also if that hides an earlier conflict; 0 means none
	Moment sm.Time // Messages begins right before this time if it would otherwise end before it
}

// title returns what is above the picture: the finding, unless the user wants another title.
func (o *Options) title(finding narrate.Headline) narrate.Headline {
	if o.Title != "" {
		return narrate.Headline{Text: o.Title}
	}
	return finding
}

// stateOf says what a node is, in up to three short texts: "leader", "term 3" and "cut off".
func stateOf(n *logdiff.NodeLog) []string {
	texts := []string{n.Role}
	if n.State.Term > 0 {
		texts = append(texts, termText(n.State.Term))
	}
	if n.Fault != "" {
		texts = append(texts, n.Fault)
	}
	return texts
}

func termText(term uint64) string { return "term " + strconv.FormatUint(term, 10) }

// textMax is the largest number of characters that a picture takes of a text.
const textMax = 200

// clean returns a text from a recording as it can be in a picture.
func clean(text string) string { return human.Clean(human.Clip(text, textMax)) }

// seconds returns a time in the run: "3.330 s".
func seconds(at sm.Time, decimals int) string { return human.NoBreak(human.Rounded(at, decimals)) }
