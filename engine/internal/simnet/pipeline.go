package simnet

import (
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// pipeline is one ordered connection for AppendEntries. It works like raft's own (net_transport.go,
// netPipeline): raft sends without waiting for responses, until InFlight requests are unanswered.
// Responses come in order. If a request gets no response in time, the connection closes and the
// requests behind it fail at once.
type pipeline struct {
	from *Endpoint
	to   messageRoute
	peer *Endpoint // the peer's life when the pipeline was opened; nil if it was down

	outgoing chan *pipelinedRequest // to the connection, in order
	waiting  chan *pipelinedRequest // to readAnswers; blocks the sender when full
	done     chan raft.AppendFuture // to raft
	broken   chan struct{}          // closed when the connection breaks
	closed   chan struct{}          // closed when raft is done with the pipeline
	once     sync.Once
	breaks   sync.Once
	blocked  deadlockDetector

	requestTimer, responseTimer *retransmitTimer
}

// pipelinedRequest is one request on a pipeline. It implements raft.AppendFuture.
type pipelinedRequest struct {
	rpcMessage
	start    time.Time
	arrives  time.Time
	args     *raft.AppendEntriesRequest
	resp     *raft.AppendEntriesResponse
	back     chan rpcReply
	resolved chan struct{}
	err      error
}

// AppendEntriesPipeline implements raft.Transport.
func (e *Endpoint) AppendEntriesPipeline(id raft.ServerID, address raft.ServerAddress) (raft.AppendPipeline, error) {
	inFlightMax := e.net.opt.InFlight
	if inFlightMax < 2 {
		return nil, raft.ErrPipelineReplicationNotSupported
	}
	to := e.route(id, address)
	p := &pipeline{
		from: e, to: to, peer: e.net.at(to.node),
		outgoing: make(chan *pipelinedRequest, inFlightMax),
		// readAnswers holds one more request, and the sender another.
		waiting: make(chan *pipelinedRequest, inFlightMax-2),
		done:    make(chan raft.AppendFuture, inFlightMax-2),
		broken:  make(chan struct{}),
		closed:  make(chan struct{}),

		requestTimer: e.net.establishedTimer(), responseTimer: e.net.establishedTimer(),
	}
	e.takeConnection(to.node) // raft never returns it
	p.blocked.wall = e.net.opt.Wall
	p.blocked.report = func() { e.probe.ReplicationStuck(to.id) }
	go p.connection()
	go p.readAnswers()
	return p, nil
}

// AppendEntries implements raft.AppendPipeline. It blocks while too many requests are in
// flight.
func (p *pipeline) AppendEntries(args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	defer p.from.seed(p.to.id)
	if !p.from.leave(p.to) {
		return nil, raft.ErrPipelineShutdown
	}
	if isClosed(p.broken) {
		return nil, ErrClosed
	}
	f := &pipelinedRequest{
		request: args,
		start:   time.Now(), args: args, resp: resp,
		back: make(chan rpcReply, 1), resolved: make(chan struct{}),
	}
	if err := p.from.encode(p.to, &f.rpcMessage, p); err != nil {
		return nil, err
	}
	f.op.SetConnection(p)
	if f.out != nil { // the write has a deadline of its own. That of the response begins later, in resolve
		if err := p.from.write(&f.rpcMessage, waitLimits{deadline: time.After(p.from.net.opt.Timeout), closed: p.broken}); err != nil {
			p.breakOff()
			return nil, err
		}
	}
	f.arrives = f.start.Add(f.latency)
	p.outgoing <- f // never full: waiting below admits fewer
	defer p.blocked.waits(&p.blocked.sender)()
	select {
	case p.waiting <- f:
		return f, nil
	case <-p.closed:
	case <-p.from.dead:
		if !f.op.Kept() {
			f.op.End()
		}
	}
	f.call.Done(nil, raft.ErrPipelineShutdown)
	return nil, raft.ErrPipelineShutdown
}

// connection carries requests in order, one at a time through the other node, as raft's
// transport handles a connection. A lost message breaks it: nothing that follows arrives.
func (p *pipeline) connection() {
	intact := true
	carry := func(f *pipelinedRequest) {
		if intact {
			intact = p.carry(f)
		} else {
			f.op.Lost("an earlier message on its connection was lost")
			f.op.End()
		}
		if !intact {
			f.op.EndCall()
		}
	}
	defer p.discard(carry)
	for {
		select {
		case f := <-p.outgoing:
			carry(f)
		case <-p.closed:
			for len(p.outgoing) > 0 { // the peer still reads what was sent before
				carry(<-p.outgoing)
			}
			return
		case <-p.from.dead:
			return
		}
	}
}

// discard ends the operations of requests that never left. Those that outlive their sender are carried.
func (p *pipeline) discard(carry func(*pipelinedRequest)) {
	for len(p.outgoing) > 0 {
		if f := <-p.outgoing; f.op.Kept() {
			carry(f)
		} else {
			f.op.End()
		}
	}
}

// carry takes one request to the peer and starts the response on its way back. It returns false if
// the connection broke.
func (p *pipeline) carry(f *pipelinedRequest) bool {
	n := p.from.net
	request := p.from.requestFlight(&f.rpcMessage, p.requestTimer, time.Now().Add(n.opt.Timeout))
	if !arrives(f.op, request.awaitLink(), f.back) {
		return false
	}
	if f.out != nil {
		f.arrives = f.drain(request.retransmitted).Add(f.latency)
	}
	if !arrives(f.op, request.carry(max(time.Until(f.arrives), 0)), f.back) {
		return false
	}

	r := n.deliver(request.way, &f.rpcMessage, p.peer)
	if !n.opt.Retransmit && n.IsCut(p.to.node, p.from.name) {
		return false
	}

	op, latency := p.from.answered(p.to, &f.rpcMessage, r)
	response := request.response(op, latency, p.responseTimer, p.peer)
	response.deadline = time.Now().Add(n.opt.Timeout) // the sender's may not have begun: see resolve
	go func() {
		defer f.op.EndCall()
		if arrives(op, response.carry(latency), f.back) {
			f.back <- r
		}
	}()
	return true
}

// readAnswers passes the responses to raft in the order of the requests.
func (p *pipeline) readAnswers() {
	defer p.abandon()
	for {
		select {
		case f := <-p.waiting:
			if !p.resolve(f) {
				return
			}
		case <-p.closed:
			return
		case <-p.from.dead:
			return
		}
	}
}

// abandon ends the calls whose responses nobody will read.
func (p *pipeline) abandon() {
	for {
		select {
		case f := <-p.waiting:
			f.call.Done(nil, raft.ErrPipelineShutdown)
		default:
			return
		}
	}
}

// resolve waits for the response to a request and passes it to raft. It returns false if raft has
// closed the pipeline or the node died.
func (p *pipeline) resolve(f *pipelinedRequest) bool {
	deadline := time.NewTimer(p.from.net.opt.Timeout)
	defer deadline.Stop()
	var r rpcReply
	select {
	case r = <-f.back:
	case <-deadline.C:
		r.err = timedOut(p.from.net.opt.Timeout)
	case <-p.broken:
		r.err = ErrClosed
	case <-p.closed:
		f.call.Done(nil, raft.ErrPipelineShutdown)
		return false
	case <-p.from.dead:
		return false
	}
	r, alive := p.from.read(r, f.back, f.resp)
	if !alive {
		return false
	}
	if r.err != nil && !r.said {
		p.breakOff()
	}
	f.err = r.err
	f.call.Done(f.resp, r.err)
	close(f.resolved)
	defer p.from.seed(p.to.id)
	defer p.blocked.waits(&p.blocked.reader)()
	select {
	case p.done <- f:
		return true
	case <-p.closed:
		return false
	case <-p.from.dead:
		return false
	}
}

func (p *pipeline) breakOff() { p.breaks.Do(func() { close(p.broken) }) }

// Consumer implements raft.AppendPipeline.
func (p *pipeline) Consumer() <-chan raft.AppendFuture { return p.done }

// Close implements raft.AppendPipeline. Requests that were sent still reach the other node.
func (p *pipeline) Close() error {
	p.once.Do(func() { close(p.closed) })
	return nil
}

// Error implements raft.AppendFuture.
func (f *pipelinedRequest) Error() error {
	<-f.resolved
	return f.err
}

// Start implements raft.AppendFuture.
func (f *pipelinedRequest) Start() time.Time { return f.start }

// Request implements raft.AppendFuture.
func (f *pipelinedRequest) Request() *raft.AppendEntriesRequest { return f.args }

// Response implements raft.AppendFuture.
func (f *pipelinedRequest) Response() *raft.AppendEntriesResponse { return f.resp }
