// Package runtest makes the kind of run a parameter of a test.
//
// A test loops over [Kinds], and gives [Compare] a session for each. That plays it on the whole run and in tiny windows, and both
// must see the same facts.
package runtest

import (
	"fmt"
	"runtime/debug"
	"testing"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/windowtest"
)

// Kind is how a user has come by a run.
type Kind string

// The kinds of runs.
const (
	Live     Kind = "live"
	Replayed Kind = "replayed"
	Resumed  Kind = "resumed"
	Servers  Kind = "servers" // the joined recordings of real servers
	Trace    Kind = "trace"   // of dqlite
)

// Kinds has them all.
var Kinds = []Kind{Live, Replayed, Resumed, Servers, Trace}

// Simulated reports whether the user can act in such a run. The others can only be read.
func (k Kind) Simulated() bool { return k != Servers && k != Trace }

// Splits reports whether such a run has windows if it is long. A fact of a trace can come from any earlier line, so it stays whole.
func (k Kind) Splits() bool { return k != Trace }

// TinyWindow is a number of events that gives [Past] about ten windows.
const TinyWindow = 600

// Past has the commands that make a new cluster's run a long one in tiny windows, with load, a restart and a snapshot.
var Past = []string{
	"run until leader", "client rate=5 set=1", "advance 2s", "crash n1", "advance 3s", "snapshot n2", "restart n1", "advance 2s",
	"client stop", "advance 1s",
}

// Session is one of the two times that Compare plays a session.
type Session struct {
	*testing.T
	InWindows bool

	facts *[]string // of the whole run, by step
	step  int
}

// Sees takes the facts after the next step. In windows, it ends the test unless the whole run had the same.
func (s *Session) Sees(facts string) {
	s.Helper()
	s.step++

	switch whole := *s.facts; {
	case !s.InWindows:
		*s.facts = append(whole, facts)
	case s.step > len(whole):
		s.Fatalf("the whole run had no step %d", s.step)
	case facts != whole[s.step-1]:
		s.Fatalf("step %d differs from the whole run:%s", s.step, golden.Difference(facts, whole[s.step-1]))
	}
}

// Compare plays a session on the whole run, and then in tiny windows. Each time has an empty working directory, so the test cannot
// run in parallel.
func Compare(t *testing.T, play func(*Session)) {
	var facts []string
	for _, inWindows := range []bool{false, true} {
		passed := Sized(t, inWindows, func(t *testing.T) {
			s := &Session{T: t, InWindows: inWindows, facts: &facts}
			play(s)
			if s.step != len(facts) {
				t.Errorf("it took %d steps, and %d in the whole run", s.step, len(facts))
			}
		})
		if !passed {
			return
		}
	}
}

// Sized runs a subtest in an empty working directory, on whole runs or in tiny windows. A panic only fails that subtest.
func Sized(t *testing.T, inWindows bool, test func(*testing.T)) (passed bool) {
	name := "whole"
	if inWindows {
		name = "windows"
	}

	return t.Run(name, func(t *testing.T) {
		t.Chdir(t.TempDir())
		if inWindows {
			windowtest.Tiny(t, TinyWindow)
		}

		defer func() {
			if reason := recover(); reason != nil {
				t.Errorf("panic: %v\n%s", reason, debug.Stack())
			}
		}()
		test(t)
	})
}

// Name returns the name of the subtest for a seed.
func (k Kind) Name(seed int) string { return fmt.Sprint(k, "-", seed) }
