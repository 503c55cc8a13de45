package tui

import (
	"strings"
	"time"

	"raftscope/internal/human"
)

// message is a text for the user. It stays while the user only looks around, and ends with
// the next key that does something.
type message struct {
	text  string
	bad   bool // an error
	busy  bool // only true while the running command runs
	since time.Time
}

// messageShown is how long, in real time, a message stays during a run, where no next key
// may come.
const messageShown = time.Second

// say shows a message.
func (m *Model) say(text string) { m.message = message{text: oneLine(text), since: time.Now()} }

// fail shows an error.
func (m *Model) fail(err error) {
	m.message = message{text: oneLine(err.Error()), bad: true, since: time.Now()}
}

func oneLine(text string) string {
	return human.Clean(strings.Join(strings.FieldsFunc(text, func(r rune) bool { return r == '\n' || r == '\r' }), "; "))
}

func firstWord(text string) string {
	w, _, _ := strings.Cut(text, " ")
	return w
}
