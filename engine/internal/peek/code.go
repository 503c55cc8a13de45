package peek

import (
	"runtime"
	"strconv"
	"strings"

	"raftscope/internal/source"
)

// CodeOf returns the addresses of a function of this program, or an empty range. It is quick for the runtime, in which
// each cluster of an app looks.
func CodeOf(name string) (from, to uintptr) {
	if from = entryOf(name, source.NearRuntime); from == 0 {
		from = entryOf(name, source.WholeProgram)
	}
	const alignment = 16
	for to = from; runtime.FuncForPC(to) != nil && runtime.FuncForPC(to).Entry() == from; {
		to += alignment
	}
	return from, to
}

// entryOf returns where the first function with a name begins, or 0. A later one is a wrapper around its assembly.
func entryOf(name string, reach int) (first uintptr) {
	for entry := range source.Functions(reach) {
		if runtime.FuncForPC(entry).Name() == name {
			first = entry
		}
	}
	return first
}

// bogusLine is what the compiler gives the jump of an empty loop, so that a debugger sees it as a step.
const bogusLine = 1

// realLine returns the line of the instruction before one with a bogusLine. rest follows the line in a traceback of this
// program, like "+0x1d fp=0xc0".
func realLine(f source.Frame, rest string) int {
	const lengthMax = 8 // of that jump
	hex, _, _ := strings.Cut(strings.TrimPrefix(rest, "+"), " ")
	offset, _ := strconv.ParseUint(hex, 0, 32)
	from, to := CodeOf(f.Function)
	at := from + uintptr(offset)
	for pc := at; from <= pc && pc < to && at-pc <= lengthMax; pc-- {
		if _, line := runtime.FuncForPC(pc).FileLine(pc); line != bogusLine {
			return line
		}
	}
	return f.Line
}
