package catalog_test

import (
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"reflect"
	"strings"
	"testing"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// want lists the kinds with their states and moves. A plus marks initial states.
const want = `
exec: +start>queued,await-fsm,executed,DONE,FAILED queued>await-fsm,executed,FAILED await-fsm>executed,FAILED executed>proposed proposed>DONE,FAILED DONE FAILED
read: +start>verifying,DONE,FAILED verifying>DONE,await-fsm,FAILED await-fsm>DONE,FAILED DONE FAILED
apply: +queued>appending,FAILED appending>replicating,FAILED replicating>committed,FAILED committed>DONE,FAILED DONE FAILED
config-change: +start>appended,FAILED appended>committed,FAILED committed>DONE,FAILED DONE FAILED
transfer: +start>catching-up,FAILED catching-up>sent,DONE,FAILED sent>DONE,FAILED DONE FAILED
user-restore: +start>restored,FAILED restored>DONE,FAILED DONE FAILED
entry: +created>stored,FAILED +stored>committed,TRUNCATED,COMPACTED,REPLACED,OVERWRITTEN committed>applying,COMPACTED,REPLACED applying>APPLIED APPLIED>applying,COMPACTED,REPLACED TRUNCATED COMPACTED REPLACED>TRUNCATED,COMPACTED,OVERWRITTEN OVERWRITTEN FAILED
append: +start>pending pending>writing,FAILED writing>DONE,FAILED DONE FAILED
truncate: +start>await-barrier await-barrier>deleting,FAILED deleting>DONE,FAILED DONE FAILED
disk-barrier: +set>draining,blocking,RELEASED draining>blocking,RELEASED blocking>RELEASED RELEASED
compact: +start>deleting,FAILED deleting>DONE,FAILED DONE FAILED
meta: +start>writing,FAILED writing>DONE,FAILED DONE FAILED
snapshot: +start>writing,FAILED writing>DONE,FAILED DONE FAILED
restore: +start>writing,FAILED writing>DONE,FAILED DONE FAILED
append-rpc: +sent>delivered,DONE,FAILED,REJECTED delivered>answered,FAILED answered>DONE,REJECTED,FAILED DONE REJECTED FAILED
heartbeat: +sent>delivered,DONE,FAILED,REJECTED delivered>answered,FAILED answered>DONE,REJECTED,FAILED DONE REJECTED FAILED
vote-rpc: +sent>delivered,DONE,FAILED,REJECTED delivered>answered,FAILED answered>DONE,REJECTED,FAILED DONE REJECTED FAILED
prevote-rpc: +sent>delivered,DONE,FAILED,REJECTED delivered>answered,FAILED answered>DONE,REJECTED,FAILED DONE REJECTED FAILED
install-rpc: +sent>delivered,DONE,FAILED,REJECTED delivered>answered,FAILED answered>DONE,REJECTED,FAILED DONE REJECTED FAILED
timeout-now: +sent>delivered,DONE,FAILED,REJECTED delivered>answered,FAILED answered>DONE,REJECTED,FAILED DONE REJECTED FAILED
append-follower: +received>processing,FAILED processing>truncating,appending,DONE,REJECTED,FAILED truncating>appending,REJECTED,FAILED appending>DONE,REJECTED,FAILED DONE REJECTED FAILED
vote: +received>processing,FAILED processing>DONE,REJECTED,FAILED DONE REJECTED FAILED
install: +received>processing,FAILED processing>DONE,REJECTED,FAILED DONE REJECTED FAILED
replication: +sequential>pipelining,backoff,snapshot,ending pipelining>sequential,stuck,ending backoff>sequential,pipelining,snapshot,ending snapshot>sequential,backoff,ending stuck>STOPPED ending>STOPPED STOPPED
election: +prevote>voting,LOST,TIMEOUT +voting>WON,LOST,TIMEOUT WON LOST TIMEOUT
node: +follower>candidate,leader,STOPPED,CRASHED,UNSEEN +candidate>follower,leader,STOPPED,CRASHED,UNSEEN +leader>follower,candidate,STOPPED,CRASHED,UNSEEN STOPPED CRASHED +alone>STOPPED,CRASHED UNSEEN
`

// wantDqlite does the same for the traces of dqlite.
const wantDqlite = `
exec: +START>BARRIER,FAILED,DONE BARRIER>STEPPED,FAILED,DONE STEPPED>POLLED,FAILED,DONE POLLED>FAILED,DONE DONE FAILED
exec: +INITED>PREPARE_BARRIER,RUNNING,PREPARED,DONE PREPARE_BARRIER>PREPARED,DONE PREPARED>WAITING_QUEUE,RUN_BARRIER,RUNNING,DONE WAITING_QUEUE>RUN_BARRIER,RUNNING,DONE RUN_BARRIER>RUNNING,DONE RUNNING>WAITING_APPLY,DONE WAITING_APPLY>DONE DONE
apply-request: +START>COMPLETE,FAILED COMPLETE FAILED
entry: +CREATED>TRUNCATED,COMMITTED,REPLACED,SNAPSHOTTED COMMITTED>COMMITTED,APPLIED APPLIED>REPLACED,SNAPSHOTTED TRUNCATED REPLACED SNAPSHOTTED
append-follower: +START>DONE,FAILED DONE FAILED
append: +START>PENDING,DONE,FAILED PENDING>WRITING,DONE,FAILED WRITING>DONE,FAILED DONE FAILED
trunc: +START>BARRIER,FAIL BARRIER>WORK,DONE,FAIL WORK>LISTED,FAIL LISTED>TRUNCATED,REMOVED,SYNCED,FAIL TRUNCATED>REMOVED,SYNCED,FAIL REMOVED>REMOVED,SYNCED,FAIL SYNCED>DONE,FAIL DONE FAIL
fio-append: +START>END,FAIL END FAIL
fio-trunc: +START>END,FAIL END FAIL
`

func TestTable(t *testing.T) {
	if got := table(catalog.All()); got != want {
		t.Errorf("got %s\nwant %s", got, want)
	}
	if got := table(catalog.Dqlite()); got != wantDqlite {
		t.Errorf("dqlite: got %s\nwant %s", got, wantDqlite)
	}
}

func table(kinds []*sm.Kind) string {
	var b strings.Builder
	b.WriteString("\n")
	for _, k := range kinds {
		b.WriteString(k.Name() + ":")
		for _, s := range k.States() {
			b.WriteString(" ")
			if s.Flags&sm.Initial != 0 {
				b.WriteString("+")
			}
			b.WriteString(s.Name)
			if len(s.Next) > 0 {
				b.WriteString(">" + strings.Join(s.Next, ","))
			}
		}
		b.WriteString("\n")
	}
	return b.String()
}

// Final states are in capitals, except committed. Failure states are final.
func TestFlags(t *testing.T) {
	failures := map[string]bool{"FAILED": true, "REJECTED": true, "LOST": true, "TIMEOUT": true, "CRASHED": true}
	for _, k := range catalog.All() {
		for _, s := range k.States() {
			capitals := s.Name == strings.ToUpper(s.Name)
			if final := s.Flags&sm.Final != 0; final != (capitals || k == catalog.Entry && s.Name == "committed") {
				t.Errorf("%s %s: final is %v", k.Name(), s.Name, final)
			}
			if failure := s.Flags&sm.Failure != 0; failure != failures[s.Name] {
				t.Errorf("%s %s: failure is %v", k.Name(), s.Name, failure)
			}
		}
	}
}

// Docs are full sentences, and no two states share one.
func TestDocs(t *testing.T) {
	for _, k := range append(catalog.All(), catalog.Dqlite()...) {
		seen := map[string]string{k.Doc(): "the kind"}
		for _, s := range k.States() {
			if other, twice := seen[s.Doc]; twice {
				t.Errorf("%s: %s and %s have the same doc", k.Name(), other, s.Name)
			}
			seen[s.Doc] = s.Name
		}
		for doc := range seen {
			if len(doc) < 20 || !strings.HasSuffix(doc, ".") {
				t.Errorf("%s: %q is no sentence", k.Name(), doc)
			}
		}
	}
}

func TestByName(t *testing.T) {
	for _, k := range catalog.All() {
		if catalog.ByName(k.Name()) != k {
			t.Errorf("ByName(%q) is another kind", k.Name())
		}
	}
	if k := catalog.ByName("nonsense"); k != nil {
		t.Errorf("ByName of nonsense is %s", k.Name())
	}
	catalog.All()[0] = nil
	if catalog.All()[0] != catalog.Exec {
		t.Error("a caller can change All")
	}
}

// The kinds of a recording are found although several programs use the same names, and although
// later versions have more states.
func TestOf(t *testing.T) {
	for _, k := range append(catalog.All(), catalog.Dqlite()...) {
		spec := k.Spec()
		spec.States = append(spec.States, sm.StateSpec{Name: "unheard-of"})
		if got := catalog.Of(spec); got != k {
			t.Errorf("%s beginning with %s is found as %v", k.Name(), k.StateName(0), got)
		}
	}
	for _, spec := range []sm.KindSpec{{}, {Name: "entry"}, {Name: "entry", States: []sm.StateSpec{{Name: "unheard-of"}}}} {
		if got := catalog.Of(spec); got != nil {
			t.Errorf("%+v is found as %s", spec, got.Name())
		}
	}
}

func TestKindsTravelAsJSON(t *testing.T) {
	for _, k := range catalog.All() {
		data, err := json.Marshal(k.Spec())
		if err != nil {
			t.Fatal(err)
		}
		var spec sm.KindSpec
		if err := json.Unmarshal(data, &spec); err != nil {
			t.Fatalf("%s: %v", k.Name(), err)
		}
		back, err := sm.Build(spec)
		if err != nil {
			t.Fatal(err)
		}
		back.SetTraits(k.Traits()) // they are not recorded
		if !reflect.DeepEqual(back, k) {
			t.Errorf("%s is another kind after a trip through JSON:\n%s", k.Name(), data)
		}
	}
}

// TestConsts reads the source. Each state must have a constant with its number, named after
// the kind and the state. Messages share theirs.
func TestConsts(t *testing.T) {
	values := constants(t)
	vars := map[string]*sm.Kind{
		"Exec": catalog.Exec, "Read": catalog.Read, "Apply": catalog.Apply, "ConfigChange": catalog.ConfigChange, "Transfer": catalog.Transfer, "UserRestore": catalog.UserRestore, "Entry": catalog.Entry,
		"Append": catalog.Append, "Truncate": catalog.Truncate, "DiskBarrier": catalog.DiskBarrier, "Compact": catalog.Compact, "Meta": catalog.Meta,
		"AppendRPC": catalog.AppendRPC, "Heartbeat": catalog.Heartbeat, "VoteRPC": catalog.VoteRPC, "PreVoteRPC": catalog.PreVoteRPC,
		"Snapshot": catalog.Snapshot, "Restore": catalog.Restore, "InstallRPC": catalog.InstallRPC, "TimeoutNow": catalog.TimeoutNow, "Install": catalog.Install,
		"AppendFollower": catalog.AppendFollower, "Vote": catalog.Vote, "Replication": catalog.Replication, "Election": catalog.Election, "Node": catalog.Node,
	}
	if len(vars) != len(catalog.All()) {
		t.Errorf("%d kinds have variables, All has %d", len(vars), len(catalog.All()))
	}
	for name, k := range vars {
		if fold(k.Name()) != fold(name) {
			t.Errorf("the kind %s is in the variable %s", k.Name(), name)
		}
		for i, s := range k.States() {
			if catalog.IsMessage(k) && k != catalog.AppendRPC { // all messages use its constants
				if want := catalog.AppendRPC.StateName(sm.State(i)); s.Name != want {
					t.Errorf("state %d of %s is %s, want %s", i, k.Name(), s.Name, want)
				}
				continue
			}
			found := false
			for c, value := range values {
				if fold(c) == fold(name+s.Name) {
					found = true
					if value != i {
						t.Errorf("%s is %d, the state %s of %s is %d", c, value, s.Name, k.Name(), i)
					}
					delete(values, c)
				}
			}
			if !found {
				t.Errorf("the state %s of %s has no constant", s.Name, k.Name())
			}
		}
	}
	for c := range values {
		t.Errorf("%s is no state of any kind", c)
	}
}

func fold(s string) string { return strings.ToLower(strings.ReplaceAll(s, "-", "")) }

// constants returns the exported constants of the package. A block counts up from 0, or
// repeats values of earlier constants.
func constants(t *testing.T) map[string]int {
	t.Helper()
	values := map[string]int{}
	for _, family := range []string{"client", "membership", "log", "disk", "barrier", "rpc", "snapshot", "follower", "replication", "node"} {
		f, err := parser.ParseFile(token.NewFileSet(), "kind_"+family+".go", nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range f.Decls {
			gen, ok := d.(*ast.GenDecl)
			if !ok || gen.Tok != token.CONST {
				continue
			}
			for i, spec := range gen.Specs {
				c := spec.(*ast.ValueSpec)
				if !c.Names[0].IsExported() {
					continue
				}
				value := i
				if len(c.Values) == 1 {
					if id := c.Values[0].(*ast.Ident); id.Name != "iota" {
						value = values[id.Name]
					}
				}
				values[c.Names[0].Name] = value
			}
		}
	}
	return values
}
