package tui

import (
	"os"
	"strings"
	"testing"

	"raftscope/internal/testing/golden"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// TestDocsGenerated fails if the keys, the prompt's commands or the signs in the docs are out of date.
func TestDocsGenerated(t *testing.T) {
	parts := map[string]int{}
	for _, page := range []string{"../docs/guide.md", "../docs/keys.md"} {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		golden.Same(t, page, golden.Parts(t, string(text), []string{"signs", "keys", "prompt"}, func(marker, _ string) (string, error) {
			parts[marker]++
			return docsPart(marker), nil
		}))
	}
	if len(parts) != 3 {
		t.Errorf("the pages only have these parts: %v", parts)
	}
}

func docsPart(marker string) string {
	switch marker {
	case "signs":
		// The help copies a page as text when you press y.
		page := dialog.NewHelp("signs", nil).Key("y", "").Action.(pane.Copy).Text
		signs, _, _ := strings.Cut(page, "\nnumbers and colors\n")
		return "```text\n" + signs
	case "keys":
		return "\n" + keyTables([]keys.Map{{Name: "main keys", Bindings: mainKeys}, mouseActions}) + "\n"
	}
	var names []string
	for _, v := range command.Verbs() {
		names = append(names, "`"+v.Name+"`")
	}
	return strings.Join(names, ", ") + "\n"
}
