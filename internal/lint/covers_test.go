//go:build slow

package lint

// Go has no exhaustive switch. So code that must handle each kind of operation, or each fault, claims that in a directive:
//
//	//raftscope:covers diskKind messageKind
//	//raftscope:except Meta Heartbeat: they are the default
//	switch kind {
//
// The claim is about the statement or the declaration on the next line, which must name each member of the sets. For a switch,
// only its cases count, and for an if or a range loop only its head. An exception lists members or whole sets, with a reason.
// coveredSets, in covers_sets_test.go, has the sets.
//
// After you add a kind or a fault, this lists the places that lack it:
//
//	go test -tags slow ./internal/lint -run TestClaimsToCover

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

const (
	directivePrefix = "//raftscope:"
	coversDirective = directivePrefix + "covers "
	exceptDirective = directivePrefix + "except "
)

// memberSets has the members of each set, by its name in directives.
type memberSets map[string][]types.Object

func TestClaimsToCover(t *testing.T) {
	tier.Slow(t)
	all := typedPackages(t)
	sets := coveredSets(t, all)
	root, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}

	claims := 0
	for _, p := range all {
		for _, f := range p.Syntax {
			n, problems := checkClaims(p.Fset, f, p.TypesInfo, sets)
			claims += n
			for _, problem := range problems {
				t.Error(strings.TrimPrefix(problem, root+string(os.PathSeparator)))
			}
		}
	}
	if claims == 0 {
		t.Error("found no claim, although package narrate has some")
	}
}

// checkClaims returns how many claims a file makes, and what is wrong with them. Each problem begins with its file and line.
func checkClaims(files *token.FileSet, f *ast.File, info *types.Info, sets memberSets) (claims int, problems []string) {
	for _, group := range f.Comments {
		if !slices.ContainsFunc(group.List, isDirective) {
			continue
		}

		claims++
		end := files.Position(group.End())
		c := coverClaim{sets: sets}
		c.read(group)
		if node := nodeOnLine(files, f, end.Line+1); node != nil {
			c.check(namedIn(node, info))
		} else {
			c.report("no statement or declaration follows the directive")
		}
		for _, problem := range c.problems {
			problems = append(problems, fmt.Sprintf("%s:%d: %s", end.Filename, end.Line+1, problem))
		}
	}
	return claims, problems
}

func isDirective(c *ast.Comment) bool { return strings.HasPrefix(c.Text, directivePrefix) }

// coverClaim is what the directives of one comment say.
type coverClaim struct {
	sets       memberSets
	covered    []string // names of sets
	exceptions []string // names of members or of sets
	problems   []string
}

func (c *coverClaim) report(format string, args ...any) {
	c.problems = append(c.problems, fmt.Sprintf(format, args...))
}

func (c *coverClaim) read(group *ast.CommentGroup) {
	for _, line := range group.List {
		if names, ok := strings.CutPrefix(line.Text, coversDirective); ok {
			c.covered = append(c.covered, strings.Fields(names)...)
		} else if rest, ok := strings.CutPrefix(line.Text, exceptDirective); ok {
			names, reason, _ := strings.Cut(rest, ":")
			if strings.TrimSpace(reason) == "" {
				c.report("the exception %s needs a colon and a reason", names)
			}
			c.exceptions = append(c.exceptions, strings.Fields(names)...)
		} else if isDirective(line) {
			c.report("%s is neither covers nor except, with names after it", line.Text)
		}
	}
}

// check compares the claim with the objects that its code names.
func (c *coverClaim) check(named map[types.Object]bool) {
	needed := map[string]bool{} // the exceptions that excuse a member
	for _, set := range c.covered {
		if c.sets[set] == nil {
			c.report("there is no set %s", set)
		}
		for _, member := range c.sets[set] {
			if named[member] {
				continue
			}
			excuses := func(name string) bool { return name == member.Name() || slices.Contains(c.sets[name], member) }
			if i := slices.IndexFunc(c.exceptions, excuses); i >= 0 {
				needed[c.exceptions[i]] = true
			} else {
				c.report("%s.%s is missing (%s). Handle it, or add an exception with the reason", member.Pkg().Name(), member.Name(), set)
			}
		}
	}

	for _, name := range c.exceptions {
		if !needed[name] {
			c.report("the exception %s excuses nothing", name)
		}
	}
}

