package source

import (
	"reflect"
	"regexp"
	"runtime"
	"strings"
	"sync"
)

// compiled returns the functions of the running program by file, each with the line of its declaration.
var compiled = sync.OnceValue(func() map[string][]Frame {
	byFile := map[string][]Frame{}
	// Frame.Line will not do: without a prologue, the first instruction belongs to the body.
	startLine, ok := reflect.TypeFor[runtime.Frame]().FieldByName("startLine")
	if !ok {
		return byFile
	}
	for entry := range Functions(WholeProgram) {
		if f, _ := runtime.CallersFrames([]uintptr{entry + 1}).Next(); strings.HasSuffix(f.File, ".go") {
			line := reflect.ValueOf(f).FieldByIndex(startLine.Index).Int()
			byFile[f.File] = append(byFile[f.File], Frame{Function: f.Function, File: f.File, Line: int(line)})
		}
	}
	return byFile
})

// generated matches the names that the compiler gives to closures, wrappers, loop bodies and initializers.
var generated = regexp.MustCompile(`^((func|gowrap|deferwrap)?\d+|init)$|[-#]`)

// fits reports whether a text declares each function on its line.
func fits(text []byte, declared []Frame) bool {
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
