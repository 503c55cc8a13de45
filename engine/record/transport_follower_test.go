package record_test

import (
	"bytes"
	"errors"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/record"
	"raftscope/engine/record/calls"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
)

// puppet is the transport of a follower whose peers are played by the test.
type puppet struct {
	raft.Transport
	requests  chan raft.RPC
	heartbeat func(raft.RPC)
}

func (p *puppet) Consumer() <-chan raft.RPC                 { return p.requests }
func (p *puppet) SetHeartbeatHandler(handle func(raft.RPC)) { p.heartbeat = handle }

// newFollower returns n2 in a cluster of n1 and n2. It never campaigns.
func newFollower(t *testing.T, o record.Options) (*server, *puppet) {
	s := newServer(t, "n2", o)
	p := &puppet{Transport: s.transport, requests: make(chan raft.RPC)}
	s.transport, s.conf.HeartbeatTimeout, s.conf.ElectionTimeout, s.conf.TrailingLogs = p, time.Hour, time.Hour, 1
	s.bootstrap(raft.Server{ID: "n1", Address: "n1:1"}, s.member())
	return s, p
}

func (p *puppet) post(command any) <-chan raft.RPCResponse {
	back := make(chan raft.RPCResponse, 1)
	p.requests <- raft.RPC{Command: command, RespChan: back, Reader: strings.NewReader("state")}
	return back
}

// ask sends a request, and waits until raft has nothing left to do.
func (p *puppet) ask(command any) raft.RPCResponse {
	defer synctest.Wait()
	return <-p.post(command)
}

func (p *puppet) beat(term uint64) {
	back := make(chan raft.RPCResponse, 1)
	p.heartbeat(raft.RPC{Command: appendEntries(term, 0, 0, 0), RespChan: back})
	<-back
}

func fromN1() raft.RPCHeader {
	return raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte("n1"), Addr: []byte("n1:1")}
}

// appendEntries numbers the entries, and gives them the term.
func appendEntries(term, prevTerm, prevIndex, commit uint64, entries ...*raft.Log) *raft.AppendEntriesRequest {
	for i, e := range entries {
		e.Term, e.Index = term, prevIndex+1+uint64(i)
	}
	return &raft.AppendEntriesRequest{RPCHeader: fromN1(), Term: term, PrevLogTerm: prevTerm, PrevLogEntry: prevIndex, LeaderCommitIndex: commit, Entries: entries}
}

func command(data string) *raft.Log { return &raft.Log{Data: []byte(data)} }

func members(ids ...raft.ServerID) []byte {
	var c raft.Configuration
	for _, id := range ids {
		c.Servers = append(c.Servers, raft.Server{ID: id, Address: raft.ServerAddress(id + ":1")})
	}
	return raft.EncodeConfiguration(c)
}

// failing is a store whose changes of the log fail while err is set.
type failing struct {
	stores
	err error
}

func (f *failing) StoreLogs(logs []*raft.Log) error {
	if f.err != nil {
		return f.err
	}
	return f.stores.StoreLogs(logs)
}

func (f *failing) DeleteRange(first, last uint64) error {
	if f.err != nil {
		return f.err
	}
	return f.stores.DeleteRange(first, last)
}

// followerStory lets a follower go through everything that a peer can ask of it. It calls step after each request.
func followerStory(t *testing.T, o record.Options, step func(*server)) recording {
	s, p := newFollower(t, o)
	disk := &failing{stores: s.store}
	s.store = disk
	s.start()
	synctest.Wait()
	ask := func(command any) {
		p.ask(command)
		step(s)
	}
	ask(&raft.RequestVoteRequest{RPCHeader: fromN1(), Term: 2, LastLogTerm: 1, LastLogIndex: 1})
	ask(&raft.RequestPreVoteRequest{RPCHeader: fromN1(), Term: 3})
	ask(appendEntries(2, 1, 1, 1, command("a"), &raft.Log{Type: raft.LogConfiguration, Data: members("n1", "n2", "n3")}, command("b")))
	p.beat(3)
	ask(appendEntries(3, 3, 9, 1))
	disk.err = errors.New("disk full")
	ask(appendEntries(3, 2, 2, 1, command("conflict")))
	ask(appendEntries(3, 2, 4, 1, &raft.Log{Type: raft.LogConfiguration, Data: members("n1")}))
	disk.err = nil
	ask(appendEntries(3, 2, 2, 1, command("conflict")))
	ask(&raft.InstallSnapshotRequest{RPCHeader: fromN1(), SnapshotVersion: 1, Term: 3, LastLogTerm: 3, LastLogIndex: 50, Size: 5,
		Configuration: members("n1", "n2", "n4"), ConfigurationIndex: 40})
	ask(appendEntries(3, 3, 50, 0, command("c"), command("d")))
	//lint:ignore SA1019 an old raft has no sender in its header
	ask(&raft.AppendEntriesRequest{ProtocolVersion: 3, Term: 3, Leader: []byte("n1:1")})
	ask(&raft.AppendEntriesRequest{Term: 3})
	must(t, s.Shutdown().Error())
	s.start()
	synctest.Wait()
	step(s)
	return s.recorded()
}

