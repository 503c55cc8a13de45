package synonym

import (
	"slices"
	"strings"
	"sync"
)

// phraseRow gives several phrases one meaning. Commas separate the phrases, and a|b is either word. A phrase that ends with a
// period only counts if no other word is left. One that ends with a question mark only counts if none of its words names a node,
// so that a new phrase like "cut power" changes no valid line.
type phraseRow struct{ meaning, phrases string }

type tablePhrase struct {
	meaning string
	words   []string
	alone   bool
	yields  bool // to the names of nodes
}

// phraseTable returns its phrases, the most specific ones first.
type phraseTable func() []tablePhrase

func newTable(rows []phraseRow) phraseTable {
	return sync.OnceValue(func() (all []tablePhrase) {
		for _, r := range rows {
			for text := range strings.SplitSeq(r.phrases, ",") {
				text, alone := strings.CutSuffix(text, ".")
				text, yields := strings.CutSuffix(text, "?")
				for _, words := range combinations(strings.Fields(text)) {
					all = append(all, tablePhrase{r.meaning, words, alone, yields})
				}
			}
		}
		slices.SortStableFunc(all, func(a, b tablePhrase) int { return b.rank() - a.rank() })
		return all
	})
}

func combinations(choices []string) (all [][]string) {
	if len(choices) == 0 {
		return [][]string{nil}
	}
	for word := range strings.SplitSeq(choices[0], "|") {
		for _, rest := range combinations(choices[1:]) {
			all = append(all, append([]string{word}, rest...))
		}
	}
	return all
}

func (p tablePhrase) rank() int {
	if p.alone {
		return 2*len(p.words) + 1
	}
	return 2 * len(p.words)
}

// find looks up the phrase that some words begin with. Nodes, amounts and "the" may interrupt it, as in "bring n1 back".
// rest has these nodes and amounts, and the words after the phrase.
func (t phraseTable) find(typed []string, c Cluster) (meaning string, rest []string, ok bool) {
	folded, isNode := make([]string, len(typed)), make([]bool, len(typed))
	for i, w := range typed {
		folded[i], isNode[i] = fold(w), nodeWord(w, c) != ""
	}
	for _, p := range t() {
		wanted, at := p.words, 0
		for rest = rest[:0]; at < len(typed) && len(wanted) > 0; at++ {
			if folded[at] == wanted[0] && !(p.yields && isNode[at]) {
				wanted = wanted[1:]
			} else if isNode[at] || at > 0 && isAmount(typed[at]) {
				rest = append(rest, typed[at])
			} else if folded[at] != "the" {
				break
			}
		}
		if len(wanted) == 0 && (!p.alone || len(rest) == 0 && at == len(typed)) {
			return p.meaning, append(rest, typed[at:]...), true
		}
	}
	return "", typed, false
}
