package cluster

import (
	"errors"
	"reflect"
	"strconv"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/replica"
	"raftscope/engine/internal/tap"
	"raftscope/engine/kv"
	"raftscope/engine/probe"
	"raftscope/internal/base/quantity"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Errors that clients get from us, not from raft.
var (
	errNodeDown    = errors.New("node is down")
	errConnection  = errors.New("connection lost: the node went down")
	errNoAnswer    = errors.New("raft has shut down without an answer") // no client is told this
	errCompare     = errors.New("the value differs")
	errValueTooBig = errors.New("the value would be too long")
)

// clientLocks has the locks and limits that the clients of one life share.
type clientLocks struct {
	verifying chan struct{} // has one value for each VerifyLeader call in flight

	serial chan struct{} // has a value while a read-modify-write is in progress; the others wait in order

	mu      sync.Mutex
	blind   map[string]int // unfinished writes that do not depend on the old value, by key
	changed chan struct{}  // closed and replaced when blind changes

	// These are nil in virtual time.
	barriers, changes *callOrder
	modifying         *keyLock
}

// verifyingMax is how many VerifyLeader calls a node has in flight. The others wait in
// front of raft, for two reasons:
//   - Raft keeps the calls in a map by address and answers them in the map's order
//     (replication.go, notifyAll). For up to eight of them, that order follows from the
//     seed.
//   - At 64, raft blocks while it holds a lock (future.go, vote). Virtual time cannot
//     pass while a goroutine waits for a lock, so the whole run would stop.
const verifyingMax = 8

func (c *clientLocks) init(wall bool) {
	if wall {
		c.barriers, c.changes, c.modifying = new(callOrder), new(callOrder), new(keyLock)
	}
	c.verifying = make(chan struct{}, verifyingMax)
	c.serial = make(chan struct{}, 1)
	c.blind = map[string]int{}
	c.changed = make(chan struct{})
}

// pend changes the number of unfinished blind writes of a key.
func (c *clientLocks) pend(key string, by int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.blind[key] += by; c.blind[key] == 0 {
		delete(c.blind, key)
	}
	close(c.changed)
	c.changed = make(chan struct{})
}

func (c *clientLocks) pending(key string) (n int, changed <-chan struct{}) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.blind[key], c.changed
}

// call is one attempt of a client to write or read.
type call struct {
	life    *life
	n       int // its number
	machine *sm.Machine
	failed  sm.State // of that machine, after an error
	request *clientRequest
	timeout time.Duration // until raft takes an entry; zero means none
	size    quantity.Size // of a write; zero means the real one

	value  string // the key's value, according to the response
	exists bool
	path   string // how a read was served; empty for a write
}

// newCall creates the machine of a request's next call. The machine belongs to the client, not to
// the node's life, so it can still report that the node went down.
func (w *World) newCall(n *node, r *clientRequest, kind *sm.Kind, failed sm.State, label string, timeout time.Duration) *call {
	w.buffer.Hold()
	defer w.buffer.Release()
	w.mu.Lock()
	defer w.mu.Unlock()
	w.ordinal++
	c := &call{life: n.up(), n: w.ordinal, failed: failed, request: r, timeout: timeout}
	var before *sm.Machine
	if r.call != nil {
		before = r.call.machine
	}
	c.machine = w.tracker.Buffer(n.name, 0).BornOf(before, catalog.RetriedAs, kind, kind.Initial()[0], probe.ClientLane(c.n), strconv.Itoa(c.n), label)
	if w.service != nil && kind == catalog.Exec {
		c.machine.Attr(catalog.AttrServed, 1)
	}
	if r.client > 0 {
		c.machine.Attr(catalog.AttrClient, int64(r.client))
	}
	if r.attempt > 1 {
		c.machine.Attr(catalog.AttrAttempt, int64(r.attempt))
	}
	if timeout > 0 {
		c.machine.Attr(catalog.AttrTimeout, int64(timeout))
	}
	r.call = c
	return c
}

