package record_test

import (
	"errors"
	"testing"
	"testing/synctest"

	"github.com/hashicorp/raft"

	"raftscope/engine/record"
)

// ownErrors is a store that does not use raft.ErrLogNotFound.
type ownErrors struct{ stores }

func (o ownErrors) GetLog(index uint64, log *raft.Log) error {
	if o.stores.GetLog(index, log) != nil {
		return errors.New("no such offset")
	}
	return nil
}

func TestOwnErrorForAMissingEntry(t *testing.T) {
	for name, c := range map[string]struct {
		index uint64
		want  []string
	}{
		"beyond the end": {9, nil},
		"compacted":      {2, nil},
		"lost":           {4, []string{"dump: storage error: n2 cannot read an entry: no such offset"}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s, p := newFollower(t, record.Options{})
				s.store = ownErrors{s.store}
				s.start()
				p.ask(appendEntries(2, 1, 1, 3, command("a"), command("b"), command("c"), command("d")))
				must(t, s.Snapshot().Error())
				must(t, s.store.DeleteRange(4, 4))

				p.ask(appendEntries(2, 2, c.index, 3))
				s.wantMarks(c.want...)
			})
		})
	}
}

func TestMembersOfAnOldProtocol(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newServer(t, "n1", record.Options{})
		s.conf.ProtocolVersion = 2
		s.conf.LocalID = "n1:1"
		s.bootstrap(s.member())
		s.start()

		if got := s.recorded()[0].Head.State.Last.Members; len(got) != 1 || got[0].ID != "n1:1" {
			t.Errorf("the entry on disk has the members %v", got)
		}
	})
}
