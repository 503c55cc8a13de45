//go:build unix && slow

package endtoend

import (
	"path/filepath"
	"testing"
	"time"

	"raftscope/internal/testing/skewtest"
)

// clock is what "raftscope info" says about a server's clock, or the truth about it.
type clock struct {
	Node          string
	ClockOf       string `json:"clock_of"`
	Ahead, Margin time.Duration
	Drift         float64 // in parts per million
}

// All servers had the same clock. So after we have changed the clocks in the files, we know the true offsets.
func (d *demo) testWrongClocks(t *testing.T, r run) {
	truth := map[string]clock{"n1": {}, "n2": {Ahead: 3 * time.Second, Drift: 100}, "n3": {Ahead: -3 * time.Second, Drift: -100}}
	var files []string
	for node, c := range truth {
		files = append(files, skewtest.Skew(t, filepath.Join(d.dir, node+".rsc"), c.Ahead, c.Drift))
	}
	var info struct{ Join struct{ Servers []clock } }
	d.askJSON(t, &info, append([]string{"info"}, files...)...)
	if len(info.Join.Servers) != len(truth) {
		t.Fatalf("the servers are %+v", info.Join.Servers)
	}
	var margin time.Duration // of the difference between any two clocks
	for _, c := range info.Join.Servers {
		margin = max(margin, 2*c.Margin)
	}
	deliveries := r.deliveries()
	span := deliveries[len(deliveries)-1].born - deliveries[0].born
	reference := info.Join.Servers[0].ClockOf
	for _, c := range info.Join.Servers {
		ahead, drift := truth[c.Node].Ahead-truth[reference].Ahead, truth[c.Node].Drift-truth[reference].Drift
		t.Logf("%s: off by %v and %.1f ppm, with a margin of %v", c.Node, c.Ahead-ahead, c.Drift-drift, c.Margin)
		// Ahead is measured at the first messages. The clocks have already drifted by then.
		if c.ClockOf != reference || (c.Ahead-ahead).Abs() > margin+drifted(deliveries[0].born, 200) {
			t.Errorf("%s is %v ahead of %s, want %v ± %v ahead of %s", c.Node, c.Ahead, c.ClockOf, ahead, margin, reference)
		}
		if drifted(span, c.Drift-drift).Abs() > 2*margin {
			t.Errorf("%s drifts by %.1f ppm, want %.1f ppm, within %v in %v", c.Node, c.Drift, drift, 2*margin, span)
		}
	}

	// Each request has the same sender as with the right clocks, and takes as long.
	d.ask(t, append([]string{"check"}, files...)...)
	want, got := r.trips(), d.read(t, files...).trips()
	if len(got) != len(want) {
		t.Errorf("%d requests are linked, want %d", len(got), len(want))
	}
	for request, w := range want {
		if g := got[request]; g.sender != w.sender || (g.took-w.took).Abs() > 2*margin+drifted(w.took, 200) {
			t.Fatalf("%s: got %+v, want %+v", request, g, w)
		}
	}
}

// drifted returns how much a clock gains in d.
func drifted(d time.Duration, ppm float64) time.Duration {
	return time.Duration(float64(d) * ppm / 1e6)
}

// trip is how a request got to its receiver.
type trip struct {
	sender string
	took   time.Duration
}

// trips returns the trips of the linked deliveries, by their identities.
func (r run) trips() map[string]trip {
	names, trips := r.identities(), map[string]trip{}
	for _, m := range r.deliveries() {
		if len(m.causes) > 0 {
			trips[names[m]] = trip{names[m.causes[0]], m.born - m.causes[0].born}
		}
	}
	return trips
}
