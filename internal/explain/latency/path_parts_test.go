package latency_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/sm"
)

// TestParts has the cases that do not occur in the simulated network.
func TestParts(t *testing.T) {
	c := recordertest.NewCluster()
	exec := c.Born("exec", "n1", 1, "", "1", "set x 1")
	c.Wait(100_000)
	c.Move(exec, "executed", "proposed")
	apply := c.Born("apply", "n1", 1, "", "", "set x 1")
	c.Link(exec, apply, "proposes")
	entry := c.Born("entry", "n1", 1, "created", "2/9", "set x 1")
	c.Link(apply, entry, "becomes")
	c.Wait(40_000)
	c.Move(entry, "stored")
	rpc := c.Born("append-rpc", "n1", 1, "", "n1>n2", "1 entry")
	c.Link(entry, rpc, "sent by")
	c.Wait(90_000)
	flying := names(timelinetest.Of(t, c.Events), exec)
	c.Move(rpc, "DONE") // a real network does not say when the message arrived
	c.Wait(5_000)
	c.Move(entry, "committed", "applying")
	c.Wait(3_000)
	c.AttrText(exec, "told", "ok")
	c.Move(exec, "DONE")
	if want := "executing, n1's disk, to n2"; flying != want {
		t.Errorf("in flight: %s, expected %s", flying, want)
	}
	if got, want := names(timelinetest.Of(t, c.Events), exec), "executing, n1's disk, to n2 and back, waiting to commit, applying"; got != want {
		t.Errorf("%s, expected %s", got, want)
	}
}

// stagesOf adds up the path of a write by stage.
func stagesOf(v replay.View, exec *replay.Machine) (all []latency.WritePart) {
	for _, s := range latency.Path(v, exec) {
		if i := slices.IndexFunc(all, func(p latency.WritePart) bool { return p.Stage == s.Stage }); i >= 0 {
			all[i].Took += s.Took
		} else {
			all = append(all, latency.WritePart{Stage: s.Stage, Node: s.Node, Took: s.Took})
		}
	}
	return all
}

func names(tl *replay.Timeline, exec sm.ID) string {
	var all []string
	for _, p := range stagesOf(tl.View(), tl.Machine(exec)) {
		all = append(all, p.Name())
	}
	return strings.Join(all, ", ")
}

// TestDamaged: a recording may lack any event, and have machines that finish twice and times of
// centuries.
func TestDamaged(t *testing.T) {
	tier.Slow(t)
	r := rand.New(rand.NewPCG(3, 4))
	for range tier.Size(30) {
		var events []sm.Event
		for _, e := range recordertest.Workload(3000) {
			if e.Type == sm.Moved && r.IntN(10) == 0 {
				e.State = sm.State(r.IntN(8))
			}
			if r.IntN(300) == 0 {
				e.At = sm.Time(r.Int64())
			}
			if r.IntN(20) > 0 {
				events = append(events, e)
			}
		}
		tl := timelinetest.Of(t, events)
		for range 20 {
			if surveyOf(tl.At(r.IntN(tl.Events()+1)), 5).FullText() == "" {
				t.Fatal("no text")
			}
		}
	}
}

// BenchmarkMillion reads a run of a million machines, and asks for the figures.
func BenchmarkMillion(b *testing.B) {
	tl := timelinetest.Of(b, nil)
	c := recordertest.NewCluster()
	for c.Machines() < 1_000_000 {
		c.Write()
		if len(c.Events) > 1<<16 {
			if err := tl.Append(c.Take()); err != nil {
				b.Fatal(err)
			}
		}
	}
	for b.Loop() {
		surveyOf(tl.View(), 50)
	}
}
