package live

import (
	"context"
	"os"
	"sync"
	"time"

	"raftscope/internal/base/wire"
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
		b.close()
	}
}

// update adds the new events to the copy, unless ctx ends first.
func (b *backup) update(ctx context.Context) {
	switch run := b.newest(); run {
	case nil:
	case b.run:
		b.catchUp(ctx)
	default:
		b.replace(ctx, run)
	}
}

// previous ends the name that the copy of the old branch has until that of the new one is complete.
const previous = ".old"

// replace copies another branch. The old copy moves aside and the new one never moves, because Windows cannot rename an open file.
func (b *backup) replace(ctx context.Context, run *replay.Timeline) {
	b.close()
	os.Rename(b.path, b.path+previous) // if the old copy stays, Begin fails
	if file, err := save.Begin(b.path, run, b.opt); err == nil {
		b.run, b.events, b.file, b.to = run, 0, file, save.NewWriter(file)
		if b.catchUp(ctx) {
			os.Remove(b.path + previous)
			return
		}
	}
	b.close()
	RestoreBackup(b.path)
}

// RestoreBackup puts the last complete copy back at path, if Backup was interrupted while it copied another branch.
func RestoreBackup(path string) { os.Rename(path+previous, path) }

func (b *backup) close() {
	if b.file != nil {
		if v := b.run.View(); v.Events() == b.events {
			wire.SetEnd(b.file, v.Now())
		}
		b.file.Close()
	}
	b.run, b.file = nil, nil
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
