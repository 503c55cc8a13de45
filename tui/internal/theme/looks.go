package theme

import "charm.land/lipgloss/v2"

// The colors are readable on common dark and light backgrounds: text has a contrast of at least
// 4.5:1, bars, signs and nodes that are down at least 3:1. See TestContrast.

// The background of a selected row.
const (
	darkPick  = "#2b3b52"
	lightPick = "#e8f0fa"
)

// The colors of a shaded area. It has its own ink, so it is readable even if the theme does not suit the terminal.
const (
	darkShadeInk  = "#e8ecf1"
	lightShadeInk = "#1a1f26"
	darkShade     = "#272d37"
	lightShade    = "#f1f3f6"
)

var darkLooks = [stylesEnd]lipgloss.Style{
	Soft: ink("#9ca7b6"), Line: ink("#454f5d"), Pale: ink("#3b4654"),
	Disk: ink("#5aa2ea"), CPU: ink("#ffcf7d"), Net: ink("#6fcf97"), Chart: ink("#4fb3bf"), Spike: ink("#ff9e64"),
	Change: ink("#ffcf7d").Bold(true), Bad: ink("#ff7a70"), Good: ink("#5fd38d"), Past: on("#1a1400", "#ffb454"), Found: plain.Underline(true),
	Keyword: ink("#c792ea"), Literal: ink("#80ed99"),
	Term1: ink("#8ecae6"), Term2: ink("#ffb703"), Term3: ink("#c792ea"), Term4: ink("#80ed99"), Term5: ink("#ff8fab"), Term6: ink("#d4d4aa"),
	Box1: on("#e8ecf1", "#1d3f52"), Box2: on("#e8ecf1", "#5f4a17"), Box3: on("#e8ecf1", "#44305f"),
	Box4: on("#e8ecf1", "#2c6b43"), Box5: on("#e8ecf1", "#5c2036"), Box6: on("#e8ecf1", "#5f5f2e"),
	Same: on("#9ca7b6", "#232c38"), Down: ink("#7d8794"),
}

var lightLooks = [stylesEnd]lipgloss.Style{
	Soft: ink("#525c69"), Line: ink("#b9c1cb"), Pale: ink("#c3ccd7"),
	Disk: ink("#1f5fa8"), CPU: ink("#b36b00"), Net: ink("#2f7d4c"), Chart: ink("#2a8f9c"), Spike: ink("#cc5f14"),
	Change: ink("#9a5400").Bold(true), Bad: ink("#b3261e"), Good: ink("#1b7f4b"), Past: on("#ffffff", "#a65b00"), Found: plain.Underline(true),
	Keyword: ink("#7b3fa0"), Literal: ink("#197a47"),
	Term1: ink("#1f6f99"), Term2: ink("#8f6200"), Term3: ink("#7b3fa0"), Term4: ink("#197a47"), Term5: ink("#a81e55"), Term6: ink("#5c5c2e"),
	Box1: on("#1a1f26", "#aed6ec"), Box2: on("#1a1f26", "#fde0a0"), Box3: on("#1a1f26", "#cdb4e4"),
	Box4: on("#1a1f26", "#d3f0d2"), Box5: on("#1a1f26", "#f2a9ba"), Box6: on("#1a1f26", "#f0efcf"),
	Same: on("#525c69", "#eceff3"), Down: ink("#7d8794"),
}

var plainLooks = [stylesEnd]lipgloss.Style{
	Line: plain.Faint(true), Pale: plain.Faint(true), Down: plain.Faint(true), Past: plain.Reverse(true), Found: plain.Underline(true),
	Change: plain.Reverse(true),
}

var plain = lipgloss.NewStyle()

func ink(fg string) lipgloss.Style { return plain.Foreground(lipgloss.Color(fg)) }

func on(fg, bg string) lipgloss.Style { return ink(fg).Background(lipgloss.Color(bg)) }
