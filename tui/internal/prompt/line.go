package prompt

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"

	"raftscope/replay/cond/words"
	"raftscope/tui/internal/grid"
)

// Line is a line of text with a cursor. A letter with its accents counts as one character.
// The zero value is empty. A Line never contains control characters or more than
// words.LineBytesMax bytes.
type Line struct {
	cells  []lineChar
	cursor int // before this cell
	killed string
}

// lineChar is one character, in its original form and as it is shown.
type lineChar struct {
	text  string
	shown string // clean, with escapes
	width int    // of shown, in columns
	rune  int    // position in the line, in runes
}

// split divides text into characters.
func split(text string) []lineChar {
	var all []lineChar
	runes := 0
	for text != "" {
		cluster, _ := ansi.FirstGraphemeCluster(text, ansi.GraphemeWidth)
		if cluster == "" { // should not happen, but the loop must end
			_, n := utf8.DecodeRuneInString(text)
			cluster = text[:n]
		}
		text = text[len(cluster):]
		c := lineChar{text: cluster, shown: grid.Clean(cluster)}
		if c.shown != cluster {
			c.shown = strings.TrimSuffix(strings.TrimPrefix(c.shown, `"`), `"`)
		}
		c.width, c.rune = grid.Width(c.shown), runes
		runes += utf8.RuneCountInString(cluster)
		all = append(all, c)
	}
	return all
}

// join returns the text of cells.
func join(cells []lineChar) string {
	var b strings.Builder
	for _, c := range cells {
		b.WriteString(c.text)
	}
	return b.String()
}

// clean replaces tabs and line breaks with blanks, and removes other control characters.
func clean(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\t', r == '\n':
			return ' '
		case r == utf8.RuneError, words.IsControl(r):
			return -1
		}
		return r
	}, strings.ReplaceAll(text, "\r\n", "\n"))
}

// Text returns the text of the line.
func (l *Line) Text() string { return join(l.cells) }

// Empty reports whether the line is empty.
func (l *Line) Empty() bool { return len(l.cells) == 0 }

// Cursor returns the position of the cursor in runes, from 0.
func (l *Line) Cursor() int { return l.runes(l.cursor) }

// runes returns the number of runes before a cell.
func (l *Line) runes(i int) int {
	if i < len(l.cells) {
		return l.cells[i].rune
	}
	if i == 0 {
		return 0
	}
	last := l.cells[len(l.cells)-1]
	return last.rune + utf8.RuneCountInString(last.text)
}

// Set replaces the whole line and puts the cursor at its end.
func (l *Line) Set(text string) {
	l.cells, l.cursor = nil, 0
	l.Insert(text)
}

// Insert inserts text at the cursor. If the line would become too long, it returns false
// and changes nothing.
func (l *Line) Insert(text string) bool {
	return l.Replace(l.Cursor(), l.Cursor(), text)
}

// Replace replaces a range of runes and puts the cursor after the new text. If the line
// would become too long, it returns false and changes nothing.
func (l *Line) Replace(from, to int, text string) bool {
	runes := []rune(l.Text())
	from = max(0, min(from, len(runes)))
	to = max(from, min(to, len(runes)))
	before, text, after := string(runes[:from]), clean(text), string(runes[to:])
	if len(before)+len(text)+len(after) > words.LineBytesMax {
		return false
	}
	l.set(before+text, after)
	return true
}

// set sets the text before and after the cursor. If both join into one character at the
// cursor, the cursor goes after it.
func (l *Line) set(before, after string) {
	l.cells = split(before + after)
	at := 0
	l.cursor = len(l.cells)
	for i, c := range l.cells {
		if at >= len(before) {
			l.cursor = i
			break
		}
		at += len(c.text)
	}
}

// remove removes a range of cells. If keep is set, ctrl+y can insert them again.
func (l *Line) remove(from, to int, keep bool) {
	if from >= to {
		return
	}
	if keep {
		l.killed = join(l.cells[from:to])
	}
	l.set(join(l.cells[:from]), join(l.cells[to:]))
}

// Edit handles the usual keys of shells. It returns false for other keys.
func (l *Line) Edit(key string) bool {
	switch key {
	case "left", "ctrl+b":
		l.cursor = max(0, l.cursor-1)
	case "right", "ctrl+f":
		l.cursor = min(len(l.cells), l.cursor+1)
	case "alt+b", "ctrl+left", "alt+left":
		l.cursor = l.wordLeft()
	case "alt+f", "ctrl+right", "alt+right":
		l.cursor = l.wordRight()
	case "home", "ctrl+a":
		l.cursor = 0
	case "end", "ctrl+e":
		l.cursor = len(l.cells)
	case "backspace", "ctrl+h":
		l.remove(max(0, l.cursor-1), l.cursor, false)
	case "delete", "ctrl+d":
		l.remove(l.cursor, min(l.cursor+1, len(l.cells)), false)
	case "ctrl+w", "alt+backspace":
		l.remove(l.wordLeft(), l.cursor, true)
	case "alt+d", "ctrl+delete":
		l.remove(l.cursor, l.wordRight(), true)
	case "ctrl+u":
		l.remove(0, l.cursor, true)
	case "ctrl+k":
		l.remove(l.cursor, len(l.cells), true)
	case "ctrl+y":
		l.Insert(l.killed)
	default:
		return false
	}
	return true
}

// AtEnd reports whether the cursor is after the last character.
func (l *Line) AtEnd() bool { return l.cursor == len(l.cells) }

func (l *Line) blank(i int) bool {
	r, _ := utf8.DecodeRuneInString(l.cells[i].text)
	return unicode.IsSpace(r)
}

func (l *Line) wordLeft() int {
	i := l.cursor
	for i > 0 && l.blank(i-1) {
		i--
	}
	for i > 0 && !l.blank(i-1) {
		i--
	}
	return i
}

func (l *Line) wordRight() int {
	i := l.cursor
	for i < len(l.cells) && l.blank(i) {
		i++
	}
	for i < len(l.cells) && !l.blank(i) {
		i++
	}
	return i
}
