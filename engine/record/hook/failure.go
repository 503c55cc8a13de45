package hook

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"raftscope/engine/record/calls"
	"raftscope/engine/record/ledger"
)

// watchable is a *testing.M, if package gocmd could change package testing.
type watchable interface {
	RaftscopeWatch(failed func(test, file string, line int, message string), timedOut func())
}

func init() {
	if m, ok := any(new(testing.M)).(watchable); ok && recording() {
		m.RaftscopeWatch(onFailure, onTimeout)
	}
}

// onFailure is called by t.Errorf and its kin, on any goroutine.
func onFailure(test, file string, line int, message string) {
	mu.Lock()
	s := cmp.Or(runningAbove(test+"/"), process)
	if caller := currentScope(); caller.result == "" && strings.HasPrefix(caller.name, test+"/") {
		s = caller // a shared cluster often keeps the T of the test that started it
	}
	mu.Unlock()

	s.fail(calls.Fail{How: calls.Reported, Test: test, Line: lineOf(file, line), Message: condensed(message)})
}

// onTimeout fails the tests that run, the innermost first.
func onTimeout() {
	mu.Lock()
	all := slices.Clone(running)
	mu.Unlock()

	for _, s := range slices.Backward(all) {
		s.failOnce(calls.Fail{How: calls.TimedOut, Test: s.name})
	}
}

// onExit runs after all deferred calls of a test, so nothing can recover a panic anymore. The moment of that panic is unknown.
func (s *scope) onExit() {
	if line, panics := panicLine(); panics {
		s.failOnce(calls.Fail{How: calls.Panicked, Test: s.name, Line: line})
	}
	s.noticeFailure()
}

// onShutdown keeps a deferred shutdown out of the moment of a failure that only onExit would see.
func (n *node) onShutdown() {
	mu.Lock()
	s := currentScope()
	mu.Unlock()
	if s == process {
		return
	}

	if line, panics := panicLine(); panics {
		n.recorder.FailTest(calls.Fail{How: calls.Unwinding, Test: s.name, Line: line}, s.passBefore)
	}
	s.noticeFailure()
}

// noticeFailure records what package testing has not reported: a data race, or any failure if it is not watchable.
func (s *scope) noticeFailure() {
	mu.Lock()
	hasFailed := s.result == "" && s.t.Failed() // after the test's end, that call is a data race
	mu.Unlock()
	if hasFailed {
		s.failOnce(calls.Fail{How: calls.Noticed, Test: s.name})
	}
}

// failOnce is fail, unless the test or a subtest is known to have failed.
func (s *scope) failOnce(failure calls.Fail) {
	mu.Lock()
	isKnown := s.failed != ""
	mu.Unlock()
	if !isKnown {
		s.fail(failure)
	}
}

// fail gives a failure to the nodes that the test may have used. Each only records its first.
func (s *scope) fail(failure calls.Fail) {
	mu.Lock()
	s.failed = ledger.Failed
	for above := s.parent; above != nil; above = above.parent {
		above.failed = cmp.Or(above.failed, ledger.SubtestFailed)
	}

	var live, stopped []*node
	for _, n := range s.usedNodes() {
		switch {
		case n.hasFailure:
		case n.stopped.Load():
			stopped = append(stopped, n)
		default:
			live = append(live, n)
		}
		n.hasFailure = true
	}
	mu.Unlock()

	for _, n := range live {
		n.recorder.FailTest(failure, s.passBefore)
	}
	for _, n := range stopped { // these can wait for the disk, so they come last
		n.recorder.FailTestAfterStop(failure, s.passBefore)
	}
	for _, n := range slices.Concat(live, stopped) { // a timeout, a panic or os.Exit may follow
		n.recorder.DrainFailure()
	}
}

// usedNodes returns the nodes of a test, its subtests, its parents and the process. A test without nodes of its own may also use
// those that other subtests have left running.
func (s *scope) usedNodes() []*node {
	own := s.nodes()
	all := slices.Concat(own, process.nodes())
	for above := s.parent; above != nil; above = above.parent {
		all = append(all, nodesIn(above.folders)...)
		for _, other := range above.subtests {
			if len(own) == 0 && other.result != "" {
				all = append(all, other.nodes()...)
			}
		}
	}
	return all
}

// panicLine returns where the panic began that runs this deferred call or cleanup.
func panicLine() (line string, panics bool) {
	callers := make([]uintptr, 128)
	frames := runtime.CallersFrames(callers[:runtime.Callers(0, callers)])
	for more := true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		isRuntime := strings.HasPrefix(frame.Function, "runtime.") || strings.HasPrefix(frame.Function, "internal/runtime/")
		switch {
		case frame.Function == "runtime.gopanic": // one that was recovered and raised again is further down
			panics = true
			line = ""
		case panics && line == "" && !isRuntime:
			line = lineOf(frame.File, frame.Line)
		}
	}
	return line, panics
}

func lineOf(file string, line int) string { return fmt.Sprint(path.Base(file), ":", line) }

// testifyLabels matches the stack and the test's name, with which testify surrounds a message.
var testifyLabels = regexp.MustCompile(`(?s)^\s*Error Trace:.*?\n\tError: +\t|\n\tTest: +\t\S+`)

// condensed returns a message as one line.
func condensed(message string) string {
	return strings.Join(strings.Fields(testifyLabels.ReplaceAllString(message, "")), " ")
}
