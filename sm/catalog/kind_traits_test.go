package catalog

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"math/bits"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftscope/sm"
)

func TestTraitMembers(t *testing.T) {
	// Kinds also come from files. Such a kind has no trait, even if it equals one of ours.
	candidates := []*sm.Kind{nil}
	for _, row := range kindTable {
		candidates = append(candidates, row.kind, sm.MustBuild(row.kind.Spec()))
	}

	for _, trait := range []struct {
		name string
		has  func(*sm.Kind) bool
		list func() []*sm.Kind // nil if the trait has none
		want string
	}{
		{"dqlite", IsDqlite, Dqlite, "exec exec apply-request entry append-follower append trunc fio-append fio-trunc"},
		{"derived", IsDerived, nil, "story server line election silence finding"},
		{"client call", IsCall, CallKinds, "exec read"},
		{"admin request", IsAdminRequest, AdminRequestKinds, "config-change transfer user-restore"},
		{"user request", IsUserRequest, UserRequestKinds, "exec read config-change transfer user-restore"},
		{"proposing", IsProposing, nil, "exec config-change"},
		{"disk", IsDisk, DiskKinds, "append truncate compact meta snapshot restore"},
		{"store write", IsStoreWrite, StoreWriteKinds, "append truncate compact meta"},
		{"removal", IsRemoval, nil, "truncate compact"},
		{"message", IsMessage, MessageKinds, "append-rpc heartbeat vote-rpc prevote-rpc install-rpc timeout-now"},
		{"replicating", IsReplicating, ReplicatingKinds, "append-rpc install-rpc"},
		{"handling", IsHandling, HandlingKinds, "append-follower vote install"},
		{"frequent", IsFrequent, nil, "exec read apply entry append append-rpc heartbeat append-follower fsm-apply"},
		{"long-lived", IsLongLived, nil, "replication node"},
	} {
		members := slices.DeleteFunc(slices.Clone(candidates), func(k *sm.Kind) bool { return !trait.has(k) })
		if got := strings.Join(KindNames(members), " "); got != trait.want {
			t.Errorf("%s: got %s, want %s", trait.name, got, trait.want)
		}
		if trait.list != nil && !slices.Equal(trait.list(), members) {
			t.Errorf("%s: the list has %s, want %s", trait.name, KindNames(trait.list()), trait.want)
		}
	}
}

func TestTraitsFitTogether(t *testing.T) {
	const sources = simulatedKind | dqliteKind | derivedKind | joinedKind
	needs := map[kindTraits]kindTraits{
		proposingKind:   userRequestKind,
		storeWriteKind:  diskKind,
		removalKind:     storeWriteKind,
		replicatingKind: messageKind,
	}
	for _, row := range kindTable {
		if n := bits.OnesCount(uint(row.traits & sources)); n != 1 {
			t.Errorf("%s has %d of the first four traits, want one", row.kind.Name(), n)
		}
		if row.traits&dqliteKind != 0 && row.traits != dqliteKind {
			t.Errorf("dqlite's %s has further traits. Give it a counterpart instead", row.kind.Name())
		}
		for narrow, wide := range needs {
			if row.traits&narrow != 0 && row.traits&wide == 0 {
				t.Errorf("%s has the trait %#x, so it also needs %#x", row.kind.Name(), narrow, wide)
			}
		}
	}
}

// TestEveryKindHasOneRow reads the source, because only the table lists the kinds when the program runs.
func TestEveryKindHasOneRow(t *testing.T) {
	values, builders := variablesAndKindBuilders(t)
	rows := map[string]int{}
	for _, row := range values["kindTable"].(*ast.CompositeLit).Elts {
		rows[types.ExprString(row.(*ast.CompositeLit).Elts[0])]++
	}

	kinds := 0
	for name, value := range values {
		if call, ok := value.(*ast.CallExpr); ok && slices.Contains(builders, types.ExprString(call.Fun)) {
			kinds++
			if rows[name] != 1 {
				t.Errorf("%s has %d rows in kindTable, want one", name, rows[name])
			}
		}
	}
	if kinds != len(kindTable) {
		t.Errorf("the source declares %d kinds, and kindTable has %d rows", kinds, len(kindTable))
	}
}

// variablesAndKindBuilders returns the values of the package's variables by name, and the functions that return a kind.
func variablesAndKindBuilders(t *testing.T) (values map[string]ast.Expr, builders []string) {
	files, err := filepath.Glob("*.go")
	if err != nil {
		t.Fatal(err)
	}

	values, builders = map[string]ast.Expr{}, []string{"sm.MustBuild"}
	for _, file := range files {
		if strings.HasSuffix(file, "_test.go") {
			continue
		}
		f, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for n := range ast.Preorder(f) {
			switch n := n.(type) {
			case *ast.FuncDecl:
				if results := n.Type.Results; results.NumFields() == 1 && types.ExprString(results.List[0].Type) == "*sm.Kind" {
					builders = append(builders, n.Name.Name)
				}
			case *ast.ValueSpec:
				for i, value := range n.Values {
					values[n.Names[i].Name] = value
				}
			}
		}
	}
	return values, builders
}
