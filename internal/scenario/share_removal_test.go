package scenario

import (
	"os"
	"strings"
	"testing"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
)

// A line must say how a removed leader ends, also if the run ends before that leader has.
func TestRemovedLeader(t *testing.T) {
	tier.Slow(t)
	const cluster = "cluster leader=n1"
	for _, end := range []string{"", " ; advance 1s ; restart n1"} {
		line, err := lineOf(t, runIn(t, cluster, "run until leader ; remove n1 wait"+end).View())
		if err != nil {
			t.Fatal(err)
		}
		story := parseShared(t, line)
		if err := playShared(t, story); err != nil || story.Cluster.String() != cluster {
			t.Errorf("%s%s: got %s: %v", cluster, end, story.Cluster, err)
		}
	}
}

func TestReleasedLineRemovesLeader(t *testing.T) {
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	text, err := os.ReadFile("../../testdata/released/b6274385/removal/share-line.txt")
	if err != nil {
		t.Fatal(err)
	}
	if err := playShared(t, parseShared(t, strings.Fields(string(text))[2])); err != nil {
		t.Error(err)
	}
}
