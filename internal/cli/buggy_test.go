package cli

import (
	"context"
	"os"
	"sync/atomic"

	"raftscope/internal/base/crash"
	"raftscope/internal/grammar/notes"
	"raftscope/internal/save"
	"raftscope/replay"
	"raftscope/tui"
)

// bugEnv says where the buggy cockpit panics: in update, in a command, or in a goroutine.
const bugEnv = "RAFTSCOPE_TEST_BUG"

// buggy is the real cockpit, but it panics at the first note or at :share.
func buggy(ctx context.Context, src tui.Source, o tui.Options) error {
	where := os.Getenv(bugEnv)
	if where == "update" {
		src.Keeper = &buggyKeeper{Keeper: src.Keeper}
	}
	src.Share = func(context.Context, replay.View, ...notes.Note) (string, error) {
		if where == "goroutine" {
			go crash.Guard(func() { panic("a bug") })()
			select {}
		}
		panic("a bug")
	}
	return tui.Run(ctx, src, o)
}

// buggyKeeper panics in the update that adds the first note, before that note is kept.
type buggyKeeper struct {
	tui.Keeper
	panicked atomic.Bool
}

func (k *buggyKeeper) Keep(work save.Investigation) error {
	if len(work.Notes()) > 0 && !k.panicked.Swap(true) {
		panic("a bug")
	}
	return k.Keeper.Keep(work)
}
