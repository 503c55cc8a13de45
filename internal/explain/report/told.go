package report

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// The parts of a page come from views that stand alone elsewhere, so each tells its whole story. A violation is an item of the outcome,
// the headline of an operation and a row of the list. Two items name the same step-down. On a page, only the first one says it:
//
//	- set x 4 failed, after "cut n3 | n1 n2". At 2.268 s, n3 stepped down.
//	- 1 read failed at 3.340 s, after "cut n3 | n1 n2".                       without the step-down

// toldSentences has the sentences of a page so far, in plain text and without their periods.
type toldSentences struct {
	nodes     []string // a sentence can begin with their names
	sentences []string
}

func (t *toldSentences) has(sentence string) bool {
	return slices.Contains(t.sentences, strings.TrimSuffix(sentence, "."))
}

// mentions reports whether some sentence contains a clause. For example, a violation follows "An invariant is broken: ".
func (t *toldSentences) mentions(clause string) bool {
	clause = strings.TrimSuffix(clause, ".")
	return slices.ContainsFunc(t.sentences, func(s string) bool { return strings.Contains(s, clause) })
}

func (t *toldSentences) add(sentences ...string) {
	for _, s := range sentences {
		t.sentences = append(t.sentences, strings.TrimSuffix(s, "."))
	}
}

// sequel matches a sentence that makes no sense without the one before it.
var sequel = regexp.MustCompile(`^[\d,]+ more .* followed\.$`)

// fresh returns a text without the sentences that are told, and adds the others. A text may repeat itself, since a node can crash twice.
func (t *toldSentences) fresh(text string) string {
	var kept []string
	isDropped := false
	for first, rest := t.cut(text); first != ""; first, rest = t.cut(rest) {
		isDropped = t.has(first) || isDropped && sequel.MatchString(first)
		if !isDropped {
			kept = append(kept, first)
		}
	}

	t.add(kept...)
	return strings.Join(kept, " ")
}

// cut returns the first sentence of a text, and the others. Keys and values can have periods too. In doubt, a sentence continues, since
// half of one must never be left out.
func (t *toldSentences) cut(text string) (first, rest string) {
	const wordsMin = 3 // "set a." is none

	words := strings.Fields(text)
	quotes := 0
	for i, word := range words {
		quotes += strings.Count(word, `"`) - strings.Count(word, `\"`)
		mayEnd := strings.HasSuffix(word, ".") && quotes%2 == 0 && i+1 >= wordsMin
		if mayEnd && i+1 < len(words) && t.beginsSentence(words[i+1]) {
			return strings.Join(words[:i+1], " "), strings.Join(words[i+1:], " ")
		}
	}
	return strings.Join(words, " "), ""
}

func (t *toldSentences) beginsSentence(word string) bool {
	letter, _ := utf8.DecodeRuneInString(word)
	name := strings.TrimSuffix(strings.TrimSuffix(word, ","), "'s")
	return !unicode.IsLower(letter) || name == "raftscope" || slices.Contains(t.nodes, name)
}
