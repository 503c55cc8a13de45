package mutant

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strconv"
)

// site is the code that begins in a line. Its fields are nil if there is none.
type site struct {
	statement  ast.Stmt // the outermost
	comparison ast.Expr // the last
}

// insertion is text that goes before a position.
type insertion struct {
	at   token.Pos
	text string
}

// edit returns what makes a change whenever the condition on holds, or nothing if the site does not fit. It only inserts,
// so several can share a line.
type edit func(s site, on string) []insertion

// first runs code before a statement.
func first(code string) edit {
	return func(s site, on string) []insertion {
		if s.statement == nil {
			return nil
		}
		return []insertion{{s.statement.Pos(), "if " + on + " { " + code + " }; "}}
	}
}

// then runs code after a statement.
func then(code string) edit {
	return func(s site, on string) []insertion {
		if s.statement == nil {
			return nil
		}
		return []insertion{{s.statement.End(), "; if " + on + " { " + code + " }"}}
	}
}

// skip leaves a statement out.
func skip(s site, on string) []insertion {
	if s.statement == nil {
		return nil
	}
	return []insertion{{s.statement.Pos(), "if !(" + on + ") { "}, {s.statement.End(), " }"}}
}

// force decides a comparison.
func force(result bool) edit {
	return func(s site, on string) []insertion {
		if s.comparison == nil {
			return nil
		}
		begin := "(" + on + " || "
		if !result {
			begin = "(!(" + on + ") && "
		}
		return []insertion{{s.comparison.Pos(), begin}, {s.comparison.End(), ")"}}
	}
}

// rewrite returns a file with the changes that belong to it. If mechanical is set, each condition can be mutated too.
func rewrite(name string, source []byte, all []Change, mechanical bool) ([]byte, error) {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, name, source, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	var insertions []insertion
	for _, c := range all {
		if c.file != name {
			continue
		}
		some := c.edit(siteAt(files, file, c.line), "mutant == "+strconv.Quote(c.Name))
		if len(some) == 0 {
			return nil, fmt.Errorf("%s: the change %s does not fit line %d", name, c.Name, c.line)
		}
		insertions = append(insertions, some...)
	}
	if mechanical {
		for _, c := range conditionsOf(file) {
			insertions = append(insertions, c.insertions(files)...)
		}
	}
	slices.SortStableFunc(insertions, func(a, b insertion) int { return cmp.Compare(b.at, a.at) })
	source = slices.Clone(source) // Insert writes into spare capacity, and the caller may still need the original
	for _, in := range insertions {
		source = slices.Insert(source, files.Position(in.at).Offset, []byte(in.text)...)
	}
	return source, nil
}

func siteAt(files *token.FileSet, file *ast.File, line int) (s site) {
	for node := range ast.Preorder(file) {
		if files.Position(node.Pos()).Line != line {
			continue
		}
		switch n := node.(type) {
		case ast.Stmt:
			s.statement = cmp.Or(s.statement, n)
		case *ast.BinaryExpr:
			if n.Op.Precedence() == token.EQL.Precedence() {
				s.comparison = n
			}
		}
	}
	return s
}
