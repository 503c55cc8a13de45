package save

import (
	"encoding/json"
	"strings"

	"raftscope/replay/grammar"
	"raftscope/sm"
)

// Scenario is the file that an investigation was opened from, with all its comments and commands. Its slides that have a moment in a
// branch are also among the notes of that branch, so a reader of notes need not run it.
type Scenario struct {
	Name string `json:"name"` // without a folder
	Text string `json:"text"` // from a file, it may be no valid scenario
}

// File returns the scenario, or nil if there is no valid one.
func (s Scenario) File() *grammar.File {
	if s.Text == "" {
		return nil
	}

	f, err := grammar.ParseFile(s.Name, strings.NewReader(s.Text))
	if err != nil {
		return nil
	}
	return f
}

// BranchesMax returns with how many branches an investigation still has room for the scenario.
func (s Scenario) BranchesMax() int {
	const room = investigationBytesMax * 3 / 4 // the rest is for the user's own work
	text, _ := json.Marshal(s)                 // only strings
	perBranch := 2 * len(text)                 // for its slides and its progress
	return (room - len(text)) / perBranch
}

// Progress is how far a branch has come in the scenario. From a file, it can have any numbers.
type Progress struct {
	Slides  []SlideRun `json:"slides,omitempty"`  // that have begun
	Ran     int        `json:"ran,omitempty"`     // how many of them have ended
	Held    int        `json:"held,omitempty"`    // the slide whose own page is on the screen, from 1; 0: none
	Events  int        `json:"events,omitempty"`  // after the scenario's last command
	Changes []int      `json:"changes,omitempty"` // the numbers of events at which the user has stepped in

	// These are for lessons, by the number of a question or a task.
	Right   map[int]bool `json:"right,omitempty"`   // whether the first answer was right
	Actions map[int]int  `json:"actions,omitempty"` // the fewest that solved it
}

// SlideRun says when a slide ran. Its moments are numbers of events.
type SlideRun struct {
	Begin    int     `json:"begin,omitempty"`
	Commands []int   `json:"commands,omitempty"` // the end of each one that has run
	End      int     `json:"end,omitempty"`
	Clock    sm.Time `json:"clock,omitempty"` // at its end
	Subject  sm.ID   `json:"subject,omitempty"`
	Misfit   int     `json:"misfit,omitempty"` // the first expectation that failed after the user's commands, from 1

	// These are for lessons.
	Solved    bool `json:"solved,omitempty"`
	Goal      int  `json:"goal,omitempty"`      // when it was solved, if that was before its end
	Elsewhere bool `json:"elsewhere,omitempty"` // it ran in another branch
}
