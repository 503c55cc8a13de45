// Package grid is a screen of cells that is drawn into and turned into one string.
//
// Every cell is one column wide, and a wide character takes two. Text must be clean (see
// Clean), so that it cannot disturb the terminal. A style is only a number. The palette has
// its escape sequence.
//
//	g := grid.New(120, 36)
//	c := g.All()
//	c.Text(0, 0, theme.Strong, "logs")
//	screen := g.String(palette)
//
// Drawing does not allocate. String only allocates its result.
package grid
