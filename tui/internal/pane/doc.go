// Package pane defines what the regions of the screen have in common. Each region and each view is
// a package below it.
//
// A pane shows a part of a [Scene] in its own rectangle. It only keeps its cursor and how far
// it is scrolled. A key or a click gives an [Action], which the cockpit carries out. A pane only
// looks at what is visible, so it is fast in long runs too.
//
// It also reads and draws log entries. It only looks at those that are on the screen, so
// it is as fast in a log of 100,000 entries as in a short one.
//
// It also searches the events of a run for matches of a filter. It works in short
// slices, so that the screen never has to wait, even in a long run. The caller decides when
// to continue. An [MatchIndex] finds the next match, and collects all of them.
//
//	x := find.NewIndex(t, filter)
//	i, state := x.Next(from, 1, find.Within(10*time.Millisecond, clock.Now)) // again after SearchMore
//
// It also asks a source.Target everything that the screen says about the source at one moment.
//
// [Peek] is slow, so the cockpit calls it in the background. An [Answer] never changes, and holds all of its
// texts and files: drawing it needs no I/O. Package code draws it.
//
// It also starts Bubble Tea in the same way for every screen.
//
// It also draws the whole run in one line, the second row of the screen. It says who
// led when, what failed, and where the moment on the screen is.
//
//	0 s ····n3 ━━━━━◆━━━━✗····n1 ━━● 3.32 s
package pane
