package tui

import (
	"os"
	"strings"
	"testing"

	"raftscope/internal/testing/golden"
)

// TestDocsGenerated fails if the keys or the prompt's commands in the docs are out of date.
func TestDocsGenerated(t *testing.T) {
	const page = "../docs/reference/commands.md"
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	parts := map[string]int{}
	golden.Same(t, page, golden.Parts(t, string(text), []string{"keys", "prompt"}, func(marker, _ string) (string, error) {
		parts[marker]++
		return docsPart(marker), nil
	}))
	if len(parts) != 2 {
		t.Errorf("the page only has these parts: %v", parts)
	}
}

func docsPart(marker string) string {
	if marker == "keys" {
		return "\n" + keyTables(append(keyMaps(), mouseActions)) + "\n"
	}
	var table strings.Builder
	table.WriteString("\n| command | does |\n|---|---|\n")
	for _, v := range cockpitVerbs().syntax() {
		table.WriteString("| " + keyCode(v.Usage) + " | " + tableCell.Replace(v.Doc) + " |\n")
	}
	return table.String() + "\n"
}
