package walk

import (
	"raftscope/internal/scenario/lesson"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/place"
)

// Action is something that the cockpit must do for a walk: an error to show, an AutoRunReason, or one of the types below.
type Action any

// Actions that keep a page running.
type (
	BeginPage    struct{}                       // call Begin, unless the cluster is busy
	ContinuePage struct{}                       // call Continue
	GiveUp       struct{ Note grammar.Command } // run it, and call GaveUp
	RunUndo      struct{ Cmd grammar.Undo }     // do it, and call Undone for the walk of the new branch
	FinishPage   struct{}                       // call Finish
	Rest         struct{}                       // call Rest
	SubmitAnswer struct{ Said lesson.Answer }   // call Answered and Begin, unless the cluster is busy
	SkipTask     struct{}                       // run the author's solution at once
	RunPrint     struct {                       // run it, and call Printed
		Cmd  grammar.Print
		Page int
	}
)

// Actions that change what the screen shows.
type (
	ShowMessage   string                    // replace the message
	OfferMessage  string                    // show it unless there is a message
	OpenSubject   struct{ Machine sm.ID }   // make it the subject
	AwaitElection struct{ Events int }      // make the first election after them the subject
	PlayEvents    struct{ Events int }      // play what has happened after them
	ToEnd         struct{}                  // go to the present
	NextLesson    struct{}                  // leave for the next lesson of the course
	ShowNote      struct{ Note notes.Note } // go to it
	ShowStill     struct {                  // go to the place of a print view
		Cmd grammar.Print
		End PageEnd
	}
	RevisitPage struct { // go to the end of a page, with the subject that it had
		End      PageEnd
		Subject  sm.ID
		Seen     *place.Waypoint // its picture; nil if the screen has never rested there
		LeftView int             // the view in the picture of the page that the user leaves; 0 if it has none
	}
)

// PageEnd is the moment at which a page ends.
type PageEnd struct {
	Events int
	Clock  sm.Time // can be later than the last of them
}

// ShowView is the action that shows a view. The zero value shows the tree.
type ShowView struct {
	Logs   bool
	Nodes  bool             // and nothing else
	Source pane.SourceTopic // if it is not zero, the source view shows it

	AfterStill bool // the view on the screen was that of a still, and not the user's choice
}

// AutoRunReason says why a walk runs pages without waiting for the user. It comes back as an action when they have run.
type AutoRunReason int

const (
	Resume        AutoRunReason = iota // the learner continues a lesson
	Again                              // a page starts again
	Solve                              // the author's solution follows at once
	SolveStepwise                      // or one command at a time
	FindBug                            // the page may do the damage of a bug
)

// RunCommand is the action to run a command, and then to call Ran.
type RunCommand struct {
	Cmd       grammar.Command
	Typed     string // the scenario's words for it, if they name a role
	Continues bool   // the previous command came from the same words
}
