package cli

import (
	"context"
	"os"
	"sync/atomic"

	"raftscope/internal/base/crash"
	"raftscope/internal/debugger"
	"raftscope/internal/grammar"
	"raftscope/sm"
	"raftscope/tui"
)

// bugEnv says where the buggy cockpit panics: in update, in a command, or in a goroutine.
const bugEnv = "RAFTSCOPE_TEST_BUG"

// buggy is the real cockpit, but it panics at the command heal.
func buggy(ctx context.Context, src tui.Source, o tui.Options) error {
	src.Process = &buggyProcess{Process: src.Process, where: os.Getenv(bugEnv)}
	return tui.Run(ctx, src, o)
}

type buggyProcess struct {
	debugger.Process
	where string
	armed atomic.Bool
}

func (p *buggyProcess) Do(ctx context.Context, cmd grammar.Command) debugger.Report {
	if cmd.String() != "heal" {
		return p.Process.Do(ctx, cmd)
	}
	switch p.where {
	case "update":
		p.armed.Store(true)
		return p.State()
	case "goroutine":
		go crash.Guard(func() { panic("a bug") })()
		select {}
	}
	panic("a bug")
}

// Now is called in every update.
func (p *buggyProcess) Now() sm.Time {
	if p.armed.Swap(false) {
		panic("a bug")
	}
	return p.Process.Now()
}
