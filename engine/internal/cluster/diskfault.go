package cluster

import (
	"cmp"
	"runtime"

	"raftscope/engine/internal/fault"
	"raftscope/engine/probe"
	"raftscope/sm/catalog"
)

// failed ends an operation with an injected fault. It first does the part of the operation that the
// fault leaves. If the node is to crash, it ends the calling goroutine of raft.
func (d *disk) failed(o *fault.Op, op probe.Op, call func() error) error {
	how, err := o.How(), o.Err()
	wrote, done := how.Wrote, true
	var real error
	switch {
	case how.After || how.Wrote > 0 && how.Wrote >= op.Entries:
		real, wrote = d.realCall(op, call), op.Entries
	case how.Wrote > 0 && op.First != nil:
		real = op.First(how.Wrote)
	default:
		done = false
	}
	if how.Crash {
		if how.After && real == nil && op.Unreported != nil {
			op.Unreported()
		}
		when := "before"
		if how.After {
			when = "after"
		}
		d.crash(catalog.Crash{Cause: catalog.CrashInjected, Text: when + " this " + cmp.Or(op.Part, op.Kind)}.String())
		runtime.Goexit()
	}
	switch {
	case real != nil:
		return real
	case done:
		return &probe.DoneError{Err: err, Wrote: wrote}
	}
	return err
}
