package synonym

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"
)

func setOf(words string) map[string]bool {
	set := map[string]bool{}
	for w := range strings.FieldsSeq(words) {
		set[w] = true
	}
	return set
}

// byWord turns the words for each meaning into the meaning of each word.
func byWord(byMeaning map[string]string) map[string]string {
	all := map[string]string{}
	for meaning, words := range byMeaning {
		for w := range strings.FieldsSeq(words) {
			all[w] = meaning
		}
	}
	return all
}

// fold removes what does not matter in a keyword: its case, Clojure's colon, and punctuation.
func fold(word string) string {
	return cmp.Or(strings.TrimSuffix(strings.Trim(strings.ToLower(word), ":?!"), "'s"), word)
}

func without(words []string, ignored map[string]bool, c Cluster) []string {
	return slices.DeleteFunc(slices.Clone(words), func(w string) bool { return ignored[fold(w)] && !c.IsNode(w) })
}

// at returns a word of a list, or "" outside of it.
func at(words []string, i int) string {
	if i < 0 || i >= len(words) {
		return ""
	}
	return words[i]
}

var (
	numberedNode = regexp.MustCompile(`^(?:n|node-?)(\d+)$`)
	number       = regexp.MustCompile(`^\d*\.?\d+$`)
	quantity     = regexp.MustCompile(`^([a-z]+=|[-+])?(\d*\.?\d+)([a-zµ%]*)$`)
)

// nodeWord returns the name or the role that a word stands for, or "". n7 counts even if there is no such node, so that it
// never becomes a key.
func nodeWord(word string, c Cluster) string {
	if name := strings.TrimSuffix(word, "'s"); c.IsNode(name) {
		return name
	}
	word = fold(word)
	if found := numberedNode.FindStringSubmatch(word); found != nil {
		return "n" + found[1]
	}
	if role := cmp.Or(nouns[word], word); isRole(role) && word != "cluster" { // that is also a command, and a preamble
		return role
	}
	return ""
}

// isDuration also accepts a range.
func isDuration(word string) bool {
	lo, _, _ := strings.Cut(word, "..")
	_, err := time.ParseDuration(lo)
	return err == nil && !number.MatchString(word)
}

func isAmount(word string) bool { return strings.HasSuffix(word, "%") || isDuration(word) }

var optionNames = setOf("for by timeout rate count skip p keys calls ignore")

// tidy joins words that belong together: "2 seconds" is 2s, "for 2s" and "--for=2s" are for=2s, and "node 1" is n1.
func tidy(typed []string) (out []string) {
	for i := 0; i < len(typed); i++ {
		w := typed[i]
		if flag := strings.TrimLeft(w, "-"); strings.Contains(flag, "=") || optionNames[flag] {
			w = strings.TrimPrefix(flag, "id=")
		}
		q := quantity.FindStringSubmatch(strings.ToLower(w))
		if q == nil {
			out = append(out, w)
			continue
		}
		if next := fold(at(typed, i+1)); q[3] == "" && units[next] != "" {
			q[3] = next
			i++
		}
		w = q[1] + q[2] + cmp.Or(units[q[3]], q[3])
		switch last := len(out) - 1; {
		case q[1] == "" && optionNames[at(out, last)]:
			out[last] += "=" + w
		case at(out, last) == "node" && number.MatchString(w):
			out[last] = "n" + w
		default:
			out = append(out, w)
		}
	}
	return out
}
