package evidence_test

import (
	"encoding/json"
	"io"
	"strings"
	"testing"

	"raftscope/internal/base/human"
	"raftscope/internal/stores/evidence"
	"raftscope/internal/testing/golden"
	"raftscope/sm/catalog"
)

func TestReports(t *testing.T) {
	uuids := members("6f1c2d90-0000-4000-8000-000000000001", "b80e77f2-0000-4000-8000-000000000002", "2e95d0c4-0000-4000-8000-000000000003")
	loopback := append(members("a", "b"), evidence.Member{ID: "c", Address: "127.0.0.1:8300"})
	hostile := members("a\x1b[2J", "b\u009b\u202e", "c\n")
	damaged := func(s *evidence.Store) { s.Snapshots[0].Problem = "its state.bin is missing" }
	noLog := func(s *evidence.Store) { s.Format = "" }
	taken := func(s *evidence.Store) { s.Snapshots[0].Path = s.Path + "/snapshots/2-3-1700000000123" }
	for _, c := range []struct {
		name  string
		files evidence.Files
		keep  []string // each is one recovery
	}{
		{"alike", files(store("a", three, "1 2x9"), store("b", three, "1 2x9"), store("c", three, "1 2x9")), []string{"", "a"}},
		{"failover", files(
			store("consul-1", uuids, "1 2x1502 3x61", snapshot(1563, 3), from(1365), id(uuids[0].ID), vote(3, "10.0.0.3:8300")),
			store("consul-2", uuids, "1 2x1509", snapshot(1503, 2), from(1311), id(uuids[1].ID), vote(2, "10.0.0.2:8300")),
			store("consul-3", uuids, "1 2x1502 3x65", snapshot(1319, 2), from(1123), id(uuids[2].ID), vote(3, "10.0.0.3:8300")),
		), []string{"consul-2", "consul-1 consul-2", "consul-1 consul-2 consul-3"}},
		{"undecided", files(store("a", three, "1 2x6"), store("b", three, "1 2x4 3"), store("c", three, "1 2x4", term(3))), []string{"c"}},
		{"figure8", files( // (c) in the Raft paper: entry 2 is on a majority, and can still be replaced
			store("a", five, "1 2 4"), store("b", five, "1 2", term(4)), store("c", five, "1 2", term(4)),
			store("d", five, "1", term(4)), store("e", five, "1 3"),
		), []string{"b c"}},
		{"survivor", files(store("b", three, "1 2x9", term(7))), []string{"", "a", "bb"}},
		{"two-of-five", files(store("a", five, "1 2x9"), store("b", five, "1 2x6")), []string{"", "b"}},
		{"far-behind", files(
			store("a", three, "1 2x20"), store("b", three, "1 2x30 3x900", snapshot(900, 3), from(800)), store("c", three, "1 2x30 3x900", snapshot(910, 3), from(810)),
		), []string{"a"}},
		{"leftovers", files( // a has installed a snapshot, and still has entries of a leader that lost
			store("a", three, "1 2x20", snapshot(50, 3), term(3)), store("b", three, "1 2x9 3x50"), store("c", three, "1 2x9 3x50"),
		), nil},
		{"recovered-alone", files(store("a", three, "1 2x5 3x5"), store("b", three, "1 2x8 4x2", snapshot(9, 2), from(10)), store("c", three, "1 2x5 3x5")), nil},
		{"split", files(vaultSplit()...), []string{"", "b c", "a"}},
		{"moved", evidence.Files{
			Stores: []*evidence.Store{store("a", three, "1 2x9"), store("b", three, "1 2x5"), store("c", three, "1 2x9")},
			Known:  []evidence.Identity{{Name: "b", ID: "b", OwnAddress: "10.0.0.2:8311"}},
		}, []string{"", "b c"}},
		{"twins", files(store("a", three, "1 2x5", contents(4, "other")), store("b", three, "1 2x5"), store("c", three, "1 2x5")), []string{"a b"}},
		{"own-bootstrap", files(store("a", three, "1 2x5"), store("b", []evidence.Member{three[2], three[1], three[0]}, "1 2x5")), nil},
		{"wiped", files(store("a", three, "1 2x9", snapshot(8, 2)), store("b", three, "1 2x3"), store("c", three, "")), []string{"c"}},
		{"removed", files(store("a", three, "1 2x9", configured(8, three[:2])), store("b", three, "1 2x9", configured(8, three[:2])), store("c", three, "1 2x5", term(9))), nil},
		{"cannot-start", files(store("a", three, "1 2x9", snapshot(5, 2), damaged), store("b", three, "1 2x9", snapshot(2, 2), from(5)), store("c", three, "1 2x9")), []string{"a", ""}},
		{"unfit", evidence.Files{ // only the unfit servers have the last entries
			Stores: []*evidence.Store{store("a", three, "1 2x9", snapshot(7, 2), snapshot(3, 2), damaged), store("b", three, "1 2x9"), store("c", three, "1 2x7")},
			Known:  []evidence.Identity{{Name: "b", Death: &evidence.Death{File: "b.log", Line: 7, Error: "page 4 already freed"}}},
		}, []string{"", "b"}},
		{"only-logs", files(store("a.db", three, "1 2x30", from(11)), store("b.db", three, "1 2x25 3x9", from(14)), store("c.db", three, "1 2x25 3x8", from(21))), []string{"a"}},
		{"one-snapshot", files(store("a", three, "1 2x30", snapshot(20, 2), from(11)), store("b.db", three, "1 2x25 3x9", from(14)), store("c.db", three, "1 2x25 3x8", from(21))), nil},
		{"running", files( // a leads, and was copied first
			store("a", three, "1 2x5", vote(2, "10.0.0.1:8300")), store("b", three, "1 2x5", vote(2, "10.0.0.1:8300")), store("c", three, "1 2x9"),
		), []string{"a"}},
		{"joined", files( // as in Vault
			store("a", three[:1], "1 2x5", configured(3, three)), store("b", three, "1 2x5", configured(3, three)),
		), nil},
		{"only-snapshot", files(store("a", three, "1 2x9", snapshot(10, 2), from(11), term(0), noLog)), nil},
		{"two-wiped", files(store("a", three, "1 2x9"), store("b", three, ""), store("c", three, "")), []string{""}},
		{"log-deleted", files( // b and c may have committed entries of term 3
			store("a", three, "1 2x9"), store("b", three, "1 2x4", snapshot(5, 2), from(6), term(0), noLog),
		), []string{""}},
		{"backup", files(store("a", three, "1 2x9", snapshot(3, 2), taken), store("old", three, "1 2x9", snapshot(3, 2), taken), store("b", three, "1 2x4")), []string{""}},
		{"same-ids", files(store("east/a", three, "1 2x9"), store("west/a", three, "1 2x5", contents(3, "other"))), nil},
		{"two-clusters", files(store("a", three, "1 2x9"), store("x", members("x", "y"), "1 2x5"), store("b", three, "1 2x9")), nil},
		{"twice", files(store("a", three, "1 2x9", id("a")), store("backup", three, "1 2x5", id("a")), store("b", three, "1 2x9")), nil},
		{"anonymous", files(store("one/raft.db", uuids, "1 2x9"), store("two/raft.db", uuids, "1 2x7")), []string{"one"}},
		{"named", evidence.Files{
			Stores: []*evidence.Store{store("one.db", uuids, "1 2x9"), store("two.db", uuids, "1 2x7"), store("3.db", uuids, "1 2x7")},
			Names:  map[string]string{"incident/one.db": "10.0.0.3:8300"},
			Known:  []evidence.Identity{{Name: "two", ID: uuids[0].ID}},
		}, []string{"one two"}},
		{"addresses", evidence.Files{
			Stores: []*evidence.Store{store("a", loopback, "1 2x3"), store("c", loopback, "1 2x3")},
			Peers: []evidence.Peers{
				peers(t, "a/peers.json", `[{"id": "a", "address": "10.0.0.9:8300"}, {"id": "C", "address": "10.0.0.9:8300"}]`),
				peers(t, "c/peers.json", `["10.0.0.1:8300"]`),
			},
		}, []string{"", "a c", "c"}},
		{"hostile", evidence.Files{
			Stores: []*evidence.Store{store("\x1b]0;x\a", hostile, "1 2x3", id(hostile[1].ID), contents(3, "\x1b[31mred\xff\x00 text"), vote(2, "\x1b[H"))},
			Unused: []evidence.UnusedFile{{Path: "\x1b[A", What: "empty"}},
		}, []string{""}},
	} {
		t.Run(c.name, func(t *testing.T) {
			cluster := evidence.New(c.files)
			got := cluster.Report(t.Context(), 100, evidence.WithShares)
			for _, keep := range c.keep {
				got += "\n> recover " + keep + "\n"
				if r, err := cluster.Recover(strings.Fields(keep)); err != nil {
					got += err.Error() + "\n"
				} else {
					got += r.Report(100)
				}
			}
			safe(t, got)
			golden.Same(t, "testdata/"+c.name+".golden", got)
		})
	}
}

