package keyframe

import "raftscope/replay/grammar"

// Run is the whole run of a window. It is a *window.Run, which this package cannot name because a run holds timelines.
type Run interface {
	// Last returns the moment after the newest event.
	Last() Point
}

// Place says where a window belongs.
type Place struct {
	Run Run
	Own int // the position from which the window has enough past to answer as the whole run does

	HasCutTrees bool // see window.HasCutTrees
}

// Lesson is what explanations know of the lesson that shows a run.
type Lesson struct {
	Staging []grammar.Timeouts // the author's, which only decide who campaigns first
}
