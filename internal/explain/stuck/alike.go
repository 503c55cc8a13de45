package stuck

import (
	"slices"
	"strings"
	"unicode"

	"raftscope/internal/base/human"
)

// Joined returns the items for a text. The first of several nodes that are stuck alike stands for the others, and names them.
func Joined(all []Item) (joined []Item) {
	others := map[int][]string{}
	for _, x := range all {
		if first := slices.IndexFunc(joined, x.isLike); first >= 0 {
			others[first] = append(others[first], human.Clean(x.Node))
		} else {
			joined = append(joined, x)
		}
	}
	for i, nodes := range others {
		joined[i].Line += ". " + human.JoinAnd(nodes) + human.Pick(len(nodes), " is", " are") + " stuck in the same way"
	}
	return joined
}

// isLike reports whether a reader would learn nothing from the line of another node, except for slightly different figures.
func (x Item) isLike(y Item) bool {
	ofNodes := x.Node != y.Node && x.Kind != Writes && x.Kind != Requests
	asFar := !grows(uint64(min(x.Count, y.Count)), uint64(max(x.Count, y.Count)))
	return ofNodes && asFar && x.Cause.Fault == y.Cause.Fault && slices.Equal(x.words(), y.words())
}

// words returns those of the line, without its node and its figures.
func (x Item) words() []string {
	return strings.FieldsFunc(strings.ReplaceAll(x.Line, x.Node, ""), func(r rune) bool { return !unicode.IsLetter(r) })
}
