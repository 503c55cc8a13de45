package latency

import (
	"strings"

	"raftscope/sm"
)

// Listed is a Write in words, as a list of the slowest ones needs it. It outlives its timeline.
type Listed struct {
	Brief

	json WriteJSON // without its path
	pathWords
	plain  *pathWords // without chains; nil if it has none anyway
	chains chainCost
}

// pathWords is a path in words.
type pathWords struct {
	stretches []StretchJSON
	most      string // the name of the longest stretch
	mostTook  sm.Time
	mostKey   stepKey
	why       string // a sentence about it, without the subject; empty if it has no chain
}

// List words some writes.
func List(writes []Write) (all []Listed) {
	for _, w := range writes {
		l := Listed{Brief: w.Brief(), pathWords: wordsOf(w.Path, w.Waits), chains: w.chains}
		l.json = WriteJSON{
			Machine: w.Exec.Name(), Label: strings.Clone(w.Exec.Label()), Answer: w.Answer.String(), Took: w.Took,
			Parts: partsJSON(w.Parts, w.joined), Waits: waitsJSON(w.Waits), Retries: max(0, len(w.Call.Attempts)-1),
		}
		if w.plain != nil {
			l.plain = new(wordsOf(w.plain, w.Waits))
		}
		all = append(all, l)
	}
	return all
}

func wordsOf(path []Stretch, waits []Wait) pathWords {
	most := Longest(path)
	w := pathWords{stretches: pathJSON(path, waits), most: most.Name(), mostTook: most.Took, mostKey: most.key()}
	if most.HasReason() {
		w.why = most.Sentence() + "."
		if op := most.Operation(); op != nil {
			w.why += " See " + op.Name() + "."
		}
	}
	return w
}
