package debugger

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"raftscope/internal/grammar/notes"
	"raftscope/internal/save"
	"raftscope/internal/window"
	"raftscope/replay"
)

// work passes the investigation from the Debugger to the goroutines that write it.
type work struct {
	discarded atomic.Bool

	mu          sync.Mutex
	opened, now save.Investigation
	changed     bool  // now has differed from opened
	failing     bool  // the last autosave failed
	unreported  error // why, until the cockpit has seen it

	gone  removals
	saves map[string]save.Investigation // what the user has last saved to each path, without the runs
}

// removals are what the user has removed on purpose. Saving over a file does not bring them back.
type removals struct {
	notes    notes.List
	branches []history
}

// add adds what is missing after a change.
func (r *removals) add(before, after save.Investigation) {
	unchanged := func(a, b save.Branch) bool { return sameRun(a, b) && slices.Equal(a.Notes, b.Notes) }
	if slices.EqualFunc(before.Branches, after.Branches, unchanged) {
		return
	}
	r.notes = r.notes.With(before.Notes()...).Without(after.Notes()...)
	for _, b := range before.Branches {
		if b.Empty() || slices.ContainsFunc(after.Branches, func(other save.Branch) bool { return sameRun(b, other) }) {
			continue
		}
		if h, ok := historyOf(b); ok {
			h.dropped = true
			r.branches = append(r.branches, h)
		}
	}
}

func sameRun(a, b save.Branch) bool {
	return window.RunOf(a.Run.Timeline()) == window.RunOf(b.Run.Timeline())
}

// withoutRuns returns a copy that keeps no timeline of a long run in memory.
func withoutRuns(v save.Investigation) save.Investigation {
	v.Branches = slices.Clone(v.Branches)
	for i := range v.Branches {
		v.Branches[i].Run = replay.View{}
	}
	return v
}

// keep takes the investigation when it opens, and after each change. It returns each failure to write it once.
func (w *work) keep(now save.Investigation) (err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.gone.add(w.now, now)
	if w.now = now; len(w.opened.Branches) == 0 {
		w.opened = withoutRuns(now)
	}
	err, w.unreported = w.unreported, nil
	return err
}

func (w *work) removals() removals {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.gone
}

// savedTo remembers that the user has saved an investigation.
func (w *work) savedTo(path string, saved save.Investigation) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.saves == nil {
		w.saves = map[string]save.Investigation{}
	}
	w.saves[path] = withoutRuns(saved)
}

// savedPaths returns the recordings that the user has saved.
func (w *work) savedPaths() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Collect(maps.Keys(w.saves))
}

// isSaved reports whether the user has saved an investigation as it is now.
func (w *work) isSaved(now save.Investigation) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, saved := range w.saves {
		if sameWork(saved, now) {
			return true
		}
	}
	return false
}

// unsaved returns the notes and branches that the cockpit has neither opened nor saved, and that are in none of some copies.
func (w *work) unsaved(now save.Investigation, copies ...save.Investigation) save.Inventory {
	w.mu.Lock()
	defer w.mu.Unlock()
	rest := now.Inventory()
	for _, file := range slices.AppendSeq(append(copies, w.opened), maps.Values(w.saves)) {
		rest.Notes = rest.Notes.Without(file.Notes()...)
		for _, b := range now.Branches {
			if slices.ContainsFunc(file.Branches, func(stored save.Branch) bool { return sameEvents(stored, b) }) {
				rest.Branches = slices.DeleteFunc(rest.Branches, func(number int) bool { return number == b.Number })
			}
		}
	}
	return rest
}

// report takes the result of an autosave, and reports whether it has failed.
func (w *work) report(err error) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	if err != nil && !w.failing {
		w.unreported = plainError(err)
	}
	w.failing = err != nil
	return w.failing
}

// newest returns the investigation, with the events that the cockpit has not shown yet. changed is false as long as the user has
// only looked around. Such a cockpit must not displace a kept run.
func (w *work) newest() (now save.Investigation, changed bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	now = w.now
	now.Branches = slices.Clone(now.Branches)
	for i, b := range now.Branches {
		if run := cmp.Or(window.RunOf(b.Run.Timeline()).Newest(), b.Run.Timeline()).View(); run.Events() > b.Run.Events() {
			now.Branches[i].Run, now.Branches[i].End = run, notes.MomentOf(run)
		}
	}
	w.changed = w.changed || !sameWork(w.opened, now)
	return now, w.changed
}

// sameWork reports whether the user has only looked around between two states of a cockpit.
func sameWork(before, after save.Investigation) bool {
	return slices.EqualFunc(before.Branches, after.Branches, func(a, b save.Branch) bool {
		return sameEvents(a, b) && slices.Equal(a.Notes, b.Notes) && slices.EqualFunc(a.Breaks, b.Breaks, isCopy) && len(a.Expects) == len(b.Expects)
	})
}

// sameEvents reports whether a branch has run no further. A recording only grows because it is being read.
func sameEvents(before, after save.Branch) bool {
	return before.Number == after.Number && (before.Recording || before.End.Seq == after.End.Seq)
}
