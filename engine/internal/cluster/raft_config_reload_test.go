package cluster

import (
	"testing"
	"time"
)

func TestReloadReachesRaft(t *testing.T) {
	inWorld(t, "cluster leader=n2", func(w *testWorld) {
		w.do("reload TrailingLogs=9", "reload TrailingLogs=5", "run until leader n2", "advance 3s", "crash n1",
			"reload n1 HeartbeatTimeout=200ms", "restart n1", "timeouts n3 x2", "reload n3 HeartbeatTimeout=2s ElectionTimeout=3s",
			"add voter n4 new wait", "run until logs equal")
		commands := len(w.Timeline().View().Commands())
		w.fails(ErrRefused, "reload HeartbeatTimeout=300ms TrailingLogs=1", "below its LeaderLeaseTimeout")
		w.fails(ErrRefused, "reload HeartbeatTimeout=2s", "reload all HeartbeatTimeout=2s ElectionTimeout=2s")
		if len(w.Timeline().View().Commands()) != commands {
			t.Error("a refused reload was recorded")
		}
		for node, heartbeat := range map[string]time.Duration{"n1": 200 * time.Millisecond, "n2": time.Second, "n3": 4 * time.Second, "n4": time.Second} {
			if c := w.nodes[node].life.raft.ReloadableConfig(); c.TrailingLogs != 5 || c.HeartbeatTimeout != heartbeat {
				t.Errorf("%s has %+v", node, c)
			}
		}
	})
}

func TestNewNodes(t *testing.T) {
	inWorld(t, "cluster nodes=1", func(w *testWorld) {
		w.fails(ErrRefused, "add voter n2 new", "no leader")
		w.do("run until leader", "write n1 set x 1 wait", "add voter n2 new wait", "add nonvoter n3 new wait", "transfer n2 wait",
			"run until leader n2", "crash n3", "forge n3 empty", "start n3", "write n2 set x 2 wait", "run until states equal")
		w.expect("told exec@2 ok", "applied n3 > 5")
		w.do("remove n3 wait")
		w.fails(ErrRefused, "add voter n3 new", "there already is a node n3")
	})
}
