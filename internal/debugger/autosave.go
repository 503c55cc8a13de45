package debugger

import (
	"context"
	"slices"
	"sync"
	"time"

	"raftscope/recorder"
	"raftscope/replay/save"
	"raftscope/replay/save/kept"
)

// retryAfter is the pause after a failure. Each attempt writes the whole run.
const retryAfter = 30 * time.Second

// Autosaver keeps a copy of an investigation up to date.
type Autosaver struct {
	saver   *Saver
	reserve func() (*kept.Slot, error)
	cancel  context.CancelFunc
	working sync.WaitGroup

	mu      sync.Mutex // held while it writes
	slot    *kept.Slot // nil until reserve has succeeded
	copy    kept.Copy
	stopped bool

	hasCopy  bool               // an update has succeeded
	outlined save.Investigation // what the slot's outline has; zero if there is none
}

// Autosave keeps a copy in the slot that reserve returns, from the user's first change until Stop is called. It works in the
// background, so that no key waits for it. Call it before the cockpit opens.
func (s *Saver) Autosave(reserve func() (*kept.Slot, error)) *Autosaver {
	ctx, cancel := context.WithCancel(context.Background())
	a := &Autosaver{saver: s, reserve: reserve, cancel: cancel, copy: kept.Copy{From: s, BytesMax: kept.BytesMax}}
	s.autosaver = a
	s.work.report(a.claimSlot())

	a.working.Go(func() { a.follow(ctx) })
	return a
}

// Path returns the path of the copy, or "" while it has no slot.
func (a *Autosaver) Path() string {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.copy.Path
}

// follow updates the copy until ctx ends.
func (a *Autosaver) follow(ctx context.Context) {
	var retry time.Time
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(recorder.FlushAfter):
		}

		if err := a.tick(ctx, time.Now().Before(retry)); err != nil {
			retry = time.Now().Add(retryAfter)
		}
	}
}

func (a *Autosaver) tick(ctx context.Context, isPaused bool) error {
	a.mu.Lock()
	defer a.mu.Unlock()

	work, isNeeded := a.newest()
	switch {
	case !isNeeded:
		return nil
	case isPaused:
		a.copy.Skip(work)
		a.outline(work)
		return nil
	}
	return a.update(ctx, work, a.copy.Update)
}

// newest returns the investigation, and whether it needs a copy.
func (a *Autosaver) newest() (work save.Investigation, isNeeded bool) {
	work, changed := a.saver.work.newest()
	return work, len(work.Branches) > 0 && (changed || a.hasLostOriginal())
}

// hasLostOriginal reports whether the cockpit has opened a kept run that is gone now. Then only the cockpit has that work.
func (a *Autosaver) hasLostOriginal() bool {
	file := a.saver.Opened.File
	return file != nil && a.slot != nil && a.slot.Dir().Has(file.Path) && !a.saver.openedIsUnchanged()
}

// claimSlot reserves a slot, or makes sure that the cockpit still has it.
func (a *Autosaver) claimSlot() error {
	if a.slot != nil {
		a.slot.Reclaim()
		return nil
	}

	slot, err := a.reserve()
	if err != nil {
		return err
	}
	a.slot = slot
	a.copy.Path = slot.Path
	return nil
}

// copyUpdate is Update or UpdateVerified of the Autosaver's copy.
type copyUpdate func(context.Context, save.Investigation) error

// update is the only way to write the copy. If it returns nil, the file at the copy's path has the work.
func (a *Autosaver) update(ctx context.Context, work save.Investigation, write copyUpdate) error {
	err := a.claimSlot()
	if err == nil {
		err = a.writeSomewhere(ctx, work, write)
	}

	if ctx.Err() == nil { // an interruption is no failure
		a.saver.work.report(err)
	}
	return err
}

// writeSomewhere writes the copy, on another disk if it must. If that fails too, it writes an outline.
func (a *Autosaver) writeSomewhere(ctx context.Context, work save.Investigation, write copyUpdate) error {
	stopOutlining := func() {}
	if !a.hasCopy && kept.IsSlow(work) {
		stopOutlining = a.outlineMeanwhile()
	}
	err := write(ctx, work)
	stopOutlining()

	a.slot.SetOutdated(err != nil)
	if kept.IsDiskError(err) && a.slot.Move(ctx, &a.copy, work) == nil {
		err = nil
	}
	if err != nil {
		a.outline(work)
		return err
	}

	a.hasCopy = true
	if len(a.outlined.Branches) > 0 {
		a.slot.RemoveOutline()
		a.outlined = save.Investigation{}
	}
	return nil
}

