package cluster

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/hashicorp/raft"

	"raftscope/engine/kv"
	"raftscope/engine/probe"
)

// With fsm=disk, a state machine keeps its data in the node's folder, so that it shares the fate of
// the other files. An entry is durable as soon as it is applied. Nobody can look at the file while
// the node runs, so it is only written when the life ends.

// dataFile has a line with the index that the data has reached, followed by a snapshot of package kv.
const dataFile = "data.json"

// open gives the state machine the data that the last life has left.
func (s *kvMachine) open() error {
	if !s.life.world.cfg.DataOnDisk {
		return nil
	}
	file, err := os.Open(filepath.Join(s.life.node.dir, dataFile))
	if errors.Is(err, fs.ErrNotExist) {
		s.keepsData = true
		return nil
	}
	if err == nil {
		defer file.Close()
		in := json.NewDecoder(file)
		if err = in.Decode(&s.reached); err == nil {
			err = s.Store.Restore(io.NopCloser(io.MultiReader(in.Buffered(), file)))
		}
	}
	if err != nil {
		return HostError{fmt.Errorf("read the data of %s: %w", s.life.node.name, err)}
	}
	s.keepsData = true
	s.life.probe.FoundData(s.reached, s.Store.Hash())
	return nil
}

// close writes the data for the next life.
func (s *kvMachine) close() {
	if !s.keepsData || s.reached == 0 {
		return
	}
	file, err := os.Create(filepath.Join(s.life.node.dir, dataFile))
	if err == nil {
		_, err = fmt.Fprintln(file, s.reached)
		err = errors.Join(err, s.Store.Save(file), file.Close())
	}
	if err != nil {
		s.life.hostFailed(err)
	}
}

// skipRestore reports entries that are only in the snapshot that raft does not restore. Raft never
// passes them to the state machine (api.go, restoreSnapshot).
func (s *kvMachine) skipRestore(snaps raft.SnapshotStore, newest *raft.SnapshotMeta) error {
	if !s.keepsData || newest.Index <= s.reached {
		return nil
	}
	want := kv.New()
	_, r, err := snaps.Open(newest.ID)
	if err == nil {
		err = want.Restore(r)
	}
	if err != nil {
		return HostError{fmt.Errorf("read the snapshot of %s: %w", s.life.node.name, err)}
	}
	if want.Hash() != s.Store.Hash() { // otherwise these entries change nothing
		s.life.probe.Skips(s.reached+1, newest.Index)
	}
	return nil
}

// Restore implements raft.FSM.
func (s *kvMachine) Restore(r io.ReadCloser) error {
	if err := s.Store.Restore(r); err != nil {
		return err
	}
	s.reached = s.Applied()
	if meta := probe.SnapshotOf(r); meta != nil {
		s.reached = meta.Index
	}
	return nil
}
