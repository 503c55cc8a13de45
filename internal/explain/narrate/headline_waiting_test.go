package narrate_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/recordertest"
	"raftscope/replay"
	"raftscope/sm"
)

// play is a cluster in which n1 leads and has written an entry to its disk.
type play struct {
	*recordertest.Script
	nodes              map[string]sm.ID
	exec, apply, entry sm.ID
	rpc                map[string]sm.ID
}

func newPlay(nodes int) *play {
	p := &play{Script: recordertest.New(), nodes: map[string]sm.ID{}, rpc: map[string]sm.ID{}}
	for i := 1; i <= nodes; i++ {
		name := fmt.Sprintf("n%d", i)
		p.nodes[name] = p.Born("node", name, 1, "", name, "")
		p.Attr(p.nodes[name], "term", 2)
	}
	for i := range 4 {
		p.Born("entry", "n1", 1, "stored", fmt.Sprintf("1/%d", i+1), "")
	}
	p.Move(p.nodes["n1"], "candidate", "leader")
	p.exec = p.Born("exec", "n1", 0, "", "1", "set x 1")
	p.Move(p.exec, "executed", "proposed")
	p.apply = p.Born("apply", "n1", 1, "", "", "set x=1")
	p.Link(p.exec, p.apply, "proposes")
	p.entry = p.Born("entry", "n1", 1, "", "2/5", "set x=1")
	p.Link(p.apply, p.entry, "becomes")
	p.Move(p.entry, "stored")
	p.Move(p.apply, "appending", "replicating")
	return p
}

func (p *play) send(peer string) sm.ID {
	id := p.Born("append-rpc", "n1", 1, "", "n1>"+peer, "entries 5..5")
	p.Attr(id, "term", 2)
	p.Attr(id, "prev-index", 4)
	p.Attr(id, "entries", 1)
	p.Link(p.entry, id, "sent by")
	p.rpc[peer] = id
	return id
}

// arrive makes a request arrive at a peer, which handles it.
func (p *play) arrive(peer string) sm.ID {
	p.Move(p.send(peer), "delivered")
	f := p.Born("append-follower", peer, 1, "", "n1>"+peer, "entries 5..5")
	p.Link(p.rpc[peer], f, "arrives as")
	p.Move(f, "processing")
	return f
}

// A write waits for the operations that its headline is about, the first to end first.
func TestAwaited(t *testing.T) {
	for _, test := range []struct {
		name string
		do   func(*play)
		want string
	}{
		{"nothing sent", func(p *play) {}, ""},
		{"requests and answers in flight", func(p *play) {
			p.send("n2")
			p.Move(p.arrive("n3"), "DONE")
			p.Move(p.rpc["n3"], "answered")
		}, "append-rpc#12 append-rpc#11"},
		{"a disk that is busy", func(p *play) {
			p.send("n3")
			p.arrive("n2")
			p.Move(p.Born("truncate", "n2", 1, "", "5..7", ""), "deleting")
		}, "truncate#14 append-rpc#11"},
		{"held by the user", func(p *play) {
			p.Move(p.arrive("n2"), "DONE")
			p.Move(p.rpc["n2"], "answered")
			p.Attr(p.rpc["n2"], "held", 1)
			p.send("n3")
		}, "append-rpc#13 append-rpc#11"},
		{"a request that failed because of a busy disk", func(p *play) {
			p.Fail(p.send("n2"), "FAILED", 0, "timeout")
			p.Move(p.Born("append", "n2", 1, "pending", "4..4", ""), "writing")
		}, "append#12"},
		{"a majority, but the leader is busy", func(p *play) {
			p.Move(p.send("n3"), "DONE")
			p.Move(p.Born("append", "n1", 1, "", "6..7", ""), "writing")
		}, "append#12"},
		{"the FSM", func(p *play) {
			p.Move(p.entry, "committed", "applying")
			p.Move(p.apply, "committed")
		}, "entry#10"},
		{"the response", func(p *play) {
			p.Move(p.entry, "committed", "applying", "APPLIED")
			p.Move(p.apply, "committed", "DONE")
		}, ""},
	} {
		p := newPlay(3)
		test.do(p)
		v := timeline(t, p.Events).View()
		var got []string
		for _, m := range narrate.Awaited(v, v.Exec(1).Machine) {
			got = append(got, m.Name())
		}
		if got := strings.Join(got, " "); got != test.want {
			t.Errorf("%s: %q, want %q", test.name, got, test.want)
		}
	}
}

// crowded returns a run in which the leader is cut off under load. Thousands of writes wait for
// acks, and one that reads first waits for all of them.
func crowded(tb testing.TB) *replay.Timeline {
	c := recordertest.NewCluster()
	c.Add(sm.Event{Type: sm.Command, Text: "cut n1 | n2 n3"})
	for i := range 5000 {
		label := "set x " + strconv.Itoa(i)
		exec := c.Born("exec", "n1", 1, "", strconv.Itoa(i+1), label)
		c.Move(exec, "executed", "proposed")
		apply := c.Born("apply", "n1", 1, "", "", label)
		c.Link(exec, apply, "proposes")
		entry := c.Born("entry", "n1", 1, "", "2/"+strconv.Itoa(i+1), label)
		c.Link(apply, entry, "becomes")
		c.Move(entry, "stored")
		if i == 4999 { // the last one is sent again and again
			for k := range 1000 {
				rpc := c.Born("append-rpc", "n1", 1, "", []string{"n1>n2", "n1>n3"}[k%2], "1 entry")
				c.Attr(rpc, "term", 2)
				c.Attr(rpc, "entries", 1)
				c.Attr(rpc, "prev-index", int64(i))
				c.Link(entry, rpc, "sent by")
				c.Fail(rpc, "FAILED", 0, "timeout")
			}
		}
		c.Move(apply, "appending", "replicating")
	}
	queued := c.Born("exec", "n1", 1, "", "5001", "incr x")
	c.Move(queued, "await-fsm")
	return timeline(tb, c.Events)
}

func TestCrowdedLeaderIsCutOff(t *testing.T) {
	if got, want := narrate.ActivityOf(crowded(t).View(), "n1").Text, "cut off"; got != want {
		t.Errorf("n1 does %q, want %q", got, want)
	}
}

// BenchmarkCrowded asks what a frame and a key need. The cost should not grow with the number of waiting writes.
func BenchmarkCrowded(b *testing.B) {
	v := crowded(b).View()
	for _, bench := range []struct {
		name string
		ask  func()
	}{
		{"write", func() { narrate.Awaited(v, v.Exec(5000).Machine) }},
		{"read", func() { narrate.Awaited(v, v.Exec(5001).Machine) }},
		{"node", func() { narrate.ActivityOf(v, "n1") }},
	} {
		b.Run(bench.name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				bench.ask()
			}
		})
	}
}

// timeline returns the run of a script.
func timeline(t testing.TB, events []sm.Event) *replay.Timeline {
	t.Helper()
	tl := replay.NewTimeline()
	if err := tl.AddKinds(recordertest.Kinds()); err != nil {
		t.Fatal(err)
	}
	if err := tl.Append(events); err != nil {
		t.Fatal(err)
	}
	if d := tl.Damage(); d.Events > 0 {
		t.Fatalf("damage: %v", d.Reasons)
	}
	return tl
}
