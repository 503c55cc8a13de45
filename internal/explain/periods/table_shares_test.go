package periods

import (
	"fmt"
	"slices"
	"testing"

	"raftscope/internal/explain/latency"
)

func TestSharesHaveEachCauseOnce(t *testing.T) {
	share := func(percent int, r latency.Resource, nodes ...string) WaitShare {
		s := WaitShare{Resource: r, Percent: percent}
		for _, node := range nodes {
			s.Causes = append(s.Causes, latency.Cause{Resource: r, Node: node})
		}
		return s
	}

	for _, c := range []struct {
		shares []WaitShare
		want   []string
	}{
		{[]WaitShare{share(83, latency.OnNetwork, "n2", "n3"), share(15, latency.OnNetwork, "n2", "n3", "n4")}, []string{"the network to n2 or n3 98"}},
		{[]WaitShare{share(40, latency.OnDisk, "n2"), share(30, latency.OnDisk, "n3"), share(20, latency.OnDisk, "n2", "n3")}, []string{"n2's disk 60", "n3's disk 30"}},
		{[]WaitShare{share(20, latency.OnDisk, "n2", "n3"), share(79, latency.OnDisk, "n3")}, []string{"n3's disk 99"}},
		{[]WaitShare{share(70, latency.OnCommitTimeout, "n2"), share(20, latency.OnCommitTimeout, "n3")}, []string{"CommitTimeout 90"}},
		{[]WaitShare{share(70, latency.OnDisk, "n1"), share(20, latency.OnDisk, "n2")}, []string{"n1's disk 70", "n2's disk 20"}},
	} {
		var got []string
		for _, s := range withEachCauseOnce(c.shares) {
			got = append(got, fmt.Sprint(s.Name(), " ", s.Percent))
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}
