package cluster

import (
	"errors"
	"fmt"
	"strconv"
	"sync/atomic"
	"time"

	"raftscope/engine/internal/fault"
	"raftscope/engine/kv"
	"raftscope/internal/base/bounds"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// clientRequest is a client's write or read: one call, or several if the client retries.
type clientRequest struct {
	world    *World
	cmd      grammar.Command // a Write or a Read; its node gets the first call
	client   int             // the background client's number, or zero
	retry    bool
	onFinish func(c *call, err error) // called with the last response; may be nil

	attempt int   // calls made so far
	call    *call // the newest
	over    atomic.Bool
	checks  atomic.Int32 // of its errors, in progress
}

// isSettled reports whether `wait` is done with the request.
func (r *clientRequest) isSettled() bool { return r.over.Load() && r.checks.Load() == 0 }

// request sends a client's request to n.
func (w *World) request(n *node, cmd grammar.Command, retry bool) *clientRequest {
	r := &clientRequest{world: w, cmd: cmd, retry: retry}
	r.send(n)
	return r
}

// send makes the next call, to n.
func (r *clientRequest) send(n *node) {
	r.attempt++
	r.world.unfinished.Add(1)

	switch cmd := r.cmd.(type) {
	case grammar.Write:
		r.world.write(n, r, cmd)
	case grammar.Read:
		r.world.read(n, r, cmd)
	}
}

// finish ends the request: the client will not retry.
func (r *clientRequest) finish(err error) {
	r.respond(err)
	r.end()
}

// end marks the request as finished, after its last response.
func (r *clientRequest) end() {
	r.over.Store(true)
	r.world.unfinished.Add(int64(-r.attempt))
}

// respond gives the client the last response.
func (r *clientRequest) respond(err error) {
	if r.onFinish != nil {
		r.onFinish(r.call, err)
	}
}

// attemptsMax is how many times a client tries.
const attemptsMax = bounds.AttemptsMax

// shouldRetry reports whether the client tries again after err. stored says whether the write was
// applied. If it was, it would fail in the same way again.
func (r *clientRequest) shouldRetry(err error, stored string) bool {
	return r.retry && r.attempt < attemptsMax && stored != catalog.StoredYes && isTemporary(err)
}

// isTemporary reports whether the same call can succeed later. A client that retries must expect
// that the first attempt may have succeeded.
func isTemporary(err error) bool {
	for _, answer := range []error{errCompare, kv.ErrNotANumber, kv.ErrOutOfRange, errValueTooBig} {
		if errors.Is(err, answer) {
			return false
		}
	}
	return true
}

// backoff returns how long a client waits before an attempt. The wait doubles from attempt 2 to
// attempt 6. Ten attempts take about seven seconds. In that time, a cluster with raft's default
// timeouts elects a new leader.
func backoff(attempt int) fault.DurationRange {
	const lo, hi = 50 * time.Millisecond, 100 * time.Millisecond
	times := time.Duration(1) << min(attempt-2, 4)
	return fault.DurationRange{Lo: lo * times, Hi: hi * times}
}

// sendAgain sends the request to the leader after its backoff, unless the world is closed by then. Hundreds of
// calls can fail at one instant, and their goroutines run in no fixed order. So each call has its
// own random stream.
func (r *clientRequest) sendAgain() {
	stream := r.world.stream("retry " + strconv.Itoa(r.call.n))
	time.AfterFunc(stream.Draw(backoff(r.attempt+1)), func() {
		if !r.world.closed.Load() {
			r.send(r.world.clientNode(grammar.LeaderNode))
		}
	})
}

// clientNode returns the node for a client's call. It may be called from any goroutine. If there is
// no leader, it returns the last one, like a client that does not know better, or the first node.
func (w *World) clientNode(name string) *node {
	w.roster.RLock()
	defer w.roster.RUnlock()
	if name != grammar.LeaderNode {
		return w.nodes[name]
	}
	if name = w.leader(); name != "" {
		return w.nodes[name]
	}
	if n := w.ledLast.Load(); n != nil {
		return n
	}
	return w.nodes[w.names[0]]
}

// await runs until all requests are finished, if the command says wait.
func (w *World) await(all []*clientRequest, wait bool) error {
	w.settle()
	if !wait {
		return nil
	}
	next := 0 // all requests before it are finished
	err := w.awaitAnswer(all[0].newest, func() bool {
		for next < len(all) && all[next].isSettled() {
			next++
		}
		return next == len(all)
	})
	if !errors.Is(err, ErrTimeout) {
		return err
	}
	missing := 0
	for _, r := range all[next:] {
		if !r.isSettled() {
			missing++
		}
	}
	if len(all) > 1 {
		err = fmt.Errorf("%w: %d of %d answers are missing", err, missing, len(all))
	}
	return stillOpen(err, all[next].newest())
}

// newest returns the machine of the newest call. It is unknown if the cluster is not observed.
func (r *clientRequest) newest() replay.MachineView {
	r.world.mu.Lock()
	id := r.call.machine.ID()
	r.world.mu.Unlock()
	return r.world.Timeline().View().Machine(id)
}
