package live

import (
	"cmp"
	"slices"
	"sync"
	"sync/atomic"

	"raftscope/internal/grammar/notes"
	"raftscope/internal/save"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/tui"
)

// work passes the investigation from the cockpit to those who write it. It implements tui.Keeper.
type work struct {
	discarded atomic.Bool

	mu          sync.Mutex
	opened, now save.Investigation
	changed     bool  // now has differed from opened
	failing     bool  // the last autosave failed
	unreported  error // why, until the cockpit has seen it
}

// Keeper returns what the cockpit reports its investigation to.
func (s *Saver) Keeper() tui.Keeper { return &s.work }

// Keep implements tui.Keeper.
func (w *work) Keep(now save.Investigation) (err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.now = now; len(w.opened.Branches) == 0 {
		w.opened.Branches = slices.Clone(now.Branches)
		for i := range w.opened.Branches {
			w.opened.Branches[i].Run = replay.View{} // it would keep the first timeline of a long run in memory
		}
	}
	err, w.unreported = w.unreported, nil
	return err
}

// Discard implements tui.Keeper.
func (w *work) Discard() { w.discarded.Store(true) }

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
	w.changed = w.changed || !slices.EqualFunc(w.opened.Branches, now.Branches, func(a, b save.Branch) bool {
		sameRun := a.Number == b.Number && (a.Recording || a.End.Seq == b.End.Seq)
		return sameRun && slices.Equal(a.Notes, b.Notes) && len(a.Breaks) == len(b.Breaks) && len(a.Expects) == len(b.Expects)
	})
	return now, w.changed
}
