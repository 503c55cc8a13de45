package probe_test

import (
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/probe"
	"raftscope/sm/catalog"
)

// piped is a transport with one pipeline.
type piped struct {
	*wire
	line *line
}

func (p piped) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return p.line, nil
}

// line is a pipeline that the test answers.
type line struct {
	done   chan raft.AppendFuture
	full   error
	closed int
	early  bool // answers before AppendEntries returns
}

type future struct {
	raft.AppendFuture
	req  *raft.AppendEntriesRequest
	resp *raft.AppendEntriesResponse
	err  error
}

func (f *future) Error() error                          { return f.err }
func (f *future) Request() *raft.AppendEntriesRequest   { return f.req }
func (f *future) Response() *raft.AppendEntriesResponse { return f.resp }

func (l *line) AppendEntries(req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (raft.AppendFuture, error) {
	if l.full != nil {
		return nil, l.full
	}
	f := &future{req: req, resp: resp}
	if l.early {
		resp.Success = true
		l.done <- f
		time.Sleep(time.Second) // virtual time
	}
	return f, nil
}
func (l *line) Consumer() <-chan raft.AppendFuture { return l.done }
func (l *line) Close() error                       { l.closed++; return errDisk }

func TestPipeline(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, h := newProbe()
		l := &line{done: make(chan raft.AppendFuture, 2)}
		tr, stop := p.Transport(piped{&wire{}, l})
		defer stop()
		pipe, err := tr.AppendEntriesPipeline("n1", "")
		if err != nil {
			t.Fatal(err)
		}
		var futures []*future
		for i := range uint64(5) {
			f, err := pipe.AppendEntries(appendRequest("n3", 1, entries(i+1, 1)...), new(raft.AppendEntriesResponse))
			if err != nil {
				t.Fatal(err)
			}
			futures = append(futures, f.(*future))
		}
		futures[0].resp.Success = true
		futures[1].err = errDisk
		futures[2].resp.Term = 8
		sent := 0
		for _, f := range futures[:4] {
			synctest.Wait()
			select {
			case l.done <- f:
				sent++
			default:
			}
		}
		if sent != 3 { // two in the channel and one on its way
			t.Errorf("%d futures fit in, want 3: inner's buffer and one", sent)
		}
		for i := range 2 {
			if f := <-pipe.Consumer(); f != futures[i] {
				t.Errorf("future %d is %v", i, f)
			}
			synctest.Wait()
		}
		l.full = errors.New("pipeline broken")
		if _, err := pipe.AppendEntries(appendRequest("n3", 1, entries(6, 1)...), nil); !errors.Is(err, l.full) {
			t.Errorf("AppendEntries returns %v", err)
		}
		for range 2 {
			if err := pipe.Close(); !errors.Is(err, errDisk) {
				t.Errorf("Close returns %v", err)
			}
		}
		if l.closed != 2 {
			t.Errorf("the inner pipeline was closed %d times", l.closed)
		}
		h.wantStories(t,
			"append-rpc n3>n1: sent>DONE",
			"append-rpc n3>n1: sent>FAILED (disk full)",
			"append-rpc n3>n1: sent>REJECTED",
			"append-rpc n3>n1: sent>FAILED (append pipeline closed)",
			"append-rpc n3>n1: sent>FAILED (append pipeline closed)",
			"append-rpc n3>n1: sent>FAILED (pipeline broken)",
		)
		if slices.ContainsFunc(h.all(catalog.AppendRPC), func(m *seen) bool { return m.nums["pipelined"] != 1 }) {
			t.Error("a call is not recorded as pipelined")
		}
	})
}

// An answer may come out before the call that sent its request has returned.
func TestPipelineAnswersEarly(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, h := newProbe()
		tr, stop := p.Transport(piped{&wire{}, &line{done: make(chan raft.AppendFuture), early: true}})
		defer stop()
		pipe, _ := tr.AppendEntriesPipeline("n1", "")
		go pipe.AppendEntries(appendRequest("n3", 1, entries(1, 1)...), new(raft.AppendEntriesResponse))
		<-pipe.Consumer()
		pipe.Close()
		h.wantStories(t, "append-rpc n3>n1: sent>DONE")
		time.Sleep(2 * time.Second)
	})
}

type preVotes struct{ asked *int }

func (v preVotes) RequestPreVote(raft.ServerID, raft.ServerAddress, *raft.RequestPreVoteRequest, *raft.RequestPreVoteResponse) error {
	*v.asked++
	return nil
}

type closes struct{ closed *int }

func (c closes) Close() error {
	*c.closed++
	return errDisk
}

func TestTransportOffersWhatInnerDoes(t *testing.T) {
	_, net := raft.NewInmemTransport("n3")
	base := struct{ raft.Transport }{net}
	var asked, closed int
	v, c := preVotes{&asked}, closes{&closed}
	for _, tc := range []struct {
		name           string
		inner          raft.Transport
		preVote, close bool
	}{
		{"Transport", base, false, false},
		{"WithPreVote", struct {
			raft.Transport
			preVotes
		}{net, v}, true, false},
		{"WithClose", struct {
			raft.Transport
			closes
		}{net, c}, false, true},
		{"both", struct {
			raft.Transport
			preVotes
			closes
		}{net, v, c}, true, true},
	} {
		p, _ := newProbe()
		outer, stop := p.Transport(tc.inner)
		preVote, isPreVote := outer.(raft.WithPreVote)
		closer, isClose := outer.(raft.WithClose)
		if isPreVote != tc.preVote || isClose != tc.close {
			t.Errorf("%s: wrapped, it asks for pre-votes: %v, closes: %v", tc.name, isPreVote, isClose)
		}
		asked, closed = 0, 0
		if isPreVote {
			if preVote.RequestPreVote("n1", "n1", &raft.RequestPreVoteRequest{}, &raft.RequestPreVoteResponse{}); asked != 1 {
				t.Errorf("%s: RequestPreVote does not reach the inner one", tc.name)
			}
		}
		if isClose {
			if err := closer.Close(); closed != 1 || !errors.Is(err, errDisk) {
				t.Errorf("%s: Close reaches the inner one %d times and returns %v", tc.name, closed, err)
			}
		}
		stop()
		stop()
		if _, is := outer.(raft.WithPeers); is {
			t.Errorf("%s: wrapped, it is WithPeers, which raft does not look for", tc.name)
		}
		if got, stop := (*probe.Probe)(nil).Transport(tc.inner); got != tc.inner {
			t.Errorf("%s: a nil probe returns %T", tc.name, got)
		} else {
			stop()
		}
	}
}

func TestSenderWithoutID(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, h := newProbe()
		w := &wire{in: make(chan raft.RPC)}
		tr, stop := p.Transport(w)
		defer stop()
		for _, req := range []*raft.RequestVoteRequest{{Addr: []byte("n1")}, {Candidate: []byte("n2")}} {
			back := w.ask(req)
			rpc := <-tr.Consumer()
			rpc.Respond(&raft.RequestVoteResponse{Granted: true}, nil)
			<-back
		}
		if votes := h.all(catalog.Vote); len(votes) != 2 || votes[0].key != "n1>n3" || votes[1].key != "n2>n3" {
			t.Errorf("got %v, want votes from n1 and n2", votes)
		}
	})
}
