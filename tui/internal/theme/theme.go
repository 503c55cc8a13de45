package theme

import (
	"strings"
	"sync"

	"charm.land/lipgloss/v2"

	"raftscope/tui/internal/grid"
)

// Styles, by their role. The screen keeps the terminal's own background.
const (
	Ink     grid.Style = iota // text
	Soft                      // labels, units, the past, descriptions of keys
	Line                      // hairlines and dots
	Pale                      // the subject behind an open menu, and what is still to come
	Disk                      // bars and arrows only: a disk at work
	CPU                       // executing, applying
	Net                       // messages
	Bad                       // the signs for failures, never whole sentences
	Good                      // the sign for success
	Chart                     // the columns of a chart over time; a timer
	Spike                     // those that are much higher than usual; a timer that ends in an election
	Change                    // what the newest step has changed
	Past                      // the chip that says that you are looking at the past
	Found                     // a hit of a search
	Keyword                   // of Go, in the source
	Literal                   // a string or a number there
	Term1                     // entries that are not committed, by term; see Term
	Term2
	Term3
	Term4
	Term5
	Term6
	Box1 // committed entries, by term; see Box
	Box2
	Box3
	Box4
	Box5
	Box6
	Same // entries that are the same on all nodes, as one cell
	Down // a node that is down, and its log
	stylesEnd

	// Strong is for the headline, the current instant, names of nodes, and keys.
	Strong = Ink | grid.Strong
)

// Term returns the style of uncommitted entries of a term.
func Term(term uint64) grid.Style { return Term1 + grid.Style((term+5)%6) }

// Box returns the style of committed entries of a term.
func Box(term uint64) grid.Style { return Box1 + grid.Style((term+5)%6) }

// Theme is a palette.
type Theme struct {
	Palette grid.Palette
}

// Names of the themes. Auto is dark or light, depending on the background of the terminal.
const (
	Auto  = "auto"
	Dark  = "dark"
	Light = "light"
	None  = "none" // without colors
)

// Names returns the values of --theme.
func Names() []string { return []string{Auto, Dark, Light, None} }

// New returns a theme by name. Auto counts as dark. The caller must not change it.
func New(name string) *Theme {
	switch name {
	case Light:
		return lightTheme()
	case None:
		return plainTheme()
	}
	return darkTheme()
}

// Building a theme takes milliseconds.
var (
	darkTheme  = sync.OnceValue(func() *Theme { return build(Dark) })
	lightTheme = sync.OnceValue(func() *Theme { return build(Light) })
	plainTheme = sync.OnceValue(func() *Theme { return build(None) })
)

func build(name string) *Theme {
	t := &Theme{}
	looks, pick := &darkLooks, plain.Background(lipgloss.Color(darkPick))
	shade := on(darkShadeInk, darkShade)
	switch name {
	case Light:
		looks, pick = &lightLooks, plain.Background(lipgloss.Color(lightPick))
		shade = on(lightShadeInk, lightShade)
	case None:
		looks, pick = &plainLooks, plain.Bold(true)
		shade = plain
	}
	for s := range stylesEnd {
		for marks := grid.Style(0); marks <= grid.Marks>>8; marks++ {
			t.Palette[s|marks<<8] = begin(looks[s], marks<<8, pick, shade)
		}
	}
	return t
}

// begin returns the escape sequence that starts a style. pick is the style of selected text, and wins over the shade.
func begin(s lipgloss.Style, marks grid.Style, pick, shade lipgloss.Style) string {
	if marks&grid.Selected != 0 {
		s = s.Inherit(pick)
	}
	if marks&grid.Shaded != 0 {
		s = s.Inherit(shade)
	}
	if marks&grid.Strong != 0 {
		s = s.Bold(true)
	}
	if marks&grid.Underline != 0 {
		s = s.Underline(true)
	}
	if marks&grid.Struck != 0 {
		s = s.Strikethrough(true)
	}
	before, _, _ := strings.Cut(s.Render("x"), "x")
	return before
}
