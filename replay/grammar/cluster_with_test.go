package grammar

import (
	"strings"
	"testing"
)

func TestClusterWith(t *testing.T) {
	base, err := DefaultCluster().With("leader=n3 TrailingLogs=5")
	if err != nil {
		t.Fatal(err)
	}
	for options, want := range map[string]string{
		"":                               "cluster leader=n3 TrailingLogs=5",
		"inflight=16 TrailingLogs=7":     "cluster leader=n3 inflight=16 TrailingLogs=7",
		"leader=none TrailingLogs=10240": "cluster",
		"TrailingLog=1":                  `Did you mean "TrailingLogs"?`,
		"nodes=2":                        "expected a voter as the leader: one of n1, n2",
		"HeartbeatTimeout=100ms":         "expected LeaderLeaseTimeout (500ms) to be at most HeartbeatTimeout (100ms). Add LeaderLeaseTimeout=100ms",
		"inflight=3 ; crash n1":          "expected only options of the cluster, with spaces between them",
	} {
		c, err := base.With(options)
		got := c.String()
		if err != nil {
			got = err.Error()
		}
		if !strings.HasSuffix(got, want) {
			t.Errorf("%q: got %q, want %q", options, got, want)
		}
	}
}

func TestFileWithCluster(t *testing.T) {
	for text, want := range map[string]string{
		"# why\ncluster inflight=3 ; step # first\ncrash n2": "cluster nodes=2 inflight=3 ; step # first",
		"# why\r\nstep\r\ncrash n2\r\n":                      "cluster nodes=2 ; step",
		"# why\nstep\ncrash n3":                              "f:3:7: ",
	} {
		f, err := ParseFile("f", strings.NewReader(text))
		if err != nil {
			t.Fatal(err)
		}
		c, _ := f.Cluster.With("nodes=2")
		if f, err = f.WithCluster(c); err != nil {
			if !strings.HasPrefix(err.Error(), want) {
				t.Errorf("%q: got %v, want %q", text, err, want)
			}
		} else if got := f.Lines[1].Text; got != want || f.Cluster.Nodes != 2 || len(f.Lines) != 3 {
			t.Errorf("%q: got %q in %d lines, want %q", text, got, len(f.Lines), want)
		}
	}
}
