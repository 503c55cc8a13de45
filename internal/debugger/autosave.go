package debugger

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"
	"sync"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/base/wire"
	"raftscope/internal/save"
	"raftscope/internal/window"
	"raftscope/recorder"
	"raftscope/sm"
)

// autosave keeps a copy of the investigation on disk. It works in the background, so that no key waits for it. It appends new
// events and a new investigation frame, and starts the file again when the branches change.
type autosave struct {
	path     string
	from     *Saver
	bytesMax int64

	has    save.Investigation // what the file has
	frame  []byte             // the newest investigation frame in it
	stale  int64              // bytes of the earlier ones, uncompressed
	events int
	file   *recorder.File
	to     *save.Writer
}

const (
	// retryAfter is the pause after a failure. Each attempt writes the whole run.
	retryAfter = 30 * time.Second
	// staleMax is how many bytes of superseded frames a copy may have, in addition to its own size.
	staleMax = 16 << 20
)

// Autosave keeps a copy in a slot up to date, from the user's first change until stop is called.
func (s *Saver) Autosave(slot *Slot) (stop func(Exit)) {
	a := &autosave{path: slot.Path, from: s, bytesMax: KeptBytesMax}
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
				if sameJournals(a.has, work) {
					a.has = work // or a replaced timeline would stay in memory until then
				}
			case s.work.report(a.update(ctx, work)):
				retry = time.Now().Add(retryAfter)
			}
		}
	})
	return func(exit Exit) {
		cancel()
		working.Wait()
		slot.release(a.finish(exit))
	}
}

// finish updates and closes the copy, and names the notes and branches that no file has. It returns what becomes of the slot.
func (a *autosave) finish(exit Exit) Exit {
	defer a.close()
	s := a.from
	work, changed := s.work.newest()
	onlyRecording := len(work.Branches) == 1 && work.Main().Recording
	crashedLive := exit == Crashed && len(work.Branches) > 0 && !onlyRecording
	switch {
	case exit == Quit && s.work.discarded.Load():
		s.nameLost("You quit without saving", s.work.unsaved(work))
		return discarded
	case onlyRecording && (exit == Quit || s.work.isSaved(work)): // its notes are in a file
		return discarded
	case !changed && !crashedLive:
		return exit
	}
	switch err := a.update(context.Background(), work); {
	case exit == Quit: // the cockpit has asked about everything that is unsaved
	case err != nil: // the last copy stays
		var last save.Investigation
		if file, err := save.Open(a.path); err == nil {
			last = file.Investigation
		}
		s.nameLost("Not kept ("+human.OneLine(err)+")", s.work.unsaved(work, last))
	case s.Redacts():
		s.nameLost("Not in the kept run, because of --payload", work.Beyond(work.Main().Notes))
	}
	return exit
}

// update brings the copy up to date, unless ctx ends first.
func (a *autosave) update(ctx context.Context, work save.Investigation) error {
	if a.file == nil || a.file.Err() != nil || a.stale > staleMax+a.file.Size() || !sameJournals(a.has, work) {
		return a.replace(ctx, work)
	}
	if err := a.catchUp(ctx, work); err != nil {
		return err
	}
	frame, err := a.from.allowed(work).Frame()
	if err != nil || bytes.Equal(frame, a.frame) {
		return err
	}
	a.frame, a.stale = frame, a.stale+int64(len(frame))
	return cmp.Or(wire.Attach(a.file, frame), a.file.Err())
}

// sameJournals reports whether two investigations have the same runs, except for new events in the recorded one.
func sameJournals(a, b save.Investigation) bool {
	return a.Recorded == b.Recorded && slices.EqualFunc(a.Branches, b.Branches, func(x, y save.Branch) bool {
		mayGrow := x.Number == a.Recorded || x.Recording // a followed recording would start the file again and again
		return x.Number == y.Number && sameRun(x, y) && (mayGrow || x.End == y.End)
	})
}

// previous ends the name that the old copy has until the new one is complete.
const previous = ".old"

// replace starts the file again. The old copy moves aside and the new one never moves, because Windows cannot rename an open file.
func (a *autosave) replace(ctx context.Context, work save.Investigation) error {
	a.close()
	opt := a.from.options(work)
	os.Rename(a.path, a.path+previous) // if the old copy stays, Begin fails
	file, err := save.Begin(a.path, work.Main().Run.Timeline(), opt)
	if err == nil {
		a.events, a.stale, a.frame, a.file, a.to = 0, 0, nil, file, save.NewWriter(file)
		err = cmp.Or(a.catchUp(ctx, work), opt.Investigation.Attach(file), file.Err())
	}
	if err != nil {
		a.close()
		if file != nil { // a part of the events, without the notes, would only take the room of other runs
			os.Remove(a.path)
		}
		RestoreBackup(a.path)
		return err
	}
	os.Remove(a.path + previous)
	return nil
}

// RestoreBackup puts the last complete copy back at path, if Autosave was interrupted while it wrote another one.
func RestoreBackup(path string) { os.Rename(path+previous, path) }

func (a *autosave) close() {
	switch main := a.has.Main(); {
	case a.file == nil:
	case main.Run.Events() == a.events:
		opt := a.from.origin(main)
		save.Index(a.file, main.Run, opt.Payload)
		save.End(a.file, main.Run, opt)
	default:
		a.file.CloseAs(recorder.Ending{}) // it must not look complete
	}
	a.file = nil
}

func (a *autosave) catchUp(ctx context.Context, work save.Investigation) error {
	a.has = work
	err := window.Events(ctx, work.Main().Run, a.events, func(events []sm.Event) error {
		if a.file.Size() >= a.bytesMax {
			return fmt.Errorf("the run takes more than %d MiB", a.bytesMax>>20)
		}
		if err := a.to.Take(events); err != nil {
			return err
		}
		a.events += len(events)
		return nil
	})
	if err != nil {
		return err
	}
	return cmp.Or(a.file.Flush(), a.file.Err())
}
