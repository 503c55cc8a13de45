package random

import (
	"math/rand/v2"
	"testing"
	"time"

	"raftscope/replay/grammar"
)

func TestCutsLoseMessagesUnlessTheUserSaysOtherwise(t *testing.T) {
	patient := grammar.DefaultCluster()
	patient.RPCTimeout = 10 * time.Second

	for _, c := range []struct {
		given []string
		want  bool
	}{
		{nil, false},
		{[]string{"rpc-timeout"}, false},
		{[]string{"rpc-timeout", "retransmit"}, true},
	} {
		opt := Options{Cluster: patient, Given: c.given}
		for seed := range uint64(30) {
			cluster := clusterOf(rand.New(rand.NewPCG(seed, 1)), &opt, nil)
			if cluster.Retransmits() != c.want {
				t.Fatalf("given %v, it draws %v", c.given, cluster)
			}
		}
	}
}
