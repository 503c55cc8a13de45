//go:build slow

package rules

import (
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"raftscope/internal/testing/persisttest"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

var subjects = []any{
	(*entry)(nil), (*clientWrite)(nil), (*raftRequest)(nil), (*diskOp)(nil), (*lifeMachine)(nil), (*voteRequest)(nil), (*voteWrite)(nil), (*fsmApply)(nil),
}

func TestEveryFieldPersists(t *testing.T) {
	tier.OneShard(t)
	persisttest.Complete(t, (*Watcher).Persist, persisttest.Options{
		Constants: []any{catalog.Append},
		Holds: map[reflect.Type][]any{
			reflect.TypeFor[watchedMachine](): subjects,
			reflect.TypeFor[any]():            {(*node)(nil), (*wrongApply)(nil)},
		},
	})
}

// Reflection cannot list the types that implement an interface.
func TestEverySubjectIsListed(t *testing.T) {
	tier.OneShard(t)
	files, _ := filepath.Glob("*.go")
	declared := 0
	for _, name := range files {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		if !strings.HasSuffix(name, "_test.go") {
			declared += strings.Count(string(text), ") machineKind() ")
		}
	}

	if declared != len(subjects) {
		t.Errorf("there are %d subjects. Add the new one to this file and to persistSubject", declared)
	}
}
