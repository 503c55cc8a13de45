package cluster

import (
	"bytes"
	"errors"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/go-msgpack/v2/codec"
	"github.com/hashicorp/raft"

	"raftscope/engine/app/nodedir"
	"raftscope/engine/internal/forge"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

// A copy keeps everything but the names. Servers that have left need no node, and a server stays
// the same one when protocol 3 gives it an ID.
func TestForgeFromALongHistory(t *testing.T) {
	var peers []byte
	if err := codec.NewEncoderBytes(&peers, new(codec.MsgpackHandle)).Encode([][]byte{[]byte("a:8300"), []byte("old:8300")}); err != nil {
		t.Fatal(err)
	}
	members := func(ids ...string) []byte { return raft.EncodeConfiguration(alien{servers: ids}.configuration()) }
	logs := []*raft.Log{
		{Index: 1, Term: 1, Type: raft.LogAddPeerDeprecated, Data: peers},
		{Index: 2, Term: 1, Type: raft.LogConfiguration, Data: members("x", "y", "z", "a")},
		{Index: 3, Term: 1, Type: raft.LogConfiguration, Data: members("b, c", "a")},
		{Index: 4, Term: 2, Data: []byte("set x\x1b"), Extensions: []byte("chunk"), AppendedAt: time.Unix(1700000000, 5)},
	}
	dir := t.TempDir()
	db, err := nodedir.Unsynced.Open(dir)
	if err == nil {
		err = errors.Join(db.StoreLogs(logs), db.SetUint64(nodedir.KeyTerm, 2), db.SetUint64(nodedir.KeyVoteTerm, 2), db.Set(nodedir.KeyVote, []byte("b, c:8300")), db.Close())
	}
	if err != nil {
		t.Fatal(err)
	}
	inWorld(t, "cluster nodes=2 start=off", func(w *testWorld) {
		w.do("forge n1 n2 from=" + dir + " servers=a,b%2C%20c")
		copied := enginetest.StoredLogs(t, filepath.Join("n1", nodedir.Database))[3]
		if want := logs[3]; !bytes.Equal(copied.Data, want.Data) || !bytes.Equal(copied.Extensions, want.Extensions) || !copied.AppendedAt.Equal(want.AppendedAt) {
			t.Errorf("the copy has %+v", copied)
		}
		db, err := nodedir.Unsynced.Open("n1")
		if err != nil {
			t.Fatal(err)
		}
		if vote, err := db.Get(nodedir.KeyVote); string(vote) != "n2" || errors.Join(err, db.Close()) != nil {
			t.Errorf("the vote is for %q, %v", vote, err)
		}
		w.do("start all", "run until leader", "write leader set x 1 wait")
		var got []string
		for _, e := range w.Timeline().View().LogBetween("n1", 1, 4) {
			got = append(got, e.Label())
		}
		want := []string{"configuration n1 old-8300", "configuration x y z n1", "configuration n2 n1", `"set x·" (6 B, 50cfd64c)`}
		if !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}

// Only the newest entries of a long log have machines. Raft sends, truncates, applies and compacts
// the others all the same.
func TestForgeFromALongLog(t *testing.T) {
	tier.FullOnly(t)
	const first, common, long = 1_000_000_001, 200, forge.TrackedMax + 100
	dir := t.TempDir()
	write := func(name string, term uint64, more int) string {
		a := alien{servers: []string{"n1", "n2", "n3"}, first: first, term: 3, config: first + 5}
		a.terms = append(slices.Repeat([]uint64{1}, common), slices.Repeat([]uint64{term}, more)...)
		a.snapshot(t, filepath.Join(dir, name), first-1, 1)
		return a.write(t, filepath.Join(dir, name))
	}
	newest, conflicting, short := write("a", 3, long), write("b", 2, long), write("c", 1, 0)
	inWorld(t, "cluster start=off TrailingLogs=1200", func(w *testWorld) {
		w.forges("forge n1 from="+newest, "entries 1000000301..1000001300 of terms 3x1000, older entries 1000000001..1000000300, a snapshot up to 1000000000 without its data, term 3")
		w.do("forge n2 from="+conflicting, "forge n3 from="+short, "timeouts n1 x0.1", "start all", "advance 20ms")
		w.expect("count entry n1 = 1000", "config n1 = 1000000006")
		untracked := func(node string, want catalog.Range) {
			t.Helper()
			if got := w.Timeline().View().LogSpan(node).Untracked; got != want {
				t.Errorf("%s does not track %v, want %v", node, got, want)
			}
		}
		w.do("run until applied all >= 1000001300 timeout=5m", "write leader set x 1 wait", "advance 1s")
		w.expect("leader n1", "logs equal", "states equal")
		untracked("n2", catalog.Range{First: first, Last: first + common - 1})
		w.do("snapshot n1 wait", "crash n1", "crash n2", "start all", "advance 5s")
		untracked("n1", catalog.Range{First: 1000000103, Last: 1000000300})
		w.expect("logs equal", "states equal", "violations = 0")
		for _, views := range w.Timeline().View().LogViews() {
			if len(views.Differences) > 0 {
				t.Errorf("%v", views.Differences)
			}
		}
	})
}

// While a recovered node starts, it has not read its configuration yet. The cluster's first one does not count again.
func TestMembersWhileARecoveredNodeStarts(t *testing.T) {
	inWorld(t, "cluster start=off", func(w *testWorld) {
		w.do("forge n1 terms=1,2", "recover n1", "start n1")
		if got := w.Timeline().View().Cluster().String(); got != "1: n1" {
			t.Errorf("the members are %s", got)
		}
	})
}
