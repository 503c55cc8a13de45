package election

import (
	"strings"
	"testing"
)

// unsynced gives some nodes a durable log.
func (c *Cluster) unsynced(names string, durable Log) *Cluster {
	for name := range strings.SplitSeq(names, "") {
		c.Node(name).Durable = new(AtRest(name, durable))
	}
	return c
}

func TestSafetyWithPowerCuts(t *testing.T) {
	has, lacks := with(3, 5, three), without(3, 4, three)
	oldTerm := func(c *Cluster) { c.Node("b").Durable.HasOldTerm = true }
	for _, c := range []struct {
		name    string
		cluster *Cluster
		risk    Risk
		rivals  string // each with its cuts
	}{
		{"two synced copies", idle(has, has, has).unsynced("c", lacks), Safe, ""},
		{"a cached copy in the majority", idle(has, has, lacks).unsynced("b", lacks), AtRisk, "b:b c:b"},
		{"two cuts of three are enough", idle(has, has, has).unsynced("abc", lacks), AtRisk, "a:ab b:ab c:ac"},
		{"only later writes are cached", idle(has, with(3, 9, three), lacks).unsynced("b", has), Safe, ""},
		{"a rival without a cut comes first", idle(has, lacks, lacks).unsynced("a", lacks), AtRisk, "b: c:"},
		{"a cut brings back a newer term", idle(has, has, has).unsynced("c", without(4, 5, three)), AtRisk, "c:c"},
		{"a snapshot outlives its term", idle(has, has, lacks).unsynced("b", has).but(oldTerm), UnknownRisk, ""},
	} {
		safety := c.cluster.Safety()
		var rivals []string
		for _, w := range safety.Rivals {
			rivals = append(rivals, w.Name+":"+strings.Join(w.Cuts, ""))
			if !c.cluster.AfterPowerCuts(w.Cuts...).Candidate(w.Name).CanWin() {
				t.Errorf("%s: %s does not win after its cuts", c.name, w.Name)
			}
		}
		if got := strings.Join(rivals, " "); safety.Risk != c.risk || got != c.rivals {
			t.Errorf("%s: risk %d with the rivals %q, want %d and %q", c.name, safety.Risk, got, c.risk, c.rivals)
		}
	}
}

func TestPowerWinnersAreTheOthers(t *testing.T) {
	has, lacks := with(3, 5, three), without(3, 4, three)
	c := idle(has, has, lacks).unsynced("b", lacks)
	now := strings.Join(Names(c.Winners()), "")
	later := strings.Join(Names(c.PowerWinners()), "")
	if now != "ab" || later != "c" {
		t.Errorf("%s can win, and %s after a power cut", now, later)
	}
}
