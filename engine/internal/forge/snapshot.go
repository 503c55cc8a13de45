package forge

import (
	"fmt"
	"io"
	"path/filepath"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine/app/nodedir"
	"raftscope/engine/kv"
	"raftscope/internal/base/fsutil"
)

// copySnapshot copies the snapshot that raft would restore, if there is one. Our state machine
// cannot restore the data of another application, so it starts empty.
func (c *serverCopy) copySnapshot(first raft.Configuration) error {
	if c.server.SnapshotMissing {
		return c.inventSnapshot(first)
	}
	from := c.server.Snapshot()
	if from.Index == 0 {
		return nil
	}
	c.files.Text += fmt.Sprintf(", a snapshot up to %d", from.Index)
	state := ourState(filepath.Join(from.Path, "state.bin"))
	if state == nil {
		state = kv.New()
		c.files.Text += " without its data"
	}
	members := c.servers.rename(from.Configuration)
	state.StoreConfiguration(from.Index, members) // raft expects a state that has applied everything up to here
	return writeSnapshot(c.files.Dir, state, from.Index, from.Term, members, min(from.Configuration.Index, from.Index))
}

// inventSnapshot replaces the snapshot that was not copied with the log. Nothing says who the members
// were and which term its last entry had. It takes the first members of our cluster, and the term of
// the next entry.
func (c *serverCopy) inventSnapshot(members raft.Configuration) error {
	all := c.from.Entries
	at := len(all) - 1
	for at > 0 && all[at-1].Index+1 == all[at].Index {
		at--
	}
	index, state := all[at].Index-1, kv.New()
	c.files.Text += fmt.Sprintf(", an invented snapshot up to %d instead of the missing one", index)
	state.StoreConfiguration(index, members)
	return writeSnapshot(c.files.Dir, state, index, all[at].Term, members, 1)
}

// stateBytesMax is the size of the largest snapshot that can be ours.
const stateBytesMax = 64 << 20

// ourState reads the contents of a snapshot. It returns nil if another application wrote them.
// Their JSON can look like ours, but ours always has an applied index.
func ourState(path string) *kv.Store {
	file, _, err := fsutil.OpenRegular(path)
	if err != nil {
		return nil
	}
	defer file.Close()
	state := kv.New()
	if state.Restore(io.NopCloser(io.LimitReader(file, stateBytesMax))) != nil || state.Applied() == 0 {
		return nil
	}
	return state
}

// writeSnapshot writes a snapshot of our state machine.
func writeSnapshot(dir string, state *kv.Store, index, term uint64, c raft.Configuration, configIndex uint64) error {
	snaps, err := nodedir.Unsynced.Snapshots(dir, hclog.NewNullLogger())
	if err != nil {
		return err
	}
	sink, err := snaps.Create(1, index, term, c, configIndex, nodedir.PeerEncoder{})
	if err != nil {
		return fmt.Errorf("create a snapshot up to %d: %w", index, err)
	}
	image, err := state.Snapshot()
	if err == nil {
		err = image.Persist(sink)
	}
	if err != nil {
		return fmt.Errorf("write a snapshot up to %d: %w", index, err)
	}
	return nil
}
