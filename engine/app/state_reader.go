package app

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/internal/base/human"
)

// errTooLarge means that a state is beyond FieldsMax or bytesMax.
var errTooLarge = fmt.Errorf("the state is too large to compare: it has more than %s fields or %d MiB",
	human.Thousands(FieldsMax), bytesMax>>20)

// stateReader reads the states of an app's state machines.
type stateReader struct {
	app      *App
	garbage  atomic.Int64
	localKey string // a path with a key that only one new state machine has. Those of other nodes are unknown

	mu     sync.Mutex
	walker *stateWalker
	recent [16]State // nodes pass through the same states, so only the first one sorts and copies
	oldest int
}

// walkerOf returns a walker for an app's states. Package sim has refused a malformed App.Ignore.
func walkerOf(a *App) *stateWalker {
	w := newWalker()
	w.ignore, _ = parsePatterns(a.Ignore)
	return w
}

// stateReading is a state, and what was left out of it.
type stateReading struct {
	State
	aside  []FieldChange // the fields that belong to a node
	unseen string        // describes a handle
}

// StateOf returns what must be equal on all nodes. It fails with errTooLarge, or a *Panic of App.State.
func (r *stateReader) StateOf(fsm raft.FSM) (State, error) {
	got, err := r.read(fsm)
	return got.State, err
}

// Garbage estimates the bytes that were allocated since the last call.
func (r *stateReader) Garbage() int64 { return r.garbage.Swap(0) }

func (r *stateReader) read(fsm raft.FSM) (stateReading, error) {
	var value any = fsm
	if r.app.State != nil {
		if err := Guard("App.State", func() { value = r.app.State(fsm) }, nil); err != nil {
			return stateReading{}, err
		}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	w := r.walker
	if w.read(value); w.full() {
		return stateReading{}, fmt.Errorf("%w. Draw commands from fewer keys, or return less from %s", errTooLarge, r.app.StateFunc())
	}
	r.garbage.Add(int64(len(w.text)))
	if r.app.State != nil {
		r.garbage.Add(int64(w.bytes + 64*len(w.fields))) // it probably copies the state
	}
	at := slices.IndexFunc(r.recent[:], func(s State) bool { return s.hash == w.hash })
	if at < 0 {
		at, r.oldest = r.oldest, (r.oldest+1)%len(r.recent)
		r.recent[at] = w.state()
		r.garbage.Add(int64(r.recent[at].Size()))
	}
	slices.SortFunc(w.aside, func(a, b FieldChange) int { return strings.Compare(a.Path, b.Path) })
	return stateReading{r.recent[at], w.aside, w.unseen}, nil
}

// learnLocal finds the fields that belong to a node, such as its name. They differ between two new state machines, or have their time of birth.
// A time that App.State returns is compared, since it may be that of the last command.
func (r *stateReader) learnLocal(one, other raft.FSM) {
	a, errA := r.read(one)
	b, errB := r.read(other)
	if errA != nil || errB != nil {
		return // the next read fails too
	}
	local := map[string]bool{}
	for c := range Diff(a.State, b.State) {
		if local[c.Path] = true; c.Old == "" && strings.Contains(c.Path, `["`) {
			r.localKey = c.Path
		}
	}
	r.walker.local = local
	if r.app.State != nil {
		return
	}

	now := time.Now()
	today, seconds := now.UTC().Format(time.DateOnly), strconv.FormatInt(now.Unix(), 10)
	for i := range a.Len() {
		if value := strings.TrimPrefix(a.value(i), `"`); strings.HasPrefix(value, today) || strings.HasPrefix(value, seconds) {
			local[a.path(i)] = true
		}
	}
}
