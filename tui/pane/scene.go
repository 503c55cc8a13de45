package pane

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftscope/replay"
	"raftscope/replay/breaks"
	"raftscope/sm"
	"raftscope/tui/theme"
)

// Mode says what the moment on the screen is.
type Mode uint8

const (
	// Live: the newest event of a cluster that you control.
	Live Mode = iota
	// History: an earlier moment of it.
	History
	// Replay: a moment of a recording.
	Replay
)

// String returns what the header says.
func (m Mode) String() string {
	switch m {
	case Live:
		return "LIVE"
	case History:
		return "HISTORY"
	case Replay:
		return "REPLAY"
	}
	return "?"
}

// Scene is what a frame shows: a moment, and what the user has chosen. The cockpit owns it.
// Panes only read it. All panes of a frame get the same one, so they always agree.
type Scene struct {
	View replay.View // the moment on the screen
	Last replay.View // the newest event
	Mode Mode
	Fork replay.View // where this branch began; zero if it is the first one

	Subject  sm.ID  // the root of the tree; 0: none
	Selected sm.ID  // the machine under the cursor; 0: none
	Node     string // the node under the cursor, if it is on a node

	Filter replay.Filter // which machines and events are shown
	Found  replay.Filter // what was searched for; the zero value: nothing
	Names  bool          // the tree shows names like append#94 instead of words

	Breaks  []breaks.Break // the cluster's or the recording's
	Refused []int          // the commands that the cluster refused, as positions of their events
	Theme   *theme.Theme
	Alias   *Aliases

	// Version changes with every field except View and Last. So two scenes are equal
	// if View.Events(), Last.Events() and Version are equal.
	Version uint64
}

// Machine returns the selected machine at the scene's moment.
func (s *Scene) Machine() replay.MachineView { return s.View.Machine(s.Selected) }

// Aliases give nodes with long names short ones, n1 and so on, for columns that
// must be narrow. The zero value and nil shorten nothing.
type Aliases struct {
	short map[string]string
	// The legend: each alias and the name it stands for.
	aliases, names []string
}

// nameMax is how long a node's name may be to be shown as it is.
const nameMax = 8

// NewAliases gives aliases if any of the names is too long for columns.
func NewAliases(names []string) *Aliases {
	a := &Aliases{}
	for _, n := range names {
		if len(n) > nameMax {
			a.short = map[string]string{}
		}
	}
	if a.short == nil {
		return a
	}
	for i, n := range names {
		a.short[n] = "n" + strconv.Itoa(i+1)
		a.aliases, a.names = append(a.aliases, a.short[n]), append(a.names, n)
	}
	return a
}

// Of returns what a node is called on the screen.
func (a *Aliases) Of(node string) string {
	if a == nil || a.short == nil {
		return node
	}
	if s, ok := a.short[node]; ok {
		return s
	}
	return node
}

// In returns a text in which nodes are called as on the screen.
func (a *Aliases) In(text string) string {
	if a == nil || a.short == nil {
		return text
	}
	var b strings.Builder
	for text != "" {
		end := strings.IndexFunc(text, func(r rune) bool { return !inName(r) })
		if end < 0 {
			end = len(text)
		}
		name := strings.TrimRight(text[:end], ".:-")
		b.WriteString(a.Of(name))
		next := end
		if next < len(text) {
			_, size := utf8.DecodeRuneInString(text[next:])
			next += size
		}
		b.WriteString(text[len(name):next])
		text = text[next:]
	}
	return b.String()
}

// inName reports whether a character can be in the name of a node.
func inName(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("-_.:/", r)
}

// Legend returns the aliases and the names they stand for, nothing if there are
// none.
func (a *Aliases) Legend() (aliases, names []string) {
	if a == nil {
		return nil, nil
	}
	return a.aliases, a.names
}
