package cli

import (
	"bytes"
	"context"
	"os"
	"runtime/debug"
	"sync/atomic"

	"raftscope/internal/base/crash"
	"raftscope/internal/debugger"
	"raftscope/internal/grammar"
	"raftscope/sm"
	"raftscope/tui"
)

// bugEnv says where the buggy cockpit panics: in update, in a command, or in a goroutine.
const bugEnv = "RAFTSCOPE_TEST_BUG"

// buggy is the real cockpit, but it panics when the user returns to the first branch, or at the command heal there.
func buggy(ctx context.Context, src tui.Source, o tui.Options) error {
	src.Process = &buggyProcess{Process: src.Process, where: os.Getenv(bugEnv)}
	return tui.Run(ctx, src, o)
}

type buggyProcess struct {
	debugger.Process
	where    string
	panicked atomic.Bool
}

func (p *buggyProcess) Do(ctx context.Context, cmd grammar.Command) debugger.Report {
	if cmd.String() != "heal" {
		return p.Process.Do(ctx, cmd)
	}
	if p.where == "goroutine" {
		go crash.Guard(func() { panic("a bug") })()
		select {}
	}
	panic("a bug")
}

// Now panics in the update that switches to this branch. A note from the same line is not kept yet then.
func (p *buggyProcess) Now() sm.Time {
	switches := bytes.Contains(debug.Stack(), []byte("(*Debugger).Switch"))
	if p.where == "update" && switches && !p.panicked.Swap(true) {
		panic("a bug")
	}
	return p.Process.Now()
}
