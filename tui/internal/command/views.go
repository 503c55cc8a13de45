package command

import (
	"slices"

	"raftscope/internal/grammar"
	"raftscope/replay/cond/words"
)

// View describes a view. Its number is also its key.
type View struct {
	Number    int
	Name, Doc string
}

// Views lists the views.
func Views() []View {
	return []View{
		{1, "tree", "the state machines of a request, an election or a truncation, and their time"},
		{2, "logs", "the logs of all nodes, entry by entry"},
		{3, "messages", "the messages between the nodes"},
		{4, "time", "where the time of the writes went"},
		{5, "events", "the list of all events"},
		{6, "source", "raft's source, stacks and variables"},
	}
}

// ReadView reads the name or the number of a view, and returns the number.
func ReadView(r *grammar.Reader) int {
	r.OfferFree(r.Peek(), words.Digits)
	if n, ok := words.ParseUint(r.Peek(), 1, uint64(len(Views()))); ok {
		r.Take()
		return int(n)
	}
	var known []words.Choice
	for _, v := range Views() {
		known = append(known, words.Choice{Text: v.Name, Doc: v.Doc})
	}
	return 1 + slices.Index(words.Texts(known), r.Choose("the name or number of a view: ", known))
}
