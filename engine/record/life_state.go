package record

import (
	"github.com/hashicorp/raft"

	"raftscope/engine/record/calls"
)

// readState returns what a server knows before raft starts. It reads one entry, however long the log is. It ignores errors, because
// raft.NewRaft reads the same things and reports them.
func (r *Recorder) readState(conf *raft.Config, logs raft.LogStore, stable raft.StableStore, snaps raft.SnapshotStore, trans raft.Transport) calls.State {
	var s calls.State
	s.Term, _ = stable.GetUint64([]byte(keyCurrentTerm))
	s.End, _ = logs.LastIndex()
	if s.End > 0 {
		s.First, _ = logs.FirstIndex()
		var last raft.Log
		if logs.GetLog(s.End, &last) == nil {
			s.Last = entryOf(&last)
			r.addContents(&s.Last, &last)
			s.Last.Members = decodeMembers(&last, trans)
		}
	}
	if all, err := snaps.List(); err == nil && len(all) > 0 && all[0] != nil {
		s.Snapshot = calls.Position{Term: all[0].Term, Index: all[0].Index}
		s.Configuration = configurationOf(all[0].Configuration, all[0].ConfigurationIndex)
		if conf.NoSnapshotRestoreOnStart {
			s.Applied = s.Snapshot.Index
		}
	}
	return s
}

// restate returns the state for the head of a batch. A life keeps the configuration before the newest even after a commit, because
// it does not read the commit index while it is off.
func restate(s calls.State) calls.State {
	if s.Configuration.Index <= max(s.Commit, s.Snapshot.Index, s.Before.Index) {
		s.Before = calls.Configuration{}
	}
	s.Last.Proposal = 0
	return s
}

// stored changes s for entries that are appended to the log.
func stored(s *calls.State, entries []calls.Entry) {
	for i := range entries {
		if e := &entries[i]; e.Type == calls.ConfigurationEntry {
			configured(s, calls.Configuration{Index: e.Index, Members: e.Members})
		}
	}
	if first := entries[0].Index; s.First == 0 || first < s.First {
		s.First = first
	}
	if last := &entries[len(entries)-1]; last.Index >= s.End {
		s.End, s.Last = last.Index, *last
	}
}

// configured changes s for a configuration entry (raft.go, processConfigurationLogEntry).
func configured(s *calls.State, c calls.Configuration) {
	s.Before, s.Configuration = s.Configuration, c
}

// deleted changes s for entries that are deleted from one end of the log.
func deleted(s *calls.State, d calls.Delete) {
	if d.Cause == calls.Conflict && d.First <= s.Configuration.Index {
		s.Configuration = s.Before // raft.go, appendEntries
	}
	switch {
	case d.Last < s.First || d.First > s.End:
	case d.First <= s.First && d.Last >= s.End:
		s.First, s.End, s.Last = 0, 0, calls.Entry{}
	case d.First <= s.First:
		s.First = d.Last + 1
	case d.Last >= s.End:
		s.End, s.Last = d.First-1, calls.Entry{}
	}
}

// undoTail takes back a failed change at the end of the log. A compaction may have changed the other end meanwhile.
func undoTail(s *calls.State, old *calls.State) {
	s.End, s.Last, s.Configuration, s.Before = old.End, old.Last, old.Configuration, old.Before
	if s.First == 0 || old.First == 0 {
		s.First = old.First
	}
}

// undoHead takes back a failed compaction. The main goroutine may have appended entries meanwhile.
func undoHead(s *calls.State, old *calls.State) {
	s.First = old.First
	if s.End == 0 {
		s.End, s.Last = old.End, old.Last
	}
}
