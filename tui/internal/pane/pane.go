package pane

import (
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/theme"
)

// Pane is a region of the screen that the cursor can enter: the cluster, the subject or the
// words. It keeps its own scrolling and folding. What is selected is in the Scene, and panes
// change it with an Action.
type Pane interface {
	// Draw draws the pane on a blank canvas. The cockpit calls it only if the scene's Key, the size or the
	// Version has changed. If focused is set, the pane marks exactly one row with
	// theme.Cursor and grid.Selected: the one that keys act on.
	Draw(c grid.Canvas, s *Scene, focused bool)
	// Keys returns the pane's own keys. It is always the same.
	Keys() *keys.Map
	// Do carries out a verb of Keys or of Motion.
	Do(v keys.Verb, s *Scene) Action
	// Enter is called when the cursor moves into the pane. It returns the Select for
	// the row that the cursor is on, or nil if there is none.
	Enter(s *Scene) Action
	// Click handles a click at a position in the pane. It selects, like the cursor. canOpen reports whether it has put the cursor
	// on what is there, for Open to act on. It is false if the click has missed, or if its action already opens something.
	Click(x, y int, s *Scene) (a Action, canOpen bool)
	// Wheel scrolls, down if lines is positive.
	Wheel(lines int, s *Scene) Action
	// Version changes when the pane would draw something else for the same scene.
	Version() uint64
	// Copy returns the selection as text, for y.
	Copy(s *Scene) string
}

// View is a pane for the subject region, which has a headline above it. The headline is a
// finding: somebody who reads nothing else knows what is going on. The cockpit draws it.
type View interface {
	Pane
	Headline(s *Scene) narrate.Headline
}

// Sized is a view that says how much room it can use. The explanation only takes the columns beyond that, so it never makes
// the view show less.
type Sized interface {
	// FullWidth returns the width from which on the view cuts or leaves out no words.
	FullWidth() int
	// GoodHeight returns the height for which the words below the view give up rows, or 0.
	GoodHeight(s *Scene) int
}

// Base counts the versions of a pane. It has no keys and nothing to select or scroll, so a pane embeds it, and replaces
// the methods that it has a use for.
type Base struct{ version uint64 }

// Touch changes the Version.
func (b *Base) Touch() { b.version++ }

func (b *Base) Version() uint64                     { return b.version }
func (*Base) Keys() *keys.Map                       { return &noKeys }
func (*Base) Enter(*Scene) Action                   { return nil }
func (*Base) Click(int, int, *Scene) (Action, bool) { return nil, false }
func (*Base) Wheel(int, *Scene) Action              { return nil }

var noKeys keys.Map

// Verbs that every pane understands, as far as they make sense there.
const (
	Up       keys.Verb = "up"
	Down     keys.Verb = "down"
	PageUp   keys.Verb = "page-up"
	PageDown keys.Verb = "page-down"
	Top      keys.Verb = "top"
	Bottom   keys.Verb = "bottom"
	Fold     keys.Verb = "fold"
	Unfold   keys.Verb = "unfold"
	Open     keys.Verb = "open"
)

// Motion has the keys for them.
var Motion = keys.Map{Name: "move", Bindings: []keys.Binding{
	{Verb: Down, Keys: []string{"j", "down"}, Help: "move down"},
	{Verb: Up, Keys: []string{"k", "up"}, Help: "move up"},
	{Verb: Fold, Keys: []string{"h", "left"}, Help: "fold, or move left"},
	{Verb: Unfold, Keys: []string{"l", "right"}, Help: "unfold, or move right"},
	{Verb: PageDown, Keys: []string{"pgdown", "ctrl+d"}, Help: "move down a page"},
	{Verb: PageUp, Keys: []string{"pgup", "ctrl+u"}, Help: "move up a page"},
	{Verb: Top, Keys: []string{"g"}, Help: "go to the first row"},
	{Verb: Bottom, Keys: []string{"G"}, Help: "go to the last row"},
	{Verb: Open, Keys: []string{"enter"}, Short: "open", Help: "open what is selected"},
}}

// LogPane is a pane that shows logs. Its cursor can be on an index that has no entry, which the
// selection in the Scene cannot express.
type LogPane interface {
	// Cell returns the node and the index that the cursor is on. The index is 0 on the node itself.
	Cell(s *Scene) (node string, index uint64)
}

// Worker is a pane that does long work in small steps, such as a search through all events. While it
// is busy and on the screen, the cockpit gives it some time in each frame.
type Worker interface {
	// Busy reports whether there is work to do.
	Busy(s *Scene) bool
	// Work continues the work for about as long as the budget. The cockpit carries out the action, as
	// for Do.
	Work(s *Scene, budget time.Duration) Action
}

