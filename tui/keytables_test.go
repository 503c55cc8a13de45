package tui

import (
	"strings"
	"testing"

	"raftscope/tui/internal/keys"
)

// keyTables returns key maps as Markdown tables, each after its name in bold. Maps without
// keys are left out.
func keyTables(maps []keys.Map) string {
	var out strings.Builder
	for _, m := range maps {
		if len(m.Bindings) == 0 {
			continue
		}
		if out.Len() > 0 {
			out.WriteByte('\n')
		}
		heading := strings.ToUpper(m.Name[:1]) + m.Name[1:]
		out.WriteString("**" + heading + "**\n\n| key | does |\n|---|---|\n")
		for _, b := range m.Bindings {
			var shown []string
			for _, k := range b.Keys {
				shown = append(shown, keyCode(keys.Binding{Keys: []string{k}}.Shown()))
			}
			out.WriteString("| " + strings.Join(shown, " ") + " | " + tableCell.Replace(b.Help) + " |\n")
		}
	}
	return out.String()
}

// tableCell escapes characters that have a meaning in Markdown tables.
var tableCell = strings.NewReplacer("|", `\|`, "<", "&lt;", "*", `\*`, "_", `\_`, "`", "\\`")

// keyCode formats a key as code.
func keyCode(key string) string {
	if strings.Contains(key, "`") {
		return "`` " + key + " ``"
	}
	return "`" + strings.ReplaceAll(key, "|", `\|`) + "`"
}

func TestKeyTables(t *testing.T) {
	const want = "**Time**\n\n| key | does |\n|---|---|\n" +
		"| `PgDn` `ctrl+d` `shift+←` | a page down |\n" +
		"| `\\|` `` ` `` | a &lt;b> \\| \\*c\\* |\n" +
		"\n**Looking**\n\n| key | does |\n|---|---|\n| `k` | up |\n"
	got := keyTables([]keys.Map{
		{Name: "time", Bindings: []keys.Binding{
			{Keys: []string{"pgdown", "ctrl+d", "shift+left"}, Help: "a page down"},
			{Keys: []string{"|", "`"}, Help: "a <b> | *c*"},
		}},
		{Name: "without any"},
		{Name: "looking", Bindings: []keys.Binding{{Keys: []string{"k"}, Help: "up"}}},
	})
	if got != want {
		t.Errorf("got\n%s\nexpected\n%s", got, want)
	}
}
