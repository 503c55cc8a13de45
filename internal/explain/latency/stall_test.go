package latency_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// obstacle keeps the follower @ from confirming entries of n1.
type obstacle struct {
	begin, end string
	resource   latency.Resource
}

var obstacles = []obstacle{
	{"crash @", "restart @", latency.OnDown},
	{"disk @ full", "disk @ heal", latency.OnDisk},
	{"cut @", "heal", latency.OnCut},
	{"freeze @", "thaw @", latency.OnFreeze},
	{"hold append @", "clear all", latency.OnDisk},
	{"delay append @ by=3s count=1", "advance 1s", latency.OnDisk},
	{"fail append @", "clear all", latency.OnDisk},
	{"hold append-rpc n1>@", "clear all", latency.OnNetwork},
	{"drop append-rpc n1>@", "clear all", latency.OnRPCTimeout},
}

// patient keeps n1 in office without a majority.
const patient = "cluster leader=n1 HeartbeatTimeout=8s ElectionTimeout=8s LeaderLeaseTimeout=8s rpc-timeout=5s"

// Whichever follower comes back first, the table and the open writes name all that are blocked.
func TestBlockedFollowersAreAllNamed(t *testing.T) {
	tier.Slow(t)
	for seed := range tier.Size(60) {
		r := rand.New(rand.NewPCG(uint64(seed), 1))
		blocked := 2 + r.IntN(2)
		var want []latency.Cause
		var begins, ends []string
		for i := range blocked {
			o := obstacles[r.IntN(len(obstacles))]
			node := fmt.Sprint("n", i+2)
			want = append(want, latency.Cause{Resource: o.resource, Node: node})
			begins = append(begins, strings.ReplaceAll(o.begin, "@", node))
			ends = append(ends, strings.ReplaceAll(o.end, "@", node))
		}

		faults := strings.Join(begins, "; ")
		t.Run(faults, func(t *testing.T) {
			end := scenariotest.Lines(t, fmt.Sprintf("%s nodes=%d seed=%d\nrun until leader; advance 300ms; %s; %s%s; advance 3s",
				patient, 2*blocked-1, seed+1, faults, strings.Repeat("write n1 set x 1; advance 500ms; ", 4), ends[r.IntN(blocked)])).View()
			checkPaths(t, end, new(tally))

			checkBlockers(t, afterFirstWrite(end, 1900e6), want)
			checkPresent(t, afterFirstWrite(end, 1900e6), want)
			if !strings.Contains(faults, "delay") {
				checkBlockers(t, afterFirstWrite(end, 100e6), want)
			}
			for waited := sm.Time(1e6); waited < 500e6; waited *= 2 {
				checkTableIsPath(t, afterFirstWrite(end, waited))
			}
		})
	}
}

func afterFirstWrite(end replay.View, waited sm.Time) replay.View {
	at := end.ByKind(catalog.Exec)[0].Born() + waited
	return end.Timeline().AtTime(at).Later(at)
}

// checkTableIsPath compares the table of a view with the waits of its only write.
func checkTableIsPath(t *testing.T, v replay.View) {
	t.Helper()
	byCause := func(waits []latency.CauseWait) map[latency.Cause]sm.Time {
		all := map[latency.Cause]sm.Time{}
		for _, w := range waits {
			all[w.Cause] += w.Took
		}
		return all
	}

	table := periods.Join(surveyOf(v, 1).Table(health.PeriodsMax).Periods...).Waits
	path := latency.Waits(v, v.ByKind(catalog.Exec)[0])
	if !maps.Equal(byCause(table), byCause(path)) {
		t.Errorf("at %v, the table has %v, but the write has %v", v.Now(), table, path)
	}
}

// checkBlockers compares the table, and the past and the present of each open write, with some causes.
func checkBlockers(t *testing.T, v replay.View, want []latency.Cause) {
	t.Helper()
	check := func(what string, got []latency.Cause) {
		t.Helper()
		slices.SortFunc(got, func(a, b latency.Cause) int { return strings.Compare(a.Node, b.Node) })
		if !slices.Equal(got, want) {
			t.Errorf("%s names %s, expected %s", what, latency.AnyOf(got), latency.AnyOf(want))
		}
	}

	all := periods.Join(surveyOf(v, 1).Table(health.PeriodsMax).Periods...)
	check("the table", all.Shares()[0].Causes)
	for _, write := range v.Unfinished(catalog.Exec) {
		check("the path of "+write.Name(), latency.MainCause(latency.Path(v, write.Machine)).Cause.Alternatives())

		now := latency.Pending(v, write.Machine)
		for _, c := range want {
			if !strings.Contains(now.RootReason(), c.Node) || !strings.Contains(now.Name(), c.Node) {
				t.Errorf("%s is missing in %q or %q", c.Node, now.RootReason(), now.Name())
			}
		}
	}
}

// checkPresent expects exactly some causes for what the open writes wait for now. No retry may be on its way.
func checkPresent(t *testing.T, v replay.View, want []latency.Cause) {
	t.Helper()
	for _, write := range v.Unfinished(catalog.Exec) {
		if got := latency.Pending(v, write.Machine).Cause.Awaited(); got != latency.AnyOf(want) {
			t.Errorf("%s waits for %s, expected %s", write.Name(), got, latency.AnyOf(want))
		}
	}
}

func TestOnlyFollowersThatWouldHelpAreNamed(t *testing.T) {
	tier.Slow(t)
	for faults, want := range map[string]string{
		"crash n2; disk n3 full":                      "the offline node n2 or n3's disk",
		"hold append n2; hold append n3":              "n2's or n3's disk",
		"crash n2; delay append n3 by=50ms":           "n3's disk",
		"crash n2; hold append n3; hold append n1":    "n1's disk",
		"demote n2; advance 1s; cut n2; disk n3 full": "n3's disk",
	} {
		v := scenariotest.Lines(t, "cluster leader=n1\nrun until leader; advance 300ms; "+faults+"; write n1 set x 1; advance 1s").View()
		path := latency.Path(v, v.Newest(catalog.Exec, "").Machine)
		if got := latency.MainCause(path).Cause.Name(); got != want {
			t.Errorf("%s: got %q, expected %q", faults, got, want)
		}
	}
}

func TestWaitBehindEarlierWritesHasNoOperationsName(t *testing.T) {
	v := scenariotest.Lines(t, "cluster leader=n1\nrun until leader; advance 300ms; delay append n1 by=90ms; "+
		"write n1 incr a; advance 1ms; write n1 incr b; advance 2s").View()
	rows := latency.WaitRows(latency.Path(v, v.Newest(catalog.Exec, "").Machine))
	if len(rows) == 0 || rows[0].IsForOne() || strings.Contains(rows[0].Label(), "entr") {
		t.Errorf("want a row without the name of a disk write, got %+v", rows)
	}
}
