//go:build slow

package lint

import (
	"go/ast"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

// privateVariables are the environment variables that users do not set.
var privateVariables = []string{
	// raftscope sets these for its child processes.
	"RAFTSCOPE_APP", "RAFTSCOPE_BASE", "RAFTSCOPE_DEBUGGEE", "RAFTSCOPE_EVENTS", "RAFTSCOPE_FOLDER", "RAFTSCOPE_PAUSE",
	"RAFTSCOPE_TEST_PARENT", "RAFTSCOPE_TEST_RUN", "RAFTSCOPE_TRAP", "RAFTSCOPE_WALL", "RAFTSCOPE_WATCHDOG",
	// Only tests set this one.
	"RAFTSCOPE_UNSEEDED",
}

var (
	ownVariable    = regexp.MustCompile(`^RAFTSCOPE_[A-Z0-9_]+$`)
	quotedVariable = regexp.MustCompile("`([A-Z][A-Z0-9_]+)`")
)

func TestEnvironmentIsListed(t *testing.T) {
	tier.Slow(t)
	known := slices.Concat(listedVariables(t), privateVariables)
	readers := map[string]string{}
	for file, f := range goFiles(t) {
		if isProduct(file) {
			for _, name := range variablesIn(f) {
				readers[name] = file
			}
		}
	}

	for _, name := range slices.Sorted(maps.Keys(readers)) {
		if !slices.Contains(known, name) {
			t.Errorf("%s reads %s. Add it to envVariables in internal/cli/environment.go, and run: go test ./internal/cli -run Docs -update. "+
				"If users do not set it, add it to privateVariables", readers[name], name)
		}
	}
	for _, name := range known {
		if ownVariable.MatchString(name) && readers[name] == "" {
			t.Errorf("%s is listed, but nothing reads it", name)
		}
	}
}

// listedVariables returns the names in the manual's table, which TestDocsEnvironment compares with the man page's list.
func listedVariables(t *testing.T) (names []string) {
	_, table, _ := strings.Cut(read(t, "docs/reference/commands.md"), "<!-- environment -->")
	table, _, _ = strings.Cut(table, "<!-- end of environment -->")
	for row := range strings.Lines(table) {
		firstCell, _, _ := strings.Cut(row, " | ")
		for _, m := range quotedVariable.FindAllStringSubmatch(firstCell, -1) {
			names = append(names, m[1])
		}
	}
	return names
}

// variablesIn returns a file's strings like RAFTSCOPE_NAME, and the literals that it passes to Getenv or LookupEnv.
func variablesIn(f *ast.File) []string {
	names := slices.DeleteFunc(stringsIn(f), func(s string) bool { return !ownVariable.MatchString(s) })
	for n := range ast.Preorder(f) {
		call, ok := n.(*ast.CallExpr)
		if !ok || !readsEnvironment(call) {
			continue
		}
		if name, ok := call.Args[0].(*ast.BasicLit); ok {
			names = append(names, literal(name))
		}
	}
	return names
}

func readsEnvironment(call *ast.CallExpr) bool {
	function, ok := call.Fun.(*ast.SelectorExpr)
	return ok && (function.Sel.Name == "Getenv" || function.Sel.Name == "LookupEnv")
}
