//go:build slow

package lint

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"
)

// TestCockpitPartsOwnTheirState checks that only the methods of a part of the cockpit write its fields. Then they list all ways
// in which its state can change.
func TestCockpitPartsOwnTheirState(t *testing.T) {
	all := typedPackages(t)
	i := slices.IndexFunc(all, func(p *packages.Package) bool { return p.PkgPath == "raftscope/tui" })
	if i < 0 {
		t.Fatal("package tui is missing")
	}
	tui := all[i]
	check := newPartCheck(t, tui.Types, tui.TypesInfo)
	if len(check.parts) < 15 {
		t.Fatalf("found only %d parts", len(check.parts))
	}
	for _, w := range check.foreignWrites(tui.Syntax) {
		t.Errorf("%s: %s", tui.Fset.Position(w.at), w.problem)
	}
}

// partsExample has a comment "bad" on each line that the lint must report.
const partsExample = `package tui

type Model struct {
	pace    pace
	hits    *hits
	display display
	opt     Options
	quits   bool
}

type display struct {
	frame frame
	scene *Options
	zoom  bool
}

type Options struct{ Theme string }
type frame struct{ stale bool }
type hits struct{ seen map[int]bool }
type speeds struct{ rate int }
type pace struct {
	speeds
	on    bool
	steps [2]struct{ n int }
}

func newPace() pace {
	p := pace{on: true}
	p.rate = 4
	return p
}

func (p *pace) stop() func() {
	*p = pace{}
	return func() { p.on = false }
}

func (d *display) draw() {
	d.zoom = false
	d.frame.stale = false // bad
}

func (m *Model) pause() pace {
	m.pace.on = false // bad
	return m.pace
}

func (m *Model) update() {
	m.quits = m.pace.on
	m.opt.Theme = ""
	m.display.scene.Theme = ""
	m.pace = newPace()
	m.hits = &hits{}
	p, f := &m.pace, &m.display.frame
	p.stop()

	m.quits, p.on = true, false // bad
	f.stale = true // bad
	m.display.zoom = true // bad
	m.display.frame = *f // bad
	m.pace.rate++ // bad
	(m.pace.steps[0]).n += 2 // bad
	m.hits.seen[1] = true // bad
	delete(m.hits.seen, 1) // bad
	_ = &m.pace.on // bad
	*p = newPace() // bad
	m.pace = pace{on: true} // bad
	for p.rate = range 2 {} // bad
}
`

func TestCockpitPartsLintFindsForeignWrites(t *testing.T) {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "example.go", partsExample, 0)
	if err != nil {
		t.Fatal(err)
	}
	info := &types.Info{
		Types: map[ast.Expr]types.TypeAndValue{},
		Defs:  map[*ast.Ident]types.Object{},
		Uses:  map[*ast.Ident]types.Object{},
	}
	example, err := new(types.Config).Check("tui", files, []*ast.File{file}, info)
	if err != nil {
		t.Fatal(err)
	}

	var got, want []int
	for _, w := range newPartCheck(t, example, info).foreignWrites([]*ast.File{file}) {
		got = append(got, files.Position(w.at).Line)
	}
	for i, line := range strings.Split(partsExample, "\n") {
		if strings.HasSuffix(line, "// bad") {
			want = append(want, i+1)
		}
	}
	if !slices.Equal(got, want) {
		t.Errorf("got the lines %v, want %v", got, want)
	}
}

// partCheck finds the writes to the cockpit's parts from outside.
type partCheck struct {
	info  *types.Info
	parts map[*types.TypeName]bool
}

// foreignWrite is a write to a part that is not in one of its methods.
type foreignWrite struct {
	at      token.Pos
	problem string
}

// newPartCheck finds the parts: the package's own structs that Model and display hold. Exported ones are the caller's input.
func newPartCheck(t *testing.T, tui *types.Package, info *types.Info) partCheck {
	check := partCheck{info: info, parts: map[*types.TypeName]bool{}}
	for _, name := range []string{"Model", "display"} {
		holder := tui.Scope().Lookup(name)
		if holder == nil {
			t.Fatalf("package tui has no type %s", name)
		}
		for field := range holder.Type().Underlying().(*types.Struct).Fields() {
			if held := structName(field.Type()); held != nil && held.Pkg() == tui && !held.Exported() {
				check.parts[held] = true
			}
		}
	}
	return check
}

