package store

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"path/filepath"
	"slices"

	"raftscope/internal/stores/boltfile"
	"raftscope/internal/stores/evidence"
)

// The buckets of raft-boltdb, in both of its versions. A key of the log is a big-endian index.
const (
	bucketLogs = "logs"
	bucketConf = "conf"
)

// attemptsMax is how often a file is read if it changes meanwhile.
const attemptsMax = 3

// boltLog is a file of raft-boltdb.
type boltLog struct {
	file string
	txID uint64 // of the state that was read
}

// readBolt reads a file of raft-boltdb. It takes no lock, so a server can be running.
func readBolt(ctx context.Context, path string) (*storeBuilder, error) {
	for attempt := 1; ; attempt++ {
		f, err := boltfile.Open(path)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		name := filepath.Base(path)
		c, state, err := readBestState(ctx, f, name)
		doubt := err == nil && !state.HasFreeList() && !confirmed(ctx, f, state, c)
		changed, inUse := f.Changed(), f.InUse()
		f.Close()
		switch {
		case ctx.Err() != nil:
			return nil, ctx.Err()
		case changed && (err != nil || c.Damaged || state != f.States()[0]):
			if attempt < attemptsMax {
				continue
			}
			return nil, fmt.Errorf("%s changes faster than it can be read. Stop the server, or open a snapshot of its disk", path)
		case errors.Is(err, boltfile.ErrDamaged):
			return nil, &UnusableError{path, fmt.Errorf("%w. If it was copied while the server was running, copy it again", err)}
		case err != nil:
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		if doubt && !changed {
			c.doubt("A write to %s was in progress. That is harmless after a crash. But if the file was copied from a running server, "+
				"its log may be incomplete.", name)
		}
		c.noteLive(name, inUse, changed)
		c.Size = f.Size()
		c.log = verifiedLog{path: path, scan: boltLog{path, state.TxID}.scan}
		return c, nil
	}
}

// noteLive says that a server still uses a file or a folder.
func (c *storeBuilder) noteLive(name string, inUse, changed bool) {
	switch {
	case inUse:
		c.problem("A running server has %s open, so what you see may already be out of date.", name)
	case changed:
		c.problem("Something wrote to %s while it was read, so what you see may already be out of date.", name)
	}
}

// noteOlder says that a database was read through its older meta page.
func (c *storeBuilder) noteOlder(name string) {
	c.Store.NoteLog(evidence.LastWriteDamaged)
	c.problem("The last write to %s is damaged, perhaps because the file was copied while the server was running. "+
		"You see the state before that write.", name)
}

// readBestState takes the older state if it is intact, and if the newer one is damaged and knows nothing newer.
func readBestState(ctx context.Context, f *boltfile.File, name string) (*storeBuilder, *boltfile.State, error) {
	states := f.States()
	c, err := readState(ctx, states[0], name)
	if err == nil && len(states) == 1 {
		c.doubt("One of the two meta pages of %s is damaged, so its last write may be missing.", name)
	}
	if len(states) == 1 || err == nil && !c.Damaged || err != nil && !errors.Is(err, boltfile.ErrDamaged) {
		return c, states[0], err
	}
	older, olderErr := readState(ctx, states[1], name)
	if errors.Is(err, boltfile.ErrLeak) && errors.Is(olderErr, boltfile.ErrLeak) { // the pages may have been lost long ago
		c.doubt("Some pages of %s are neither in use nor free. If the file was copied from a running server, its log may be incomplete.", name)
		return c, states[0], nil
	}
	// A state without entries and term is from before raft's first write, and says nothing.
	if olderErr != nil || older.Damaged || len(older.Entries) == 0 && older.Term == 0 {
		return c, states[0], err
	}
	if err == nil && !(older.Term == c.Term && older.Vote == c.Vote && older.last() == c.last()) {
		return c, states[0], nil
	}
	older.noteOlder(name)
	return older, states[1], nil
}

// confirmed reports whether the state before the last write agrees with the log that was read. A write
// only moves one end of a log. The older state stays intact until the next write begins.
func confirmed(ctx context.Context, f *boltfile.File, state *boltfile.State, c *storeBuilder) bool {
	states := f.States()
	if len(c.Entries) == 0 || c.Skipped > 0 || c.Damaged || len(states) == 1 {
		return true // there is nothing to compare
	}
	if state != states[0] {
		return false
	}
	keys := func(from uint64) (indexes []uint64, ok bool) { // the first two
		ok = true
		err := states[1].Range(ctx, bucketLogs, binary.BigEndian.AppendUint64(nil, from), func(key, _ []byte) bool {
			index, isIndex := indexOf(key)
			indexes, ok = append(indexes, index), ok && isIndex
			return len(indexes) < 2
		})
		return indexes, ok && err == nil
	}
	head, ok := keys(0)
	if !ok || len(head) == 0 || head[0] == c.Entries[0].Index {
		return ok
	}
	last := c.last().Index
	tail, ok := keys(last)
	return ok && head[0] < c.Entries[0].Index && slices.Equal(tail, []uint64{last})
}

// readState reads one state of a file. It leaves out damaged entries, but fails if the end of the log is
// damaged: most conclusions about a server depend on its last entry. With boltfile.ErrLeak, it also
// returns what it has read.
func readState(ctx context.Context, state *boltfile.State, name string) (*storeBuilder, error) {
	c := newStoreBuilder(evidence.BoltDB)
	var badEnd error // why the last entry so far cannot be read
	item := func(bucket string, key, value []byte) error {
		switch bucket {
		case bucketConf:
			if err := c.setStable(string(key), value, binary.BigEndian); err != nil {
				return fmt.Errorf("%w: %w", boltfile.ErrDamaged, err)
			}
		case bucketLogs:
			index, ok := indexOf(key)
			if !ok {
				return fmt.Errorf("%w: its log has the key %.16x, expected an index", boltfile.ErrDamaged, key)
			}
			e, err := decodeEntry(value)
			if badEnd = nil; err == nil && e.Index == index && e.Term <= IndexMax {
				c.add(e)
				break
			}
			badEnd = fmt.Errorf("%w: entry %d is not in the format of raft-boltdb", boltfile.ErrDamaged, index)
			c.lost(index, index, "it is not in the format of raft-boltdb")
		}
		return nil
	}
	hole := func(bucket string, first, limit []byte, err error) bool {
		from, okFrom := indexOf(first)
		to, okTo := indexOf(limit)
		if bucket != bucketLogs || !okFrom || !okTo {
			return false
		}
		c.lost(from, to-1, fmt.Sprintf("%s is %v", name, err))
		return true
	}
	var err error
	switch c.Free, err = state.Check(ctx, boltfile.Visitor{Item: item, Hole: hole}); {
	case err != nil && !errors.Is(err, boltfile.ErrLeak):
		return nil, err
	case badEnd != nil && len(c.Entries) == 0:
		return nil, errors.New("none of its entries is in the format of raft-boltdb. The program may encrypt them")
	case badEnd != nil:
		return nil, badEnd
	}
	return c, err
}

func indexOf(key []byte) (index uint64, ok bool) {
	if len(key) != 8 {
		return 0, false
	}
	index = binary.BigEndian.Uint64(key)
	return index, index > 0 && index <= IndexMax
}

func (l boltLog) scan(ctx context.Context, from uint64, each func(evidence.Contents) bool) error {
	f, err := boltfile.Open(l.file)
	if err != nil {
		return err
	}
	defer f.Close()
	state := f.States()[0]
	for _, s := range f.States() {
		if s.TxID == l.txID {
			state = s
		}
	}
	return state.Range(ctx, bucketLogs, binary.BigEndian.AppendUint64(nil, from), func(_, value []byte) bool {
		e, err := decodeEntry(value)
		return err == nil && each(e)
	})
}
