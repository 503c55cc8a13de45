//go:build slow

package lint

import (
	"go/ast"
	"maps"
	"regexp"
	"slices"
	"testing"

	"raftscope/internal/testing/tier"
)

// privateVariables are the environment variables that users do not set.
var privateVariables = []string{
	// raftscope sets these for its child processes.
	"RAFTSCOPE_APP", "RAFTSCOPE_ATTEMPT", "RAFTSCOPE_BASE", "RAFTSCOPE_DEBUGGEE", "RAFTSCOPE_EVENTS", "RAFTSCOPE_FOLDER", "RAFTSCOPE_PAUSE",
	"RAFTSCOPE_TEST_PARENT", "RAFTSCOPE_TEST_RUN", "RAFTSCOPE_TRAP", "RAFTSCOPE_WALL", "RAFTSCOPE_WATCHDOG",
	// Only tests set this one.
	"RAFTSCOPE_UNSEEDED",
}

// variableList is the file with the variables that the man page shows.
const variableList = "internal/cli/environment.go"

var ownVariable = regexp.MustCompile(`^RAFTSCOPE_[A-Z0-9_]+$`)

func TestEnvironmentIsListed(t *testing.T) {
	tier.Slow(t)
	known := slices.Concat(listedVariables(t), privateVariables)
	readers := map[string]string{}
	for file, f := range goFiles(t) {
		if isProduct(file) && file != variableList {
			for _, name := range variablesIn(f) {
				readers[name] = file
			}
		}
	}

	for _, name := range slices.Sorted(maps.Keys(readers)) {
		if !slices.Contains(known, name) {
			t.Errorf("%s reads %s. Add it to envVariables in %s. If users do not set it, add it to privateVariables",
				readers[name], name, variableList)
		}
	}
	for _, name := range known {
		if ownVariable.MatchString(name) && readers[name] == "" {
			t.Errorf("%s is listed, but nothing reads it", name)
		}
	}
}

// listedVariables returns the names in variableList, which are its only strings in capitals.
func listedVariables(t *testing.T) []string {
	name := regexp.MustCompile(`^[A-Z][A-Z0-9_]+$`)
	return slices.DeleteFunc(stringsIn(goFiles(t)[variableList]), func(s string) bool { return !name.MatchString(s) })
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
