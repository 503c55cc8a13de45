// Package pane defines what the regions of the screen have in common. Each region and each view is
// a package below it.
//
// A pane shows a part of a [Scene] in its own rectangle. It only keeps its cursor and how far
// it is scrolled. A key or a click gives an [Action], which the cockpit carries out. A pane only
// looks at what is visible, so it is fast in long runs too.
package pane
