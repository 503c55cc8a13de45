package tui

import (
	"context"

	"raftscope/internal/sidejobs/explore/searchstate"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/explore"
	"raftscope/tui/internal/theme"
)

// AutoTheme follows the terminal's background.
const AutoTheme = theme.Auto

// Themes returns the values of Options.Theme.
func Themes() []string { return theme.Names() }

// NewCourseList returns the list, with the cursor on the first lesson from position at on that is not
// done. problem says why there is no progress, or is nil.
var NewCourseList = dialog.NewLessonList

// NewChooser returns a table from which the user picks a row. Use it as a Source's Cover.
var NewChooser = dialog.NewChooser

// WatchSearch shows a search for bugs until the user quits, done is closed or ctx ends. It uses the
// theme and the terminal of the options.
func WatchSearch(ctx context.Context, progress func() searchstate.Progress, done <-chan struct{}, o Options) error {
	return explore.Run(ctx, progress, done, explore.Options{Theme: o.Theme, ASCII: o.ASCII, In: o.In, Out: o.Out})
}
