package mutant

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"math/rand/v2"
	"path/filepath"
)

// protocolFiles returns raft's files for elections, replication, commitment, snapshots and configuration.
func protocolFiles() []string {
	return []string{"commitment.go", "configuration.go", "raft.go", "replication.go", "snapshot.go"}
}

// Mechanical returns the names of two mutants for each condition in raft's protocol, like "raft.go:1529:8:drop" and
// "raft.go:1529:8:negate". Their order is random but fixed, so any part of the list is a fair sample.
func Mechanical() (names []string, err error) {
	released, _, err := locate()
	if err != nil {
		return nil, err
	}
	for _, name := range protocolFiles() {
		files := token.NewFileSet()
		file, err := parser.ParseFile(files, filepath.Join(released, name), nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		for _, c := range conditionsOf(file) {
			names = append(names, c.place(files)+":drop", c.place(files)+":negate")
		}
	}
	rand.New(rand.NewPCG(1, 1)).Shuffle(len(names), func(i, j int) { names[i], names[j] = names[j], names[i] })
	return names, nil
}

// condition is what an if, a for or a case tests. If that has && or ||, each operand is a condition.
type condition struct {
	ast.Expr
	dropped bool // its value if it is dropped: an operand leaves the decision to the others, and a whole test never holds
}

func (c condition) place(files *token.FileSet) string {
	p := files.Position(c.Pos())
	return fmt.Sprintf("%s:%d:%d", filepath.Base(p.Filename), p.Line, p.Column)
}

// insertions pass the condition through the function mutate in support.
func (c condition) insertions(files *token.FileSet) []insertion {
	return []insertion{{c.Pos(), fmt.Sprintf("mutate(%q, %t, ", c.place(files), c.dropped)}, {c.End(), ")"}}
}

func conditionsOf(file *ast.File) (all []condition) {
	for node := range ast.Preorder(file) {
		for _, test := range testsOf(node) {
			all = append(all, operands(test, false)...)
		}
	}
	return all
}

// testsOf returns the boolean expressions on which a statement branches.
func testsOf(node ast.Node) (tests []ast.Expr) {
	switch n := node.(type) {
	case *ast.IfStmt:
		tests = append(tests, n.Cond)
	case *ast.ForStmt:
		if n.Cond != nil {
			tests = append(tests, n.Cond)
		}
	case *ast.SwitchStmt:
		if n.Tag == nil {
			for _, clause := range n.Body.List {
				tests = append(tests, clause.(*ast.CaseClause).List...)
			}
		}
	}
	return tests
}

func operands(test ast.Expr, dropped bool) []condition {
	if b, ok := ast.Unparen(test).(*ast.BinaryExpr); ok && (b.Op == token.LAND || b.Op == token.LOR) {
		neutral := b.Op == token.LAND
		return append(operands(b.X, neutral), operands(b.Y, neutral)...)
	}
	return []condition{{test, dropped}}
}
