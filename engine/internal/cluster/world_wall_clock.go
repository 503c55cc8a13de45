package cluster

import (
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/simnet"
)

// With clock=wall, a World runs outside of a bubble. Its goroutines run in parallel, also between
// commands, and the root only collects their events. This file has what replaces the guarantees of
// virtual time.

const (
	// wallTick is how long the root waits at most, if nothing happens.
	wallTick = 100 * time.Millisecond
	// gatherTime is how long the root lets events gather. Waking it for each one would slow raft down.
	gatherTime = time.Millisecond
	// unreadMax is how long events may wait for the root before the background clients pause. The root
	// blocks if nobody reads its output, and memory would grow without limit.
	unreadMax = 3 * time.Second
)

// Idle passes on the events of a cluster on the wall clock between commands. It returns after
// wallTick, or when stop is ready. After an error, the cluster cannot continue.
func (w *World) Idle(stop <-chan struct{}) error {
	w.timeline.begin(w.watchedMachines())
	for end := time.Now().Add(wallTick); w.err == nil && time.Now().Before(end); {
		if !w.gather(w.nextExpiry(end), stop) {
			break
		}
		w.expire()
	}
	return w.err
}

// gather waits for events, but not beyond end, and passes them on. It returns false if stop was ready.
func (w *World) gather(end time.Time, stop <-chan struct{}) bool {
	w.timer.Reset(min(time.Until(end), wallTick))
	select {
	case <-stop:
		return false
	case <-w.clock.wake:
		time.Sleep(gatherTime)
	case <-w.timer.C:
	}
	w.settle()
	w.gathered.Store(int64(w.Now()))
	return true
}

// stoppedCollecting reports whether the root has stopped collecting events. It may be called from any goroutine.
func (w *World) stoppedCollecting() bool {
	return w.cfg.Wall && time.Duration(int64(w.Now())-w.gathered.Load()) > unreadMax
}

// callOrder makes goroutines pass calls to raft in the order in which the probe has heard of them. A nil turn
// does nothing: in virtual time, no other goroutine runs in between, and waiting for a lock would stop
// the clock.
type callOrder struct{ mu sync.Mutex }

func (t *callOrder) take() {
	if t != nil {
		t.mu.Lock()
	}
}

func (t *callOrder) pass() {
	if t != nil {
		t.mu.Unlock()
	}
}

// keyLock keeps new blind writes away from the one key that a read-modify-write is changing. A nil keyLock
// does nothing.
type keyLock struct {
	mu   sync.Mutex
	key  string
	free chan struct{} // closed by unlock; nil while no key is locked
}

func (k *keyLock) lock(key string) {
	if k != nil {
		k.mu.Lock()
		defer k.mu.Unlock()
		k.key, k.free = key, make(chan struct{})
	}
}

func (k *keyLock) unlock() {
	if k != nil {
		k.mu.Lock()
		defer k.mu.Unlock()
		close(k.free)
		k.free = nil
	}
}

// whenFree calls f at a moment at which key is not locked.
func (k *keyLock) whenFree(key string, f func()) {
	if k != nil {
		k.mu.Lock()
		defer k.mu.Unlock()
		for k.free != nil && k.key == key {
			free := k.free
			k.mu.Unlock()
			<-free
			k.mu.Lock()
		}
	}
	f()
}

// startingEndpoint notices that NewRaft is about to start raft's goroutines.
type startingEndpoint struct {
	*simnet.Endpoint
	life *life
}

// SetHeartbeatHandler implements raft.Transport. It is the last call before that (api.go, NewRaft).
func (e startingEndpoint) SetHeartbeatHandler(cb func(raft.RPC)) {
	e.Endpoint.SetHeartbeatHandler(cb)
	e.life.started.Store(true)
}

// awaitObservers keeps raft's main goroutine at its first log line until the probe observes it. Observers
// can only be registered after NewRaft, and the probe would miss a change of role before that.
func (l *life) awaitObservers() {
	if l.started.Load() {
		<-l.ready
	}
}
