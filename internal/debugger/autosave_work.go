package debugger

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"sync/atomic"

	"raftscope/replay/notes"
	"raftscope/replay/save"
	"raftscope/replay/save/kept"
	"raftscope/replay/window"
)

// sharedWork passes the investigation from the Debugger to the goroutines that write it.
type sharedWork struct {
	discarded   atomic.Bool
	leftUnsaved atomic.Bool

	mu          sync.Mutex
	opened, now save.Investigation
	changed     bool   // now has differed from opened, or the user has asked for a copy
	failing     bool   // the last autosave failed
	unreported  error  // why, until the cockpit has seen it
	wake        func() // see Saver.OnAutosaveChange; may be nil

	removed save.Inventory // by the user. Saving over a file does not set it aside for these
	paths   []string       // of the recordings that the user has saved, and of those that were set aside for them

	recorded []branchRecording
}

// removedBetween returns what is missing after a change.
func removedBetween(before, after save.Investigation) save.Inventory {
	removed := save.Inventory{Notes: before.Notes(), Conditions: before.Conditions()}
	for _, b := range before.Branches {
		if !slices.ContainsFunc(after.Branches, b.SameRun) {
			removed.Branches = append(removed.Branches, b.Number)
		}
	}
	return removed.Without(save.Inventory{Notes: after.Notes(), Conditions: after.Conditions()})
}

// mayHaveRemoved is a quick test for removedBetween, because the investigation is taken after every key.
func mayHaveRemoved(before, after save.Investigation) bool {
	return !sameWork(before, after, save.Branch.SameRun)
}

// withoutRuns returns a copy that keeps no timeline of a long run in memory.
func withoutRuns(v save.Investigation) save.Investigation {
	v.Branches = slices.Clone(v.Branches)
	for i := range v.Branches {
		v.Branches[i] = v.Branches[i].WithoutEvents()
	}
	return v
}

// take takes the investigation when it opens, and after each change.
func (w *sharedWork) take(now save.Investigation) {
	w.mu.Lock()
	defer w.mu.Unlock()

	if mayHaveRemoved(w.now, now) {
		w.removed = w.removed.With(removedBetween(w.now, now))
	}
	w.now = now
	if len(w.opened.Branches) == 0 {
		w.opened = withoutRuns(now)
	}
}

// failure returns each failure to write the investigation once.
func (w *sharedWork) failure() error {
	w.mu.Lock()
	defer w.mu.Unlock()

	err := w.unreported
	w.unreported = nil
	return err
}

func (w *sharedWork) removals() save.Inventory {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.removed
}

// savedTo remembers where to look for saved work.
func (w *sharedWork) savedTo(path string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.paths = append(slices.DeleteFunc(w.paths, func(other string) bool { return other == path }), path)
}

// files returns the paths from savedTo, the newest one last.
func (w *sharedWork) files() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.paths)
}

func (w *sharedWork) hasSaved() bool { return len(w.files()) > 0 }

func (w *sharedWork) setRecordings(all []branchRecording) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.recorded = all
}

func (w *sharedWork) recordings() []branchRecording {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.recorded
}

// markChanged makes the investigation worth a copy, even if the user has only looked around.
func (w *sharedWork) markChanged() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.changed = true
}

// report takes the result of an autosave.
func (w *sharedWork) report(err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if err != nil && !w.failing {
		w.unreported = plainError(err)
	}
	if w.wake != nil && w.failing != (err != nil) {
		go w.wake() // the client may be waiting for the lock
	}
	w.failing = err != nil
}

func (w *sharedWork) isFailing() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.failing
}

// newest returns the investigation, with the events that the cockpit has not shown yet. changed is false as long as the user has
// only looked around. Such a cockpit must not displace a kept run.
func (w *sharedWork) newest() (now save.Investigation, changed bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	now = w.now
	now.Branches = slices.Clone(now.Branches)
	for i, b := range now.Branches {
		if !b.HasRun() {
			continue
		}
		if run := cmp.Or(window.RunOf(b.Run.Timeline()).Newest(), b.Run.Timeline()).View(); run.Events() > b.Run.Events() {
			now.Branches[i].Run, now.Branches[i].End = run, notes.MomentOf(run)
		}
	}
	w.changed = w.changed || !sameWork(w.opened, now, sameEvents)
	return now, w.changed
}

// sameWork reports whether two states of a cockpit have the same notes, breakpoints and marks, in branches that count as the same.
func sameWork(before, after save.Investigation, same func(a, b save.Branch) bool) bool {
	return slices.EqualFunc(before.Branches, after.Branches, func(a, b save.Branch) bool {
		return same(a, b) && slices.Equal(a.Notes, b.Notes) && slices.EqualFunc(a.Breaks, b.Breaks, isCopy) && len(a.Expects) == len(b.Expects)
	})
}

// sameEvents reports whether a branch has run no further. A recording only grows because it is being read.
func sameEvents(before, after save.Branch) bool {
	return before.Number == after.Number && (before.Recording || before.End.Seq == after.End.Seq)
}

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
