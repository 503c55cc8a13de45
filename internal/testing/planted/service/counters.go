package service

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"sync"

	"github.com/hashicorp/raft"
)

// request is what a client sends, and also a command.
type request struct {
	op, key string
	n       int
	id      int64 // of a request that takes effect once; or else zero
	extra   int64 // the value that a swap expects, or a time
}

func parse(data []byte) (r request) {
	fmt.Sscan(string(data), &r.op, &r.key, &r.n, &r.id, &r.extra) // the last words may be missing
	return r
}

func (r request) bytes() []byte {
	return []byte(strings.TrimSuffix(fmt.Sprintf("%s %s %d %d %d", r.op, r.key, r.n, r.id, r.extra), " 0 0"))
}

// Answers besides the value of a counter.
const (
	exists   = "exists"
	conflict = "conflict"
)

// counters is the state machine.
type counters struct {
	old bool // it lacks the command put

	mu   sync.Mutex
	data struct {
		Values  map[string]int
		Answers map[int64]int // by ID
	}
}

func newCounters(old bool) *counters {
	c := &counters{old: old}
	c.data.Values, c.data.Answers = map[string]int{}, map[int64]int{}
	return c
}

func (c *counters) get(key string) int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.data.Values[key]
}

// Apply implements raft.FSM.
func (c *counters) Apply(log *raft.Log) any {
	c.mu.Lock()
	defer c.mu.Unlock()
	r, values := parse(log.Data), c.data.Values
	if answer, repeats := c.data.Answers[r.id]; repeats {
		return answer
	}
	switch {
	case r.op == "get":
	case r.op == "create" && values[r.key] > 0 && r.id == 0:
		return exists
	case r.op == "swap" && values[r.key] != int(r.extra):
		return conflict
	case r.op == "set", r.op == "create", r.op == "swap", r.op == "put" && !c.old:
		values[r.key] = r.n
	case r.op == "add":
		values[r.key] += r.n
	case r.op == "stamp":
		values[r.key] = r.n + int(r.extra%1000)
	default:
		panic("unknown command " + r.op)
	}
	if r.id != 0 {
		c.data.Answers[r.id] = values[r.key]
	}
	return values[r.key]
}

// Snapshot implements raft.FSM.
func (c *counters) Snapshot() (raft.FSMSnapshot, error) {
	data, err := json.Marshal(c.data)
	return snapshot(data), err
}

// Restore implements raft.FSM.
func (c *counters) Restore(r io.ReadCloser) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	clear(c.data.Values)
	clear(c.data.Answers)
	return json.NewDecoder(r).Decode(&c.data)
}

type snapshot []byte

// Persist implements raft.FSMSnapshot.
func (s snapshot) Persist(sink raft.SnapshotSink) error {
	_, err := sink.Write(s)
	return err
}

// Release implements raft.FSMSnapshot.
func (snapshot) Release() {}
