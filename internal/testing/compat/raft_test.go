package compat

import (
	"fmt"
	"io"
	"reflect"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/internal/stores/evidence"
)

// Real raft writes configurations, snapshots, terms and votes, in each protocol version that it can speak.
func TestRealRaft(t *testing.T) {
	for _, l := range libraries {
		for protocol := raft.ProtocolVersion(1); protocol <= 3; protocol++ {
			t.Run(fmt.Sprintf("%s/protocol %d", l.name, protocol), func(t *testing.T) {
				t.Parallel()
				dir := t.TempDir()
				d := l.mustOpen(t, dir)
				defer d.Close()
				snapshots, err := raft.NewFileSnapshotStore(dir, 2, io.Discard)
				must(t, err)
				runServer(t, protocol, d, snapshots)

				got := mustRead(t, dir)
				compare(t, got, d)
				list, err := snapshots.List()
				must(t, err)
				if len(got.Snapshots) != 2 || len(list) != 2 {
					t.Fatalf("%d snapshots, and raft has %d, expected 2", len(got.Snapshots), len(list))
				}
				alone := evidence.Configuration{Index: 1, Members: []evidence.Member{{ID: "a:1", Address: "a:1"}}}
				for i, meta := range list {
					want := evidence.Snapshot{Path: got.Snapshots[i].Path, Index: meta.Index, Term: meta.Term, Size: meta.Size, Configuration: alone}
					want.SetChecksum(evidence.ChecksumMatches)
					if !reflect.DeepEqual(got.Snapshots[i], want) {
						t.Errorf("snapshot %+v, expected %+v", got.Snapshots[i], want)
					}
				}
				both := evidence.Configuration{Index: list[0].Index + 1, Members: append(alone.Members, evidence.Member{ID: "b:1", Address: "b:1", Nonvoter: protocol == 3})}
				if !reflect.DeepEqual(got.Configurations, []evidence.Configuration{both}) {
					t.Errorf("configurations %+v, expected %+v", got.Configurations, both)
				}
			})
		}
	}
}

// runServer takes two snapshots on a single server, and then adds a server that does not exist.
func runServer(t *testing.T, protocol raft.ProtocolVersion, d disk, snapshots raft.SnapshotStore) {
	config := raft.DefaultConfig()
	config.ProtocolVersion, config.LocalID, config.LogOutput, config.TrailingLogs = protocol, "a:1", io.Discard, 5
	config.HeartbeatTimeout, config.ElectionTimeout, config.LeaderLeaseTimeout = 20*time.Millisecond, 20*time.Millisecond, 20*time.Millisecond
	_, transport := raft.NewInmemTransport("a:1")
	must(t, raft.BootstrapCluster(config, d, d, snapshots, transport, raft.Configuration{Servers: []raft.Server{{ID: "a:1", Address: "a:1"}}}))
	r, err := raft.NewRaft(config, &raft.MockFSM{}, d, d, snapshots, transport)
	must(t, err)
	<-r.LeaderCh()
	for range 2 {
		for i := range 10 {
			must(t, r.Apply(fmt.Append(nil, "set ", i), 0).Error())
		}
		must(t, r.Snapshot().Error())
	}
	if protocol == 3 {
		must(t, r.AddNonvoter("b:1", "b:1", 0, 0).Error())
	} else {
		r.AddPeer("b:1").Error() // the entry is stored, but cannot commit
	}
	must(t, r.Shutdown().Error())
}
