package pane

import (
	"raftscope/internal/debugger"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/window/overview"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Action is what a pane or a dialog asks the cockpit to do. It is one of the types below, or
// nil.
type Action interface{ action() }

type (
	// Select moves the selection: what keys act on, and what the explanation is about.
	// For a node, Node is its name, and Machine its newest node machine, or 0 if it has
	// never started. For everything else, Node is empty.
	Select struct {
		Machine sm.ID
		Node    string
	}
	// OpenSubject makes a machine the subject and selects it. The cockpit shows the tree.
	OpenSubject struct{ Machine sm.ID }
	// VisitSubject is OpenSubject, and also moves to the moment at which the machine ended, or its fate was
	// decided.
	VisitSubject struct {
		Machine sm.ID
		Event   int // at which it ended, for one that may not be loaded; else 0
	}
	// ListFailed shows the list of all failed writes, with the cursor on one.
	ListFailed struct{ Machine sm.ID }
	// ShowCulprit shows the line at fault in the source view, until the next Select.
	ShowCulprit struct{}
	// GoTo moves to the moment after a number of events.
	GoTo struct{ Events int }

	// GoToRow moves to the selected row of the list of what happened.
	GoToRow struct{}

	// GoToTime moves to a time.
	GoToTime struct{ At sm.Time }

	// GoToPlace moves to where a row of the outcome leads.
	GoToPlace struct{ debugger.SummaryPlace }

	// GoToIncident moves to the end of an incident's instant, and makes what it is about the subject.
	GoToIncident struct{ overview.Incident }

	// FindEvent goes to the next event after a position that matches a filter, or before it if Dir is negative.
	FindEvent struct {
		Filter    replay.Filter
		From, Dir int
		Stops     bool // at the end of the run, instead of continuing at the other one
	}
	// RunCommand runs a line of the prompt, as if the user had typed it.
	RunCommand struct {
		Line   string
		Picked bool // from the menu of faults
		Chosen int  // up to this column, the user has said what commands with two meanings mean
	}
	// OpenPrompt opens the prompt with the beginning of a command.
	OpenPrompt struct{ Text string }
	// SaveAndQuit opens the prompt with a save command, and quits once that has succeeded.
	SaveAndQuit struct{ Text string }
	// ShowMessage replaces the message. Without a text, it only removes it.
	ShowMessage struct{ Text string }
	// SearchText goes to the first hit of a text. Without a text, it ends the search and goes
	// back to where it began.
	SearchText struct{ Text string }
	// CopyText copies a text to the terminal's clipboard.
	CopyText struct{ Text string }
	// Quit ends the cockpit, after saving the current branch or all of them if Save is a file.
	Quit struct {
		Save   string
		All    bool
		Keep   bool // without Save: keep the automatic copy, instead of discarding it
		Anyway bool // with Keep: quit even if the copy cannot be written
	}
	// SetLoad replaces the clients in the background with a new one, and runs in real time. If Client is nil, it only stops them.
	SetLoad struct{ Client *grammar.Client }
	// InjectTruncation injects a truncation.
	InjectTruncation struct {
		Goal    grammar.Truncate
		Subject sm.ID // the request or the entry to follow; may be 0
		Back    int   // if it is too late now: the number of events at the moment for it

		Sent replay.View // for a write that is acknowledged already: the moment just after it was sent
	}
)

func (Select) action()       {}
func (OpenSubject) action()  {}
func (VisitSubject) action() {}
func (ListFailed) action()   {}
func (ShowCulprit) action()  {}
func (GoTo) action()         {}
func (GoToRow) action()      {}
func (GoToTime) action()     {}
func (GoToPlace) action()    {}
func (GoToIncident) action() {}
func (FindEvent) action()    {}
func (RunCommand) action()   {}
func (OpenPrompt) action()   {}
func (SaveAndQuit) action()  {}
func (ShowMessage) action()  {}
func (SearchText) action()   {}
func (CopyText) action()     {}
func (SetLoad) action()      {}
func (Quit) action()         {}

func (InjectTruncation) action() {}

// SelectNode returns the action that selects a node.
func SelectNode(v replay.View, node string) Select {
	a := Select{Node: node}
	if m := v.Newest(catalog.Node, node); m.Known() {
		a.Machine = m.ID()
	}
	return a
}

// SelectMachine returns the action that selects a machine, or its node if it stands for one.
func SelectMachine(v replay.View, m *replay.Machine) Select {
	if m.Kind().Model() == catalog.Node {
		return SelectNode(v, m.Node())
	}
	return Select{Machine: m.ID()}
}
