package scenario

import (
	"os"
	"strings"
	"testing"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
)

const needsSnapshot = "run until leader ; crash n3 ; write n1 set a 1 x4 wait ; snapshot n1 wait ; "

// Without its mark, a rule would have the meaning that it has in old tokens.
func TestLineSaysThatRulesMeetReads(t *testing.T) {
	tier.Slow(t)
	const rule = "fail restore n1 count=1 ; restart n3 ; run until count install n3 DONE = 1"
	line, err := lineOf(t, runIn(t, "cluster leader=n1 TrailingLogs=2", needsSnapshot+rule).View())
	if err != nil {
		t.Fatal(err)
	}
	if story := parseShared(t, line); !story.Cluster.SendReads {
		t.Errorf("the line has %s", story.Cluster)
	}
}

func TestReleasedLineSendsSnapshotUnread(t *testing.T) {
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	text, err := os.ReadFile("../../testdata/released/4fd448ac/unread-snapshot-line.txt")
	if err != nil {
		t.Fatal(err)
	}
	if err := playShared(t, parseShared(t, strings.Fields(string(text))[2])); err != nil {
		t.Error(err)
	}
}

func TestLineMovesGigabytesThatAreOnlyModeled(t *testing.T) {
	tier.Slow(t)
	line, err := lineOf(t, runIn(t, "cluster leader=n1 TrailingLogs=2 snapshot-size=10GB bandwidth=100Gbit rpc-timeout=10s",
		needsSnapshot+"write n1 set b 1 size=1GB wait ; restart n3 ; run until states equal").View())
	if err != nil {
		t.Fatal(err)
	}
	if err := playShared(t, parseShared(t, line)); err != nil {
		t.Error(err)
	}
}
