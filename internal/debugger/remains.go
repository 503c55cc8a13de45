package debugger

import (
	"context"

	"raftscope/replay/save"
	"raftscope/replay/save/kept"
)

// AutosaveResult is what the automatic copy has of a cockpit that has ended.
type AutosaveResult struct {
	Path    string
	Copy    kept.State
	Outline string // the path of the text with the notes and commands, if the copy lacks some; else ""

	Err  error       // why the last update has failed, or nil
	Lost UnsavedWork // because of that

	Redacted save.Inventory // what a current copy leaves out because of --payload
}

// UnsavedWork is the work that is in no file.
type UnsavedWork struct {
	save.Inventory
	Events bool // of a run with only one branch
	Start  bool // with Events: no file has even the first one
	Other  bool // the cockpit has found unsaved work, which may also be a mark or the removal of a note
}

// Empty reports whether files have all the work.
func (l UnsavedWork) Empty() bool { return l.Inventory.Empty() && !l.Events && !l.Other }

// lossOf returns what is neither in the cockpit's files nor in an outdated copy.
func (s *Saver) lossOf(work save.Investigation, copyPath string) UnsavedWork {
	lost := UnsavedWork{Inventory: s.unsaved(work, copyPath), Other: s.IsLeftUnsaved()}
	if only := work.Main(); len(work.Branches) == 1 && isOwnWork(only) {
		in := s.search(context.Background(), []save.Branch{only}, copyPath)
		lost.Events = in.last[only.Number] < only.End.Seq
		lost.Start = in.last[only.Number] == 0
	}

	for _, r := range s.work.recordings() {
		if !r.record.isIntact() {
			continue
		}

		// The recording has the branch's events, and gets its notes when it is closed.
		lost.Inventory = lost.Without(save.Inventory{Branches: []int{r.branch}, Notes: work.Branch(r.branch).Notes})
		lost.Events = false
	}
	return lost
}

// branchRecording is the file of --record for a branch.
type branchRecording struct {
	branch int
	record *branchRecorder
}

// recordings returns those that have not failed so far.
func (d *Debugger) recordings() (all []branchRecording) {
	for _, b := range d.branches {
		if record := recordingOf(b.process); record != nil && b.report.Recorded() {
			all = append(all, branchRecording{b.number, record})
		}
	}
	return all
}