func TestFollowerTranscript(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := followerStory(t, record.Options{}, func(*server) { time.Sleep(time.Millisecond) })
		var lines []string
		for line := range strings.Lines(r.String()) {
			if !strings.Contains(line, "progress") && !strings.HasPrefix(line, "Mark") { // their place is random
				lines = append(lines, snapshotID.ReplaceAllString(line, "ID"))
			}
		}
		golden.Same(t, "testdata/follower.golden", strings.Join(lines, ""))
	})
}

var snapshotID = regexp.MustCompile(`3-50-\d+`)

// After each request, a recorder that was off knows the same as one that was on, and that is what the stores have.
func TestStateIsKeptWhileOff(t *testing.T) {
	states := func(off bool) (all []string) {
		synctest.Test(t, func(t *testing.T) {
			followerStory(t, record.Options{Off: off}, func(s *server) {
				state := s.restated(off)
				first, _ := s.store.FirstIndex()
				last, _ := s.store.LastIndex()
				configuration := s.GetConfiguration().Configuration()
				if state.First != first || state.End != last || state.Term != s.CurrentTerm() || state.Commit != s.CommitIndex() ||
					len(state.Configuration.Members) != len(configuration.Servers) {
					t.Errorf("state %+v, want entries %d..%d, term %d, commit %d, %v", state, first, last, s.CurrentTerm(), s.CommitIndex(), configuration)
				}
				all = append(all, brief(reflect.ValueOf(state))+"\n")
			})
		})
		return all
	}
	on, off := strings.Join(states(false), ""), strings.Join(states(true), "")
	if on != off {
		t.Errorf("on:\n%soff:\n%s", on, off)
	}
	golden.Same(t, "testdata/states.golden", on)
}

// restated returns the state that a new stretch begins with.
func (s *server) restated(thenOff bool) calls.State {
	s.rec.Off()
	s.rec.On()
	if thenOff {
		s.rec.Off()
	}
	return s.inMemory().lastState()
}

// inMemory returns what the flight recorder has.
func (s *server) inMemory() recording {
	var file bytes.Buffer
	_, err := s.rec.WriteTo(&file)
	must(s.t, err)
	return parseRecording(s.t, file.Bytes())
}

// The audit finds every record that is on the wrong side of a Take or an Answer. Requests wait in line here, so each of the goroutines
// is sometimes ahead of the others.
func TestOrderUnderLoad(t *testing.T) {
	tier.Slow(t)
	s, p := newFollower(t, record.Options{})
	s.start()
	const rounds = 2000
	var last <-chan raft.RPCResponse
	for i := uint64(1); i <= rounds; i++ {
		p.post(appendEntries(i+1, i, i, 0, command("x")))
		p.post(appendEntries(i+1, i+1, i+1, i+1))
		last = p.post(&raft.RequestVoteRequest{RPCHeader: fromN1(), Term: i + 2, LastLogTerm: i + 1, LastLogIndex: i + 1})
	}
	<-last
	r := s.recorded()
	if stores, votes := len(callsOf[calls.Store](r)), len(callsOf[calls.Vote](r)); stores != rounds || votes != rounds-1 {
		t.Errorf("%d stores and %d votes in %d rounds; only the first finds no vote", stores, votes, rounds)
	}
}

// A request that waits while raft's main goroutine is busy finds that goroutine ahead: it stores before the Take is reported.
func TestTakeComesBeforeStore(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, p := newFollower(t, record.Options{Off: true})
		gate := make(chan struct{})
		s.store = blocking{s.store, gate}
		s.start()
		for i := uint64(1); i < 100; i += 2 {
			p.post(appendEntries(1, 1, i, 0, command("unseen")))
			synctest.Wait()
			s.rec.On()
			back := p.post(appendEntries(1, 1, i+1, 0, command("waits")))
			synctest.Wait()
			gate <- struct{}{}
			gate <- struct{}{}
			<-back
			s.rec.Off()
		}
		for _, b := range s.recorded() {
			if text := (recording{b}).String(); !regexp.MustCompile(`\nReceive.*\nTake.*\nStore.*\nDone.*\nAnswer`).MatchString(text) {
				t.Fatalf("wrong order:\n%s", text)
			}
		}
	})
}

// blocking is a store that stores entries only when the test says so.
type blocking struct {
	stores
	gate chan struct{}
}

func (b blocking) StoreLogs(logs []*raft.Log) error {
	<-b.gate
	return b.stores.StoreLogs(logs)
}

func TestShutdownDuringRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, p := newFollower(t, record.Options{})
		gate := make(chan struct{})
		s.store = blocking{s.store, gate}
		s.start()
		back := p.post(appendEntries(2, 1, 1, 0, command("x")))
		synctest.Wait()
		stopped := s.Shutdown()
		close(gate)
		must(t, stopped.Error())
		if response := <-back; response.Error != nil || !response.Response.(*raft.AppendEntriesResponse).Success {
			t.Errorf("the leader gets %+v, want raft's response", response)
		}
		if text := s.recorded().String(); !strings.Contains(text, "Answer{Op:2 Response:{Term:2 Success:true LastIndex:1}}\n") ||
			!strings.HasSuffix(text, "Become{Role:3}\n") {
			t.Errorf("want the answer, then the shutdown:\n%s", text)
		}
	})
}
