package narrate

import (
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
)

// asSentence makes a text that continues a sentence into a sentence of its own.
func asSentence(v replay.View, text string) string {
	return Sentence(v, strings.TrimPrefix(text, ": "))
}

// inPast turns what a node does into what it did, for the phrases of this package.
func inPast(text string) string { return past.Replace(text) }

var past = strings.NewReplacer(
	" does not vote ", " did not vote ", " votes for ", " voted for ", " still follows ", " still followed ", " still knows ", " still knew ",
	" is leader itself", " was the leader itself", " must not vote, because it cannot write ", " could not write ",
	" has written ", " wrote ", butError, ", but got an error",
	" reaches entry ", " reached entry ", " ends with ", " ended with ", " is in term ", " was in term ", " is of term ", " was of term ",
	" is empty", " was empty", " is missing", " was missing", " comes before", " came before", " has entry ", " had entry ", " looks for ", " looked for ",
	" already has ", " already had ", " does not know ", " did not know ", " has already voted ", " had already voted ",
	" answers a ", " answered a ", " learns the ", " learned the ", " asks for ", " asked for ", " leads ", " was leading ",
	" answer shows ", " answer showed ", " disk reports ", " disk reported ", " cannot store ", " could not store ", " has expired", " expired", " has committed ", " had committed ",
	" is down and refuses ", " was down and refused ", " needs entry ", " needed entry ", " begins at entry ", " began at entry ")

// newest returns the newest effect of a kind, or the zero view. An empty role matches all.
func newest(v replay.View, m replay.MachineView, kind *sm.Kind, role string) replay.MachineView {
	return facts.Effect(v, m, func(e replay.MachineView, is string) bool {
		return e.Kind().Model() == kind && (role == "" || is == role)
	})
}
