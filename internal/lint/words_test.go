package lint

import (
	"regexp"
	"strings"
	"testing"
)

// Each thing has one word in help, messages and screens. docs/concepts.md explains them.
func TestOneWordForEachThing(t *testing.T) {
	wrongWords := map[string]*regexp.Regexp{
		"directory":               regexp.MustCompile(`(?i)\bfolders?\b`),
		"operation":               regexp.MustCompile(`(?i)\b(a|the|its|of|unknown|%d) machines?\b`),
		"invariant or fault rule": regexp.MustCompile(`(?i)\b(a|the|no|raft's|safety) rules?\b`),
	}
	// Other meanings, the glossary, and texts that recordings contain.
	allowed := regexp.MustCompile(`rule %d|call it a machine|its machine was paused|a machine of another tracker|the trace lacks states of machines`)
	for file, f := range goFiles(t) {
		if !isProduct(file) {
			continue
		}
		for _, text := range stringsIn(f) {
			if !strings.Contains(text, " ") {
				continue // a name that programs use, like a field of JSON
			}
			text = allowed.ReplaceAllString(text, "")
			for right, wrong := range wrongWords {
				if found := wrong.FindString(text); found != "" {
					t.Errorf("%s: %.80q has %q, expected the word %s", file, text, found, right)
				}
			}
		}
	}
}
