package compat

import (
	"flag"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	wal "github.com/hashicorp/raft-wal"

	"raftscope/internal/testing/planted"
	"raftscope/sim"
)

var length = flag.Duration("length", 30*time.Second, "virtual time that raft-wal must pass, like 1h")

// Small segments fill up. With a large one, compacted entries stay readable.
func TestRaftWALPassesAsAnAppsStore(t *testing.T) {
	for name, size := range map[string]int{"small": 2 << 10, "large": 1 << 20} {
		t.Run(name, func(t *testing.T) {
			a := planted.Named("memory")
			sim.Test(t, sim.App{New: a.New, Command: a.Command, Store: func(dir string) (sim.Store, error) {
				return wal.Open(dir, wal.WithSegmentSize(size), wal.WithLogger(hclog.NewNullLogger()))
			}}, *length)
		})
	}
}
