package cluster

import (
	"errors"
	"fmt"
	"sync"
	"time"

	"raftscope/engine/internal/fault"
	"raftscope/internal/base/human"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// backgroundClient is a background client. It makes calls at random moments without waiting for
// responses, or it has callers that wait. It has no goroutine: timers wake it.
type backgroundClient struct {
	world  *World
	n      int // its number
	cmd    grammar.Client
	stream *fault.RandomStream

	mu    sync.Mutex
	timer *time.Timer // nil if it has callers
	due   time.Time   // of the next call
	made  int         // without retries
	open  int         // not finished
	ended bool
	known map[string]knownValue // the last known value of each key
}

// knownValue is a value that a response contained.
type knownValue struct {
	value  string
	exists bool
	n      int // the number of the call
}

// openMax is how many unfinished calls a client may have. Beyond that it skips calls: if nothing is
// ever answered, memory would grow without limit.
const openMax = 10_000

func (w *World) startClient(cmd grammar.Client) error {
	running := 0
	for _, b := range w.background {
		if b.runs() {
			running++
		}
	}
	if running >= grammar.ClientsMax {
		return human.Advise(refuse("%d clients are running, the maximum", running), "Stop one first: client stop N")
	}
	if cmd.Node != grammar.LeaderNode {
		if _, err := w.nodeFor(cmd.Node); err != nil {
			return err
		}
	}
	b := &backgroundClient{world: w, n: len(w.background) + 1, cmd: cmd, known: map[string]knownValue{}}
	b.stream = w.stream(fmt.Sprintf("client %d", b.n))
	w.background = append(w.background, b)
	w.buffer.Note(catalog.Client{N: b.n, Starts: true}.String())
	b.mu.Lock()
	defer b.mu.Unlock()
	if cmd.Concurrency > 0 {
		b.startCallers()
	} else {
		b.schedule()
	}
	return nil
}

// stopClients stops one client, or all.
func (w *World) stopClients(cmd grammar.ClientStop) error {
	if cmd.N > len(w.background) {
		return refuse("there is no client %d", cmd.N)
	}
	stopped := 0
	for _, b := range w.background {
		if cmd.N != 0 && cmd.N != b.n || !b.stop() {
			continue
		}
		stopped++
		w.buffer.Note(catalog.Client{N: b.n}.String())
	}
	if stopped == 0 && cmd.N != 0 {
		return refuse("client %d has already stopped", cmd.N)
	}
	if stopped == 0 {
		return refuse("no client is running")
	}
	return nil
}

// stop stops the client. It returns false if it had stopped already. Its open calls continue.
func (b *backgroundClient) stop() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.ended {
		return false
	}
	b.ended = true
	if b.timer != nil {
		b.timer.Stop()
	}
	return true
}

func (b *backgroundClient) runs() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return !b.ended
}

// lateMax is how much a client catches up. Real timers are late, and that must not lower its rate.
const lateMax = 100 * time.Millisecond

// schedule plans the next call. b.mu is held.
func (b *backgroundClient) schedule() {
	if now := time.Now(); now.Sub(b.due) > lateMax {
		b.due = now
	}
	b.due = b.due.Add(b.stream.Exponential(time.Second / time.Duration(b.cmd.Rate)))
	b.timer = time.AfterFunc(time.Until(b.due), b.arrive)
}

// arrive makes a call.
func (b *backgroundClient) arrive() {
	r := b.next()
	if r != nil {
		r.send(b.world.clientNode(b.cmd.Node))
	}
}

// next returns the client's next request, or nil.
func (b *backgroundClient) next() *clientRequest {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.ended {
		return nil
	}
	if b.isSwamped() {
		b.schedule()
		return nil
	}
	r := b.newRequest()
	if r != nil && !b.ended {
		b.schedule()
	}
	return r
}

// isSwamped reports whether the client must leave out a call. b.mu is held.
func (b *backgroundClient) isSwamped() bool { return b.open >= openMax || b.world.stoppedCollecting() }

// newRequest draws the client's next request. It returns nil if the app fails. b.mu is held.
func (b *backgroundClient) newRequest() *clientRequest {
	b.made++
	cmd, err := b.world.app.adapt(b.choose(), b.stream)
	if err != nil {
		b.world.fail(err)
		return nil
	}
	if write, ok := cmd.(grammar.Write); ok {
		write.Size, write.Timeout = b.cmd.Size, b.cmd.Timeout
		cmd = write
	}
	b.open++
	r := &clientRequest{world: b.world, client: b.n, retry: b.cmd.Retry, cmd: cmd}
	r.onFinish = func(c *call, err error) { b.finished(r, c, err) }
	if b.made == b.cmd.Calls {
		b.ended = true
		b.world.buffer.Note(catalog.ClientDone{N: b.n, Calls: b.made}.String())
	}
	return r
}

