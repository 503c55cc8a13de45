package join

import (
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/internal/testing/tier"
)

// rerun returns a run of a program that begins at a time. All have the same election, and similar requests.
func rerun(t *testing.T, seed uint64, begin time.Duration, leader int) *world {
	w := newWorld(t, seed, "n1", "n2")
	procs := []*proc{w.start(0, begin, begin+5*sec), w.start(1, begin, begin+5*sec)}
	w.elect(procs[leader], 2, begin+sec, procs[1-leader])
	w.lead(procs[leader], 2, begin+sec+5*ms, begin+5*sec, 20*ms, procs[1-leader])
	return w
}

func TestDifferentClusters(t *testing.T) {
	first := rerun(t, 1, 0, 0).files()
	strangers := newWorld(t, 2, "a", "b")
	strangers.start(0, 0, sec)
	wantError(t, "are of different clusters: they have no member in common", first[0], strangers.files()[0])
	for _, begin := range []time.Duration{0, time.Hour} {
		same, other := rerun(t, 2, begin, 0).files(), rerun(t, 2, begin, 1).files()
		wantError(t, "are of different clusters: one has sent the entries", first[0], same[1])
		wantError(t, "are of different clusters: their leaders or logs", first[0], other[1])
		wantError(t, "are of different clusters", slices.Concat(first, same)...)
	}
}

func TestCommittedEntriesTellClustersApart(t *testing.T) {
	w := newWorld(t, 1, "n1", "n2")
	n1, n2 := w.start(0, 0, sec), w.start(1, 0, sec)
	n1.add(0, calls.Store{Entries: []calls.Entry{{Term: 2, Index: 9}}})
	n2.add(0, calls.Store{Entries: []calls.Entry{{Term: 3, Index: 9}}})
	open(t, w.files()...)
	n1.add(ms, calls.Commit{Index: 9})
	wantError(t, "their leaders or logs contradict each other", w.files()...)
}

func TestNewClusterInOldFiles(t *testing.T) {
	runs := []*world{rerun(t, 1, 0, 0), rerun(t, 2, time.Minute, 0), rerun(t, 3, 2*time.Minute, 0)}
	var paths []string
	for i := range 2 {
		var data []byte
		for _, w := range runs {
			data = append(data, encode(t, w.batches(w.procs[i])...)...)
		}
		paths = append(paths, write(t, "n.rsc", data))
	}
	r := open(t, paths...)
	wantLinks(t, runs[2].verify(r))
	wantWarnings(t, r, "an earlier cluster, which is left out. It ran until 2026-03-01 12:01:0")
}

func TestTwoLivesAtOnce(t *testing.T) {
	w, n1, n2, n3 := three(t, 5*sec)
	const want = `have two servers with the ID "n2" that ran at the same time`
	w.lead(n1, 2, 20*ms, 2*sec, 50*ms, n2)
	n3.server.ID, n3.ahead = n2.server.ID, n2.ahead
	wantError(t, want, w.files()...) // by their wall clocks
	n3.ahead = time.Hour
	w.lead(n1, 3, 3*sec, 5*sec, 50*ms, n3)
	wantError(t, want, w.files()...) // by their messages
}

func TestWallClockStepsBackBetweenLives(t *testing.T) {
	w, n1, n2, _ := three(t, 20*sec)
	n2.dead = 8 * sec
	again := w.restart(n2, 10*sec, 20*sec)
	again.ahead = -time.Hour
	w.lead(n1, 2, 20*ms, 8*sec, 50*ms, n2)
	w.lead(n1, 3, 10*sec, 20*sec, 50*ms, again)
	all := w.files()
	for _, paths := range [][]string{all, {all[1], all[3]}} { // with the leader's messages, and with only the terms
		r := open(t, paths...)
		w.verify(r)
		if lives := r.roster.known["n2"].lives; lives[0].first().file.path != all[1] || lives[1].begin() < lives[0].end() {
			t.Errorf("%d files: the lives of n2 are in the wrong order", len(paths))
		}
		if !slices.ContainsFunc(r.Warnings(), func(s string) bool { return strings.HasPrefix(s, "The wall clock of n2 stepped by -1h") }) {
			t.Errorf("warnings: %q", r.Warnings())
		}
	}
}

// A follower that cannot catch up gets the same entries again and again. No request is unique, so nothing ties the lives.
func TestRepeatedEntriesAreOneCluster(t *testing.T) {
	w, n1, n2, _ := three(t, sec)
	for i := range uint64(150) {
		w.request(n1, n2, calls.Request{Term: 2, Position: calls.Position{Term: 2, Index: i % 50}, Entries: 1}, time.Duration(i+2)*5*ms, ms)
	}
	w.verify(open(t, w.files()...))
}

// Equal runs have equal IDs, addresses and requests, and share their files.
func TestEachClusterOpens(t *testing.T) {
	tier.Slow(t)
	for name, c := range map[string]struct{ every, ahead time.Duration }{
		"at once":                  {every: 7 * ms},
		"in turn":                  {every: time.Minute},
		"with a clock that is off": {every: time.Minute, ahead: time.Hour},
	} {
		var runs []*world
		var data [2][]byte
		for i := range sharersMax + 1 {
			w := rerun(t, uint64(i), time.Duration(i)*c.every, 0)
			w.procs[1].ahead = c.ahead
			for k, p := range w.procs {
				data[k] = append(data[k], encode(t, w.batches(p)...)...)
			}
			runs = append(runs, w)
		}

		all, err := Clusters(t.Context(), []string{write(t, "n1.rsc", data[0]), write(t, "n2.rsc", data[1])}, Options{})
		if err != nil || len(all) != len(runs) {
			t.Fatalf("%s: %d clusters, want %d: %v", name, len(all), len(runs), err)
		}
		for i, cluster := range all {
			r, err := Open(t.Context(), cluster.Paths, Options{Cluster: cluster})
			if err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			wantLinks(t, runs[i].verify(r))
			r.Close()
		}
	}
}

func TestEmptyNodeNeverJoined(t *testing.T) {
	spare := newWorld(t, 2, "n3")
	spare.start(0, 0, sec)
	spare.members = nil

	r := open(t, append(rerun(t, 1, 0, 0).files(), spare.files()...)...)
	if got := r.Unjoined(); !slices.Equal(got.Empty, []string{"n3"}) || got.Count() != 1 {
		t.Errorf("got %q, want only n3", got)
	}
}
