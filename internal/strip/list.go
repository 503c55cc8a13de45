package strip

import (
	"regexp"
	"strings"
	"sync"
)

// list is a set of texts that may stay.
type list struct {
	fixed map[string]bool
	holed *regexp.Regexp // the texts with holes, up to a colon or the end
}

// holes are what can differ in a listed text.
var holes = strings.NewReplacer(`\{n\}`, `\d+`, `\{name\}`, `\S+`, `\{time\}`, `[\d.hmµuns]+`, `\{snapshot\}`, `[\d-]+`, `\{rest\}`, `.*`)

// listOf returns the list with the texts in some lines, where | separates them too. It is built when it is first used.
func listOf(lines string) func() *list {
	return sync.OnceValue(func() *list {
		l, holed := &list{fixed: map[string]bool{}}, []string{`\b\B`} // that matches nothing
		for _, text := range strings.FieldsFunc(lines, func(r rune) bool { return r == '\n' || r == '|' }) {
			if text = strings.TrimSpace(text); strings.Contains(text, "{") {
				holed = append(holed, holes.Replace(regexp.QuoteMeta(text)))
			} else if text != "" {
				l.fixed[text] = true
			}
		}
		l.holed = regexp.MustCompile(`^(?:` + strings.Join(holed, "|") + `)(?:` + colon + `|$)`)
		return l
	})
}

// begins returns the length of a listed text at the beginning of s, or 0. A colon or the end must follow it.
func (l *list) begins(s string) int {
	if found := l.holed.FindString(s); found != "" {
		return len(strings.TrimSuffix(found, colon))
	}
	if first, _, _ := strings.Cut(s, colon); l.fixed[first] {
		return len(first)
	}
	return 0
}

func (l *list) has(s string) bool { return l.fixed[s] || s != "" && l.begins(s) == len(s) }

func lazy(pattern string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(pattern) })
}

func setOf(words string) map[string]bool {
	set := map[string]bool{}
	for word := range strings.FieldsSeq(words) {
		set[word] = true
	}
	return set
}
