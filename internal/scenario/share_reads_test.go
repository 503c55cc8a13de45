package scenario

import (
	"os"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
)

const needsSnapshot = "run until leader ; crash n3 ; write n1 set a 1 x4 wait ; snapshot n1 wait ; "

// Only a run in which a rule has left out a read keeps the old meaning. Otherwise, a rule that a user adds later would not work.
func TestRunsKeepTheMeaningOfDiskRules(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct {
		option, rules string
		reads         bool
	}{
		{"snapshot-read=off", "hold append n2 ; clear 1 ; fail restore all for=1h", false},
		{"snapshot-read=on", "fail restore n1 count=1", true},
		{"snapshot-read=on", "hold append n2 ; fail disk n1 ; clear 2", true},
		{"snapshot-read=on", "delay disk n1 by=1ms for=1ms ; advance 2ms", true},
		{"snapshot-read=on", "delay disk n1 by=1ms count=1 ; write n1 set b 1 wait", true},
		{"snapshot-read=on", "delay disk n2 by=1ms", true},
	} {
		past := runIn(t, "cluster leader=n1 TrailingLogs=2 "+c.option, needsSnapshot+c.rules+" ; restart n3 ; run until count install n3 DONE = 1").View()
		j, err := engine.JournalOf(past)
		if err != nil || j.Cluster.SendReads != c.reads {
			t.Fatalf("%s, %s: %v, %v", c.option, c.rules, j.Cluster, err)
		}
		line, err := ShareLine(t.Context(), j, engine.SessionOptions{})
		if err != nil {
			t.Fatalf("%s: %v", c.rules, err)
		}
		if story := parseShared(t, line); story.Cluster.SendReads != c.reads {
			t.Errorf("%s: the line has %s", c.rules, story.Cluster)
		}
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