// outlineMeanwhile keeps the outline up to date until stop returns. The first copy of a long recording takes seconds, and a kill
// would lose all that the user has done by then.
func (a *Autosaver) outlineMeanwhile() (stop func()) {
	done := make(chan struct{})
	var outlining sync.WaitGroup
	outlining.Go(func() {
		for {
			work, _ := a.saver.work.newest()
			a.outline(work)
			select {
			case <-done:
				return
			case <-time.After(recorder.FlushAfter):
			}
		}
	})
	return func() {
		close(done)
		outlining.Wait()
	}
}

// outline writes the outline, unless it is up to date. An old one would pass for all of the work, so it goes if that fails.
func (a *Autosaver) outline(work save.Investigation) {
	if a.slot == nil || sameWork(a.outlined, work, sameEvents) {
		return
	}

	a.outlined = withoutRuns(work)
	if err := a.slot.WriteOutline(a.saver.outlineOf(work)); err != nil {
		a.slot.RemoveOutline()
		a.outlined = save.Investigation{}
	}
}

// keepNow updates the copy at once, even after a recent failure, and even if the user has changed nothing.
func (a *Autosaver) keepNow(ctx context.Context) error {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.stopped {
		return context.Canceled
	}

	a.saver.work.markChanged()
	work, _ := a.newest()
	return a.update(ctx, work, a.copy.UpdateVerified)
}

// Stop updates the copy for the last time, and releases its slot.
func (a *Autosaver) Stop(exit kept.Exit) AutosaveResult {
	a.cancel()
	a.working.Wait()
	a.mu.Lock()
	defer a.mu.Unlock()
	a.stopped = true

	exit, left := a.finish(exit)
	a.copy.Close()
	if a.slot == nil {
		return left
	}

	a.slot.Release(exit)
	left.Path = a.slot.Path
	left.Outline = kept.OutlineOf(left.Path)
	left.Copy = kept.StateOf(left.Path)
	if left.Err != nil { // the lock may not have taken the sign
		left.Copy = min(kept.Verify(left.Path), kept.Outdated)
	}
	return left
}

// finish updates the copy if it is still needed. It returns what becomes of the slot, and what no file has.
func (a *Autosaver) finish(exit kept.Exit) (kept.Exit, AutosaveResult) {
	s := a.saver
	work, isNeeded := a.newest()
	hasCluster := slices.ContainsFunc(work.Branches, func(b save.Branch) bool { return b.HasEvents() && !b.Recording })
	onlyRecordings := len(work.Branches) > 0 && !hasCluster
	crashedLive := exit == kept.Crashed && hasCluster
	switch {
	case s.IsLeftUnsaved(): // the user has asked for the copy
	case exit == kept.Quit && s.work.discarded.Load():
		s.nameLost("You quit without saving", s.unsaved(work))
		return kept.Discarded, AutosaveResult{}
	case onlyRecordings && (exit == kept.Quit || s.work.hasSaved() && s.unsaved(work).Empty()): // their notes are in a file
		return kept.Discarded, AutosaveResult{}
	case !isNeeded && !crashedLive:
		return exit, AutosaveResult{}
	}

	err := a.update(context.Background(), work, a.copy.UpdateVerified)
	switch {
	case exit == kept.Quit: // the cockpit has asked about everything that is unsaved
	case err != nil: // the last copy stays
		return exit, AutosaveResult{Err: err, Lost: s.lossOf(work, a.copy.Path)}
	case s.Redacts():
		return exit, AutosaveResult{Redacted: work.Beyond(work.Main().Notes)}
	}
	return exit, AutosaveResult{}
}

// OnAutosaveChange has wake called on another goroutine whenever [Debugger.AutosaveFails] changes.
func (s *Saver) OnAutosaveChange(wake func()) {
	s.work.mu.Lock()
	defer s.work.mu.Unlock()
	s.work.wake = wake
}

// IsLeftUnsaved reports whether [Debugger.LeaveUnsaved] was called. Then only the automatic copy has the user's work. s may be nil.
func (s *Saver) IsLeftUnsaved() bool { return s != nil && s.work.leftUnsaved.Load() }

// SayLast has ListSaved end with lines about the automatic copy, which is newer than all saved files. It skips empty lines.
// s may be nil.
func (s *Saver) SayLast(lines ...string) {
	if s == nil {
		return
	}

	s.busy.Lock()
	defer s.busy.Unlock()
	for _, line := range lines {
		if line != "" {
			s.saved(line)
		}
	}
}
