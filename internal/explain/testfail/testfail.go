// Package testfail has the first failure of a recorded test. Package join notes it in the run, so that a merged recording keeps it.
package testfail

import (
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// The attributes of the machine catalog.Join. They have an instant to themselves, and attrKind is the last one.
const (
	attrTest    = "test-name"
	attrLine    = "test-line"
	attrMessage = "test-message"
	attrSince   = "test-since"
	attrKind    = "test-failure"
)

// Kind says how a test has failed. The values are in recordings and in JSON.
type Kind string

// The kinds.
const (
	Reported Kind = "reported" // by a call like t.Errorf
	Panicked Kind = "panic"    // seen after deferred calls have run, so its own moment is unknown
	TimedOut Kind = "timeout"
	Noticed  Kind = "noticed" // afterward, so its own moment is unknown
)

// Failure is the first failure of a test that used a cluster. Its texts are not safe to print.
type Failure struct {
	Kind    Kind    `json:"kind"`
	Test    string  `json:"test"`           // with its subtests
	Line    string  `json:"line,omitempty"` // like "bank_test.go:41"
	Message string  `json:"message,omitempty"`
	At      sm.Time `json:"at"`
	Since   sm.Time `json:"since,omitempty"` // when the last test before it passed, if the cluster ran then
}

// Of returns the failure that has happened up to a view.
func Of(v replay.View) (_ Failure, ok bool) {
	for _, m := range v.ByKind(catalog.Join) {
		join := v.Of(m)
		text := func(key string) string { return strings.Clone(join.Text(key)) }
		for _, a := range join.Attrs() {
			if a.Key == attrKind {
				return Failure{Kind(text(attrKind)), text(attrTest), text(attrLine), text(attrMessage), a.At, sm.Time(join.Number(attrSince))}, true
			}
		}
	}
	return Failure{}, false
}

// At is Of, but only at the moment of the failure.
func At(v replay.View) (_ Failure, ok bool) {
	f, ok := Of(v)
	return f, ok && f.At == v.Now()
}

// IsEvent reports whether an event completes the note of a failure.
func IsEvent(e sm.Event) bool { return e.Type == sm.Attributed && e.Key == attrKind }

// Note adds the failure to the machine of the kind catalog.Join. Its time is that of the tracker.
func (f Failure) Note(join *sm.Machine) {
	join.AttrText(attrTest, f.Test)
	if f.Line != "" {
		join.AttrText(attrLine, f.Line)
	}
	if f.Message != "" {
		join.AttrText(attrMessage, f.Message)
	}
	if f.Since > 0 {
		join.Attr(attrSince, int64(f.Since))
	}
	join.AttrText(attrKind, string(f.Kind))
}

// String words the failure in a sentence that is safe to print.
func (f Failure) String() string {
	const messageMax = 160 // characters

	text := f.Test + " failed"
	switch f.Kind {
	case Panicked:
		text = f.Test + " panicked"
	case TimedOut:
		text = f.Test + " timed out"
	case Noticed:
		text += " at an unknown moment"
	}

	if f.Line != "" {
		text += " at " + f.Line
	}
	if f.Kind == Panicked {
		text += ", at an unknown moment"
	}
	if f.Message != "" {
		text += ": " + strconv.Quote(human.Clip(f.Message, messageMax))
	}
	return human.Clean(text + ".")
}
