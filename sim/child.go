package sim

import (
	"flag"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"raftscope/engine"
	"raftscope/engine/app"
)

// A closure cannot be sent to another process. So a cluster's process is the test binary, which runs
// only the calling test, and stops at the same call of Test.

// calls counts the calls of Test in each test.
var calls = struct {
	sync.Mutex
	by map[*testing.T]int
}{by: map[*testing.T]int{}}

// nextCall returns a name for a call of Test that is the same in every process.
func nextCall(t *testing.T) string {
	calls.Lock()
	defer calls.Unlock()
	calls.by[t]++
	return fmt.Sprintf("sim.Test:%d:%s", calls.by[t], t.Name())
}

// enter registers the app of a call of Test. In a cluster's process, it runs the cluster and exits.
// If that process is for another call, both results are nil.
func enter(t *testing.T, a App) (*app.RegisteredApp, error) {
	call := nextCall(t)
	if name, isDebuggee := engine.DebuggeeApp(); isDebuggee {
		if slices.Contains(os.Args, call) {
			a.Name = name
			app.Register(a.internal(), nil)
			engine.MaybeDebuggee()
		}
		return nil, nil
	}
	if err := a.check(); err != nil {
		return nil, err
	}
	args := slices.Concat([]string{"-test.run=" + onlyTest(t.Name())}, ownArgs(flag.CommandLine, os.Args[1:]), []string{call})
	return app.Lookup(app.Register(a.serialized().internal(), args))
}

// onlyTest returns the pattern for -test.run that selects one test or subtest.
func onlyTest(name string) string {
	return "^" + strings.ReplaceAll(regexp.QuoteMeta(name), "/", "$/^") + "$"
}

// ownArgs returns the arguments on which an app may depend: all but the flags of package testing, and -test.short.
func ownArgs(flags *flag.FlagSet, args []string) (own []string) {
	for i := 0; i < len(args); i++ {
		name, _, hasValue := strings.Cut(strings.TrimLeft(args[i], "-"), "=")
		f := flags.Lookup(name)
		if f == nil || !strings.HasPrefix(name, "test.") || name == "test.short" {
			own = append(own, args[i])
		} else if _, isBool := f.Value.(interface{ IsBoolFlag() bool }); !isBool && !hasValue {
			i++ // the next argument is its value
		}
	}
	return own
}
