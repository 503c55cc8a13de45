package gocmd

import (
	"errors"
	"go/ast"
	"path/filepath"
	"slices"
	"strings"
)

// This file has the insertions into Go's package testing. All helpers and libraries for assertions end up there.

// testingAdditions end testing.go. Package hook looks for the method of M, so it also builds without them.
//
// A call from package testing itself is no new failure: it passes one on, or reports a data race or a panic long after it happened.
// The T of a bubble has the name of its parent, which knows the helpers.
const testingAdditions = `
var (
	raftscopeFailed   = func(test, file string, line int, message string) {}
	raftscopeTimedOut = func() {}
)

func (*M) RaftscopeWatch(failed func(test, file string, line int, message string), timedOut func()) {
	raftscopeFailed = failed
	raftscopeTimedOut = timedOut
}

func (c *common) raftscopeFails(message string) string {
	if c.name == "" || strings.HasPrefix(callerName(2), "testing.") {
		return message
	}
	if c.parent != nil && c.parent.name == c.name {
		c = c.parent
	}

	c.mu.Lock()
	frame := c.frameSkip(2)
	c.mu.Unlock()
	raftscopeFailed(c.name, frame.File, frame.Line, message)
	return message
}
`

// testingNeeds is what the additions rely on.
var testingNeeds = []string{
	"func (c *common) frameSkip(skip int) runtime.Frame {", "func callerName(skip int) string {", "type M struct {", "\t\"strings\"",
	"c.parent.Fail()", "return c.name", "c.mu.Lock()",
}

// testingInsertions counts those of plugTesting: two for each of four messages, and one each for Fail, FailNow and the timeout.
const testingInsertions = 11

// Why a toolchain cannot report the moment of a failure.
var (
	errCachedToolchain = errors.New("this Go is in the module cache, where it accepts no overlay. To get the moment, install that release")
	errOtherTesting    = errors.New("raftscope does not know this Go's package testing")
)

// watchFailures makes package testing report failures to package hook. If the toolchain does not allow that, it sets b.unwatched.
func (b *buildSetup) watchFailures() error {
	testing := b.packages.find("testing")
	if testing == nil {
		return nil
	}
	if isBelow(b.env.GOMODCACHE, testing.Dir) {
		b.unwatched = errCachedToolchain
		return nil
	}

	path := filepath.Join(testing.Dir, "testing.go")
	text, _ := b.overlay.read(path) // then it does not fit
	plugged, fits := plugTesting(path, text)
	if !fits {
		b.unwatched = errOtherTesting
		return nil
	}
	return b.overlay.put(path, plugged)
}

// plugTesting returns the new testing.go.
func plugTesting(path string, text []byte) (_ []byte, fits bool) {
	s, err := parseSource(path, text)
	if err != nil {
		return nil, false
	}
	for _, d := range s.syntax.Decls {
		if f, ok := d.(*ast.FuncDecl); ok && f.Recv != nil {
			s.plugTestingMethod(f)
		}
	}

	lacks := func(need string) bool { return !strings.Contains(string(text), need) }
	fits = len(s.insertions) == testingInsertions && !slices.ContainsFunc(testingNeeds, lacks)
	return append(s.with(s.insertions), testingAdditions...), fits
}

func (s *sourceFile) plugTestingMethod(f *ast.FuncDecl) {
	switch s.textOf(f.Recv) + f.Name.Name {
	case "(c *common)Fail", "(c *common)FailNow":
		s.beginWith(f.Body, `c.raftscopeFails("")`)
	case "(c *common)Error", "(c *common)Errorf", "(c *common)Fatal", "(c *common)Fatalf":
		for n := range ast.Preorder(f) {
			if call, ok := n.(*ast.CallExpr); ok && strings.HasPrefix(s.textOf(call), "fmt.Sprint") {
				s.surround(call, "c.raftscopeFails(", ")")
			}
		}
	case "(m *M)startAlarm":
		for n := range ast.Preorder(f) {
			if alarm, ok := n.(*ast.FuncLit); ok {
				s.beginWith(alarm.Body, "raftscopeTimedOut()")
			}
		}
	}
}
