package evidence_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/stores/evidence"
	"raftscope/sm/catalog"
)

// recovered makes the log that of a server which was recovered with some members after an entry.
func recovered(index uint64, config []evidence.Member) option {
	return func(s *evidence.Store) {
		for _, e := range s.Entries[index:] {
			contents(e.Index, fmt.Sprint("recovered ", e.Index))(s)
		}
		if int(index) < len(s.Entries) {
			s.Entries[index].Type = evidence.Noop
		}
		at := evidence.Snapshot{Index: index, Term: s.Entries[index-1].Term, Configuration: evidence.Configuration{Index: 1, Members: config}}
		s.Snapshots = append(s.Snapshots, at)
		from(int(index) + 1)(s)
	}
}

// applied makes the snapshot end at the last entry, as in Vault.
func applied(s *evidence.Store) {
	last := s.Entries[len(s.Entries)-1]
	s.Snapshots[0].Index = last.Index
	s.Snapshots[0].Term = last.Term
}

// vaultSplit is a cluster in which a was recovered alone after entry 6. Then b and c came back, and elected a leader too.
func vaultSplit() []*evidence.Store {
	later := func(s *evidence.Store) { s.Entries[len(s.Entries)-1].Appended += int64(time.Minute) }
	return []*evidence.Store{
		store("a", three, "1 2x5 3x4", recovered(6, three[:1]), applied),
		store("b", three, "1 2x4 3x4", snapshot(9, 3), later),
		store("c", three, "1 2x4 3x4", snapshot(9, 3), later),
	}
}

