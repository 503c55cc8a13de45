package cli

import (
	"bytes"
	"context"
	"os"
	"runtime/debug"
	"sync/atomic"

	"raftscope/internal/base/crash"
	"raftscope/internal/debugger"
	"raftscope/replay/grammar"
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
	where string
	armed atomic.Bool
}

func (p *buggyProcess) Do(ctx context.Context, cmd grammar.Command) debugger.ClusterReport {
	if cmd.String() != "heal" {
		return p.Process.Do(ctx, cmd)
	}
	if p.where == "goroutine" {
		go crash.Guard(func() { panic("a bug") })()
		select {}
	}
	panic("a bug")
}

// Now panics in the update that switches to this branch: after the whole line has run, and before its work is kept.
func (p *buggyProcess) Now() sm.Time {
	within := func(method string) bool { return bytes.Contains(debug.Stack(), []byte(method)) }
	if p.where == "update" && within("(*Debugger).Switch") {
		p.armed.Store(true)
	}
	if !within("(*Model).onKey") && p.armed.Swap(false) {
		panic("a bug")
	}
	return p.Process.Now()
}
