package lint

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// phrases are those that readers stumble over, and British spellings. A phrase
// must be wrong wherever it occurs: one false alarm, and nobody believes the rest.
var phrases = []struct{ wrong, better string }{
	{`for ever`, `"forever", or "until ..."`},
	{`for good[,.;:)]`, `"forever", or "until ..."`},
	{`of which`, `two sentences`},
	{`befalls?|befell`, `"happens to"`},
	{`mend(s|ed|ing)?`, `"fix"`},
	{`go(es)? on|going on|went on`, `"continue"`},
	{`(as|how|if|what|when|where) one (can|may|must)`, `"you"`},
	{`to be had`, `"available"`},
	{`under way`, `"in flight" or "still running"`},
	{`behind it`, `"after it"`},
	{`in good order`, `"cleanly"`},
	{`whoever`, `"who", or "if somebody"`},
	{`stands? still`, `"stops" or "is paused"`},
	{`(colour|behaviour|neighbour|favour)\w*`, `-or`},
	{`(cancell|labell|modell|travell)(ed|ing)`, `a single l`},
	{`(organi|recogni|seriali|initiali|synchroni)s(e|ed|es|ing|ation)`, `-ize`},
	{`licence|centre|grey`, `"license", "center", "gray"`},
}

// plainFolders are those whose errors and help texts are checked, with their
// subfolders.
var plainFolders = []string{"engine", "examples", "internal", "recorder", "replay", "sim", "tui"}

// plainCalls are the functions that take a text for people, plainFields the
// fields that hold one.
var (
	plainCalls = []string{
		"New", "Errorf", "refuse", "Fail", "Unknown", "unfit", "fail", "say", // errors, and the status line
		"StringVar", "BoolVar", "StringSliceVar", "VarPF", "addNumber", "addDuration", // flags
	}
	plainFields = []string{"Short", "Long", "Example", "Problem", "Expected"}
)

// plainRule finds a phrase, also where a line ends inside it.
func plainRule(phrase string) *regexp.Regexp {
	end := `\b`
	if strings.HasSuffix(phrase, "]") {
		end = ""
	}
	return regexp.MustCompile(`(?i)\b(?:` + strings.ReplaceAll(phrase, " ", `[\s#]+`) + `)` + end)
}

// TestPlainEnglish keeps out phrases that are hard to read.
func TestPlainEnglish(t *testing.T) {
	var rules []*regexp.Regexp
	for _, p := range phrases {
		rules = append(rules, plainRule(p.wrong))
	}
	check := func(path string, line int, text string) {
		for i, rule := range rules {
			for _, at := range rule.FindAllStringIndex(text, -1) {
				wrong := strings.Join(strings.Fields(text[at[0]:at[1]]), " ")
				t.Errorf("%s:%d: %q: better %s", path, line+strings.Count(text[:at[0]], "\n"), wrong, phrases[i].better)
			}
		}
	}
	for _, path := range manual(t) {
		check(path, 1, readWithout(t, path, screens))
	}
	each(t, "testdata/scenarios", ".txt", func(path string) {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		check(path, 1, comments(string(text)))
	})
	for _, folder := range plainFolders {
		each(t, folder, ".go", func(path string) {
			if !strings.HasSuffix(path, "_test.go") && !under(path, "internal/testing") {
				checkGo(t, path, check)
			}
		})
	}
}

// history matches what belongs in the commit log: dates, the first person, budgets and numbers of issues.
var history = regexp.MustCompile(`(?i)\b(20\d\d-\d\d-\d\d|we|ours?|budgets?|(issues?|pull\s+requests?)\s+#?\d+)\b`)

// notProse matches code and the targets of links.
var notProse = regexp.MustCompile("(?s)```.*?```|`[^`]*`|\\]\\([^)]*\\)")

// TestNoHistory keeps the manual about the present product.
func TestNoHistory(t *testing.T) {
	for _, path := range manual(t) {
		prose := readWithout(t, path, notProse)
		for _, at := range history.FindAllStringIndex(prose, -1) {
			t.Errorf("%s:%d: %q: state only what holds now", path, 1+strings.Count(prose[:at[0]], "\n"), prose[at[0]:at[1]])
		}
	}
}

// manual returns the paths of the pages for users and contributors.
func manual(t *testing.T) []string {
	t.Helper()
	docs, err := filepath.Glob("docs/*.md")
	if err != nil {
		t.Fatal(err)
	}
	return append(docs, "README.md", "CHANGELOG.md", "CONTRIBUTING.md", "examples/kv/README.md", "examples/locks/README.md")
}

// readWithout reads a file, and blanks the matches of skip. The lines keep their numbers.
func readWithout(t *testing.T, path string, skip *regexp.Regexp) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return skip.ReplaceAllStringFunc(string(text), func(s string) string {
		return " " + strings.Repeat("\n", strings.Count(s, "\n"))
	})
}

// screens are the program's own in documents.
var screens = regexp.MustCompile("(?s)```text\n.*?```")

// each calls do with the path of every file below a folder that ends so.
func each(t *testing.T, folder, ext string, do func(path string)) {
	err := filepath.WalkDir(folder, func(path string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() && strings.HasSuffix(path, ext) {
			do(filepath.ToSlash(path))
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
}

// comments blanks everything but the comments of a scenario, and keeps its lines.
func comments(scenario string) string {
	lines := strings.Split(scenario, "\n")
	for i, line := range lines {
		_, comment, _ := strings.Cut(" "+line, " #")
		lines[i] = comment
	}
	return strings.Join(lines, "\n")
}

// checkGo checks the texts for people in a Go file.
func checkGo(t *testing.T, path string, check func(path string, line int, text string)) {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	seen := map[token.Pos]bool{} // of texts in nested calls
	texts := func(n ast.Node) {
		ast.Inspect(n, func(n ast.Node) bool {
			if text, ok := n.(*ast.BasicLit); ok && text.Kind == token.STRING && !seen[text.Pos()] {
				seen[text.Pos()] = true
				if s, err := strconv.Unquote(text.Value); err == nil {
					check(path, files.Position(text.Pos()).Line, strings.ReplaceAll(s, "\n", " "))
				}
			}
			return true
		})
	}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.CallExpr:
			name := ""
			switch f := n.Fun.(type) {
			case *ast.Ident:
				name = f.Name
			case *ast.SelectorExpr:
				name = f.Sel.Name
			}
			if slices.Contains(plainCalls, name) {
				for _, arg := range n.Args {
					texts(arg)
				}
			}
		case *ast.KeyValueExpr:
			if key, ok := n.Key.(*ast.Ident); ok && slices.Contains(plainFields, key.Name) {
				texts(n.Value)
			}
		}
		return true
	})
}