// write sends a client's write to a node. It runs in the background.
func (w *World) write(n *node, r *clientRequest, cmd grammar.Write) {
	c := w.newCall(n, r, catalog.Exec, catalog.ExecFailed, w.writeLabel(cmd), cmd.Timeout)
	if c.size = cmd.Size; c.life == nil {
		c.fail(errNodeDown, catalog.StoredNever)
		return
	}
	// Drawn here, not on the new goroutine: goroutines that start at one instant would draw in
	// random order.
	go c.exec(cmd, n.exec.Draw(w.cfg.Exec))
}

func (w *World) writeLabel(cmd grammar.Write) string {
	if cmd.Op == grammar.ApplyOp {
		return w.app.describe([]byte(cmd.Key))
	}
	s := catalog.Request{Verb: string(cmd.Op), Args: kv.Show(cmd.Key)}.String()
	for _, a := range cmd.Args {
		s += " " + kv.Show(a)
	}
	return s
}

// fail returns an error to the client.
func (c *call) fail(err error, stored string) {
	w := c.request.world
	w.buffer.Hold()
	c.showPath()
	if err = c.life.callerError(c.machine, err); errors.Is(err, errNoAnswer) {
		w.buffer.Release()
		c.request.finish(err)
		return
	}
	c.machine.AttrText(catalog.AttrTold, err.Error())
	c.machine.AttrText(catalog.AttrStored, stored)
	retry := c.request.shouldRetry(err, stored)
	if retry {
		c.machine.Attr(catalog.AttrRetry, int64(c.request.attempt+1))
	}
	c.machine.Fail(c.failed, 0, err.Error())
	w.buffer.Release()
	if retry {
		c.request.sendAgain()
		return
	}
	c.request.finish(err)
}

// done ends a successful call. show adds the response to its machine.
func (c *call) done(state sm.State, show func()) {
	c.succeed(state, show)
	c.request.finish(nil)
}

// succeed ends the machine of a successful call.
func (c *call) succeed(state sm.State, show func()) {
	w := c.request.world
	w.buffer.Hold()
	c.showPath()
	c.machine.AttrText(catalog.AttrTold, catalog.ToldOK)
	show()
	c.machine.Move(state)
	w.buffer.Release()
}

// exec turns a write into a write set and proposes it. In the same way, dqlite's leader runs the
// SQL and proposes the changed pages.
func (c *call) exec(cmd grammar.Write, takes time.Duration) {
	l := c.life
	if !l.sleep(takes) {
		c.fail(errConnection, catalog.StoredNever)
		return
	}
	var ws kv.WriteSet
	switch cmd.Op {
	case grammar.Set:
		ws = kv.WriteSet{Op: kv.OpSet, Key: cmd.Key, Value: cmd.Args[0]}
	case grammar.Del:
		ws = kv.WriteSet{Op: kv.OpDel, Key: cmd.Key}
	case grammar.AddTo:
		ws = kv.WriteSet{Op: kv.OpAdd, Key: cmd.Key, Value: addend(cmd)}
	case grammar.ApplyOp:
		c.apply([]byte(cmd.Key))
		return
	default:
		c.readModifyWrite(cmd)
		return
	}
	l.clientLocks.modifying.whenFree(cmd.Key, func() { l.clientLocks.pend(cmd.Key, +1) })
	defer l.clientLocks.pend(cmd.Key, -1)
	c.propose(ws)
}

// submit passes a command to raft, and returns the state machine's response. Otherwise, it fails the call.
func (c *call) submit(data []byte, label string) (response any, ok bool) {
	l := c.life
	c.machine.Move(catalog.ExecExecuted)
	a := l.probe.Apply(c.machine, c.n, data, label)
	c.machine.Move(catalog.ExecProposed)
	r, ok := l.running()
	if !ok {
		c.fail(errConnection, catalog.StoredNever)
		return nil, false
	}
	future := r.ApplyLog(raft.Log{Data: data, Extensions: tap.WithSize(probe.Extension(c.n), int64(c.size))}, c.timeout)
	err, ok := l.await(future)
	if !ok {
		c.fail(err, catalog.StoredUnknown)
		return nil, false
	}
	a.Answered(err)
	c.machine.After(a.Machine())
	if err != nil {
		c.fail(err, a.Stored(err))
		return nil, false
	}
	return future.Response(), true
}

