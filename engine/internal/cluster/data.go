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

	"raftscope/engine/probe"
	"raftscope/internal/kv"
)

// With fsm=disk, a state machine keeps its data in the node's folder, so that it shares the fate of
// the other files. An entry is durable as soon as it is applied. Nobody can look at the file while
// the node runs, so it is only written when the life ends.

// dataFile has a line with the index that the data has reached, followed by a snapshot of package kv.
const dataFile = "data.json"

// loadData gives the state machine the data that the last life has left.
func (l *life) loadData() error {
	if !l.world.cfg.DataOnDisk {
		return nil
	}
	file, err := os.Open(filepath.Join(l.node.dir, dataFile))
	if errors.Is(err, fs.ErrNotExist) {
		l.keepsData = true
		return nil
	}
	if err == nil {
		defer file.Close()
		in := json.NewDecoder(file)
		if err = in.Decode(&l.reached); err == nil {
			err = l.store.Restore(io.NopCloser(io.MultiReader(in.Buffered(), file)))
		}
	}
	if err != nil {
		return HostError{fmt.Errorf("read the data of %s: %w", l.node.name, err)}
	}
	l.keepsData = true
	l.probe.FoundData(l.reached, l.store.Hash())
	return nil
}

// saveData writes the data for the next life.
func (l *life) saveData() {
	if !l.keepsData || l.reached == 0 {
		return
	}
	file, err := os.Create(filepath.Join(l.node.dir, dataFile))
	if err == nil {
		_, err = fmt.Fprintln(file, l.reached)
		err = errors.Join(err, l.store.Save(file), file.Close())
	}
	if err != nil {
		l.hostFailed(err)
	}
}

// checkData reports entries that are only in the snapshot that raft does not restore. Raft never
// passes them to the state machine (api.go, restoreSnapshot).
func (l *life) checkData(snaps raft.SnapshotStore, newest *raft.SnapshotMeta) error {
	if !l.keepsData || newest.Index <= l.reached {
		return nil
	}
	want := kv.New()
	_, r, err := snaps.Open(newest.ID)
	if err == nil {
		err = want.Restore(r)
	}
	if err != nil {
		return HostError{fmt.Errorf("read the snapshot of %s: %w", l.node.name, err)}
	}
	if want.Hash() != l.store.Hash() { // otherwise these entries change nothing
		l.probe.Skips(l.reached+1, newest.Index)
	}
	return nil
}

// Restore implements raft.FSM.
func (s *timedStore) Restore(r io.ReadCloser) error {
	if err := s.Store.Restore(r); err != nil {
		return err
	}
	s.life.reached = s.Applied()
	if meta := probe.SnapshotOf(r); meta != nil {
		s.life.reached = meta.Index
	}
	return nil
}
