package inspect_test

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/explain/inspect"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	os.Exit(m.Run())
}

// randomRun has a client, and a follower that crashes and has a faulty state machine. All nodes answer stale reads.
func randomRun(seed uint64, options string) string {
	random := rand.New(rand.NewPCG(seed, 0))
	var b strings.Builder
	fmt.Fprintf(&b, "cluster seed=%d leader=n1 TrailingLogs=2 SnapshotThreshold=8 SnapshotInterval=100ms %s\nrun until leader\n", seed, options)
	b.WriteString("client rate=80 keys=2 set=3 del=1 add=3 incr=1 append=1\nfail fsm n3 p=0.1 ; corrupt fsm n3 p=0.1\n")
	for range 10 {
		node := []string{"n2", "n3"}[random.IntN(2)]
		fmt.Fprintf(&b, "advance %dms ; crash %s ; advance %dms ; restart %[2]s\n", 1+random.IntN(150), node, 1+random.IntN(150))
		for range 2 {
			fmt.Fprintf(&b, "advance %dms\n", 20+random.IntN(100))
			for _, key := range []string{"k1", "k2", "i1", "i2", "s1"} {
				fmt.Fprintf(&b, "read n1 get %s stale ; read n2 get %[1]s stale ; read n3 get %[1]s stale\n", key)
			}
		}
	}
	return b.String() + "advance 10ms\n"
}

func TestDataEqualsReads(t *testing.T) {
	tier.FullOnly(t)
	for seed, options := range []string{"", "fsm=disk", "fsm=disk NoSnapshotRestoreOnStart=true fsm-batch=on"} {
		_, run := transcript(t, randomRun(uint64(seed+1), options)) // data on disk breaks rules
		tl, reads := run.Kept, 0
		for _, m := range tl.View().ByKind(catalog.Read) {
			event, _, done := m.Now().Entered(catalog.ReadDone)
			if !done {
				continue
			}
			reads++
			d, err := inspect.DataOf(t.Context(), tl.At(event), m.Node())
			if err != nil {
				t.Fatal(err)
			}
			key, got := catalog.ParseRequest(m.Label()).Args, catalog.ResultNone
			key, _, _ = strings.Cut(key, " ")
			if i := slices.IndexFunc(d.Pairs, func(p inspect.KeyValue) bool { return p.Key == key }); i >= 0 {
				got = d.Pairs[i].Value
			}
			if want := m.Now().Text(catalog.AttrResult); got != want || d.Hash == "" && !d.Cut {
				t.Fatalf("%q: %s on %s has read %s = %s, but the data is %+v", options, m.Name(), m.Node(), key, want, d)
			}
		}
		if installs := len(tl.View().ByKind(catalog.Install)); reads < 200 || installs == 0 {
			t.Errorf("%q: only %d reads and %d installs", options, reads, installs)
		}
	}
}

func TestDataHasTheSizeOfACorruptedValue(t *testing.T) {
	for _, size := range []int{59, 60, 99} {
		v := scenariotest.Breaking(t, "cluster nodes=1\nrun until leader ; advance 100ms ; corrupt fsm n1 count=1\n"+
			"write n1 set x "+strings.Repeat("v", size)+" wait ; read n1 get x wait").View()
		want := "x = " + v.Of(v.ByKind(catalog.Read)[0]).Text(catalog.AttrResult)
		if got := printedData(v, "n1"); !strings.Contains(got, want) {
			t.Errorf("with %d bytes, the data lacks %s:\n%s", size, want, got)
		}
	}
}

func printedData(v replay.View, node string) string {
	var b strings.Builder
	if err := inspect.PrintData(context.Background(), &b, v, node); err != nil {
		return err.Error()
	}
	return b.String()
}

func TestData(t *testing.T) {
	const begin = "cluster seed=1 leader=n1 TrailingLogs=0\nrun until leader\n"
	long := strings.Repeat("v", 70)
	for _, c := range []struct{ name, lines, title, pairs string }{
		{"odd texts", begin + `write n1 set a=b c=d wait ; write n1 set "p q=" "" wait ; write n1 set e "\x1b[2J" wait`,
			"checked", "\"p q=\" = \"\"\na=b = c=d\ne = \"\\x1b[2J\"\n"},
		{"long value", begin + "write n1 set x " + long + " wait", "not checked", "x = " + long[:60] + "...(70 B)\n"},
		{"long value is gone", begin + "write n1 set x " + long + " wait ; write n1 set x 1 wait", ", checked", "x = 1\n"},
		{"add to a text", begin + "write n1 set x a wait ; write n1 add x wait", ", checked", "x = a\n"},
		{"corrupt delete", begin + "write n1 set x 1 wait ; corrupt fsm n2 ; write n1 del x wait", ", checked", "x = ?\n"},
		{"backup", begin + "write n1 set x 1 wait ; snapshot n1 wait ; write n1 set x 2 wait ; restore from=n1 wait", ", checked", "x = 1\n"},
		{"recovery", begin + "write n1 add x 2 wait ; advance 1s ; crash n1 ; crash n2 ; crash n3 ; recover n2 ; restart n2", ", checked", "x = 2\n"},
		{"down", begin + "write n1 set x 1 wait ; advance 1s ; crash n2", "n2 is down. It had 1 key", "x = 1\n"},
		{"forged snapshot", "cluster seed=1 start=off\nforge n1 n2 n3 terms=1x4 snapshot=3\nrestart n2", "forged", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			got := printedData(scenariotest.Lines(t, c.lines+"\nadvance 500ms\n").View(), "n2")
			if title, pairs, _ := strings.Cut(got, "\n"); !strings.Contains(title, c.title) || pairs != c.pairs {
				t.Errorf("got\n%s\nexpected %q and\n%s", got, c.title, c.pairs)
			}
		})
	}
}

// Events that do not tell the data never give a wrong one.
func TestDataOfChangedEvents(t *testing.T) {
	tl := scenariotest.Lines(t, "cluster seed=1 leader=n1\nrun until leader\nwrite n1 set x 1 wait\n")
	for label, want := range map[string]string{
		"":                                 "x = 1",
		"set x=2":                          "do not give the node's state hash",
		catalog.Clipped{Bytes: 7}.String(): "leaves out the payload",
		"64 B":                             "no write of raftscope's key-value store",
	} {
		var events []sm.Event
		for i := range tl.Events() {
			e := tl.Event(i)
			if e.Kind == catalog.Entry.Name() && e.Text == "set x=1" {
				e.Text = cmp.Or(label, e.Text)
			}
			events = append(events, e)
		}
		if got := printedData(timelinetest.Of(t, events).View(), "n1"); !strings.Contains(got, want) {
			t.Errorf("with the label %q: %s", label, got)
		}
	}
}
