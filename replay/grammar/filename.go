package grammar

import (
	"iter"
	"strings"

	"raftscope/internal/base/plaintext"
	"raftscope/replay/grammar/synonym"
)

// QuotesFileName reports whether a text in quotes is the name of a file. before has the earlier words of its command, and label is
// what directly precedes the opening quote. The command need not be valid or complete.
func QuotesFileName(before iter.Seq[string], label string) bool {
	tidy := func(word string) string { return strings.Map(plaintext.Plain, word) }
	if label = tidy(label); label != "" {
		return label == fromPrefix // only forge allows quotes after it
	}

	for word := range before {
		switch word = tidy(word); {
		case synonym.WritesFile(word):
			return true
		case !synonym.IsPreamble(word):
			return false
		}
	}
	return false
}
