package planted

import (
	crand "crypto/rand"
	"encoding/json"
	"io"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
)

type data struct {
	Counts  map[string]int
	Leases  map[string]time.Time
	Tickets map[string]string
	Issued  int
	Request string // the last one
}

type memory struct {
	flaw flaw
	node string
	mu   sync.Mutex
	data data
}

var issuedByAll atomic.Int64

func inMemory(f flaw) app.App {
	return app.App{
		Name: string(f), Command: Command, Describe: describe, Once: true,
		New: func(node, _ string) (raft.FSM, error) { return newMemory(f, node), nil },
	}
}

func newMemory(f flaw, node string) *memory {
	m := &memory{flaw: f, node: node, data: data{Counts: map[string]int{}, Leases: map[string]time.Time{}, Tickets: map[string]string{}}}
	for i := 0; f == largeMap && i < 20; i++ {
		m.data.Counts["k"+strconv.Itoa(10+i)] = 0
	}
	return m
}

func (m *memory) Apply(log *raft.Log) any {
	m.mu.Lock()
	defer m.mu.Unlock()
	c, d := parse(log.Data), &m.data
	if c.request != "" && c.request == d.Request && (m.flaw != retry || c.op != "add") {
		return nil
	}
	d.Request = c.request
	switch c.op {
	case "add":
		d.Counts[c.key] += c.n
		return d.Counts[c.key]
	case "del":
		if _, leased := d.Leases[c.key]; leased && m.flaw == panics {
			panic("delete of a leased key")
		}
		delete(d.Counts, c.key)
	case "lease":
		length := time.Second
		if m.flaw == leaseHour {
			length = time.Hour
		}
		d.Leases[c.key] = m.now(log, clock).Add(length)
	case "expire":
		now := m.now(log, leaseSecond, leaseHour)
		maps.DeleteFunc(d.Leases, func(_ string, end time.Time) bool { return end.Before(now) })
	case "pick":
		d.Counts[m.first(mapOrder, largeMap)]++
		return m.first(answerOrder)
	case "ticket":
		d.Issued++
		d.Tickets[c.key] = m.ticket()
	}
	return nil
}

// now returns the leader's time of an entry. With one of the flaws, it reads the clock.
func (m *memory) now(log *raft.Log, flaws ...flaw) time.Time {
	if slices.Contains(flaws, m.flaw) {
		return time.Now()
	}
	return log.AppendedAt
}

// first returns the smallest key. With one of the flaws, it returns any.
func (m *memory) first(flaws ...flaw) string {
	keys := append(slices.Collect(maps.Keys(m.data.Counts)), "k2")
	if slices.Contains(flaws, m.flaw) {
		return keys[0]
	}
	return slices.Min(keys)
}

func (m *memory) ticket() string {
	switch m.flaw {
	case random:
		return strconv.Itoa(rand.Int())
	case crypto:
		return crand.Text()
	case global:
		return strconv.FormatInt(issuedByAll.Add(1), 10)
	}
	return strconv.Itoa(m.data.Issued)
}

func (m *memory) Snapshot() (raft.FSMSnapshot, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	d := m.data
	d.Counts, d.Leases, d.Tickets = maps.Clone(d.Counts), maps.Clone(d.Leases), maps.Clone(d.Tickets)
	switch m.flaw {
	case alias:
		d.Counts = m.data.Counts
	case dropped:
		d.Issued = 0
	}
	return snapshot{d}, nil
}

func (m *memory) count(key string) int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.data.Counts[key]
}

func (m *memory) Restore(r io.ReadCloser) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	var d data
	if m.flaw == merge {
		d.Counts = m.data.Counts
	}
	if err := json.NewDecoder(r).Decode(&d); err != nil {
		return err
	}
	m.data = d
	return nil
}

// snapshot writes a value as JSON.
type snapshot struct{ value any }

func (snapshot) Release() {}

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	if err := json.NewEncoder(sink).Encode(s.value); err != nil {
		sink.Cancel()
		return err
	}
	return sink.Close()
}

type batching struct{ *memory }

func withBatches() app.App {
	a := inMemory("batching")
	a.New = func(node, _ string) (raft.FSM, error) { return batching{newMemory("batching", node)}, nil }
	return a
}

func (b batching) ApplyBatch(logs []*raft.Log) []any {
	answers := make([]any, len(logs))
	for i, log := range logs {
		if log.Type == raft.LogCommand {
			answers[i] = b.Apply(log)
		}
	}
	return answers
}
