package clip

import (
	"regexp"
	"strings"
	"sync"
)

// List is a set of texts that may stay.
type List struct {
	fixed map[string]bool
	holed *regexp.Regexp // the texts with holes, up to a colon or the end
}

// holes are what can differ in a listed text.
var holes = strings.NewReplacer(`\{n\}`, `\d+`, `\{name\}`, `\S+`, `\{time\}`, `[\d.hmµuns]+`, `\{snapshot\}`, `[\d-]+`, `\{rest\}`, `.*`)

// ListOf returns the list with the texts in some lines, where | separates them too. It is built when it is first used.
func ListOf(lines string) func() *List {
	return sync.OnceValue(func() *List {
		l, holed := &List{fixed: map[string]bool{}}, []string{`\b\B`} // that matches nothing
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
func (l *List) begins(s string) int {
	if found := l.holed.FindString(s); found != "" {
		return len(strings.TrimSuffix(found, colon))
	}
	if first, _, _ := strings.Cut(s, colon); l.fixed[first] {
		return len(first)
	}
	return 0
}

// Has reports whether all of s is in the list.
func (l *List) Has(s string) bool { return l.fixed[s] || s != "" && l.begins(s) == len(s) }

// Lazy compiles a pattern when it is first used.
func Lazy(pattern string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(pattern) })
}

// SetOf returns the words of a text.
func SetOf(words string) map[string]bool {
	set := map[string]bool{}
	for _, word := range strings.Fields(words) {
		set[word] = true
	}
	return set
}
