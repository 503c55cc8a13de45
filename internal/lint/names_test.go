package lint

import (
	"bytes"
	"cmp"
	"go/ast"
	"go/parser"
	"go/printer"
	"go/token"
	"go/types"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

// aboutMachines matches expressions that are the name of a kind or of a state.
var aboutMachines = regexp.MustCompile(`(?i)(\.Kind\(\)\.Name\(\)|\.StateName\(.*\)|\.Role|\bkind|\bstate)$`)

// TestNames: package catalog alone names kinds and states. Elsewhere they are compared
// with its constants, so the compiler knows them.
func TestNames(t *testing.T) {
	tier.Slow(t)
	names := map[string]bool{}
	for _, k := range append(catalog.All(), catalog.Dqlite()...) {
		names[k.Name()] = true
		for _, s := range k.States() {
			names[s.Name] = true
		}
	}
	eachReader(t, func(fset *token.FileSet, f *ast.File) {
		check := func(about ast.Expr, all ...ast.Expr) {
			var text bytes.Buffer
			if about == nil || printer.Fprint(&text, fset, about) != nil || !aboutMachines.Match(text.Bytes()) {
				return
			}
			for _, e := range all {
				if l, ok := e.(*ast.BasicLit); ok && l.Kind == token.STRING {
					if name, _ := strconv.Unquote(l.Value); names[name] {
						t.Errorf("%s: %s is compared with %q; use package catalog's constant", fset.Position(l.Pos()), text.String(), name)
					}
				}
			}
		}
		ast.Inspect(f, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.BinaryExpr:
				check(n.X, n.Y)
				check(n.Y, n.X)
			case *ast.SwitchStmt:
				for _, c := range n.Body.List {
					check(n.Tag, c.(*ast.CaseClause).List...)
				}
			}
			return true
		})
	})
}

