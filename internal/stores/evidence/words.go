package evidence

import (
	"fmt"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

// cleanText returns a text from outside so that it fits into a sentence.
func cleanText(text string) string { return human.Clip(human.Clean(text), 200) }

func names(servers ServerGroup) []string {
	all := make([]string, len(servers))
	for i, s := range servers {
		all[i] = s.Name
	}
	return all
}

// list returns "n1, n2 and n3".
func list(servers ServerGroup) string { return human.JoinAnd(names(servers)) }

// listWithOr returns "n1, n2 or n3".
func listWithOr(servers ServerGroup) string { return human.JoinOr(names(servers)) }

func verb(subject ServerGroup, one, several string) string {
	return human.Pick(len(subject), one, several)
}

func pick(r catalog.Range, one, several string) string {
	if r.First == r.Last {
		return one
	}
	return several
}

func them(r catalog.Range) string { return pick(r, "it", "them") }

// String returns the type in a word.
func (t Type) String() string {
	if words := [...]string{"command", "no-op", "add peer", "remove peer", "barrier", "configuration"}; int(t) < len(words) {
		return words[t]
	}
	return fmt.Sprintf("type %d", uint8(t))
}

// cleanSentences makes sentences that quote outside texts safe to print.
func cleanSentences(text string) string {
	return strings.TrimSuffix(human.Clip(human.Clean(text), 1000), ".") + "."
}
