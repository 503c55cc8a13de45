package gocmd

import (
	"bytes"
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strconv"
	"strings"
)

// Names that are inserted into users' files.
const (
	hookName = "raftscopeHook"
	testName = "raftscopeT"
)

// sourceFile is a Go file, and the texts to insert into it.
type sourceFile struct {
	path       string
	text       []byte
	positions  *token.FileSet
	syntax     *ast.File
	insertions []insertion
}

type insertion struct {
	at   token.Pos
	text string
}

func parseSource(path string, text []byte) (*sourceFile, error) {
	text = bytes.TrimPrefix(text, []byte("\uFEFF")) // only the first line may have this mark, and that becomes another one
	s := &sourceFile{path: path, text: text, positions: token.NewFileSet()}

	var err error
	s.syntax, err = parser.ParseFile(s.positions, path, text, 0)
	return s, err
}

// redirect wraps each use of raft.NewRaft in hook.Record, and reports whether there is one.
func (s *sourceFile) redirect() (found bool) {
	names := s.namesOf(raftPath)
	ast.Inspect(s.syntax, func(n ast.Node) bool {
		if !s.refersTo(n, names, "NewRaft") {
			return true
		}
		s.surround(n, hookName+".Record(", ")")
		found = true
		return false
	})
	return found
}

// makesCluster reports whether a file uses one of raft's helpers for tests that call NewRaft.
func (s *sourceFile) makesCluster() bool {
	names := s.namesOf(raftPath)
	for n := range ast.Preorder(s.syntax) {
		for _, helper := range []string{"MakeCluster", "MakeClusterNoBootstrap", "MakeClusterCustom"} {
			if s.refersTo(n, names, helper) {
				return true
			}
		}
	}
	return false
}

// flushInMain makes function main write the recordings when it returns or panics.
func (s *sourceFile) flushInMain() {
	for _, d := range s.syntax.Decls {
		if f, ok := d.(*ast.FuncDecl); ok && f.Name.Name == "main" && f.Recv == nil {
			s.beginWith(f.Body, "defer "+hookName+".Flush()")
		}
	}
}

// enterTests makes all that can be a test or a subtest begin with hook.Enter.
func (s *sourceFile) enterTests() {
	testing := s.namesOf("testing")
	ast.Inspect(s.syntax, func(n ast.Node) bool {
		switch f := n.(type) {
		case *ast.FuncLit:
			s.enterTest(f.Type, f.Body, testing)
		case *ast.FuncDecl:
			s.enterTest(f.Type, f.Body, testing)
			s.enterSuite(f)
		}
		return true
	})
}

// enterTest handles a function that takes a *testing.T first, and returns nothing. That of a fuzz test has more parameters.
func (s *sourceFile) enterTest(f *ast.FuncType, body *ast.BlockStmt, testing []string) {
	if body == nil || f.Results.NumFields() > 0 || f.Params.NumFields() == 0 {
		return
	}
	first := f.Params.List[0]
	pointer, ok := first.Type.(*ast.StarExpr)
	if !ok || !s.refersTo(pointer.X, testing, "T") {
		return
	}

	name := testName
	switch {
	case len(first.Names) == 0 && f.Params.NumFields() > 1: // all would need names
		return
	case len(first.Names) == 0:
		s.insert(first.Pos(), name+" ")
	case first.Names[0].Name == "_":
		s.insert(first.Names[0].End(), name)
		name = "_" + name
	default:
		name = first.Names[0].Name
	}
	s.beginWith(body, "defer "+hookName+".Enter("+name+")()")
}

// enterSuite handles the methods with which a test of a testify suite can begin.
func (s *sourceFile) enterSuite(f *ast.FuncDecl) {
	if f.Recv.NumFields() != 1 || len(f.Recv.List[0].Names) == 0 {
		return
	}
	receiver := f.Recv.List[0].Names[0].Name
	name := f.Name.Name
	beginsTest := name == "SetupTest" || name == "BeforeTest" || strings.HasPrefix(name, "Test")
	_, isPointer := f.Recv.List[0].Type.(*ast.StarExpr) // a copy could be that of a lock, which go vet refuses
	if beginsTest && isPointer && receiver != "_" {
		s.beginWith(f.Body, hookName+".EnterSuite("+receiver+")")
	}
}

// namesOf returns the names under which the file imports a package. A dot import has ".".
func (s *sourceFile) namesOf(path string) (names []string) {
	for _, spec := range s.syntax.Imports {
		imported, _ := strconv.Unquote(spec.Path.Value)
		switch {
		case imported != path:
		case spec.Name != nil:
			names = append(names, spec.Name.Name)
		default:
			names = append(names, path[strings.LastIndex(path, "/")+1:])
		}
	}
	return names
}

// refersTo reports whether n means a member of the package that is imported under the given names.
func (s *sourceFile) refersTo(n ast.Node, names []string, member string) bool {
	switch n := n.(type) {
	case *ast.SelectorExpr:
		x, ok := n.X.(*ast.Ident)
		return ok && n.Sel.Name == member && slices.Contains(names, x.Name) && s.isImported(x)
	case *ast.Ident:
		return n.Name == member && slices.Contains(names, ".") && s.isImported(n)
	}
	return false
}

// isImported reports whether a name that the file imports is not shadowed here. No other file of the package may declare that name.
// So the parser can tell, and go/types would only cost the time to load all dependencies. The parser only errs on the keys
// of composite literals, and neither a function nor a type can be one.
func (s *sourceFile) isImported(name *ast.Ident) bool {
	return slices.Contains(s.syntax.Unresolved, name)
}

func (s *sourceFile) beginWith(body *ast.BlockStmt, statement string) {
	if body != nil {
		s.insert(body.Lbrace+1, statement+";")
	}
}

func (s *sourceFile) surround(n ast.Node, before, after string) {
	s.insert(n.Pos(), before)
	s.insert(n.End(), after)
}

func (s *sourceFile) insert(at token.Pos, text string) {
	s.insertions = append(s.insertions, insertion{at, text})
}

// rewritten returns the file with its insertions, and the import that they need.
func (s *sourceFile) rewritten(hookPath string) []byte {
	all := slices.Clone(s.insertions)
	if len(all) > 0 {
		all = append(all, insertion{s.syntax.Name.End(), fmt.Sprintf("; import %s %q", hookName, hookPath)})
	}
	return s.with(all)
}

// with returns the file with some insertions, which it sorts. Line directives keep its path, lines and columns, for errors and stack traces.
func (s *sourceFile) with(all []insertion) []byte {
	slices.SortStableFunc(all, func(a, b insertion) int { return cmp.Compare(a.at, b.at) })

	out := fmt.Appendf(nil, "//line %s:1:1\n", s.path)
	copied := 0
	for _, i := range all {
		position := s.positions.Position(i.at)
		out = append(out, s.text[copied:position.Offset]...)
		out = append(out, i.text...)
		if position.Column > 0 { // a directive of the file's own can leave it unknown
			out = fmt.Appendf(out, "/*line :%d:%d*/", position.Line, position.Column)
		}
		copied = position.Offset
	}
	return append(out, s.text[copied:]...)
}
