package cluster

import (
	"reflect"
	"strconv"

	"github.com/hashicorp/raft"
)

// The modules in internal/testing/releases build raftscope with older versions of raft. This file has
// everything that those lack.

// currentTerm returns a node's term. Raft.CurrentTerm is new in v1.7.2, and much cheaper than Stats.
func currentTerm(r *raft.Raft) uint64 {
	if r, ok := any(r).(interface{ CurrentTerm() uint64 }); ok {
		return r.CurrentTerm()
	}
	term, _ := strconv.ParseUint(r.Stats()["term"], 10, 64) // raft has formatted it
	return term
}

// withoutLegacyTelemetry sets Config.NoLegacyTelemetry, which is new in v1.7.2. It only affects
// metrics, so older versions give the same run without it.
func withoutLegacyTelemetry(c *raft.Config) {
	if field := reflect.ValueOf(c).Elem().FieldByName("NoLegacyTelemetry"); field.IsValid() {
		field.SetBool(true)
	}
}
