package peek

import (
	"runtime"
	"slices"
	"strings"

	"raftscope/internal/source"
)

// callStack is a complete stack, the innermost call first.
type callStack []source.Frame

func framesOf(pcs []uintptr) (all callStack) {
	for calls, more := runtime.CallersFrames(pcs), len(pcs) > 0; more; {
		var f runtime.Frame
		f, more = calls.Next()
		all = append(all, source.Frame{Function: f.Function, File: f.File, Line: f.Line})
	}
	return all
}

// plumbing are functions of raft that only start a goroutine, or report what their caller did.
var plumbing = []string{"raftState.goFunc.func1", "observe", "appendStats"}

// shown returns the frames that users see.
func (all callStack) shown() (stack source.Stack) {
	for _, f := range all {
		if f.InRaft() && !slices.Contains(plumbing, f.Name()) || f.InApp() {
			stack = append(stack, f)
		}
	}
	return stack
}

// callees returns what the innermost frame of raft has called, or all frames if there is none.
func (all callStack) callees() callStack {
	if i := slices.IndexFunc(all, source.Frame.InRaft); i >= 0 {
		return all[:i]
	}
	return all
}

// has reports whether the name of a function ends like this.
func (all callStack) has(function string) bool {
	return slices.ContainsFunc(all, func(f source.Frame) bool { return strings.HasSuffix(f.Function, function) })
}
