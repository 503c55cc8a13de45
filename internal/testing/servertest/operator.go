package servertest

import (
	"errors"

	"github.com/hashicorp/raft"

	"raftscope/engine/record"
)

// ReplaceDisk gives a server that is down empty stores.
func (s *Server) ReplaceDisk() {
	s.store = raft.NewInmemStore()
	s.snapshots = raft.NewInmemSnapshotStore()
}

// Recover runs raft.RecoverCluster on a server that is down.
func (s *Server) Recover(voters ...*Server) {
	var members raft.Configuration
	for _, v := range voters {
		members.Servers = append(members.Servers, v.member)
	}

	c := s.cluster
	_, encoder := raft.NewInmemTransport(s.member.Address)
	c.check(raft.RecoverCluster(c.config(s), &machine{s}, s.store, s.store, s.snapshots, encoder, members))
}

// unreadable is a log that cannot be read.
type unreadable struct{ raft.LogStore }

func (unreadable) LastIndex() (uint64, error) { return 0, errors.New("database not open") }

// FailToStart records an attempt to start a server that is down, while its log cannot be read.
func (s *Server) FailToStart() {
	c := s.cluster
	recorder, err := record.Open(s.path, c.options.Record)
	c.check(err)

	_, transport := raft.NewInmemTransport(s.member.Address)
	if _, err := recorder.NewRaft(c.config(s), &machine{s}, unreadable{s.store}, s.store, s.snapshots, transport); err == nil {
		c.t.Fatal("raft has started without its log")
	}
	c.check(recorder.Close())
}
