package peek

import (
	"reflect"
	"runtime"
	"strconv"
	"strings"

	"raftscope/internal/base/source"
)

// CodeOf returns the addresses of a function of this program, or an empty range. It searches from the runtime's Go code on,
// which comes before its assembly and before all packages that need it.
func CodeOf(name string) (from, to uintptr) {
	const alignment = 16
	for to = reflect.ValueOf(runtime.GC).Pointer(); ; to += alignment {
		switch f := runtime.FuncForPC(to); {
		case from != 0 && (f == nil || f.Entry() != from):
			return from, to
		case f == nil:
			return 0, 0
		case f.Entry() == to && f.Name() == name: // elsewhere, the name may be that of an inlined call
			from = to
		}
	}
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
