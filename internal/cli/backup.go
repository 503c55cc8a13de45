package cli

import (
	"os"
	"sync"
	"time"

	"raftscope/internal/save"
	"raftscope/recorder"
	"raftscope/replay"
)

// backup keeps a copy of the live branch on disk, for the case that raftscope crashes. It works in the background,
// so that no command waits for it. If the disk fails, the copy ends there.
type backup struct {
	path   string
	opt    save.Options
	newest func() *replay.Timeline // the branch that ran last, or nil

	run    *replay.Timeline // what the file has
	events int
	file   *recorder.File
	to     *save.Writer
}

// start keeps the copy up to date until stop is called. With complete, stop adds the last events.
func (b *backup) start() (stop func(complete bool)) {
	over := make(chan struct{})
	var working sync.WaitGroup
	working.Go(func() {
		for b.update(over); !isClosed(over); b.update(over) {
			select {
			case <-over:
			case <-time.After(recorder.FlushAfter):
			}
		}
	})
	return func(complete bool) {
		close(over)
		if working.Wait(); complete {
			b.update(nil)
		}
		if b.file != nil {
			b.file.Close()
		}
	}
}

// update adds the new events to the copy, unless over is closed first.
func (b *backup) update(over <-chan struct{}) {
	switch run := b.newest(); run {
	case nil:
	case b.run:
		b.catchUp(over)
	default:
		// The copy of the old branch stays until that of the new one is complete.
		next := b.path + ".new"
		defer os.Remove(next)
		file, err := save.Begin(next, run, b.opt)
		if err != nil {
			return
		}
		if b.file != nil {
			b.file.Close()
		}
		b.run, b.events, b.file, b.to = run, 0, file, save.NewWriter(file)
		if b.catchUp(over) {
			os.Rename(next, b.path)
		} else {
			b.run = nil
		}
	}
}

func (b *backup) catchUp(over <-chan struct{}) (done bool) {
	for events := range b.run.View().BatchesFrom(b.events) {
		if isClosed(over) {
			return false
		}
		if b.to.Take(events) != nil {
			break
		}
		b.events += len(events)
	}
	b.file.Flush()
	return true
}

func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
