package peek

import (
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/internal/source"
)

// AppGoroutine is a goroutine with code of the app on its stack.
type AppGoroutine struct {
	ID    uint64
	Actor string // see app.ActorKey; empty for the state machine's

	At      source.Frame // the line at which it waits; zero if it has called raftscope
	Start   source.Frame // its go statement; zero unless that is in the user's own files
	Handles bool         // it is in App.Serve or the handler, which raftscope has called

	Blocked bool      // it waits for raft or the simulation
	Locks   bool      // it waits for a mutex
	State   string    // the runtime's, like "chan send"
	Wakes   time.Time // when its next timer fires; zero without one

	owner goroutineOwner
}

// Owns reports whether a worker belongs to the life.
func (l *Labels) Owns(w AppGoroutine) bool { return w.owner == l.goroutineOwner }

// Census returns the workers of the caller's bubble. It stops the world, and takes about a millisecond.
func Census() (workers []AppGoroutine) {
	parked := parkedSelects{}
	parked.addTimers()
	parked.addSleeps()
	for _, g := range parseTraceback(traceback()) {
		if !g.bubbled || !slices.ContainsFunc(g.frames, source.Frame.InApp) {
			continue
		}
		w := AppGoroutine{
			ID: g.id, Actor: g.actor, Start: g.start(), Handles: g.handles(), State: g.state, Locks: g.waitsForLock(), owner: g.owner,
			Blocked: g.waitsForSimulation() || slices.ContainsFunc(g.frames, source.Frame.InRaft),
		}
		w.At, _ = g.culprit()
		if left := parked[g.id].timer; left > 0 || !g.durable {
			w.Wakes = time.Now().Add(left)
		}
		workers = append(workers, w)
	}
	return workers
}

// start returns the go statement. If a helper such as WaitGroup.Go has that, it returns the function that it runs.
func (g goroutine) start() source.Frame {
	if g.creator.InRaftscope() || g.creator.InRaft() {
		return source.Frame{}
	}
	for _, f := range slices.Backward(append(slices.Clip(g.frames), g.creator)) {
		if f.InApp() && !strings.Contains(f.File, "@v") && !strings.Contains(f.File, "/vendor/") {
			return f
		}
	}
	return source.Frame{}
}

// isGuarded reports whether raftscope has called the app with a time limit, as it does for a state machine.
func (g goroutine) isGuarded() bool { return g.frames.has("raftscope/engine/app.Guard") }

// handles reports whether raftscope has called App.Serve or its handler. These may wait for as long as a fault lasts.
func (g goroutine) handles() bool {
	return g.frames.has("raftscope/engine/app.Recover") && !g.isGuarded()
}

// serves reports whether the goroutine runs the user's code that calls raft.
func (g goroutine) serves() bool { return g.handles() || g.actor != "" && !g.isGuarded() }

// addSleeps adds the goroutines of the caller's bubble that are in time.Sleep.
func (all parkedSelects) addSleeps() {
	for timer, left := range timers {
		arg := field(timer, "arg")
		if arg.Kind() == reflect.Pointer { // field has only opened the interface
			arg = arg.Elem()
		}
		if id := field(arg, "goid"); id.CanUint() {
			all[id.Uint()] = selectCases{timer: left}
		}
	}
}

// IsIdle reports whether a raft has nothing to do: its main goroutine and that of its state machine wait for work, all entries
// are applied, and no VerifyLeader or transfer is in progress.
func IsIdle(r *raft.Raft) bool {
	v := reflect.ValueOf(r).Elem()
	awaited := func(channel string) bool { return field(hchan(v.FieldByName(channel)), "recvq.first").IsValid() }
	transfers, verifies := field(v, "leaderState.leadershipTransferInProgress"), field(v, "leaderState.notify")
	return awaited("applyCh") && awaited("fsmMutateCh") && r.AppliedIndex() == r.LastIndex() &&
		transfers.CanInt() && transfers.Int() == 0 && verifies.Kind() == reflect.Map && verifies.Len() == 0
}
