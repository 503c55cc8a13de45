package keys

import (
	"strings"

	"raftscope/tui/internal/grid"
)

// Text returns the maps as plain text, with one line per binding. w is the largest length
// of a line. Maps without keys are left out.
func Text(w int, maps ...Map) string {
	column := 0
	for _, m := range maps {
		for _, b := range m.Bindings {
			column = max(column, grid.Width(b.Shown()))
		}
	}
	column += 4 // two blanks on each side
	next := "\n" + strings.Repeat(" ", column)
	var out strings.Builder
	for _, m := range maps {
		if len(m.Bindings) == 0 {
			continue
		}
		if out.Len() > 0 {
			out.WriteByte('\n')
		}
		out.WriteString(m.Name + "\n")
		for _, b := range m.Bindings {
			shown := b.Shown()
			out.WriteString("  " + shown + strings.Repeat(" ", column-2-grid.Width(shown)))
			out.WriteString(strings.Join(grid.Wrap(b.Help, w-column, 0), next) + "\n")
		}
	}
	return out.String()
}
