package narrate

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/internal/base/human"
)

// nodeStatement is a sentence about some nodes, without its period. Neighbors that differ only in their nodes become one.
type nodeStatement struct {
	event int
	nodes []string
	statementWords

	failsWrite bool // it tells why the answer is an error
}

// statementWords stand around the nodes of a statement.
type statementWords struct {
	before    string
	one, many string // after one node, and after several
	effect    string // what followed for the entry
	rule      string // why raft did that
	isEach    bool   // the subject is one operation for each node
	isMinor   bool
	isCause   bool // a fault, a step-down or a crash
	isLatent  bool // a cause that does no harm until another one follows
}

// plainStatement returns a statement that is not joined with others.
func plainStatement(event int, text string) nodeStatement {
	return nodeStatement{event: event, before: text}
}

// nodeDoes returns a statement that begins with a node.
func nodeDoes(event int, node, one, many string) nodeStatement {
	return nodeStatement{event: event, nodes: []string{node}, one: one, many: many}
}

// formsOf puts statements in order, and words them at each length.
func formsOf(all []nodeStatement) ReasonText {
	slices.SortStableFunc(all, func(a, b nodeStatement) int { return cmp.Compare(a.event, b.event) })
	full := paragraph(all)

	for i := range all {
		all[i].rule = ""
	}
	plain := paragraph(all)

	for i := range all {
		all[i].effect = ""
	}
	first := human.Clean(firstClauseOf(all))

	all = slices.DeleteFunc(all, func(s nodeStatement) bool { return s.isMinor })
	return ReasonText{full, plain, cmp.Or(paragraph(all), plain), first}
}

// firstClauseOf returns the first cause of a write's error, or else what its reason begins with. A latent cause explains nothing by
// itself, so the next one on its node takes its place.
func firstClauseOf(all []nodeStatement) string {
	if len(all) == 0 {
		return ""
	}

	all = all[max(0, slices.IndexFunc(all, func(s nodeStatement) bool { return s.failsWrite })):]
	if first := all[0]; first.isLatent {
		doesHarm := func(s nodeStatement) bool { return s.isCause && !s.isLatent && slices.Equal(s.nodes, first.nodes) }
		all = all[max(0, slices.IndexFunc(all, doesHarm)):]
	}
	return clauses(all)[0]
}

func paragraph(all []nodeStatement) string {
	sentences := clauses(all)
	for i, clause := range sentences {
		sentences[i] = human.Sentence(clause)
	}
	return human.Clean(strings.Join(sentences, " "))
}

// clauses joins the statements that follow each other with the same words.
func clauses(all []nodeStatement) (texts []string) {
	for len(all) > 0 {
		w := all[0].statementWords
		var nodes []string
		for ; len(all) > 0 && all[0].statementWords == w; all = all[1:] {
			nodes = append(nodes, all[0].nodes...)
		}
		slices.Sort(nodes)
		nodes = slices.Compact(nodes)

		if w.isEach && len(nodes) > 1 {
			w.before += "each of "
		}
		texts = append(texts, w.before+listDoes(nodes, w.one, w.many)+w.effect+w.rule)
	}
	return texts
}