// TimelineMover is a pane that keeps machines or views. In a long run, these belong to a timeline that is replaced from time to time.
type TimelineMover interface {
	// Move lets go of all earlier timelines, or they would stay in memory. It keeps what the user has chosen.
	Move(to *replay.Timeline)
}

// Move moves what the scene remembers to another timeline, as a TimelineMover does.
func (s *Scene) Move() {
	s.paths, s.described = [2]CriticalPath{}, cachedDescription{}
	s.reason = Reason{}
	s.verdict = Verdict{}
	clear(s.disks[:])
}

// Same returns a machine, which may be nil, as another timeline of its run has it. It is nil if that has none.
func Same(m *replay.Machine, in *replay.Timeline) *replay.Machine {
	if m == nil {
		return nil
	}
	return in.Machine(m.ID())
}

// Loaded returns which time of a long run a view has all events of, as in "from 10.2 s to 14.1 s".
func Loaded(v replay.View) string {
	t := v.Timeline()
	return "from " + human.Rounded(t.At(t.FirstEvent()).Now(), 1) + " to " + human.Rounded(v.Now(), 1)
}

// EmptyView is a view that says why there is nothing to see. It implements View.
type EmptyView struct {
	Base
	Why string
}

// Headline implements View.
func (m EmptyView) Headline(*Scene) narrate.Headline { return narrate.Headline{Text: m.Why} }

// Draw implements Pane.
func (m EmptyView) Draw(grid.Canvas, *Scene, bool) {}

// Do implements Pane.
func (m EmptyView) Do(keys.Verb, *Scene) Action { return nil }

// Copy implements Pane.
func (m EmptyView) Copy(*Scene) string { return "" }

// PlaceKeeper is a view whose picture depends on more than the moment and the selection. Notes and slides keep the rest in their place.
type PlaceKeeper interface {
	// Keep adds the cursor, the folds and the scrolling to a place.
	Keep(s *Scene, p *grammar.Place)
	// Resume is the reverse, for a view that is new. The scene has the subject and the selection. The numbers of the place can be
	// from another size of the screen, or from a damaged file.
	Resume(s *Scene, p grammar.Place)
}

// ListCursor is the cursor of a list that scrolls. The cursor is always visible.
type ListCursor struct {
	At  int // the line of the cursor
	Top int // the first line in the window
}

// Fit is called before drawing, with the length of the list and the height of the
// window.
func (l *ListCursor) Fit(length, height int) {
	l.At = max(0, min(l.At, length-1))
	l.Top = max(min(l.Top, l.At), l.At-height+1)
	l.Top = max(0, min(l.Top, length-height))
}

// Do moves the cursor. It reports false if the verb is not a motion.
func (l *ListCursor) Do(v keys.Verb, length, height int) bool {
	by := Distance(v, height-1)
	if by != 0 {
		l.At = max(0, min(l.At+by, length-1))
	}
	return by != 0
}

// Wheel scrolls. The cursor only moves if it would leave the window.
func (l *ListCursor) Wheel(lines, length, height int) {
	l.Top = max(0, min(l.Top+lines, length-height))
	l.At = max(l.Top, min(l.At, l.Top+height-1))
}

// Far is more rows than any list has.
const Far = 1 << 29

// Distance returns how many rows a verb moves down, given those of a page. It is negative for up, and 0 for other verbs.
func Distance(v keys.Verb, page int) int {
	switch v {
	case Up:
		return -1
	case Down:
		return 1
	case PageUp:
		return -max(1, page)
	case PageDown:
		return max(1, page)
	case Top:
		return -Far
	case Bottom:
		return Far
	}
	return 0
}

// MarkRow puts the cursor on a row of a pane.
func MarkRow(c grid.Canvas, y int) {
	w, _ := c.Size()
	c.Rune(0, y, theme.Strong, theme.Cursor)
	c.Mark(0, y, w, grid.Selected)
}

// MarkChoice puts a lighter cursor on w cells.
func MarkChoice(c grid.Canvas, x, y, w int) {
	c.Rune(x, y, theme.Ink, theme.Cursor)
	c.Mark(x, y, w, grid.Selected)
}

// DrawHidden says on a hairline, before column end, how many rows of a list have no room.
func DrawHidden(c grid.Canvas, end, y, above, below int) {
	var text string
	switch {
	case above > 0 && below > 0:
		text = " " + human.Thousands(above) + " above, " + human.Thousands(below) + " more "
	case above > 0:
		text = " " + human.Thousands(above) + " above "
	case below > 0:
		text = " " + human.Thousands(below) + " more "
	}
	c.Right(end, y, theme.Soft, text)
}
