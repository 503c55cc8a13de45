package source

import (
	"path"
	"reflect"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
)

// ownFolders have the code of raftscope that can be in a user's program.
var ownFolders = []string{"cmd/", "engine/", "internal/", "recorder/", "replay/", "sim/", "sm/", "tui/"}

// sharedLibraries begin the packages that the cluster itself calls. Their frames do not show that an app is at work.
var sharedLibraries = []string{
	RaftModule + ".", RaftModule + "-boltdb", "go.etcd.io/bbolt", "github.com/boltdb/", "golang.org/x/", "github.com/klauspost/compress",
	"github.com/hashicorp/go-hclog", "github.com/hashicorp/go-msgpack", "github.com/hashicorp/go-metrics", "github.com/armon/go-metrics",
	"github.com/hashicorp/go-immutable-radix", "github.com/hashicorp/golang-lru",
}

// roots are the directories in which the compiler saw Go's own packages and raftscope. With -trimpath, the first is "".
var roots = sync.OnceValues(func() (goRoot, ownRoot string) {
	rootOf := func(function any, pkg string) string {
		return strings.TrimSuffix(path.Dir(EntryOf(reflect.ValueOf(function)).File), pkg)
	}
	return rootOf(runtime.GC, "runtime"), rootOf(EntryOf, "internal/source")
})

var modules = sync.OnceValue(func() []*debug.Module {
	if info, ok := debug.ReadBuildInfo(); ok {
		return append(info.Deps, &info.Main)
	}
	return nil
})

// InApp reports whether the function is the user's, or one of a library that only the user's code calls.
func (f Frame) InApp() bool {
	shared := slices.ContainsFunc(sharedLibraries, func(l string) bool { return strings.HasPrefix(f.Function, l) })
	return strings.Contains(f.File, "/") && !shared && !f.inGo() && !f.InRaftscope() // generated code has no directory
}

// InRaftscope reports whether the function is one of raftscope. Its tests and examples count as apps.
func (f Frame) InRaftscope() bool {
	_, root := roots()
	file, below := strings.CutPrefix(f.File, root)
	return below && !strings.HasSuffix(file, "_test.go") && !strings.HasPrefix(file, "internal/testing/") &&
		slices.ContainsFunc(ownFolders, func(folder string) bool { return strings.HasPrefix(file, folder) })
}

func (f Frame) inGo() bool {
	if root, _ := roots(); root != "" {
		return strings.HasPrefix(f.File, root)
	}
	first, _, _ := strings.Cut(f.File, "/")
	return !strings.Contains(first, ".") && !slices.ContainsFunc(modules(), func(m *debug.Module) bool { return strings.HasPrefix(f.File, m.Path+"/") })
}

// Culprit returns the innermost frame of the app. It prefers the user's own files to those of a library.
func (s Stack) Culprit() (culprit Frame, found bool) {
	for _, f := range s {
		switch {
		case !f.InApp():
		case !strings.Contains(f.File, "@v") && !strings.Contains(f.File, "/vendor/"):
			return f, true
		case !found:
			culprit, found = f, true
		}
	}
	return culprit, found
}

// Here returns the caller's stack. In a deferred function, that includes the frames that panic.
func Here() (stack Stack) {
	var pcs [128]uintptr
	for calls, more := runtime.CallersFrames(pcs[:runtime.Callers(2, pcs[:])]), true; more; {
		var call runtime.Frame
		call, more = calls.Next()
		if f := (Frame{Function: call.Function, File: call.File, Line: call.Line}); f.InRaft() || f.InApp() {
			stack = append(stack, f)
		}
	}
	return stack
}

// EntryOf returns the declaration of a function.
func EntryOf(function reflect.Value) Frame {
	calls := runtime.CallersFrames([]uintptr{behindMethodValue(function.Pointer()) + 1})
	f, _ := calls.Next()
	// Without a prologue, the first instruction belongs to the body.
	if start := reflect.ValueOf(f).FieldByName("startLine"); start.CanInt() {
		f.Line = int(start.Int())
	}
	return Frame{Function: f.Function, File: f.File, Line: f.Line, Entry: true}
}

// behindMethodValue returns the method for the wrapper that the compiler writes for x.Method, and otherwise pc. The
// runtime cannot look up a name, but the linker puts a method before its wrappers, unless they have inlined it.
func behindMethodValue(pc uintptr) uintptr {
	name, isWrapper := strings.CutSuffix(runtime.FuncForPC(pc).Name(), "-fm")
	if !isWrapper {
		return pc
	}
	for entry := range functionsFrom(pc) {
		if runtime.FuncForPC(entry).Name() == name {
			return entry
		}
	}
	return pc
}
