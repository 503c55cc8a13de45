package listing

import (
	"reflect"
	"regexp"
	"runtime"
	"strings"
	"sync"

	"raftscope/internal/base/source"
)

// compiled returns the functions of the running program by file, each with the line of its declaration.
var compiled = sync.OnceValue(func() map[string][]source.Frame {
	byFile := map[string][]source.Frame{}
	// Frame.Line will not do: without a prologue, the first instruction belongs to the body.
	startLine, ok := reflect.TypeFor[runtime.Frame]().FieldByName("startLine")
	if !ok {
		return byFile
	}
	for fn := range functions {
		if f, _ := runtime.CallersFrames([]uintptr{fn.Entry() + 1}).Next(); strings.HasSuffix(f.File, ".go") {
			line := reflect.ValueOf(f).FieldByIndex(startLine.Index).Int()
			byFile[f.File] = append(byFile[f.File], source.Frame{Function: f.Function, File: f.File, Line: int(line)})
		}
	}
	return byFile
})

// functions yields each function of the running program, or one that is inlined at its end. It goes backward,
// because the runtime only tells where a function begins. Trying all addresses would take a second.
func functions(yield func(*runtime.Func) bool) {
	last := reflect.ValueOf(fits).Pointer()
	for step := uintptr(1 << 24); step > 0; step /= 2 {
		for runtime.FuncForPC(last+step) != nil {
			last += step
		}
	}
	for fn := runtime.FuncForPC(last); fn != nil && yield(fn); {
		fn = runtime.FuncForPC(fn.Entry() - 1)
	}
}

// generated matches the names that the compiler gives to closures, wrappers, loop bodies and initializers.
var generated = regexp.MustCompile(`^((func|gowrap|deferwrap)?\d+|init)$|[-#]`)

// fits reports whether a text declares each function on its line.
func fits(text []byte, declared []source.Frame) bool {
	lines := strings.Split(string(text), "\n")
	for _, f := range declared {
		name := strings.ReplaceAll(f.Function, "[...]", "")
		name = name[strings.LastIndex(name, ".")+1:]
		if generated.MatchString(name) {
			continue
		}
		if f.Line < 1 || f.Line > len(lines) {
			return false
		}
		rest, declares := strings.CutPrefix(strings.TrimSpace(lines[f.Line-1]), "func")
		if !declares || !strings.Contains(rest, name) {
			return false
		}
	}
	return true
}
