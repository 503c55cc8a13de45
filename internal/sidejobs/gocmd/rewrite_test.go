package gocmd

import (
	"go/ast"
	"regexp"
	"strings"
	"testing"
)

// rewrite returns the code after its imports, with H for the hook and without line directives.
func rewrite(t *testing.T, imports, code string) string {
	t.Helper()
	s, err := parseSource("/a.go", []byte("package p\nimport ("+imports+")\n"+code))
	if err != nil {
		t.Fatal(err)
	}
	s.redirect()
	s.enterTests()

	text := s.rewritten("hook")
	if _, err := parseSource("/b.go", text); err != nil {
		t.Fatalf("%v in:\n%s", err, text)
	}
	body := strings.SplitN(string(text), "\n", 4)[3]
	return strings.ReplaceAll(regexp.MustCompile(`/\*line .*?\*/`).ReplaceAllString(body, ""), hookName, "H")
}

func TestRewrite(t *testing.T) {
	const raft = `"` + raftPath + `"`
	for _, c := range []struct{ imports, code, want string }{
		{raft, "func f() { raft.NewRaft(a) }", "func f() { H.Record(raft.NewRaft)(a) }"},
		{"r " + raft, "var f = r.NewRaft", "var f = H.Record(r.NewRaft)"},
		{". " + raft, "var f = T{NewRaft: NewRaft}.NewRaft", "var f = T{NewRaft: H.Record(NewRaft)}.NewRaft"},
		{raft, "func f() { raft, _ := raft.NewRaft(); raft.NewRaft() }", "func f() { raft, _ := H.Record(raft.NewRaft)(); raft.NewRaft() }"},
		{raft, "func f(raft T) { raft.NewRaft(); x.raft.NewRaft() }", ""},
		{". " + raft, "func (T) NewRaft() { NewRaft := 1; _ = NewRaft }", ""},
		{`"example.com/raft"`, "var f = raft.NewRaft // raft.NewRaft", ""},

		{`"testing"`, "func TestA(x *testing.T) {}", "func TestA(x *testing.T) {defer H.Enter(x)();}"},
		{`. "testing"`, "var f = func(*T) {}", "var f = func(raftscopeT *T) {defer H.Enter(raftscopeT)();}"},
		{`"testing"`, "var f = func(_ *testing.T, b []byte) {}", "var f = func(_raftscopeT *testing.T, b []byte) {defer H.Enter(_raftscopeT)();}"},
		{`"testing"`, "func f(t *testing.T) int { return 1 }; func g(*testing.T, int) {}; func h(b *testing.B) {}", ""},
		{"", "func (s *S) TestA() {}; func (s *S) other() {}", "func (s *S) TestA() {H.EnterSuite(s);}; func (s *S) other() {}"},
	} {
		if c.want == "" {
			c.want = c.code
		}
		if got := rewrite(t, c.imports, c.code); got != c.want {
			t.Errorf("got  %s\nwant %s", got, c.want)
		}
	}
}

func TestPositionsStay(t *testing.T) {
	const text = "\uFEFF//go:build a\n\npackage p\n\nimport \"" + raftPath + "\"\n\nvar f, g = raft.\n\tNewRaft, last\n"
	s, err := parseSource("/a.go", []byte(text))
	if err != nil || !s.redirect() {
		t.Fatalf("nothing is redirected: %v", err)
	}

	s, err = parseSource("/other.go", s.rewritten("hook"))
	if err != nil {
		t.Fatal(err)
	}
	last := s.syntax.Decls[2].(*ast.GenDecl).Specs[0].(*ast.ValueSpec).Values[1]
	if got := s.positions.Position(last.Pos()).String(); !strings.HasSuffix(got, "a.go:8:11") {
		t.Errorf("the last name is at %s", got)
	}
}
