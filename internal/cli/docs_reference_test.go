package cli

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/grammar"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
)

// TestDocsClusterOptions compares the table of cluster options with their declarations. With -update, it writes the table.
func TestDocsClusterOptions(t *testing.T) {
	const page = "../../docs/reference/commands.md"
	var table strings.Builder
	table.WriteString("| option | default | values | meaning |\n|---|---|---|---|\n")
	for _, o := range grammar.Options() {
		fmt.Fprintf(&table, "| `%s` | %s | %s | %s |\n", o.Name, o.Default, o.Range, o.Doc)
	}
	text := golden.Parts(t, readDoc(t, page), []string{"options"}, func(_, _ string) (string, error) {
		return table.String(), nil
	})
	if !strings.Contains(text, table.String()) {
		t.Fatalf("%s has no place for the table", page)
	}
	golden.Same(t, page, text)
}

// TestDocsReferenceScenarios runs each example of the scenario language in a cluster of its own.
func TestDocsReferenceScenarios(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	pages, err := filepath.Glob("../../docs/reference/*.md")
	if err != nil {
		t.Fatal(err)
	}
	block := regexp.MustCompile("(?ms)^```raftscope\n(.*?)^```$")
	ran := 0
	for _, page := range pages {
		for _, m := range block.FindAllStringSubmatch(readDoc(t, page), -1) {
			ran++
			if status, out, errs := call(t.Context(), m[1], "run", "-"); status != statusOK {
				t.Errorf("%s: status %d for\n%s\n%s%s", page, status, m[1], out, errs)
			}
		}
	}
	if ran == 0 {
		t.Error("the reference shows no scenario")
	}
}
