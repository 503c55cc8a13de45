package prompt

import (
	"strconv"
	"strings"

	"raftscope/replay"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar"
)

// ParserOf returns a parser for the language and more verbs. It knows the nodes and kinds of a timeline. While the timeline is
// empty, it knows those of any cluster.
func ParserOf(t *replay.Timeline, more ...grammar.Verb) grammar.Parser {
	scope := t.Scope()
	p := grammar.Parser{Nodes: scope.Nodes, Kinds: scope.Kinds, More: more, App: new(t.App())}
	p.Options, _ = t.Options()
	if p.Kinds == nil {
		p.Kinds = grammar.Kinds()
	}
	return p
}

// CommandText returns a verb and the words after a cursor as text that parses to the same command.
func CommandText(verb string, arguments words.Cursor) string {
	all := []string{verb}
	for !arguments.Done() {
		w := arguments.Take()
		if w.Quoted {
			w.Text = w.Label + strconv.Quote(w.Text)
		}
		all = append(all, w.Text)
	}
	return strings.Join(all, " ")
}
