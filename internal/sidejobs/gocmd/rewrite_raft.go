package gocmd

import (
	"go/ast"
	"slices"
	"strings"
)

// This file has the insertions into raft's own package, which only tests get. Here, hookName stands for package plug. The texts
// must compile with the language of raft's go.mod, which can be Go 1.12.

const (
	newRaftType = "func(*Config, FSM, LogStore, StableStore, SnapshotStore, Transport) (*Raft, error)"

	socketField  = "raftscopeSocket " + hookName + ".Socket;"
	socketMethod = "; func (r *Raft) RaftscopeSocket() *" + hookName + ".Socket { return &r.raftscopeSocket }"

	// A logFuture embeds the method with which raft answers it. This one takes its place.
	answerField  = "raftscopeAnswer " + hookName + ".Answer;"
	answerMethod = "; func (l *logFuture) respond(err error) { l.raftscopeAnswer.Give(err); l.deferError.respond(err) }"

	// ApplyLog returns an errorFuture for a command that does not get into raft's queue.
	proposal = "; logFuture.raftscopeAnswer = " + hookName + ".Propose(&r.raftscopeSocket, &logFuture.log)" +
		"; defer func() { if refused, ok := raftscopeFuture.(errorFuture); ok { logFuture.raftscopeAnswer.Give(refused.err) } }()"

	guard = "defer " + hookName + ".Guard(&r.raftscopeSocket)"
)

// raftNeeds is what these insertions rely on. A fork can lack some of it.
var raftNeeds = []string{
	"type Raft struct {", "type logFuture struct {", "type errorFuture struct {", "func (d *deferError) respond(err error) {",
	"func (r *Raft) ApplyLog(log Log, timeout time.Duration) ApplyFuture {", "logFuture := &logFuture{",
}

// guarded are the methods with which raft's goroutines begin.
var guarded = []string{"run", "runFSM", "runSnapshots", "replicate", "heartbeat", "pipelineDecode"}

// fitsInsertions reports whether raft still compiles after plugRaft.
func fitsInsertions(raft *listedPackage) bool {
	lacks := func(text string) bool { return !mentions(raft, text) }
	return !slices.ContainsFunc(raftNeeds, lacks) && lacks("*logFuture) respond(")
}

// plugRaft changes a file of package raft. The file that declares NewRaft keeps its own call, with which GetConfiguration only
// reads the stores.
func (s *sourceFile) plugRaft() {
	isTest := strings.HasSuffix(s.path, "_test.go")
	if isTest {
		s.enterTests()
	}

	ast.Inspect(s.syntax, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.Ident:
			if s.refersTo(n, []string{"."}, "NewRaft") {
				s.surround(n, hookName+".Record(", ").("+newRaftType+")")
			}
		case *ast.TypeAssertExpr:
			if isTest && n.Type != nil { // a test expects its own types in the private fields of a Raft
				s.surround(n.X, hookName+".Unwrap(", ")")
			}
		case *ast.TypeSpec:
			s.plugType(n)
		case *ast.FuncDecl:
			s.plugMethod(n)
		}
		return true
	})
}

func (s *sourceFile) plugType(t *ast.TypeSpec) {
	fields, isStruct := t.Type.(*ast.StructType)
	switch {
	case !isStruct:
	case t.Name.Name == "Raft":
		s.insert(fields.Fields.Closing, socketField)
		s.insert(t.End(), socketMethod)
	case t.Name.Name == "logFuture":
		s.insert(fields.Fields.Closing, answerField)
		s.insert(t.End(), answerMethod)
	}
}

func (s *sourceFile) plugMethod(f *ast.FuncDecl) {
	switch {
	case f.Recv == nil || s.textOf(f.Recv) != "(r *Raft)":
	case slices.Contains(guarded, f.Name.Name):
		s.beginWith(f.Body, guard)
	case f.Name.Name == "ApplyLog":
		for _, statement := range f.Body.List {
			if strings.HasPrefix(s.textOf(statement), "logFuture := ") {
				s.surround(f.Type.Results, "(raftscopeFuture ", ")")
				s.insert(statement.End(), proposal)
			}
		}
	}
}

func (s *sourceFile) textOf(n ast.Node) string {
	return string(s.text[s.positions.Position(n.Pos()).Offset:s.positions.Position(n.End()).Offset])
}
