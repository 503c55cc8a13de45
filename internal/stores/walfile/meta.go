package walfile

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"raftscope/internal/stores/boltfile"
)

// Names in a folder of raft-wal (its metadb/metadb.go).
const (
	MetaName   = "wal-meta.db"
	MetaBucket = "wal-meta" // no other database has this bucket

	stableBucket = "stable"
	listKey      = "m"
	listSizeMax  = 16 << 20 // bytes: enough for 50,000 segments
	stableMax    = 1 << 20  // bytes of the stable store that are kept
	indexMax     = 1 << 62
)

// walMeta is the contents of wal-meta.db.
type walMeta struct {
	NextSegmentID uint64
	Segments      []segmentInfo

	stable map[string][]byte
	free   int64 // bytes
}

// segmentInfo is an element of the list of segments (raft-wal's types.SegmentInfo).
type segmentInfo struct {
	ID        uint64
	BaseIndex uint64 // of the first entry in the file
	MinIndex  uint64 // of the first entry that has not been deleted
	MaxIndex  uint64 // of the last one; only set if the segment is sealed
	Codec     uint64
	SealTime  time.Time
}

const segmentName = "%020d-%016x.wal" // base index and ID

func (s segmentInfo) name() string { return fmt.Sprintf(segmentName, s.BaseIndex, s.ID) }

func (s segmentInfo) sealed() bool { return !s.SealTime.IsZero() }

func readMeta(ctx context.Context, state *boltfile.State) (*walMeta, error) {
	m := &walMeta{stable: map[string][]byte{}}
	stableSize := 0
	free, err := state.Check(ctx, boltfile.Visitor{Item: func(bucket string, key, value []byte) error {
		switch size := len(key) + len(value); {
		case bucket == stableBucket && stableSize+size <= stableMax:
			m.stable[string(key)] = append([]byte{}, value...)
			stableSize += size
		case bucket == MetaBucket && string(key) == listKey:
			if len(value) > listSizeMax || json.Unmarshal(value, m) != nil {
				return errors.New("its list of segments cannot be read")
			}
		}
		return nil
	}})
	if err != nil {
		return nil, err
	}
	m.free = free
	return m, m.verify()
}

// verify checks that the segments follow each other.
func (m *walMeta) verify() error {
	next := uint64(1)
	for i, s := range m.Segments {
		switch {
		case s.Codec != codecBinary:
			return ErrCodec
		case s.BaseIndex < next || s.MinIndex < s.BaseIndex || s.MinIndex > indexMax,
			s.sealed() && (s.MaxIndex < s.BaseIndex || s.MaxIndex > indexMax),
			!s.sealed() && i < len(m.Segments)-1:
			return fmt.Errorf("its list of segments is out of order at %s", s.name())
		}
		next = s.MaxIndex + 1
	}
	return nil
}
