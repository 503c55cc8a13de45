package tap

import (
	"slices"
	"sync"

	"github.com/hashicorp/raft"
)

// pipeline records an AppendEntries pipeline. Raft gets the same futures in the same order.
//
// They pass through a goroutine, so one more response can wait for raft. That allows one more request in flight, but only while
// raft does not read responses. It reads them at once until it gives the pipeline up (replication.go, pipelineDecode).
type pipeline[Call comparable] struct {
	inner raft.AppendPipeline
	hooks *Hooks[Call]
	to    raft.ServerID
	out   chan raft.AppendFuture
	quit  chan struct{}
	once  sync.Once

	mu   sync.Mutex
	sent []pipelined[Call] // recorded and unanswered, oldest first
}

// pipelined is found by its request, because its future can come out before AppendEntries has returned it.
type pipelined[Call comparable] struct {
	request *raft.AppendEntriesRequest
	call    Call
}

// AppendEntriesPipeline implements raft.Transport.
func (t *transport[Call]) AppendEntriesPipeline(id raft.ServerID, to raft.ServerAddress) (raft.AppendPipeline, error) {
	inner, err := t.Transport.AppendEntriesPipeline(id, to)
	if err != nil {
		return inner, err
	}
	p := &pipeline[Call]{inner: inner, hooks: &t.Hooks, to: id, out: make(chan raft.AppendFuture), quit: make(chan struct{})}
	go p.pass(inner.Consumer())
	return p, nil
}

// AppendEntries implements raft.AppendPipeline.
func (p *pipeline[Call]) AppendEntries(req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	var none Call
	if call := p.hooks.Sends(p.to, req, true); call != none {
		p.mu.Lock()
		p.sent = append(p.sent, pipelined[Call]{req, call})
		p.mu.Unlock()
	}
	future, err := p.inner.AppendEntries(req, resp)
	if err != nil {
		p.hooks.Answered(p.take(req), nil, err)
	}
	return future, err
}

// take removes a request from p.sent. It returns zero if it is not there.
func (p *pipeline[Call]) take(req *raft.AppendEntriesRequest) (none Call) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for i, s := range p.sent {
		if s.request == req {
			p.sent = slices.Delete(p.sent, i, i+1)
			return s.call
		}
	}
	return none
}

// pass records each response and gives it to raft, until the pipeline is closed.
func (p *pipeline[Call]) pass(in <-chan raft.AppendFuture) {
	for {
		select {
		case future, open := <-in:
			if !open {
				return
			}
			var none Call
			if call := p.take(future.Request()); call != none {
				err := future.Error() // it does not block: the future is resolved
				p.hooks.Answered(call, future.Response(), err)
			}
			p.hand(future)
		case <-p.quit:
			return
		}
	}
}

// hand gives a future to raft, unless the pipeline is closed. Raft is usually waiting, and the first select is cheaper.
func (p *pipeline[Call]) hand(future raft.AppendFuture) {
	select {
	case p.out <- future:
		return
	default:
	}
	select {
	case p.out <- future:
	case <-p.quit:
	}
}

// Consumer implements raft.AppendPipeline.
func (p *pipeline[Call]) Consumer() <-chan raft.AppendFuture { return p.out }

// Close implements raft.AppendPipeline. Nobody reads the remaining responses.
func (p *pipeline[Call]) Close() error {
	p.once.Do(func() { close(p.quit) })
	err := p.inner.Close()
	p.mu.Lock()
	sent := p.sent
	p.sent = nil
	p.mu.Unlock()
	for _, s := range sent {
		p.hooks.Answered(s.call, nil, raft.ErrPipelineShutdown)
	}
	return err
}
