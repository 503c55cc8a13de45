package knownbugs_test

import (
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"

	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/scenario"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

var (
	likeLine    = regexp.MustCompile(`^like (\S+) before (.*)\n`)
	explanation = regexp.MustCompile(`(?m)^= (a known bug|no known bug|a disk error) .*\n`)
	onlyLooks   = regexp.MustCompile(`(?m)^print .*\n`)
)

// TestDamage runs a near miss and a variation of each bug. testdata/damage.txtar describes the cases.
func TestDamage(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	cases, err := txtar.ParseFile("testdata/damage.txtar")
	if err != nil {
		t.Fatal(err)
	}
	var missed, named []string
	for i, c := range cases.Files {
		bug, _, _ := strings.Cut(c.Name, ":")
		want := strings.Join(explanation.FindAllString(string(c.Data), -1), "")
		if strings.Contains(want, "raftscope bug "+bug+"\n") {
			named = append(named, bug)
		} else {
			missed = append(missed, bug)
		}
		t.Run(c.Name, func(t *testing.T) {
			tier.SampleFew(t, i)
			file, err := grammar.ParseFile(bug, strings.NewReader(expand(t, explanation.ReplaceAllString(string(c.Data), ""))))
			if err != nil {
				t.Fatal(err)
			}
			var out strings.Builder
			v, err := scenario.Run(t.Context(), file, &out, scenario.Options{})
			if got := strings.Join(explanation.FindAllString(out.String(), -1), ""); err != nil || v.Failed > 0 || got != want {
				t.Errorf("expected\n%sin\n%s", want, &out)
			}
		})
	}
	for _, f := range knownbugs.All() {
		if !slices.Contains(missed, f.Name) || !slices.Contains(named, f.Name) {
			t.Errorf("%s needs a near miss and a variation", f.Name)
		}
	}
}

// expand replaces a first line "like BUG before LINE" by the start of that bug's scenario.
func expand(t *testing.T, text string) string {
	m := likeLine.FindStringSubmatch(text)
	if m == nil {
		return text
	}
	shipped, err := fs.ReadFile(scenario.Shipped, m[1]+".txt")
	start, _, found := strings.Cut(string(shipped), "\n"+m[2]+"\n")
	if err != nil || !found {
		t.Fatalf("%s has no line %q: %v", m[1], m[2], err)
	}
	return onlyLooks.ReplaceAllString(start+"\n", "") + text[len(m[0]):]
}
