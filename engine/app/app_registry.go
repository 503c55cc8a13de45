package app

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"

	"raftscope/internal/base/human"
)

// RegisteredApp is an app that this program can run. Its Name is unique.
type RegisteredApp struct {
	App
	// ChildArgs are the arguments with which this program registers the app again, as a cluster's process.
	ChildArgs []string
	// Base is Name without a suffix, as in a program that has only this app.
	Base string
}

var registry = struct {
	sync.Mutex
	apps        map[string]*RegisteredApp
	defaultName string
}{apps: map[string]*RegisteredApp{}}

// Register adds an app, and returns its name. A name that is taken gets a suffix.
func Register(a App, childArgs []string) (name string) {
	registry.Lock()
	defer registry.Unlock()
	base := cmp.Or(notInNames.ReplaceAllString(cmp.Or(a.Name, packageOf(a.New)), "-"), "app")
	a.Name = base
	for n := 2; registry.apps[a.Name] != nil || a.Name == "none"; n++ { // app=none is the built-in store
		a.Name = fmt.Sprintf("%s-%d", base, n)
	}
	registry.apps[a.Name] = &RegisteredApp{a, childArgs, base}
	return a.Name
}

// notInNames matches what a cluster line cannot carry.
var notInNames = regexp.MustCompile(`[^\w./-]+`)

// packageOf returns the name of the directory with a function's source. The function's own name will not do:
// an inlined closure is named after the caller's package.
func packageOf(function any) string {
	pc := reflect.ValueOf(function).Pointer()
	f := runtime.FuncForPC(pc)
	if f == nil {
		return ""
	}
	file, _ := f.FileLine(pc)
	name, _, _ := strings.Cut(path.Base(path.Dir(file)), "@") // the module cache adds the version
	return strings.Trim(name, "./")
}

// Lookup returns the app of a name, or an error that says which program can run it.
func Lookup(name string) (*RegisteredApp, error) {
	registry.Lock()
	defer registry.Unlock()
	if r := registry.apps[name]; r != nil {
		return r, nil
	}

	names := slices.Sorted(maps.Keys(registry.apps))
	others, advice := "", "Use"
	if len(names) > 0 {
		others = ", only " + human.JoinAnd(names)
	}
	if len(names) == 1 { // the default name changes when App moves to another package
		advice = fmt.Sprintf("If that is the same app, set App.Name to %q, or write app=%s in the scenario's cluster line. Otherwise, use", name, names[0])
	}
	return nil, fmt.Errorf("this program does not have the app %q%s. %s the program that calls sim.Use with it", name, others, advice)
}

// SetDefault makes a registered app that of new clusters. The empty name is the built-in store.
func SetDefault(name string) {
	registry.Lock()
	defer registry.Unlock()
	registry.defaultName = name
}

// Default returns the app of new clusters, or nil for the built-in store.
func Default() *RegisteredApp {
	registry.Lock()
	defer registry.Unlock()
	return registry.apps[registry.defaultName]
}

// UsesBolt reports whether this program has an app, and that app leaves its log to raft-boltdb.
func UsesBolt(name string) bool {
	r, err := Lookup(name)
	return err == nil && r.Store == nil
}
