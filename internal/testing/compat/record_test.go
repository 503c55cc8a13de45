package compat

import (
	"context"
	"io"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/record"
	"raftscope/engine/record/calls"
	"raftscope/internal/sidejobs/join"
)

// A recorded server restores a backup and restarts. raft-wal allows no gap in its log. So it only works if raft still sees its
// optional interface, and empties the log after the restore.
func TestRecord(t *testing.T) {
	for _, l := range libraries {
		t.Run(l.name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			d, path := l.mustOpen(t, dir), filepath.Join(dir, "a.rsc")
			defer d.Close()
			snapshots, err := raft.NewFileSnapshotStore(dir, 2, io.Discard)
			must(t, err)
			config := raft.DefaultConfig()
			config.LocalID, config.LogOutput = "a", io.Discard
			config.HeartbeatTimeout, config.ElectionTimeout, config.LeaderLeaseTimeout = 20*time.Millisecond, 20*time.Millisecond, 20*time.Millisecond
			_, transport := raft.NewInmemTransport("a:1")
			must(t, raft.BootstrapCluster(config, d, d, snapshots, transport, raft.Configuration{Servers: []raft.Server{{ID: "a", Address: "a:1"}}}))

			var want [][2]uint64 // the ends of the log, as each stretch begins
			ends := func() {
				first, _ := d.FirstIndex()
				last, _ := d.LastIndex()
				want = append(want, [2]uint64{first, last})
			}
			for range 2 {
				rec, err := record.Open(path, record.Options{})
				must(t, err)
				ends()
				r, err := rec.NewRaft(config, &raft.MockFSM{}, d, d, snapshots, transport)
				must(t, err)
				<-r.LeaderCh()
				must(t, rec.Apply(r, []byte("x"), 0).Error())
				snapshot := r.Snapshot()
				must(t, snapshot.Error())
				meta, backup, err := snapshot.Open()
				must(t, err)
				must(t, r.Restore(meta, backup, 0), backup.Close(), r.Apply([]byte("y"), 0).Error())
				rec.Off()
				rec.On()
				ends()
				must(t, r.Shutdown().Error(), rec.Close())
			}

			run, err := join.Open(context.Background(), []string{path}, join.Options{})
			must(t, err)
			defer run.Close()
			var got [][2]uint64
			deletes := 0
			for step, err := range run.Steps(context.Background()) {
				must(t, err)
				if step.Phase == join.Begins {
					got = append(got, [2]uint64{step.Stretch.Head.State.First, step.Stretch.Head.State.End})
				}
				if _, is := step.Call.(calls.Delete); is {
					deletes++
				}
			}
			if !slices.Equal(got, want) {
				t.Errorf("the log is restated as %v, expected %v", got, want)
			}
			if _, monotonic := d.(raft.MonotonicLogStore); monotonic != (deletes == 2) {
				t.Errorf("raft emptied the log %d times; monotonic: %v", deletes, monotonic)
			}
		})
	}
}
