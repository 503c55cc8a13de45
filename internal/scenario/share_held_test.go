package scenario

import (
	"os"
	"strings"
	"testing"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
)

func TestHeldRequestStaysHeld(t *testing.T) {
	tier.Slow(t)
	line, err := lineOf(t, runToShare(t, "run until leader ; hold append-rpc all>all ; write leader set x 1 ; advance 10ms ; crash n1 ; crash n2 ; crash n3 ; advance 10ms").View())
	if err != nil {
		t.Fatal(err)
	}
	story := parseShared(t, line)
	if err := playShared(t, story); err != nil || story.Cluster.Compat {
		t.Errorf("%s: %v", story.Cluster, err)
	}
}

func TestReleasedLineReleasesHeld(t *testing.T) {
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	text, err := os.ReadFile("../../testdata/released/b6274385/held/share-line.txt")
	if err != nil {
		t.Fatal(err)
	}
	if err := playShared(t, parseShared(t, strings.Fields(string(text))[2])); err != nil {
		t.Error(err)
	}
}
