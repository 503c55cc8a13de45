package join

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/recorder/wire"
)

const (
	us  = time.Microsecond
	ms  = time.Millisecond
	sec = time.Second
)

// epoch is the true date of time 0 in a world.
var epoch = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)

// world makes up the history of a cluster, and knows the truth about it. Its times are true times.
type world struct {
	awaited []string // what a run that follows it has waited for

	t       testing.TB
	rand    *rand.Rand
	members []calls.Member
	procs   []*proc
	index   uint64 // of the last entry

	// The delays of requests and responses. Each gets a random addition, mostly below jitter.
	there, back, jitter time.Duration

	ops    calls.Op // numbers are unique in the world
	times  map[calls.Op]time.Duration
	sendOf map[calls.Op]calls.Op
}

// proc is one life of a server.
type proc struct {
	server     calls.Server
	life       calls.Life
	born, dead time.Duration
	records    []calls.Record
	alone      bool // it has bootstrapped with itself as the only member

	ahead  time.Duration
	drift  float64                              // in parts per million
	warp   func(at time.Duration) time.Duration // added to both clocks
	step   func(at time.Duration) time.Duration // added to the wall clock
	paused [2]time.Duration                     // from and to; both clocks stop
}

func newWorld(t testing.TB, seed uint64, ids ...calls.ServerID) *world {
	w := &world{t: t, rand: rand.New(rand.NewPCG(seed, 1)), there: 40 * us, back: 40 * us, jitter: 100 * us,
		times: map[calls.Op]time.Duration{}, sendOf: map[calls.Op]calls.Op{}}
	for i, id := range ids {
		w.members = append(w.members, calls.Member{ID: id, Address: fmt.Sprintf("10.0.0.%d:8300", i+1)})
	}
	return w
}

// three returns a world with three servers whose clocks disagree.
func three(t testing.TB, end time.Duration) (w *world, n1, n2, n3 *proc) {
	w = newWorld(t, 1, "n1", "n2", "n3")
	n1, n2, n3 = w.start(0, 0, end), w.start(1, 3*ms, end), w.start(2, 7*ms, end)
	n2.ahead, n2.drift = 3*sec, 100
	n3.ahead, n3.drift = -250*ms, -40
	return w, n1, n2, n3
}

func (w *world) start(member int, born, dead time.Duration) *proc {
	m := w.members[member]
	p := &proc{server: calls.Server{ID: m.ID, Address: m.Address}, life: calls.Life(w.rand.Uint64()), born: born, dead: dead}
	w.procs = append(w.procs, p)
	return p
}

// restart returns a later life on the same machine.
func (w *world) restart(p *proc, born, dead time.Duration) *proc {
	next := w.start(slices.IndexFunc(w.members, func(m calls.Member) bool { return m.ID == p.server.ID }), born, dead)
	next.ahead, next.drift = p.ahead, p.drift
	return next
}

func (p *proc) ticks(at time.Duration) time.Duration {
	at -= min(max(at, p.paused[0]), p.paused[1]) - p.paused[0]
	if p.warp != nil {
		at += p.warp(at)
	}
	return at + time.Duration(float64(at)*p.drift/1e6)
}

func (p *proc) own(at time.Duration) time.Duration { return p.ticks(at) - p.ticks(p.born) }

func (p *proc) wall(at time.Duration) time.Time {
	if p.step != nil {
		return epoch.Add(p.ticks(at) + p.ahead + p.step(at))
	}
	return epoch.Add(p.ticks(at) + p.ahead)
}

// awake returns the first time from at on when p is not paused.
func (p *proc) awake(at time.Duration) time.Duration {
	if at > p.paused[0] && at < p.paused[1] {
		return p.paused[1] + (at-p.paused[0])/10000
	}
	return at
}

func (p *proc) add(at time.Duration, call calls.Call) {
	p.records = append(p.records, calls.Record{At: at, Call: call})
}

func (w *world) op(at time.Duration) calls.Op {
	w.ops++
	w.times[w.ops] = at
	return w.ops
}

func (w *world) delay(least time.Duration) time.Duration {
	return least + time.Duration(w.rand.ExpFloat64()*float64(w.jitter))
}

// between returns a time like raft's randomTimeout.
func (w *world) between(least time.Duration) time.Duration {
	return least + time.Duration(w.rand.Int64N(int64(least)))
}

// send records a Send, and its Answer with an error unless that is empty.
func (w *world) send(from, to *proc, req calls.Request, at, answered time.Duration, err string) calls.Op {
	op := w.op(at)
	from.add(at, calls.Send{Op: op, To: to.server.ID, Request: req})
	from.add(answered, calls.Answer{Op: op, Response: calls.Response{Term: req.Term}, Err: err})
	return op
}

