package debugger

import (
	"context"
	"slices"
	"sync"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/save"
	"raftscope/internal/save/kept"
	"raftscope/recorder"
)

// retryAfter is the pause after a failure. Each attempt writes the whole run.
const retryAfter = 30 * time.Second

// Autosave keeps a copy in a slot up to date, from the user's first change until stop is called. It works in the background, so
// that no key waits for it.
func (s *Saver) Autosave(slot *kept.Slot) (stop func(kept.Exit)) {
	c := &kept.Copy{Path: slot.Path, From: s, BytesMax: kept.BytesMax}
	ctx, cancel := context.WithCancel(context.Background())
	var working sync.WaitGroup
	working.Go(func() {
		for retry := (time.Time{}); ; {
			select {
			case <-ctx.Done():
				return
			case <-time.After(recorder.FlushAfter):
			}
			switch work, changed := s.work.newest(); {
			case !changed:
			case time.Now().Before(retry):
				c.Skip(work)
			case s.work.report(c.Update(ctx, work)):
				retry = time.Now().Add(retryAfter)
			}
		}
	})
	return func(exit kept.Exit) {
		cancel()
		working.Wait()
		slot.Release(s.finish(c, exit))
	}
}

// CannotAutosave takes the place of Autosave if there is no slot. It reports that like any other failure.
func (s *Saver) CannotAutosave(err error) { s.work.report(err) }

// OnAutosaveChange has wake called on another goroutine whenever [Debugger.AutosaveFails] changes.
func (s *Saver) OnAutosaveChange(wake func()) {
	s.work.mu.Lock()
	defer s.work.mu.Unlock()
	s.work.wake = wake
}

// IsLeftUnsaved reports whether [Debugger.LeaveUnsaved] was called. Then only the automatic copy has the user's work. s may be nil.
func (s *Saver) IsLeftUnsaved() bool { return s != nil && s.work.leftUnsaved.Load() }

// SayKept has ListSaved end with a line about the automatic copy, which is newer than all saved files.
func (s *Saver) SayKept(line string) {
	s.busy.Lock()
	defer s.busy.Unlock()
	s.saved(line)
}

// finish updates and closes the copy, and names the notes and branches that no file has. It returns what becomes of the slot.
func (s *Saver) finish(c *kept.Copy, exit kept.Exit) kept.Exit {
	defer c.Close()
	work, changed := s.work.newest()
	hasCluster := slices.ContainsFunc(work.Branches, func(b save.Branch) bool { return b.HasEvents() && !b.Recording })
	onlyRecordings := len(work.Branches) > 0 && !hasCluster
	crashedLive := exit == kept.Crashed && hasCluster
	switch {
	case exit == kept.Quit && s.work.discarded.Load():
		s.nameLost("You quit without saving", s.unsaved(work))
		return kept.Discarded
	case onlyRecordings && (exit == kept.Quit || s.work.hasSaved() && s.unsaved(work).Empty()): // their notes are in a file
		return kept.Discarded
	case !changed && !crashedLive:
		return exit
	}
	switch err := c.Update(context.Background(), work); {
	case exit == kept.Quit: // the cockpit has asked about everything that is unsaved
	case err != nil: // the last copy stays
		s.nameLost("Not kept ("+human.OneLine(err)+")", s.unsaved(work, c.Path))
	case s.Redacts():
		s.nameLost("Not in the kept run, because of --payload", work.Beyond(work.Main().Notes))
	}
	return exit
}