// eachReader visits the product's files, except for those that define names and texts.
func eachReader(t *testing.T, visit func(*token.FileSet, *ast.File)) {
	fset := token.NewFileSet()
	err := filepath.WalkDir(".", func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && (d.Name() == "testdata" || path == "bench" || path == filepath.Join("sm", "catalog") || path == filepath.Join("replay", "grammar")):
			return filepath.SkipDir
		case path == filepath.Join("internal", "testing", "oracle"): // it must share nothing with the product
			return filepath.SkipDir
		case !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go"):
			return nil
		}
		f, err := parser.ParseFile(fset, path, nil, 0)
		if err == nil {
			visit(fset, f)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

var (
	// recordedText matches expressions that are a label, a reason or another text of an event.
	recordedText = regexp.MustCompile(`(^(label|reason|told)|\.(Told|Stored|label|subject)|\.(Label|Reason|Subject|Command|failure|toldError)\(\)|\.[Tt]ext\(catalog\.Attr\w+\))$`)
	// takesApart matches functions that look into a text.
	takesApart = regexp.MustCompile(`^strings\.(Has|Cut|Contains|Trim(Prefix|Suffix)|Split|Fields|Index|LastIndex|Replace)|^fmt\.Sscan|^regexp\.Match|\.(Match|Find(All)?)String`)
	// keepsText matches functions that return their argument, or most of it.
	keepsText = regexp.MustCompile(`^(human\.Cl|cmp\.Or$|strings\.(To|TrimSpace))`)
	// hole matches the place of a value in a wording of package catalog.
	hole = regexp.MustCompile(`\{[a-z]+\}`)
)

// notOfEvents are places whose texts only look like those of events.
var notOfEvents = []string{
	"internal/sidejobs/incident/serverlog/find_network.go", // the errors in servers' logs
	"internal/sidejobs/incident/serverlog/message.go",
	"internal/sidejobs/explore/shrink/lab.go", // why a process died
	"tui/internal/pane/logs/told.go",          // the pane's own words
}

// TestTexts: package catalog alone takes labels and reasons apart, and spells them out. Elsewhere
// its parsers and constants are used, so each wording stands in one place.
func TestTexts(t *testing.T) {
	tier.Slow(t)
	wordings := wordingsOfCatalog(t)
	eachReader(t, func(fset *token.FileSet, f *ast.File) {
		path := filepath.ToSlash(fset.Position(f.Pos()).Filename)
		if slices.ContainsFunc(notOfEvents, func(place string) bool { return under(path, place) }) {
			return
		}
		for _, decl := range f.Decls {
			for _, n := range parsings(decl, wordings) {
				t.Errorf("%s: this parses the text of an event; use a parser or a constant of package catalog", fset.Position(n.Pos()))
			}
		}
	})
}

// TestTextsAreFound makes sure that TestTexts sees each way of parsing.
func TestTextsAreFound(t *testing.T) {
	wordings := wordingsOfCatalog(t)
	for code, want := range map[string]int{
		`strings.HasPrefix(m.Label(), "x")`:                         1,
		`why := m.Text(catalog.AttrReason); fmt.Sscanf(why, f, &n)`: 1,
		`pattern.MatchString(human.Clip(m.Reason(), 9))`:            1,
		`_ = o.Told == "ok"`:                                        1,
		`_ = m.Label() != "for "+node`:                              1,
		`switch l := m.Label(); l { case "a", catalog.TypeNoOp: }`:  1,
		`strings.CutPrefix(e.Text, "vote for ")`:                    1,
		`_ = m.Label() == "" || o.Told == catalog.ToldOK`:           0,
		`strings.HasPrefix(line, "cluster ")`:                       0,
	} {
		f, err := parser.ParseFile(token.NewFileSet(), "", "package p; func f() { "+code+" }", 0)
		if err != nil {
			t.Fatal(err)
		}
		if got := len(parsings(f.Decls[0], wordings)); got != want {
			t.Errorf("%s: found %d places, want %d", code, got, want)
		}
	}
}

// wordingsOfCatalog returns the words with which the wordings of package catalog begin.
func wordingsOfCatalog(t *testing.T) (all []string) {
	for _, name := range []string{"text_labels.go", "text_reasons.go", "text_failures.go"} {
		f, err := parser.ParseFile(token.NewFileSet(), filepath.Join("sm", "catalog", name), nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for n := range ast.Preorder(f) {
			if at := hole.FindStringIndex(literal(n)); at != nil {
				all = append(all, literal(n)[:at[0]])
			}
		}
	}
	return all
}

// literal returns the value of a string literal, or of the first one in a sum. Otherwise it returns "".
func literal(n ast.Node) string {
	switch n := n.(type) {
	case *ast.BasicLit:
		if n.Kind == token.STRING {
			text, _ := strconv.Unquote(n.Value)
			return text
		}
	case *ast.BinaryExpr:
		if n.Op == token.ADD {
			return cmp.Or(literal(n.X), literal(n.Y))
		}
	}
	return ""
}

// parsings returns where a declaration takes a recorded text apart, or compares it with a literal.
func parsings(decl ast.Decl, wordings []string) (all []ast.Node) {
	copies := map[string]bool{} // variables that hold such a text
	var recorded func(ast.Expr) bool
	recorded = func(e ast.Expr) bool {
		if call, ok := e.(*ast.CallExpr); ok && keepsText.MatchString(types.ExprString(call.Fun)) {
			return slices.ContainsFunc(call.Args, recorded)
		}
		return e != nil && (copies[types.ExprString(e)] || recordedText.MatchString(types.ExprString(e)))
	}
	spelled := func(e ast.Expr) bool { return literal(e) != "" }
	// The text of an event can also be a command or a line of raft's log. There, only the words tell.
	isWording := func(e ast.Expr) bool {
		return strings.Contains(strings.TrimSpace(literal(e)), " ") &&
			slices.ContainsFunc(wordings, func(w string) bool { return strings.HasPrefix(w, literal(e)) })
	}
	for n := range ast.Preorder(decl) {
		parses := false
		switch n := n.(type) {
		case *ast.AssignStmt:
			for i, e := range n.Rhs {
				copies[types.ExprString(n.Lhs[i])] = recorded(e)
			}
		case *ast.CallExpr:
			parses = takesApart.MatchString(types.ExprString(n.Fun)) && (slices.ContainsFunc(n.Args, recorded) || slices.ContainsFunc(n.Args, isWording))
		case *ast.BinaryExpr:
			parses = (n.Op == token.EQL || n.Op == token.NEQ) && (recorded(n.X) && spelled(n.Y) || recorded(n.Y) && spelled(n.X))
		case *ast.SwitchStmt:
			if init, ok := n.Init.(*ast.AssignStmt); ok {
				copies[types.ExprString(init.Lhs[0])] = recorded(init.Rhs[0])
			}
			parses = recorded(n.Tag) && slices.ContainsFunc(n.Body.List, func(c ast.Stmt) bool { return slices.ContainsFunc(c.(*ast.CaseClause).List, spelled) })
		}
		if parses {
			all = append(all, n)
		}
	}
	return all
}