// structName returns the name of a struct, or of the one that a pointer leads to. It is nil for other types.
func structName(t types.Type) *types.TypeName {
	if pointer, ok := types.Unalias(t).(*types.Pointer); ok {
		t = pointer.Elem()
	}
	named, ok := types.Unalias(t).(*types.Named)
	if !ok {
		return nil
	}
	if _, isStruct := named.Underlying().(*types.Struct); !isStruct {
		return nil
	}
	return named.Obj()
}

func (c partCheck) foreignWrites(files []*ast.File) (all []foreignWrite) {
	for _, file := range files {
		for _, declaration := range file.Decls {
			for node := range ast.Preorder(declaration) {
				for _, target := range c.targetsOf(node) {
					part, holder := c.ownerOf(target)
					if part != nil && !c.mayWrite(declaration, part, holder) {
						problem := fmt.Sprintf("writes %s. Give %s a method that names this change", types.ExprString(target), part.Name())
						all = append(all, foreignWrite{node.Pos(), problem})
					}
				}
			}
		}
	}
	return all
}

// targetsOf returns what a statement or an expression writes, or takes the address of.
func (c partCheck) targetsOf(node ast.Node) []ast.Expr {
	switch node := node.(type) {
	case *ast.AssignStmt:
		return c.assignedBy(node)
	case *ast.IncDecStmt:
		return []ast.Expr{node.X}
	case *ast.RangeStmt:
		return []ast.Expr{node.Key, node.Value}
	case *ast.UnaryExpr:
		// A pointer to a whole part is harmless, because the writes through it are checked too.
		if node.Op == token.AND && c.partOf(node.X) == nil {
			return []ast.Expr{node.X}
		}
	case *ast.CallExpr:
		name, _ := node.Fun.(*ast.Ident)
		if builtin, ok := c.info.Uses[name].(*types.Builtin); ok && slices.Contains([]string{"clear", "copy", "delete"}, builtin.Name()) {
			return node.Args[:1]
		}
	}
	return nil
}

// assignedBy returns the targets of an assignment. A holder may replace its part, but not with a literal: that writes each field.
func (c partCheck) assignedBy(assignment *ast.AssignStmt) []ast.Expr {
	targets := slices.Clone(assignment.Lhs)
	for i, value := range assignment.Rhs {
		_, isLiteral := value.(*ast.CompositeLit)
		_, isField := targets[i].(*ast.SelectorExpr)
		if isLiteral && isField && c.partOf(value) != nil {
			targets[i] = &ast.StarExpr{X: targets[i]}
		}
	}
	return targets
}

// partOf returns the part that an expression is or points to, or nil.
func (c partCheck) partOf(e ast.Expr) *types.TypeName {
	if name := structName(c.info.TypeOf(e)); c.parts[name] {
		return name
	}
	return nil
}

// ownerOf returns the innermost part that contains a target, and the expression for that part. Both are nil if there is none.
func (c partCheck) ownerOf(target ast.Expr) (*types.TypeName, ast.Expr) {
	var outer ast.Expr
	switch target := ast.Unparen(target).(type) {
	case *ast.SelectorExpr:
		outer = target.X
	case *ast.IndexExpr:
		outer = target.X
	case *ast.SliceExpr:
		outer = target.X
	case *ast.StarExpr:
		outer = target.X
	default:
		return nil, nil
	}
	if part := c.partOf(outer); part != nil {
		return part, outer
	}
	if _, leadsElsewhere := c.info.TypeOf(outer).(*types.Pointer); leadsElsewhere {
		return nil, nil
	}
	return c.ownerOf(outer)
}

// mayWrite reports whether a declaration is a method of a part, or a constructor that fills its own variable.
func (c partCheck) mayWrite(declaration ast.Decl, part *types.TypeName, written ast.Expr) bool {
	function, ok := declaration.(*ast.FuncDecl)
	if !ok {
		return false
	}
	signature := c.info.Defs[function.Name].Type().(*types.Signature)
	if receiver := signature.Recv(); receiver != nil {
		return structName(receiver.Type()) == part
	}

	_, isVariable := written.(*ast.Ident)
	isOwnCopy := isVariable && types.Identical(c.info.TypeOf(written), part.Type())
	return isOwnCopy && signature.Results().Len() > 0 && structName(signature.Results().At(0).Type()) == part
}
