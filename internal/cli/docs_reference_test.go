package cli

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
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

// TestDocsEnvironment compares the table of environment variables with the man page's list. With -update, it writes the table.
func TestDocsEnvironment(t *testing.T) {
	const page = "../../docs/reference/commands.md"
	var table strings.Builder
	table.WriteString("| variable | effect |\n|---|---|\n")
	for _, v := range envVariables {
		names := "`" + strings.Join(v.names, "`, `") + "`"
		if v.page != "" {
			target, err := filepath.Rel("docs/reference", v.page)
			if err != nil {
				t.Fatal(err)
			}
			names = fmt.Sprintf("[%s](%s)", names, filepath.ToSlash(target))
		}
		fmt.Fprintf(&table, "| %s | %s |\n", names, v.effect)
	}

	text := golden.Parts(t, readDoc(t, page), []string{"environment"}, func(_, _ string) (string, error) {
		return table.String(), nil
	})
	if !strings.Contains(text, table.String()) {
		t.Fatalf("%s has no place for the table", page)
	}
	golden.Same(t, page, text)
}

// TestDocsVerbs compares the language's tables of commands with the help of these commands. With -update, it writes the tables.
// A marker like <!-- verbs run step --> names the commands of its table.
func TestDocsVerbs(t *testing.T) {
	const page = "../../docs/reference/language.md"
	tables := 0
	text := golden.Parts(t, readDoc(t, page), []string{"verbs"}, func(_, names string) (string, error) {
		tables++
		return verbTable(strings.Fields(names))
	})
	if all := strings.Count(text, "\n| command |"); tables == 0 || tables != all {
		t.Errorf("%s has %d tables of commands, and %d of them are generated", page, all, tables)
	}
	golden.Same(t, page, text)
}

func verbTable(names []string) (string, error) {
	var table strings.Builder
	table.WriteString("| command | does |\n|---|---|\n")
	for _, name := range names {
		v := grammar.VerbIn(name)
		if v.Name == "" {
			return "", fmt.Errorf("the language has no command %s", name)
		}
		fmt.Fprintf(&table, "| `%s` | %s |\n", strings.ReplaceAll(v.Usage, "|", `\|`), v.Doc)
	}
	return table.String(), nil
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
