package prompt

import (
	"slices"

	"raftscope/internal/grammar"
	"raftscope/replay/cond/words"
)

// Views lists the views in the order of their numbers, from 1.
func Views() []words.Choice {
	return []words.Choice{
		{Text: "tree", Doc: "the state machines of a request, an election or a truncation, and their time"},
		{Text: "logs", Doc: "the logs of all nodes, entry by entry"},
		{Text: "messages", Doc: "the messages between the nodes"},
		{Text: "time", Doc: "where the time of the writes went"},
		{Text: "events", Doc: "the list of all events"},
		{Text: "source", Doc: "raft's source, stacks and variables"},
	}
}

// ReadView reads the name or the number of a view, and returns the number.
func ReadView(r *grammar.Reader) int {
	r.OfferFree(r.Peek(), words.Digits)
	if n, ok := words.ParseUint(r.Peek(), 1, uint64(len(Views()))); ok {
		r.Take()
		return int(n)
	}
	known := Views()
	return 1 + slices.Index(words.Texts(known), r.Choose("the name or number of a view: ", known))
}