func (w *world) receive(send calls.Op, from, to *proc, req calls.Request, at, answered time.Duration) calls.Op {
	op := w.op(at)
	w.sendOf[op] = send
	to.add(at, calls.Receive{Op: op, From: from.server.ID, Request: req})
	to.add(answered, calls.Answer{Op: op, Response: calls.Response{Term: req.Term}})
	return op
}

// request sends a request, and returns when the sender has the answer.
func (w *world) request(from, to *proc, req calls.Request, at, work time.Duration) time.Duration {
	at = from.awake(at)
	received := to.awake(at + w.delay(w.there))
	answered := to.awake(received + work)
	done := from.awake(answered + w.delay(w.back))
	if received < to.born || answered > to.dead {
		w.send(from, to, req, at, done, "connection refused")
		return done + 50*ms
	}
	w.receive(w.send(from, to, req, at, done, ""), from, to, req, received, answered)
	return done
}

// elect sends the requests of an election.
func (w *world) elect(leader *proc, term uint64, at time.Duration, others ...*proc) {
	for _, p := range others {
		w.request(leader, p, calls.Request{RPC: calls.RequestVote, Term: term, Position: calls.Position{Term: term - 1, Index: w.index}}, at, 2*ms)
	}
}

// lead sends heartbeats, and an entry about once per pace. If pace is zero, it sends empty requests instead.
func (w *world) lead(leader *proc, term uint64, from, to, pace time.Duration, followers ...*proc) {
	first := w.index
	for _, p := range followers {
		for at := from + w.between(100*ms); at < to; at += w.between(100 * ms) {
			at = w.request(leader, p, calls.Request{Term: term}, at, 10*us)
		}
		req := calls.Request{Term: term, Position: calls.Position{Term: term, Index: first}, Commit: first, Entries: min(int(pace), 1)}
		for at := from; at < to; at += w.between(cmp.Or(pace*2/3, 50*ms)) {
			at = w.request(leader, p, req, at, 300*us)
			req.Position.Index += uint64(req.Entries)
			w.index = max(w.index, req.Position.Index)
		}
	}
	leader.add(from, calls.Become{Role: calls.Leader})
}

// batches returns what p records, in batches of 200 ms.
func (w *world) batches(p *proc) (all []*calls.Batch) {
	records := slices.Clone(p.records)
	slices.SortStableFunc(records, func(a, b calls.Record) int { return cmp.Compare(a.At, b.At) })
	head := calls.Head{Server: p.server, Life: p.life, After: calls.AfterStart}
	head.State.Configuration = calls.Configuration{Index: 1, Members: w.members}
	if p.alone {
		head.State.Configuration.Members = []calls.Member{{ID: p.server.ID, Address: p.server.Address}}
	}
	for at := p.born; at < p.dead; {
		until := min(p.awake(at+200*ms), p.dead)
		head.Number, head.At, head.Wall = head.Number+1, p.own(at), p.wall(at)
		b := &calls.Batch{Head: head, Until: p.own(until)}
		for ; len(records) > 0 && records[0].At <= until; records = records[1:] {
			b.Records = append(b.Records, calls.Record{At: p.own(records[0].At), Call: records[0].Call})
			switch c := records[0].Call.(type) {
			case calls.Send:
				head.Operations, head.State.Term = head.Operations+1, max(head.State.Term, c.Request.Term)
			case calls.Receive:
				head.Operations, head.State.Term = head.Operations+1, max(head.State.Term, c.Request.Term)
			}
		}
		all, at, head.After = append(all, b), until, calls.AfterBatch
	}
	return all
}

// plain returns the frame of a batch.
func plain(b *calls.Batch) []byte {
	var e calls.Encoder
	e.Begin(nil, &b.Head)
	for _, r := range b.Records {
		calls.Add(&e, r.At, r.Call)
	}
	return e.Finish(b.Until)
}

// encode returns the frames of batches, compressed.
func encode(t testing.TB, batches ...*calls.Batch) (data []byte) {
	p := wire.Packer{RatioMax: calls.RatioMax}
	for _, b := range batches {
		frame, err := p.Pack(plain(b))
		if err != nil {
			t.Fatal(err)
		}
		data = append(data, frame...)
	}
	return data
}

// write writes a server's file into a new folder.
func write(t testing.TB, name string, parts ...[]byte) string {
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, append([]byte(calls.Magic), slices.Concat(parts...)...), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// files writes a file for each life.
func (w *world) files() (paths []string) {
	for _, p := range w.procs {
		paths = append(paths, write(w.t, string(p.server.ID)+".rsc", encode(w.t, w.batches(p)...)))
	}
	return paths
}

func open(t testing.TB, paths ...string) *Run {
	t.Helper()
	r, err := Open(t.Context(), paths, Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { r.Close() })
	return r
}
