//go:build slow

package scenario

import (
	"testing"

	"raftscope/internal/testing/tier"
)

func TestAddedNodeAndReload(t *testing.T) {
	tier.Slow(t)
	all := runIn(t, "cluster", "run until leader; reload TrailingLogs=1; add voter n4 new wait; reload n4 SnapshotThreshold=2; crash n4; advance 1s")
	line, err := lineOf(t, all.View())
	if err == nil {
		err = playShared(t, parseShared(t, line))
	}
	if err != nil {
		t.Error(err)
	}
}