func recovery(t *testing.T, c *evidence.Cluster, keep ...string) *evidence.Recovery {
	t.Helper()
	r, err := c.Recover(keep)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestSides(t *testing.T) {
	for _, c := range []struct {
		name   string
		stores []*evidence.Store
		want   string
	}{
		{"both have run", vaultSplit(), "[[b c] [a]]"},
		{"none has run", []*evidence.Store{
			store("a", three, "1 2x5", recovered(6, three[:1])), store("b", three, "1 2x5"), store("c", three, "1 2x5"),
		}, "[[b c] [a]]"},
		{"the third is absent", vaultSplit()[:2], "[[b] [a]]"},
		{"two and three", []*evidence.Store{
			store("a", five, "1 2x5 3x9", recovered(6, five[:2])), store("b", five, "1 2x5 3x9", recovered(6, five[:2])),
			store("c", five, "1 2x5 4"), store("d", five, "1 2x5 4"), store("e", five, "1 2x3"),
		}, "[[a b] [c d e]]"},
		{"a wiped server bootstraps itself", []*evidence.Store{
			store("a", three[:1], "1 2"), store("b", three, "1 2x5"), store("c", three, "1 2x5"),
		}, "[[b c] [a]]"},
		{"a majority was recovered", []*evidence.Store{
			store("a", three, "1 2x5 3", recovered(6, three[:2])), store("b", three, "1 2x5 3", recovered(6, three[:2])), store("c", three, "1 2x5"),
		}, "[]"},
		{"the others were removed", []*evidence.Store{
			store("a", three, "1 2x9", configured(6, three[:2]), configured(8, three[:1])), store("c", three, "1 2x4"),
		}, "[]"},
	} {
		t.Run(c.name, func(t *testing.T) {
			cluster := cluster(c.stores...)
			var sides [][]string
			for _, side := range cluster.Sides {
				sides = append(sides, side.Names())
			}
			if got := fmt.Sprint(sides); got != c.want {
				t.Fatalf("got the sides %s, expected %s", got, c.want)
			}
			if sides == nil {
				return
			}

			all := recovery(t, cluster)
			if all.Needless || all.Risk == "" || len(all.Better) != 2 || !strings.HasPrefix(all.Doubts[0], cluster.Findings[0].Text) {
				t.Errorf("got this advice for all servers:\n%s", all.Report(100))
			}
			for _, side := range sides {
				r := recovery(t, cluster, side...)
				ofOtherSide := func(c evidence.RecoveryChoice) bool { return !slices.Contains(side, c.Keep[0].Name) }
				if r.Needless || slices.ContainsFunc(r.Better, ofOtherSide) {
					t.Errorf("got this advice for one side:\n%s", r.Report(100))
				}
			}
		})
	}
}

func TestOwnAddresses(t *testing.T) {
	const inConfig, other = "10.0.0.2:8300", "10.0.0.9:8300"
	start := time.Unix(0, 1.7e18) // entry n is n ms later
	before := []evidence.Member{three[0], {ID: "b", Address: other}, three[2]}
	reconfigured := func(s *evidence.Store) {
		*s = *store(strings.TrimPrefix(s.Path, "incident/"), before, "1 2x9", configured(6, three))
	}
	for _, c := range []struct {
		name, own string
		lastLine  time.Time
		change    option
		want      string
	}{
		{name: "moved", own: other, lastLine: start.Add(time.Hour), want: other},
		{name: "no times", own: other, want: other},
		{name: "the address of another member", own: three[0].Address, want: three[0].Address},
		{name: "bind address", own: "0.0.0.0:8300", want: inConfig},
		{name: "IPv6 bind address", own: "[::]:8301", want: inConfig},
		{name: "only a port", own: ":8300", want: inConfig},
		{name: "a host name", own: "b.internal:8300", want: inConfig},
		{name: "a host name with another port", own: "b.internal:8301", want: "b.internal:8301"},
		{name: "the log ends before the change", own: other, lastLine: start, change: reconfigured, want: inConfig},
		{name: "moved back after the change", own: other, lastLine: start.Add(time.Hour), change: reconfigured, want: other},
		{name: "it got entries long after its log ends", own: other, lastLine: start.Add(-time.Hour), want: inConfig},
	} {
		t.Run(c.name, func(t *testing.T) {
			f := files(store("a", three, "1 2x9"), store("b", three, "1 2x9"), store("c", three, "1 2x9"))
			for _, s := range f.Stores {
				if c.change != nil {
					c.change(s)
				}
			}
			f.Known = []evidence.Identity{{Name: "b", ID: "b", OwnAddress: c.own, LastLine: c.lastLine}}
			cluster := evidence.New(f)

			moved := c.want != inConfig
			if got := recovery(t, cluster, "b").Peers[0].Address; got != c.want {
				t.Errorf("the peers.json has %s, expected %s", got, c.want)
			}
			if (len(cluster.Moved) == 1) != moved || (cluster.Findings[0].Topic == evidence.Moved) != moved {
				t.Errorf("got the moves %v and the findings %v", cluster.Moved, cluster.Findings)
			}
			if recovery(t, cluster, "b", "c").Needless == moved {
				t.Errorf("b and c need no recovery: %t", moved)
			}
			if others := recovery(t, cluster, "a", "c"); !others.Needless || (len(others.Doubts) > 0) != moved {
				t.Errorf("got this advice without b:\n%s", others.Report(100))
			}
		})
	}
}

func TestWipedServers(t *testing.T) {
	grown := func(name string) *evidence.Store { return store(name, three[:1], "1 2x9", configured(3, three)) }
	for _, c := range []struct {
		name  string
		store *evidence.Store
		lost  time.Time
		empty bool
	}{
		{name: "old ID", store: store("c", three, ""), empty: true},
		{name: "old ID and a term", store: store("c", three, "", term(2)), empty: true},
		{name: "new ID", store: store("c", three, "", term(2), id("new")), empty: true},
		{name: "joined again", store: store("c", three, "1"), empty: true},
		{name: "caught up", store: grown("c"), lost: time.Unix(1.7e9, 0)},
	} {
		t.Run(c.name, func(t *testing.T) {
			f := files(grown("a"), grown("b"), c.store)
			f.Known = []evidence.Identity{{Name: "c", ID: "c", LostData: c.lost}}
			cluster := evidence.New(f)
			if w := cluster.Wiped; len(w) != 1 || w[0].Server.Store != c.store || w[0].Empty != c.empty || cluster.Findings[0].Topic != evidence.Wiped {
				t.Fatalf("got %v and the findings %v", w, cluster.Findings)
			}

			r := recovery(t, cluster)
			if report := r.Report(1000); (len(r.Keep) == 2) != c.empty || len(r.Doubts) == 0 || strings.Contains(report, "You need no recovery") {
				t.Errorf("got this advice:\n%s", report)
			}
		})
	}
}

func TestEntriesBeforeAGap(t *testing.T) {
	gap := func(s *evidence.Store) { s.Entries = slices.Delete(s.Entries, 4, 20) }
	c := cluster(store("a", three, "1 2x2 3 4x18", snapshot(20, 4), gap))
	if got, want := c.Servers[0].LogText(), "1–4, 21–22"; got != want {
		t.Errorf("the log has %s, expected %s", got, want)
	}

	var out strings.Builder
	if err := c.WriteEntries(t.Context(), &out, catalog.Range{First: 3, Last: math.MaxUint64}); err != nil {
		t.Fatal(err)
	}
	var got []string
	for line := range strings.Lines(out.String()) {
		got = append(got, strings.Fields(line)[0])
	}
	if want := "[3 4 21 22]"; fmt.Sprint(got) != want || strings.Contains(out.String(), "\tcommitted") {
		t.Errorf("got\n%sexpected the entries %s, none of them known to be committed", out.String(), want)
	}
}

func TestSharesOnlyIfSizeMatters(t *testing.T) {
	for name, c := range map[string]struct {
		change option
		shown  bool
	}{
		"small":       {func(*evidence.Store) {}, false},
		"large log":   {func(s *evidence.Store) { s.Size = 1 << 30 }, true},
		"free pages":  {func(s *evidence.Store) { s.Size, s.Free = 1<<30, 1<<30-1<<20 }, false},
		"large entry": {contents(3, strings.Repeat("x", 1<<20)), true},
	} {
		report := cluster(store("a", three, "1 2x5", c.change)).Report(t.Context(), 80)
		if strings.Contains(report, "What fills") != c.shown {
			t.Errorf("%s: got\n%s", name, report)
		}
	}
}