// apply passes a command for an app to raft and returns the answer to the client.
func (c *call) apply(data []byte) {
	if c.life.server != nil {
		c.serve(data)
		return
	}
	response, ok := c.submit(data, c.life.world.app.describe(data))
	if !ok {
		return
	}
	answer, _ := response.(replica.Answer)
	c.life.world.rememberAnswer(data, answer.Value)
	c.done(catalog.ExecDone, func() {
		c.machine.AttrText(catalog.AttrStored, catalog.StoredYes)
		if answer.Text != "" {
			c.machine.AttrText(catalog.AttrResult, answer.Text)
		}
	})
}

// propose passes a write set to raft and returns the response to the client.
func (c *call) propose(ws kv.WriteSet) {
	response, ok := c.submit(ws.Encode(), ws.String())
	if !ok {
		return
	}
	if failed, isError := response.(error); isError {
		c.fail(failed, catalog.StoredYes)
		return
	}
	c.value, c.exists = ws.Value, ws.Op != kv.OpDel
	if sum, ok := response.(string); ok {
		c.value = sum
	}
	c.done(catalog.ExecDone, func() {
		c.machine.AttrText(catalog.AttrStored, catalog.StoredYes)
		if c.exists {
			c.result(c.value)
		}
	})
}

// result shows a value that the client got. A long value is clipped, so its hash is kept as well.
// That way, responses can still be compared.
func (c *call) result(value string) {
	c.machine.AttrText(catalog.AttrResult, kv.Show(value))
	if kv.Clipped(value) {
		c.machine.AttrText(catalog.AttrResultHash, kv.Sum(value))
	}
}

// hasApplied reports whether the state machine has applied all entries up to index. Entries that a
// snapshot covers count as applied.
func (l *life) hasApplied(index uint64) bool {
	for i := index; i > max(l.store.Applied(), l.covered.Load()); i-- {
		var log raft.Log
		if err := l.log.GetLog(i, &log); err != nil || l.reachesFSM(log.Type) {
			return false
		}
	}
	return true
}

// reachesFSM reports whether raft passes this type of entry to the state machine. It never does so
// for no-ops and barriers, and for configurations only since protocol version 3 (raft.go,
// prepareLog).
func (l *life) reachesFSM(t raft.LogType) bool {
	return t == raft.LogCommand || t == raft.LogConfiguration && l.world.cfg.ProtocolVersion > 2
}

// running returns the life's raft once it has started. It returns false if the life has ended.
func (l *life) running() (*raft.Raft, bool) {
	l.labels.Set("")
	select {
	case <-l.ready:
	case <-l.dead:
		return nil, false
	}
	l.awake()
	return l.raft, l.raft != nil && !l.isDead()
}

// barrier calls raft.Barrier and waits for it.
func (c *call) barrier() error {
	r, ok := c.life.running()
	if !ok {
		return errConnection
	}
	c.life.clientLocks.barriers.take()
	a := c.life.probe.Barrier(c.machine, c.n)
	future := r.Barrier(c.timeout)
	c.life.clientLocks.barriers.pass()
	err, ok := c.life.await(future)
	if !ok {
		return err
	}
	a.Answered(err)
	c.machine.After(a.Machine())
	return err
}

// await waits for one of raft's futures. It returns false if the life has ended without an answer: see orLost.
func (l *life) await(future raft.Future) (error, bool) {
	endWith(future, l.dead)
	err := future.Error()
	l.awake() // raft's timeouts can answer during a pause
	return l.orLost(err)
}

// endWith ends a future when dead is closed. Raft forgets the futures in its channels when it shuts
// down, and their callers would wait forever. All of raft's futures have the exported field
// ShutdownCh for this, but their types are not exported.
func endWith(future raft.Future, dead chan struct{}) {
	v := reflect.ValueOf(future)
	if v.Kind() != reflect.Pointer {
		return // an error, not a pending future
	}
	v.Elem().FieldByName("ShutdownCh").Set(reflect.ValueOf(dead))
}
