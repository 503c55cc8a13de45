package scenario

import (
	"os"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/race"
)

func TestBothKindsOfStop(t *testing.T) {
	line, err := lineOf(t, runToShare(t, "run until leader ; stop n1 abruptly ; stop n2 ; stop n2 ; restart n1 ; advance 1s").View())
	if err != nil {
		t.Fatal(err)
	}
	story := parseShared(t, line)
	if got := story.Commands(); !slices.Equal(got[1:3], []string{"stop n1 abruptly", "stop n2"}) {
		t.Errorf("the line has %q", got)
	}
	if err := playShared(t, story); err != nil {
		t.Error(err)
	}
}

func TestReleasedLineStopsAbruptly(t *testing.T) {
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	text, err := os.ReadFile("../../testdata/released/b6274385/stop/share-line.txt")
	if err != nil {
		t.Fatal(err)
	}
	if err := playShared(t, parseShared(t, strings.Fields(string(text))[2])); err != nil {
		t.Error(err)
	}
}

// The first release refused "restart n3", "add voter n1 wait" and "promote n3" in this run.
func TestReleasedRefusalsRepeat(t *testing.T) {
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	if err := playShared(t, parseShared(t, "rs1.ACLX_iGFk7S-A8KpG-Z6I7BfkKIKqfA3RCv8jbHaCVYEAA")); err != nil {
		t.Error(err)
	}
}
