package record_test

import (
	"errors"
	"testing"
	"testing/synctest"

	"github.com/hashicorp/raft"

	"raftscope/engine/record"
)

// line is a transport with one pipeline, which the test controls.
type line struct {
	raft.Transport
	done  chan raft.AppendFuture
	early bool  // a future comes out before AppendEntries returns it
	err   error // of AppendEntries
}

type linePipeline struct{ *line }

type lineFuture struct {
	raft.AppendFuture
	request *raft.AppendEntriesRequest
	err     error
}

func (f *lineFuture) Error() error                        { return f.err }
func (f *lineFuture) Request() *raft.AppendEntriesRequest { return f.request }
func (f *lineFuture) Response() *raft.AppendEntriesResponse {
	return &raft.AppendEntriesResponse{Success: true}
}

func (l *line) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return linePipeline{l}, nil
}

func (l linePipeline) Consumer() <-chan raft.AppendFuture { return l.done }
func (l linePipeline) Close() error                       { return l.err }

func (l linePipeline) AppendEntries(request *raft.AppendEntriesRequest, _ *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	f := &lineFuture{request: request}
	if l.early {
		l.done <- f
		synctest.Wait()
	}
	return f, l.err
}

func TestPipeline(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newServer(t, "n1", record.Options{Off: true})
		inner := &line{Transport: s.transport, done: make(chan raft.AppendFuture)}
		p, err := s.rec.Wrap(s.conf, s.fsm, s.store, s.store, s.snapshots, inner).Transport.AppendEntriesPipeline("n2", "n2:1")
		must(t, err)
		send := func(term uint64) *lineFuture {
			f, err := p.AppendEntries(&raft.AppendEntriesRequest{Term: term}, nil)
			if err != inner.err {
				t.Errorf("request %d: got %v, want %v", term, err, inner.err)
			}
			return f.(*lineFuture)
		}
		answer := func(f *lineFuture) {
			if !inner.early {
				inner.done <- f
			}
			if got := <-p.Consumer(); got != f {
				t.Errorf("raft gets %+v, want %+v", got, f)
			}
		}

		whileOff := send(1)
		s.rec.On()
		succeeds, fails := send(2), send(3)
		fails.err = errors.New("timeout")
		answer(whileOff)
		answer(succeeds)
		answer(fails)
		inner.early = true
		answer(send(4))
		inner.early = false
		send(5) // it is never answered
		inner.err = errors.New("broken pipe")
		send(6)
		for range 2 {
			if p.Close() != inner.err {
				t.Error("the error of Close is lost")
			}
		}

		const want = `-- after off: {}
Send{Op:1 To:n2 Request:{Term:2} Pipelined:true}
Send{Op:2 To:n2 Request:{Term:3} Pipelined:true}
Answer{Op:1 Response:{Success:true}}
Answer{Op:2 Err:timeout}
Send{Op:3 To:n2 Request:{Term:4} Pipelined:true}
Answer{Op:3 Response:{Success:true}}
Send{Op:4 To:n2 Request:{Term:5} Pipelined:true}
Send{Op:5 To:n2 Request:{Term:6} Pipelined:true}
Answer{Op:5 Err:broken pipe}
Answer{Op:4 Err:append pipeline closed}
`
		if got := s.recorded().String(); got != want {
			t.Errorf("got\n%swant\n%s", got, want)
		}
	})
}
