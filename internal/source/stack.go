package source

import (
	"fmt"
	"path"
	"strings"
)

// RaftModule is the path of raft's module, and of its package.
const RaftModule = "github.com/hashicorp/raft"

// Stack is a call stack, the innermost call first. It leaves out the frames of raftscope and of Go's own packages.
type Stack []Frame

// Frame is a call in a stack.
type Frame struct {
	Function string // with its package, as in a traceback
	File     string // as the compiler saw it, with slashes
	Line     int
	// Nearby means that the cause is in this function, but on a line that makes no call to the outside, like the one that
	// advances commitIndex. Line is then the nearest one on which raft emits a metric.
	Nearby bool
	// Entry means that the frame was not on the stack. It is the declaration of the app's method that raft is calling, and
	// raftscope's wrapper is before or after that call.
	Entry bool
}

// InRaft reports whether the function is one of raft.
func (f Frame) InRaft() bool { return strings.HasPrefix(f.Function, RaftModule+".") }

// Name returns the function without its package, like commitment.match. Methods of raft.Raft have no receiver either.
func (f Frame) Name() string {
	_, name, _ := strings.Cut(path.Base(f.Function), ".")
	name = strings.ReplaceAll(name, "(*Raft).", "")
	return strings.ReplaceAll(strings.ReplaceAll(name, "(*", ""), ")", "")
}

// Position returns the file's name and the line, like raft.go:1525.
func (f Frame) Position() string { return fmt.Sprintf("%s:%d", path.Base(f.File), f.Line) }

// Place is Position, and says if that is not the exact line.
func (f Frame) Place() string {
	switch {
	case f.Nearby:
		return "near " + f.Position()
	case f.Entry:
		return "declared at " + f.Position()
	}
	return f.Position()
}

// String returns the name and the position.
func (f Frame) String() string { return f.Name() + " " + f.Position() }
