package kv

import (
	"encoding/json"
	"fmt"
	"io"
	"slices"

	"github.com/hashicorp/raft"

	"raftscope/sm/catalog"
)

// snapshotImage is the contents of a snapshot. Each pair is encoded as a write set, so that binary data
// survives JSON. The pairs are sorted, so that equal stores have equal snapshots.
type snapshotImage struct {
	Applied  uint64             `json:"applied"`
	Values   []string           `json:"values"`
	Config   raft.Configuration `json:"config"`
	ConfigAt uint64             `json:"config_at"`
}

// Snapshot implements raft.FSM. It copies the contents, because raft applies more entries while it
// writes the snapshot.
func (s *Store) Snapshot() (raft.FSMSnapshot, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	im := &snapshotImage{Applied: s.applied, Config: s.config.Clone(), ConfigAt: s.configAt}
	for key, value := range s.values {
		im.Values = append(im.Values, string(WriteSet{Op: OpSet, Key: key, Value: value}.Encode()))
	}
	slices.Sort(im.Values)
	return im, nil
}

// Persist writes the image and closes the sink, or cancels it on an error.
func (im *snapshotImage) Persist(sink raft.SnapshotSink) error {
	if err := json.NewEncoder(sink).Encode(im); err != nil {
		sink.Cancel()
		return fmt.Errorf("persist snapshot at %d: %w", im.Applied, err)
	}
	return sink.Close()
}

// Save writes the contents in the format that Restore reads.
func (s *Store) Save(w io.Writer) error {
	im, err := s.Snapshot()
	if err != nil {
		return err
	}
	return json.NewEncoder(w).Encode(im)
}

// Release implements raft.FSMSnapshot.
func (im *snapshotImage) Release() {}

// Restore implements raft.FSM. After an error, the contents are unchanged.
func (s *Store) Restore(r io.ReadCloser) error {
	defer r.Close()
	var im snapshotImage
	if err := json.NewDecoder(r).Decode(&im); err != nil {
		return fmt.Errorf("restore snapshot: %w", err)
	}
	values, hash := map[string]string{}, uint64(0)
	for _, line := range im.Values {
		w, err := Decode([]byte(line))
		if err != nil {
			return fmt.Errorf("restore snapshot: %w", err)
		}
		values[w.Key] = w.Value
		hash ^= catalog.HashOfPair(w.Key, w.Value)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.values, s.hash, s.applied, s.config, s.configAt = values, hash, im.Applied, im.Config, im.ConfigAt
	return nil
}
