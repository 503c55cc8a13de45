package search

import (
	"errors"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	os.Exit(m.Run())
}

const twoTruncations = `cluster seed=11 SnapshotInterval=3s SnapshotThreshold=20 TrailingLogs=10
run until leader ; client rate=10 set=1 ; advance 1s
write leader set order-12 open ; truncate entries=2 ; advance 3s
write leader set order-1 paid ; write leader set term autumn ; write leader set key:7 a ; advance 3s
truncate entries=1 ; advance 3s`

func listOf(tb testing.TB, typed string, end replay.View) *List {
	q, err := Parse(end.Timeline(), typed)
	if err != nil {
		tb.Fatal(err)
	}
	return NewList(q, end)
}

// readAll completes the current meaning of a list.
func readAll(tb testing.TB, l *List, from, dir int, end replay.View) {
	var part *replay.Timeline
	for !l.IsComplete() {
		if l.NeedsRows() {
			l.SetRows([]OutcomeRow{{Text: "n3 has removed entries 4–6"}}, strings.ToLower)
			continue
		}

		r := l.Plan(Spot{Event: from}, dir, end, part)
		if err := r.Run(tb.Context()); err != nil {
			tb.Fatal(err)
		}
		l.Add(r)
		part = r.Part
	}
}

func completed(tb testing.TB, l *List, from, dir int, end replay.View) *List {
	for !l.IsComplete() {
		readAll(tb, l, from, dir, end)
		l.Reconsider()
	}
	return l
}

// walk returns the events that n visits.
func walk(l *List, u HitUnit) (all []int) {
	for hit, answer := l.Next(Spot{Event: -1}, 1, u); answer == Ahead; hit, answer = l.Next(hit, 1, u) {
		all = append(all, hit.Event)
	}
	return all
}

func wantSame(t *testing.T, got, want *List) {
	t.Helper()
	for _, u := range []HitUnit{Operations, Events} {
		if got.Meaning().Kind != want.Meaning().Kind || !slices.Equal(walk(got, u), walk(want, u)) {
			t.Errorf("%v in unit %d: %d hits of kind %d, want %d of kind %d",
				got.Query(), u, got.Count(u), got.Meaning().Kind, want.Count(u), want.Meaning().Kind)
		}
	}
}

func TestMeanings(t *testing.T) {
	tier.Slow(t)
	whole := scenariotest.Lines(t, twoTruncations)
	end := windowtest.Roll(t, whole, 3000, nil).Newest().View()
	for _, want := range []struct {
		typed string
		kind  QueryKind
		hits  int
	}{
		{"order-1", Key, 1}, {"term", Key, 1}, {"key:term", Key, 1}, {"key:7", Key, 1}, {"key:order", Key, 0},
		{"truncation", Name, 2}, {"Steps down", Name, 2}, {"leader steps down", Name, 2}, {"elected", Name, 3},
		{"removed entries 4-6", Outcome, 1},
		{"election won", Text, 3}, {`"election wo`, Text, 3}, {"panic", Text, 0}, {`"truncation"`, Text, 0},
		{"kind:truncate", Text, 2}, {"kind:exec", Text, len(whole.View().ByKind(catalog.Exec))},
	} {
		l := completed(t, listOf(t, want.typed, end), -1, 1, end)
		if kind, hits := l.Meaning().Kind, l.Count(Operations); kind != want.kind || hits != want.hits {
			t.Errorf("%d hits of kind %d, want %+v", hits, kind, want)
		}
	}
}

func TestRoleCountsAtTheEvent(t *testing.T) {
	end := scenariotest.Lines(t, `cluster leader=n1
run until leader ; crash n2 ; start n2 ; crash n1 ; start n1
run until leader ; crash leader`).View()
	for typed, want := range map[string]int{"crashes": 3, "leader crashes": 2, "The leader crashed": 2, "follower crashes": 1, "leader stops": 0} {
		if got := completed(t, listOf(t, typed, end), -1, 1, end).Count(Operations); got != want {
			t.Errorf("%s: %d hits, want %d", typed, got, want)
		}
	}
}

