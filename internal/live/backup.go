package live

import (
	"context"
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

// Backup keeps a copy at path up to date until stop is called. With complete, stop adds the last events.
func (p *Pool) Backup(path string) (stop func(complete bool)) {
	b := &backup{path: path, opt: save.Options{Header: p.Header, Payload: p.payload}, newest: p.newest}
	ctx, cancel := context.WithCancel(context.Background())
	var working sync.WaitGroup
	working.Go(func() {
		for b.update(ctx); ctx.Err() == nil; b.update(ctx) {
			select {
			case <-ctx.Done():
			case <-time.After(recorder.FlushAfter):
			}
		}
	})
	return func(complete bool) {
		cancel()
		if working.Wait(); complete {
			b.update(context.Background())
		}
		if b.file != nil {
			b.file.Close()
		}
	}
}

// update adds the new events to the copy, unless ctx ends first.
func (b *backup) update(ctx context.Context) {
	switch run := b.newest(); run {
	case nil:
	case b.run:
		b.catchUp(ctx)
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
		if b.catchUp(ctx) {
			os.Rename(next, b.path)
		} else {
			b.run = nil
		}
	}
}

func (b *backup) catchUp(ctx context.Context) (done bool) {
	for events := range b.run.View().BatchesFrom(b.events) {
		if ctx.Err() != nil {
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
