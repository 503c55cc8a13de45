package narrate

import (
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/rules"
)

// Headline is a finding about one machine, as sentences. All parts are safe to print to a terminal.
type Headline struct {
	Text  string // "set x 10 is waiting for n2's disk."
	More  string // a second sentence that may be left out: "1 node has stored it; 2 are needed."
	Side  string // a label at the right end: "client"
	Value string // its value: "no answer yet", "ok", "error: leadership lost"
}

// Violation returns the headline of a violation. That of an app begins with its field, which a narrow screen must not cut off.
func Violation(b rules.Violation) string {
	text := human.Clean(human.Clip(b.Sentence, sentenceMax))
	if b.App {
		return strings.TrimSuffix(text, ".") + " (" + human.Clean(clipLabel(b.Rule)) + ")."
	}
	return "An invariant is broken: " + human.Sentence(text)
}

// stateDoc is the first sentence about the machine's state in the run's own list of kinds.
func stateDoc(m replay.MachineView) string {
	return human.Sentence(firstClause(StateMeaning(m, m.State())))
}

const sentenceMax = 300 // characters of a text from elsewhere, within a sentence
