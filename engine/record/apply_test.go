package record_test

import (
	"strings"
	"testing"
	"testing/synctest"

	"github.com/hashicorp/raft"

	"raftscope/engine/record"
	"raftscope/engine/record/calls"
)

func commandsOf(r recording) (all []calls.Entry) {
	for _, s := range callsOf[calls.Store](r) {
		for _, e := range s.Entries {
			if e.Type == calls.CommandEntry {
				all = append(all, e)
			}
		}
	}
	return all
}

// All clients share one slice, and wait in raft's queue together.
func TestApplyLinksEachProposalToItsEntry(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newServer(t, "n1", record.Options{})
		s.conf.BatchApplyCh = true
		gate := make(chan struct{}, 100)
		gate <- struct{}{} // for the new leader's entry
		gate <- struct{}{} // for the barrier
		s.store = blocking{s.store, gate}
		s.lead()
		shared := []byte("x")
		var futures []raft.ApplyFuture
		for range 10 {
			futures = append(futures, s.rec.Apply(s.Raft, shared, 0))
		}
		close(gate)
		for _, f := range futures {
			must(t, f.Error()) // a second call records nothing
			if f.Error() != nil || f.Response() != "x" {
				t.Errorf("error %v, response %v", f.Error(), f.Response())
			}
		}
		r := s.recorded()
		entries := commandsOf(r)
		for i, p := range callsOf[calls.Propose](r) {
			if e := entries[i]; e.Proposal != p.Op || e.Index != futures[i].Index() {
				t.Errorf("proposal %d is entry %d, but %+v is recorded", p.Op, futures[i].Index(), e)
			}
		}
	})
}

func TestApplyWithoutData(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newServer(t, "n1", record.Options{}).lead()
		must(t, s.rec.Apply(s.Raft, nil, 0).Error())
		must(t, s.rec.ApplyLog(s.Raft, raft.Log{Data: []byte{}, Extensions: []byte("x")}, 0).Error())
		if r := s.recorded(); len(commandsOf(r)) != 2 || len(callsOf[calls.Propose](r)) != 0 {
			t.Errorf("want two entries without proposals:\n%s", r)
		}
	})
}

func TestRefusedProposals(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, _ := newFollower(t, record.Options{})
		s.start()
		if err := s.rec.Apply(s.Raft, []byte("x"), 0).Error(); err != raft.ErrNotLeader || s.rec.Proposals() != 0 {
			t.Errorf("error %v, and %d proposals are kept", err, s.rec.Proposals())
		}
		for range record.ProposalsMax + 10 {
			s.rec.Apply(s.Raft, []byte("nobody waits"), 0)
		}
		if n := s.rec.Proposals(); n > record.ProposalsMax {
			t.Errorf("%d proposals are kept", n)
		}
		if done := callsOf[calls.Done](s.recorded()); done[len(done)-1].Err != raft.ErrNotLeader.Error() {
			t.Errorf("the last result is %+v", done[len(done)-1])
		}
	})
}

func TestRefusedCommandsAreNotKeptAlive(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, _ := newFollower(t, record.Options{})
		s.start()
		for range 100 {
			s.rec.Apply(s.Raft, make([]byte, 1<<20), 0)
		}
		if n := s.rec.Proposals(); n > 64 {
			t.Errorf("%d MiB of commands are kept", n)
		}
	})
}

func TestDescribe(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var s *server
		s = newServer(t, "n1", record.Options{Describe: func(data []byte) string {
			s.rec.Mark("no lock is held")
			return strings.Repeat("€", int(data[1]))
		}}).lead()
		for _, data := range [][]byte{{0, 1}, {0, 200}, {0}} {
			must(t, s.rec.Apply(s.Raft, data, 0).Error())
		}
		r := s.recorded()
		for i, want := range []string{"€", strings.Repeat("€", 42), "(Describe panicked)"} {
			if entry, proposal := commandsOf(r)[i], callsOf[calls.Propose](r)[i]; entry.Label != want || proposal.Label != want {
				t.Errorf("labels %q and %q, want %q", entry.Label, proposal.Label, want)
			}
		}
	})
}

func TestNoPayloadByDefault(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newServer(t, "n1", record.Options{}).lead()
		must(t, s.rec.Apply(s.Raft, []byte("secret"), 0).Error())
		must(t, s.Snapshot().Error())
		if text := s.recorded().String(); strings.Contains(text, "secret") {
			t.Errorf("the command is recorded:\n%s", text)
		}
	})
}
