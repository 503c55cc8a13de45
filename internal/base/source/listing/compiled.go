package listing

import (
	"reflect"
	"regexp"
	"runtime"
	"strings"
	"sync"

	"raftscope/internal/base/source"
)

// codeStep is the distance between the addresses that compiled tries. It may miss a shorter function.
const codeStep = 32

// compiled returns the functions of the running program by file, each with the line of its declaration.
var compiled = sync.OnceValue(func() map[string][]source.Frame {
	byFile := map[string][]source.Frame{}
	pc := reflect.ValueOf(fits).Pointer()
	for runtime.FuncForPC(pc-codeStep) != nil {
		pc -= codeStep
	}
	for entry := uintptr(0); ; pc += codeStep {
		fn := runtime.FuncForPC(pc)
		if fn == nil {
			return byFile
		}
		if fn.Entry() == entry {
			continue
		}
		entry = fn.Entry()
		f, _ := runtime.CallersFrames([]uintptr{entry + 1}).Next()
		// f.Line will not do: without a prologue, the first instruction belongs to the body.
		if start := reflect.ValueOf(f).FieldByName("startLine"); start.CanInt() && strings.HasSuffix(f.File, ".go") {
			byFile[f.File] = append(byFile[f.File], source.Frame{Function: f.Function, File: f.File, Line: int(start.Int())})
		}
	}
})

// generated matches the names that the compiler gives to closures, wrappers, loop bodies and initializers.
var generated = regexp.MustCompile(`^((func|gowrap|deferwrap)?\d+|init)$|[-#]`)

// fits reports whether a text declares each function on its line.
func fits(text []byte, functions []source.Frame) bool {
	lines := strings.Split(string(text), "\n")
	for _, f := range functions {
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