// Neither the windows nor the order of reading change a hit.
func TestWindowsHaveTheHitsOfTheWholeRun(t *testing.T) {
	tier.Slow(t)
	var scenarios []string
	if tier.Full() {
		scenarios = append(scenarios, twoTruncations)
	}
	for seed := range tier.Size(8) {
		scenarios = append(scenarios, scenariotest.Troubled(uint64(seed)), scenariotest.Lives(uint64(seed)))
	}

	for seed, scenario := range scenarios {
		r := rand.New(rand.NewPCG(uint64(seed), 0))
		whole := scenariotest.Breaking(t, scenario).View()
		long := windowtest.Roll(t, whole.Timeline(), whole.Events()/(8+r.IntN(8)), nil).Newest().View()
		for _, typed := range []string{"term", "error", "majority", `"entry"`, "kind:entry", "node:n1"} {
			from, dir := r.IntN(whole.Events()), 2*r.IntN(2)-1
			wantSame(t, completed(t, listOf(t, typed, long), from, dir, long), completed(t, listOf(t, typed, whole), -1, 1, whole))
		}
	}
}

func TestListGrowsWithItsRun(t *testing.T) {
	events := recordertest.Workload(600)
	growing := timelinetest.Of(t, nil)
	l := listOf(t, `"to"`, growing.View())
	for some := range slices.Chunk(events, 7) { // most end within an instant
		growing.Append(some)
		l.Grow(growing.View())
		readAll(t, l, -1, 1, growing.View())
	}
	wantSame(t, l, completed(t, listOf(t, `"to"`, growing.View()), -1, 1, growing.View()))
}

func TestNearHitIsKnownFirst(t *testing.T) {
	end := timelinetest.Large(t, 3000).View()
	l, from := listOf(t, "kind:exec", end), Spot{Event: end.Events() / 2}
	r := l.Plan(from, 1, end)
	if err := r.Run(t.Context()); err != nil {
		t.Fatal(err)
	}
	l.Add(r)

	hit, next := l.Next(from, 1, Operations)
	_, previous := l.Next(from, -1, Operations)
	if _, hasRank := l.Rank(hit, Operations); next != Ahead || previous != Unknown || hasRank {
		t.Errorf("next: %d, previous: %d, has a rank: %t", next, previous, hasRank)
	}
}

func TestSkimmingEndsAtRoutineWords(t *testing.T) {
	tier.Slow(t)
	whole := scenariotest.Lines(t, twoTruncations).View()
	long := windowtest.Roll(t, whole.Timeline(), 1000, nil).Newest().View()
	for typed, want := range map[string]QueryKind{"leads in term": Skimmed, "removes": Skimmed, "proposal": Text, "stores entry 7": Text} {
		l := listOf(t, typed, long)
		l.meanings = l.meanings[len(l.meanings)-1:]
		readAll(t, l, long.Events()/2, 1, long)

		all := walk(completed(t, listOf(t, `"`+typed+`"`, whole), -1, 1, whole), Operations)
		if got := walk(l, Operations); l.Meaning().Kind != want || len(all) == 0 || !slices.Equal(got, all) {
			t.Errorf("%s: %d hits of kind %d, want %d of kind %d", typed, len(got), l.Meaning().Kind, len(all), want)
		}
	}
}

// BenchmarkSearch finds all hits in a long run.
func BenchmarkSearch(b *testing.B) {
	whole := scenariotest.Lines(b, `cluster seed=11
run until leader ; client rate=200 set=1 keys=1000 ; advance 10s
write leader set invoice-4711 paid ; truncate entries=2 ; advance 10s`)
	end := windowtest.Roll(b, whole, 1<<16, nil).Newest().View()
	for name, typed := range map[string]string{"key": "invoice-4711", "name": "truncation", "no hit": "zebra", "quoted": `"zebra"`} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				completed(b, listOf(b, typed, end), -1, 1, end)
			}
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*end.Events()), "ns/event")
		})
	}
}

// A command can continue the last instant while a reading runs, and change its sentence.
func TestReadingOfAShorterRunIsIgnored(t *testing.T) {
	events := recordertest.Workload(200)
	run := timelinetest.Of(t, events[:100])
	l := listOf(t, "kind:exec", run.View())
	r := l.Plan(Spot{Event: -1}, 1, run.View())
	if err := errors.Join(r.Run(t.Context()), run.Append(events[100:])); err != nil {
		t.Fatal(err)
	}

	l.Grow(run.View())
	l.Add(r)
	if l.Percent() > 0 {
		t.Errorf("%d%% count as read", l.Percent())
	}
}
