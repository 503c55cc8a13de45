package probe

import (
	"slices"
	"sync"

	"github.com/hashicorp/raft"
)

// pipeline records the requests on a pipeline of Probe.Transport. Raft gets inner's own futures, in
// the same order. They pass through a goroutine, so one more can wait than inner's buffer holds.
type pipeline struct {
	inner raft.AppendPipeline
	probe *Probe
	peer  string
	done  chan raft.AppendFuture // no buffer: inner's is the only one
	quit  chan struct{}

	mu     sync.Mutex
	closed bool
	calls  []pipelined // unanswered, in the order in which they were sent
}

// pipelined is a request on a pipeline. A future is matched by its request, because it can arrive
// before AppendEntries has returned it.
type pipelined struct {
	req  *raft.AppendEntriesRequest
	call *Call
}

func newPipeline(p *Probe, peer string, inner raft.AppendPipeline) *pipeline {
	l := &pipeline{inner: inner, probe: p, peer: peer, done: make(chan raft.AppendFuture), quit: make(chan struct{})}
	go l.pass()
	return l
}

// AppendEntries implements raft.AppendPipeline.
func (l *pipeline) AppendEntries(req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	call := l.probe.Send(l.peer, req, 0, true)
	l.mu.Lock()
	l.calls = append(l.calls, pipelined{req, call})
	l.mu.Unlock()
	future, err := l.inner.AppendEntries(req, resp)
	if err != nil {
		l.take(req).Done(nil, err)
		return nil, err
	}
	return future, nil
}

// take removes a request from the unanswered ones and returns its call, or nil.
func (l *pipeline) take(req *raft.AppendEntriesRequest) *Call {
	l.mu.Lock()
	defer l.mu.Unlock()
	i := slices.IndexFunc(l.calls, func(c pipelined) bool { return c.req == req })
	if i < 0 {
		return nil
	}
	call := l.calls[i].call
	l.calls = slices.Delete(l.calls, i, i+1)
	return call
}

// pass passes futures to raft until the pipeline is closed.
func (l *pipeline) pass() {
	in := l.inner.Consumer()
	for {
		select {
		case future, open := <-in:
			if !open {
				return
			}
			l.answered(future)
			select {
			case l.done <- future:
			case <-l.quit:
				return
			}
		case <-l.quit:
			return
		}
	}
}

// answered records how a request ended. Its future does not block anymore.
func (l *pipeline) answered(future raft.AppendFuture) {
	call := l.take(future.Request())
	if call == nil {
		return
	}
	if err := future.Error(); err != nil {
		call.Done(nil, err)
		return
	}
	call.Done(future.Response(), nil)
}

// Consumer implements raft.AppendPipeline.
func (l *pipeline) Consumer() <-chan raft.AppendFuture { return l.done }

// Close implements raft.AppendPipeline. All unanswered requests fail.
func (l *pipeline) Close() error {
	err := l.inner.Close()
	l.mu.Lock()
	calls, first := l.calls, !l.closed
	l.calls, l.closed = nil, true
	l.mu.Unlock()
	if first {
		close(l.quit)
	}
	for _, c := range calls {
		c.call.Done(nil, raft.ErrPipelineShutdown)
	}
	return err
}
