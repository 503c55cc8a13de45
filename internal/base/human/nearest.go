package human

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
)

// comparedBytesMax limits the work for very long words.
const comparedBytesMax = 64

// Nearest returns the known word that is most similar to a word, or "". One letter can be wrong,
// missing, extra or swapped, or two letters in words of six or more. If the word has at least four
// letters, it can also be the beginning of a known word.
func Nearest(word string, known []string) string {
	if word == "" || len(word) > comparedBytesMax {
		return ""
	}
	lower, longer := strings.ToLower(word), ""
	best, bestDistance := "", 1+min(2, max(1, len(word)/3))
	for _, k := range known {
		if strings.EqualFold(word, k) {
			return k
		}
		if len(k) > comparedBytesMax {
			continue
		}
		if len(word) >= 4 && strings.HasPrefix(strings.ToLower(k), lower) && (longer == "" || len(k) < len(longer)) {
			longer = k
		}
		if d := distance(lower, strings.ToLower(k)); d < min(bestDistance, len(word)) {
			best, bestDistance = k, d
		}
	}
	return cmp.Or(longer, best)
}

// distance counts the changed bytes between a and b. Swapping two adjacent bytes is one change.
func distance(a, b string) int {
	before, previous, row := make([]int, len(b)+1), make([]int, len(b)+1), make([]int, len(b)+1)
	for j := range previous {
		previous[j] = j
	}
	for i := 1; i <= len(a); i++ {
		row[0] = i
		for j := 1; j <= len(b); j++ {
			cost := 1
			if a[i-1] == b[j-1] {
				cost = 0
			}
			row[j] = min(previous[j]+1, row[j-1]+1, previous[j-1]+cost)
			if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				row[j] = min(row[j], before[j-2]+1)
			}
		}
		before, previous, row = previous, row, before
	}
	return previous[len(b)]
}

// Unknown returns an error for an unknown name. It suggests the most similar known name. If there
// is none, it lists all.
func Unknown(what, name string, known []string) error {
	if near := Nearest(name, known); near != "" {
		return fmt.Errorf("unknown %s %s. Did you mean %q?", what, QuoteWord(name), near)
	}
	return fmt.Errorf("unknown %s %s, expected %s", what, QuoteWord(name), OneOf(known))
}

// OneOf returns the known words as a phrase that follows "expected".
func OneOf(known []string) string {
	switch len(known) {
	case 0:
		return "nothing more"
	case 1:
		return known[0]
	}
	return OneOfMark + strings.Join(known, ", ")
}

// QuoteWord quotes a wrong word for an error. It cuts a long one, which can be a whole line.
func QuoteWord(word string) string {
	shown, left := AppendPart(nil, word, 60)
	if left < 0 {
		shown = append(shown, "..."...)
	}
	return strconv.Quote(string(shown))
}
