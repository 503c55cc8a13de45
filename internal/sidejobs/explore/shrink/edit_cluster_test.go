package shrink

import (
	"testing"

	"raftscope/internal/testing/enginetest"
)

func TestFirstLeaderMovesUp(t *testing.T) {
	for _, c := range []struct{ cluster, gone, want string }{
		{"cluster nodes=5 leader=n5", "n2", "cluster nodes=4 leader=n4"},
		{"cluster nodes=5 leader=n2", "n2", "cluster nodes=4"},
		{"cluster names=a,b,c,d leader=d", "a", "cluster names=b,c,d leader=d"},
	} {
		s := withoutNodes(editableScript{cluster: enginetest.Cluster(t, c.cluster)}, []string{c.gone})
		if got := s.cluster.String(); got != c.want {
			t.Errorf("%s without %s: got %s, want %s", c.cluster, c.gone, got, c.want)
		}
	}
}
