package serverlog

import (
	"regexp"
	"strings"
)

// stackReader reads the stack of the goroutine that has crashed, from the lines after a panic or a fatal error.
type stackReader struct {
	crash     *Crash // nil unless lines are expected
	lines     int
	goroutine bool // its header has come
}

// maxTrace is how many lines after a crash can belong to its stack. Go prints two for each call.
const maxTrace = 120

var (
	// goroutineHeader captures the state. The envelope drops the labels that follow it, unless they are cut off.
	goroutineHeader = regexp.MustCompile(`goroutine \d+ [^\[]*\[([^\[\]{]*)(?:\]:?$|\] \{| labels:\{)`)
	// frame matches a call, and captures the last part of its package's path with its function.
	frame = regexp.MustCompile(`(?:^|\s)((?:[\w.@~-]+/)*)([\w%-]+\.[\w.()*\[\]-]*[\w\]])\([^()]*\)$`)
)

// isFrame reports whether a line is a part of a stack.
func isFrame(text string) bool {
	return strings.HasPrefix(text, "created by ") || strings.Contains(text, ".go:") && strings.Count(text, " ") <= 1 ||
		strings.HasSuffix(text, ")") && frame.MatchString(text)
}

// read takes the next line that is not raft's.
func (t *stackReader) read(text string) {
	if t.lines++; t.crash == nil {
		return
	}
	header := goroutineHeader.FindStringSubmatch(text)
	if t.lines > maxTrace || strings.Contains(text, "created by ") || header != nil && (t.goroutine || !strings.HasPrefix(header[1], "running")) {
		t.goroutine, t.crash = t.goroutine || header != nil, nil
		return
	}
	t.goroutine = t.goroutine || header != nil
	m := frame.FindStringSubmatch(text)
	if m == nil || strings.HasPrefix(m[1]+m[2], "runtime") || strings.HasPrefix(m[2], "testing.") {
		return
	}
	function, inRaft := m[2], strings.HasSuffix(m[1], "hashicorp/") && strings.HasPrefix(m[2], "raft.")
	if inRaft { // Markdown can turn the star into an underscore
		function, _, _ = strings.Cut(strings.NewReplacer("raft.(*Raft).", "", "raft.(_Raft).", "", "raft.", "").Replace(function), ".func")
	}
	switch {
	case t.crash.Function == "":
		t.crash.Function = function
	case inRaft:
		t.crash.Caller = function
	}
	if inRaft {
		t.crash = nil
	}
}
