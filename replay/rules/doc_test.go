package rules_test

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/testing/golden"
	"raftscope/replay/rules"
)

var ruleTable = regexp.MustCompile("(?s)(<!-- rules: written by go test ./replay/rules -run Doc -update -->\n)(.*?)(<!-- end of rules -->\n)")

// TestDocHasTheRules compares the table of an app's invariants in docs/reference/invariants.md with the code.
func TestDocHasTheRules(t *testing.T) {
	const path = "../../docs/reference/invariants.md"
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	b.WriteString("| invariant | what must hold |\n|---|---|\n")
	for _, r := range rules.OfApps() {
		fmt.Fprintf(&b, "| `%s` | %s |\n", r.Name, r.Doc)
	}
	found := 0
	text := ruleTable.ReplaceAllStringFunc(string(data), func(block string) string {
		found++
		m := ruleTable.FindStringSubmatch(block)
		return m[1] + b.String() + m[3]
	})
	if found != 1 {
		t.Errorf("%s has %d tables of rules, want 1", path, found)
	}
	golden.Same(t, path, text)
}