// choose draws a call from the mix. Each write has a unique value, so that the history can be
// checked.
func (b *backgroundClient) choose() grammar.Command {
	k, m := 1+b.stream.IntN(b.cmd.Keys), b.cmd.Mix
	key, value := fmt.Sprintf("k%d", k), fmt.Sprintf("c%d-%d", b.n, b.made)
	write := func(op grammar.WriteOp, key string, args ...string) grammar.Command {
		return grammar.Write{Node: b.cmd.Node, Op: op, Key: key, Args: args}
	}
	pick := b.stream.IntN(m.Sum())
	under := func(weight int) bool {
		pick -= weight
		return pick < 0
	}
	switch {
	case under(m.Set):
		return write(grammar.Set, key, value)
	case under(m.Del):
		return write(grammar.Del, key)
	case under(m.Incr):
		return write(grammar.Incr, fmt.Sprintf("i%d", k))
	case under(m.Add):
		return write(grammar.AddTo, fmt.Sprintf("i%d", k))
	case under(m.CAS):
		if old := b.known[key]; old.exists {
			return write(grammar.CAS, key, old.value, value)
		}
		return write(grammar.Set, key, value)
	case under(m.Append):
		return write(grammar.Append, fmt.Sprintf("s%d", k), value+",")
	default:
		return grammar.Read{Node: b.cmd.Node, Op: grammar.Get, Key: key, Stale: b.cmd.Stale}
	}
}

// finished handles the last response to a request. It also remembers the value of the key, which a
// later cas needs. Responses can come out of order, so the newest call wins.
func (b *backgroundClient) finished(r *clientRequest, c *call, err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.open--
	if err != nil && !errors.Is(err, errCompare) || b.cmd.Mix.CAS == 0 {
		return
	}
	key := ""
	switch cmd := r.cmd.(type) {
	case grammar.Write:
		key = cmd.Key
	case grammar.Read:
		key = cmd.Key
	}
	if c.n > b.known[key].n {
		b.known[key] = knownValue{c.value, c.exists, c.n}
	}
}

// waitingCaller is one of the callers of a client with concurrency. It sends its next call after its answer. The client's lock guards it.
type waitingCaller struct {
	client *backgroundClient
	// stream has the pause after its newest call. Many callers can be answered at one instant, in no fixed order. So each call has
	// its own stream, and it does not matter which caller makes which call.
	stream *fault.RandomStream

	awaited *clientRequest // nil between two calls
	timeout *time.Timer    // of that request; nil without one
}

// turnaround is the time from an answer to the next call. It gives each call an instant of its own.
var turnaround = fault.DurationRange{Lo: time.Microsecond, Hi: 20 * time.Microsecond}

// errorPause is that time after an error. A node that is down fails a call at once, so the clock would hardly advance without it.
var errorPause = backoff(2)

// startCallers starts the client's callers. b.mu is held.
func (b *backgroundClient) startCallers() {
	for range b.cmd.Concurrency {
		c := &waitingCaller{client: b, stream: b.stream}
		c.pause(turnaround)
	}
}

// pause plans the next call. The client's lock is held.
func (c *waitingCaller) pause(length fault.DurationRange) {
	d := c.stream.Draw(length)
	if c.client.world.cfg.Wall && length == turnaround {
		d = 0 // a real timer would add up to a millisecond
	}
	time.AfterFunc(d, c.takeTurn)
}

// takeTurn makes the next call as soon as the client's rate allows it.
func (c *waitingCaller) takeTurn() {
	if wait := c.client.reserve(); wait > 0 {
		time.AfterFunc(wait, c.call)
		return
	}
	c.call()
}

// reserve takes the next moment at which the rate allows a call, and returns the time until then.
func (b *backgroundClient) reserve() time.Duration {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.cmd.Rate == 0 || b.ended {
		return 0
	}
	wait := max(0, time.Until(b.due))
	b.due = time.Now().Add(wait + time.Second/time.Duration(b.cmd.Rate))
	return wait
}

func (c *waitingCaller) call() {
	if r := c.next(); r != nil {
		r.send(c.client.world.clientNode(c.client.cmd.Node))
	}
}

// next returns the request that the caller now waits for, or nil.
func (c *waitingCaller) next() *clientRequest {
	b := c.client
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.ended {
		return nil
	}
	if b.isSwamped() {
		c.pause(errorPause)
		return nil
	}
	r := b.newRequest()
	if r == nil {
		return nil
	}
	c.awaited, c.stream = r, b.world.stream(fmt.Sprintf("client %d call %d", b.n, b.made))
	r.onFinish = func(last *call, err error) {
		b.finished(r, last, err)
		c.moveOn(r, err != nil && isTemporary(err))
	}
	if b.cmd.Timeout > 0 {
		c.timeout = time.AfterFunc(b.cmd.Timeout, func() { c.moveOn(r, true) })
	}
	return r
}

// moveOn ends the wait for a request, at its answer or its timeout, whichever comes first.
func (c *waitingCaller) moveOn(r *clientRequest, failed bool) {
	c.client.mu.Lock()
	defer c.client.mu.Unlock()
	if c.awaited != r {
		return
	}
	if c.awaited = nil; c.timeout != nil {
		c.timeout.Stop()
	}
	switch {
	case c.client.ended:
	case failed:
		c.pause(errorPause)
	default:
		c.pause(turnaround)
	}
}
