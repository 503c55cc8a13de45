package injected

import (
	"raftscope/internal/base/human"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// DiskHeld are the Words for a hold of a node's writes to its log, or of its whole disk.
// DiskArmed are those while it holds nothing.
const (
	DiskHeld  = "disk held"
	DiskArmed = "will hold disk"
)

// Words returns a fault in a few words, to stand next to its node: "slow network", "drops heartbeat to n2". name returns
// what to call another node.
func (f NodeMark) Words(name func(node string) string) string {
	switch {
	case f.MayBeSpent:
		f.MayBeSpent = false
		return f.Words(name) + SpentDoubt
	case f.Variable != 0:
		return f.Variable.ShortName() + " changed"
	case f.Factor != 0:
		return "timeouts " + catalog.Factor(f.Factor).String()
	case f.Rate != 0:
		return f.Rate.String() + f.links(name)
	}
	what := f.noun() + f.links(name)
	if f.IsArmed {
		return armedWords(f.Verb, what)
	}

	//raftscope:covers faultVerb
	//raftscope:except Drop Duplicate Reorder Corrupt: the default adds an s to the verb
	switch f.Verb {
	case grammar.Hold:
		return what + " held"
	case grammar.Fail:
		return what + " fails"
	case grammar.Delay:
		return "slow " + what
	case grammar.CrashAt:
		return "crashes at " + what
	}
	return string(f.Verb) + "s " + what
}

// noun returns the word for the operations that a fault hits.
func (f NodeMark) noun() string {
	slows := f.Verb == grammar.Hold || f.Verb == grammar.Delay
	kind := NounOf(grammar.OpSelector{Kind: f.Kind})
	switch {
	case f.Answers && f.Kind == grammar.AnyMessage:
		return "responses"
	case f.Answers:
		return kind + " responses"
	case f.Kind == grammar.AnyMessage && (slows || f.Verb == grammar.Fail):
		return "network"
	case f.Kind == grammar.AnyMessage:
		return "messages"
	case f.Kind == grammar.FSM:
		return "FSM"
	case f.Kind == grammar.AnyDisk, f.Kind == catalog.Append.Name() && slows:
		return "disk"
	}
	return kind
}

// links returns which links of its node a fault is about. It is empty for all of them, and for none.
func (f NodeMark) links(name func(node string) string) string {
	out, in := " to ", " from "
	if f.Answers { // they travel against their requests
		out, in = in, out
	}
	peers := make([]string, len(f.To))
	for i, node := range f.To {
		peers[i] = name(node)
	}
	switch {
	case f.ToAll && f.FromAll:
		return ""
	case f.ToAll:
		return out + "all"
	case f.FromAll && len(peers) > 0:
		return in + "all and" + out + human.JoinAnd(peers)
	case f.FromAll:
		return in + "all"
	case len(peers) > 0:
		return out + human.JoinAnd(peers)
	}
	return ""
}
