package latency_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/sm"
)

func TestHeadline(t *testing.T) {
	part := func(s latency.Stage, node string, ms float64) latency.Part {
		return latency.Part{Stage: s, Node: node, Took: sm.Time(ms * 1e6)}
	}
	for _, test := range []struct {
		s    latency.Summary
		want string
	}{
		{latency.Summary{}, "No write has finished yet."},
		{latency.Summary{Failed: 2, Unknown: 1}, "No write has succeeded yet."},
		{latency.Summary{OK: 1}, "A write takes 0 µs."},
		{latency.Summary{OK: 1, Failed: 1, Unknown: 1}, "A successful write takes 0 µs."},
		{latency.Summary{OK: 1, Parts: []latency.Part{part(latency.LeaderDisk, "n3", 2.5), part(latency.ToFollower, "", 2), part(latency.FollowerDisk, "", 2.1), part(latency.Reply, "", 2.4)}},
			"A write takes 9.00 ms. Half of that is two disk writes, one after the other."},
		{latency.Summary{OK: 1, Parts: []latency.Part{part(latency.LeaderDisk, "n3", 2), part(latency.ToFollower, "n2", 4), part(latency.FollowerDisk, "n2", 95), part(latency.Reply, "n2", 4)}},
			"A write takes 105 ms. Most of that is n2's disk."},
		{latency.Summary{OK: 1, Parts: []latency.Part{part(latency.FollowerDisk, "", 2000)}}, "A write takes 2.00 s. Almost all of that is the follower's disk."},
		{latency.Summary{OK: 1, Parts: []latency.Part{part(latency.LeaderDisk, "n3", 0.1), part(latency.ToFollower, "n2", 0.2), part(latency.Reply, "n2", 0.2)}},
			"A write takes 500 µs. Most of that is the network."},
		{latency.Summary{OK: 1, Parts: []latency.Part{part(latency.Queue, "n3", 30), part(latency.LeaderDisk, "n3", 2)}}, "A write takes 32.0 ms. Most of that is waiting in a queue."},
		{latency.Summary{OK: 1, Parts: []latency.Part{part(latency.Executing, "", 1), part(latency.Queue, "", 1.5), part(latency.LeaderDisk, "n3", 1), part(latency.FollowerDisk, "", 1), part(latency.ToSend, "", 1), part(latency.Applying, "", 1), part(latency.ToCommit, "", 1)}},
			"A write takes 7.50 ms. 46% of that is disk writes and waiting in a queue."},
	} {
		for _, p := range test.s.Parts {
			test.s.Took += p.Took
		}
		if got := test.s.Headline(); got != test.want {
			t.Errorf("%s\nexpected\n%s", got, test.want)
		}
	}
}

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

func names(tl *replay.Timeline, exec sm.ID) string {
	var all []string
	for _, p := range latency.Parts(tl.View(), tl.Machine(exec)) {
		all = append(all, p.Name())
	}
	return strings.Join(all, ", ")
}

// TestDamaged: a recording may lack any event, and have machines that finish twice and times of
// centuries.
func TestDamaged(t *testing.T) {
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
			if surveyOf(tl.At(r.IntN(tl.Events()+1)), 5).Text() == "" {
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
