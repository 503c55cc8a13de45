package record

import (
	"slices"
	"sync"

	"github.com/hashicorp/raft"
)

// pipeline records an AppendEntries pipeline. Raft gets the same futures in the same order.
//
// They pass through a goroutine, so one more response can wait for raft. That allows one more request in flight, but only while
// raft does not read responses. It reads them at once until it gives the pipeline up (replication.go, pipelineDecode).
type pipeline struct {
	inner raft.AppendPipeline
	life  *life
	to    raft.ServerID
	out   chan raft.AppendFuture
	quit  chan struct{}
	once  sync.Once

	mu   sync.Mutex
	sent []pipelined // recorded and unanswered, oldest first
}

// pipelined is found by its request, because its future can come out before AppendEntries has returned it.
type pipelined struct {
	request *raft.AppendEntriesRequest
	exchange
}

// AppendEntriesPipeline implements raft.Transport.
func (t *transport) AppendEntriesPipeline(id raft.ServerID, to raft.ServerAddress) (raft.AppendPipeline, error) {
	inner, err := t.Transport.AppendEntriesPipeline(id, to)
	if err != nil {
		return inner, err
	}
	p := &pipeline{inner: inner, life: t.life, to: id, out: make(chan raft.AppendFuture), quit: make(chan struct{})}
	go p.pass(inner.Consumer())
	return p, nil
}

// AppendEntries implements raft.AppendPipeline.
func (p *pipeline) AppendEntries(req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	if x := p.life.send(p.to, req, true); x.op != 0 || x.wanted {
		p.mu.Lock()
		p.sent = append(p.sent, pipelined{req, x})
		p.mu.Unlock()
	}
	future, err := p.inner.AppendEntries(req, resp)
	if err != nil {
		p.life.answered(p.take(req), nil, err)
	}
	return future, err
}

// take removes a request from p.sent. It returns zero if it is not there.
func (p *pipeline) take(req *raft.AppendEntriesRequest) exchange {
	p.mu.Lock()
	defer p.mu.Unlock()
	for i, s := range p.sent {
		if s.request == req {
			p.sent = slices.Delete(p.sent, i, i+1)
			return s.exchange
		}
	}
	return exchange{}
}

// pass records each response and gives it to raft, until the pipeline is closed.
func (p *pipeline) pass(in <-chan raft.AppendFuture) {
	for {
		select {
		case future, open := <-in:
			if !open {
				return
			}
			if x := p.take(future.Request()); x != (exchange{}) {
				err := future.Error() // it does not block: the future is resolved
				p.life.answered(x, future.Response(), err)
			}
			p.hand(future)
		case <-p.quit:
			return
		}
	}
}

// hand gives a future to raft, unless the pipeline is closed. Raft is usually waiting, and the first select is cheaper.
func (p *pipeline) hand(future raft.AppendFuture) {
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
func (p *pipeline) Consumer() <-chan raft.AppendFuture { return p.out }

// Close implements raft.AppendPipeline. Nobody reads the remaining responses.
func (p *pipeline) Close() error {
	p.once.Do(func() { close(p.quit) })
	err := p.inner.Close()
	p.mu.Lock()
	sent := p.sent
	p.sent = nil
	p.mu.Unlock()
	for _, s := range sent {
		p.life.answered(s.exchange, nil, raft.ErrPipelineShutdown)
	}
	return err
}
