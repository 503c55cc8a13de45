package tap

import (
	"sync"

	"github.com/hashicorp/raft"
)

// Request is told what raft does with one request. Its methods run on the goroutine of [Arrivals].
type Request interface {
	// Processing says that raft's main goroutine has taken the request.
	Processing()
	// Answered gives raft's response before the transport gets it. If there is none, err is raft.ErrTransportShutdown.
	Answered(response any, err error)
}

// Arrivals passes requests from a transport to raft's main goroutine, one at a time. It waits for each response, as that goroutine
// itself does.
//
// Everything that the main goroutine does while it handles a request belongs to that request. But main can take a request, and
// already use a store, before the [Request] has heard of it. So all code that needs to know calls [Arrivals.Settle] first.
type Arrivals struct {
	out     chan raft.RPC         // without a buffer: a send returns when main takes the request
	answers chan raft.RPCResponse // raft responds exactly once to each request

	query   chan struct{} // Settle asks for the current state
	settled chan struct{} // the Request knows the current state

	drain, end sync.Once
	draining   chan struct{} // closed by Drain
	quit       chan struct{} // closed by End
	done       chan struct{} // closed when Run has returned
}

// NewArrivals returns Arrivals that pass nothing until you call Run.
func NewArrivals() *Arrivals {
	return &Arrivals{
		out: make(chan raft.RPC), answers: make(chan raft.RPCResponse, 1),
		query: make(chan struct{}), settled: make(chan struct{}),
		draining: make(chan struct{}), quit: make(chan struct{}), done: make(chan struct{}),
	}
}

// Consumer returns the channel for raft.Transport.Consumer.
func (a *Arrivals) Consumer() <-chan raft.RPC { return a.out }

// Run passes on the requests from in, until in is closed or you call Drain or End. Call it once, on its own goroutine. It calls
// received for each request. If that returns nil, raft responds directly to the transport.
func (a *Arrivals) Run(in <-chan raft.RPC, received func(raft.RPC) Request) {
	defer close(a.done)
	for {
		select {
		case rpc, open := <-in:
			if !open || !a.relay(rpc, received(rpc)) {
				return
			}
		case <-a.query:
			a.settled <- struct{}{}
		case <-a.draining:
			return
		}
	}
}

// Settle waits until the current Request has heard of all that main has done with it. It does not wait for raft. Do not hold a lock
// that the Request needs. Nil Arrivals are always settled.
func (a *Arrivals) Settle() {
	if a == nil {
		return
	}
	select {
	case a.query <- struct{}{}:
		<-a.settled
	case <-a.done:
	}
}

// Hold keeps raft's main goroutine busy while during runs. If main is not free before cancel is closed or you call End, Hold only
// returns.
//
// It sends a request without a header. Raft rejects that before it logs or changes anything (raft.go, processRPC), and then waits
// until somebody takes the response.
func (a *Arrivals) Hold(cancel <-chan struct{}, during func()) {
	response := make(chan raft.RPCResponse)
	select {
	case a.out <- raft.RPC{RespChan: response}:
		during()
		<-response
	case <-cancel:
	case <-a.quit:
	}
}

// Drain makes Run return once raft has responded to the request that it has taken, if any.
func (a *Arrivals) Drain() { a.drain.Do(func() { close(a.draining) }) }

// End makes Run return without waiting for raft.
func (a *Arrivals) End() {
	a.Drain()
	a.end.Do(func() { close(a.quit) })
}

// Wait waits until Run has returned.
func (a *Arrivals) Wait() { <-a.done }

// relay passes one request to raft and the response back. It returns false if the goroutine must end. Such a request gets no
// response, as when raft shuts down. Its sender times out.
func (a *Arrivals) relay(rpc raft.RPC, r Request) bool {
	if r == nil {
		select {
		case a.out <- rpc: // main is usually waiting, and this is cheaper than a select with three channels
			return true
		default:
			return hand(a, a.out, rpc, a.draining)
		}
	}
	back := rpc.RespChan
	rpc.RespChan = a.answers
	if !hand(a, a.out, rpc, a.draining) {
		r.Answered(nil, raft.ErrTransportShutdown)
		return false
	}
	r.Processing()
	answer, ok := a.await(r)
	return ok && hand(a, back, answer, a.quit)
}

// hand passes a request to main, or a response to the transport, and serves Settle meanwhile. It returns false if stop is closed first.
func hand[T any](a *Arrivals, to chan<- T, value T, stop <-chan struct{}) bool {
	for {
		select {
		case to <- value:
			return true
		case <-a.query:
			a.settled <- struct{}{}
		case <-stop:
			return false
		}
	}
}

// await waits for main's response and records it. It returns false if the goroutine must end. If
// Settle is called at the same time, a response that is already there comes first.
func (a *Arrivals) await(r Request) (answer raft.RPCResponse, ok bool) {
	for {
		asked, quit := false, false
		select {
		case answer = <-a.answers:
			r.Answered(answer.Response, answer.Error)
			return answer, true
		case <-a.query:
			asked = true
		case <-a.quit:
			quit = true
		}
		select {
		case answer = <-a.answers:
			r.Answered(answer.Response, answer.Error)
			ok = true
		default:
		}
		if asked {
			a.settled <- struct{}{}
		}
		if quit && !ok {
			r.Answered(nil, raft.ErrTransportShutdown)
		}
		if ok || quit {
			return answer, ok
		}
	}
}