func files(stores ...*evidence.Store) evidence.Files { return evidence.Files{Stores: stores} }

func peers(t *testing.T, path, text string) evidence.Peers {
	p, err := evidence.ParsePeers(path, []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func safe(t *testing.T, text string) {
	t.Helper()
	for line := range strings.SplitSeq(text, "\n") {
		if human.Clean(line) != line {
			t.Fatalf("a line can control the terminal: %q", line)
		}
	}
}

func TestJSON(t *testing.T) {
	c := cluster(store("a", three, "1 2x6"), store("b", three, "1 2x4 3", snapshot(3, 2), vote(3, "10.0.0.2:8300")))
	r, err := c.Recover([]string{"a"})
	if err != nil {
		t.Fatal(err)
	}
	got, err := json.MarshalIndent([]any{c, r}, "", "  ")
	if err != nil {
		t.Fatal(err)
	}
	golden.Same(t, "testdata/json.golden", string(got)+"\n")
}

func TestSearch(t *testing.T) {
	c := cluster(store("a", three, "1 2x11"), store("b", three, "1 2x9 3x2"))
	matches, err := c.Search(t.Context(), "KEY1")
	var got []string
	for _, m := range matches {
		text, _ := c.Text(t.Context(), m.Server, m.Index, 40)
		got = append(got, m.Server.Name+text)
	}
	want := "a·set key10 term2, a·set key11 term2, b·set key11 term3, a·set key12 term2, b·set key12 term3"
	if strings.Join(got, ", ") != want || err != nil {
		t.Errorf("got %q and %v, expected %s", got, err, want)
	}
}

func TestEntriesThatNoLogHas(t *testing.T) {
	err := cluster(store("a", three, "1 2x9", snapshot(5, 2), from(4))).WriteEntries(t.Context(), io.Discard, catalog.Range{First: 2, Last: 3})
	if want := "no raft log has these entries: the files have 4–10"; err == nil || err.Error() != want {
		t.Errorf("got %v, expected %s", err, want)
	}
}

// FuzzCluster compares stores that no raft would write.
func FuzzCluster(f *testing.F) {
	f.Add([]byte("\x01\x12\x12\x23\x00\x01\x12\x13\x82\x00\x01\xc4\x15"))
	f.Fuzz(func(t *testing.T, data []byte) {
		var stores []*evidence.Store
		for i, part := range strings.SplitN(string(data), "\x00", 6) {
			s, index := store(string(rune('a'+i)), three, ""), uint64(0)
			for _, b := range []byte(part) {
				n, term := uint64(b>>4&3), uint64(b&7)
				config := evidence.Configuration{Index: index + n + 1, Members: five[n : n+term%3]}
				if b&0x80 != 0 {
					s.Snapshots = append(s.Snapshots, evidence.Snapshot{Index: index + n, Term: term, Configuration: config})
					continue
				}
				index, s.Term = index+n+1, term
				s.Entries = append(s.Entries, evidence.Entry{Index: index, Term: term, Hash: uint64(b & 8)})
				if b&0x40 != 0 {
					s.Configurations = append(s.Configurations, config)
				}
			}
			stores = append(stores, s)
		}
		c := cluster(stores...)
		safe(t, c.Report(t.Context(), 80, evidence.WithShares))
		if len(c.Findings) == 0 {
			t.Error("there is no finding")
		}
		for _, keep := range [][]string{nil, {c.Servers[0].Name}} {
			if r, err := c.Recover(keep); err == nil {
				safe(t, r.Report(80))
			}
		}
	})
}

// BenchmarkCompare compares three logs of 200,000 entries.
func BenchmarkCompare(b *testing.B) {
	stores := []*evidence.Store{store("a", three, "1 2x199999"), store("b", three, "1 2x150000 3x49999"), store("c", three, "1 2x150000 3x49000")}
	for b.Loop() {
		cluster(stores...)
	}
}