// nodeOnLine returns the outermost statement or declaration that begins on a line, or nil.
func nodeOnLine(files *token.FileSet, f *ast.File, line int) ast.Node {
	for n := range ast.Preorder(f) {
		switch n.(type) {
		case ast.Stmt, ast.Decl, ast.Spec:
			if files.Position(n.Pos()).Line == line {
				return n
			}
		}
	}
	return nil
}

// namedIn returns the objects that a node names, without the statements that it controls.
func namedIn(node ast.Node, info *types.Info) map[types.Object]bool {
	parts := []ast.Node{node}
	switch n := node.(type) {
	case *ast.SwitchStmt:
		parts = casesOf(n.Body)
	case *ast.TypeSwitchStmt:
		parts = casesOf(n.Body)
	case *ast.IfStmt:
		parts = []ast.Node{n.Cond}
	case *ast.RangeStmt:
		parts = []ast.Node{n.X}
	}

	named := map[types.Object]bool{}
	for _, part := range parts {
		for n := range ast.Preorder(part) {
			if name, ok := n.(*ast.Ident); ok {
				named[info.Uses[name]] = true
			}
		}
	}
	return named
}

func casesOf(body *ast.BlockStmt) (all []ast.Node) {
	for _, clause := range body.List {
		for _, value := range clause.(*ast.CaseClause).List {
			all = append(all, value)
		}
	}
	return all
}

func TestFalseClaimsAreFound(t *testing.T) {
	const (
		declarations = "package p; const (Red = iota; Green; Blue); type (Dot struct{}; Line struct{})\nfunc f(c int, s any) {\n"
		blueMissing  = "p.Blue is missing (color). Handle it, or add an exception with the reason"
	)
	// An @ stands for the beginning of a directive.
	for _, c := range []struct{ code, want string }{
		{"@covers color\nswitch c { case Red, Green: case Blue: }", ""},
		{"@covers color\nswitch c { case Red, Green: default: }", "p.go:4: " + blueMissing},
		{"@covers color\nswitch c { case Red, Green: c = Blue }", "p.go:4: " + blueMissing},
		{"@covers color\nif c == Red || c == Green { c = Blue }", "p.go:4: " + blueMissing},
		{"@covers color\nfor range []int{Red, Green} { c = Blue }", "p.go:4: " + blueMissing},
		{"@covers color\n_ = map[int]bool{Red: true, Green: true}", "p.go:4: " + blueMissing},
		{"@covers color\nif Blue := 7; c == Red || c == Green || c == Blue {}", "p.go:4: " + blueMissing},
		{"@covers shape\nswitch s.(type) { case Dot: }", "p.go:4: p.Line is missing (shape). Handle it, or add an exception with the reason"},
		{"@covers color\n@except Green Blue: why\nswitch c { case Red: }", ""},
		{"@covers color\n@except cool: why\nswitch c { case Red: }", ""},
		{"@covers cool\n@except Blue\nswitch c { case Green: }", "p.go:5: the exception Blue needs a colon and a reason"},
		{"@covers cool\n@except Blue: why\nswitch c { case Green, Blue: }", "p.go:5: the exception Blue excuses nothing"},
		{"@except Blue: why\nswitch c {}", "p.go:4: the exception Blue excuses nothing"},
		{"@covers colors\nswitch c {}", "p.go:4: there is no set colors"},
		{"@cover color\nswitch c {}", "p.go:4: " + directivePrefix + "cover color is neither covers nor except, with names after it"},
		{"@covers color\n\nswitch c {}", "p.go:4: no statement or declaration follows the directive"},
	} {
		files := token.NewFileSet()
		f, err := parser.ParseFile(files, "p.go", declarations+strings.ReplaceAll(c.code, "@", directivePrefix)+"\n}", parser.ParseComments)
		if err != nil {
			t.Fatal(err)
		}
		info := &types.Info{Uses: map[*ast.Ident]types.Object{}}
		p, err := new(types.Config).Check("p", files, []*ast.File{f}, info)
		if err != nil {
			t.Fatal(err)
		}

		object := p.Scope().Lookup
		_, problems := checkClaims(files, f, info, memberSets{
			"color": {object("Red"), object("Green"), object("Blue")},
			"cool":  {object("Green"), object("Blue")},
			"shape": {object("Dot"), object("Line")},
		})
		if got := strings.Join(problems, "\n"); got != c.want {
			t.Errorf("%s\n got %q\nwant %q", c.code, got, c.want)
		}
	}
}
