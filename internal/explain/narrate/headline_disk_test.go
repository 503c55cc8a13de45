package narrate_test

import (
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

func TestSizeEndsTheFirstSentence(t *testing.T) {
	v := scenariotest.Lines(t, `cluster leader=n1 file-size=on
		run until leader ; run until logs equal and idle
		cut n1 | n2 n3 ; write n1 set x 1 ; run until leader n2 or leader n3
		write leader set y 1 size=15MB wait ; heal ; run until logs equal and idle`).View()

	var headlines string
	for _, kind := range v.Timeline().Kinds() {
		for _, m := range v.ByKind(kind) {
			headlines += narrate.HeadlineOf(v, m).Text + "\n"
		}
	}
	for _, want := range []string{"(15 MB). Its raft.db is", "(15 MB). set x 1 is lost."} {
		if !strings.Contains(headlines, want) {
			t.Errorf("no headline has %q", want)
		}
	}
	if late := regexp.MustCompile(`.*\. .*MB\).*`).FindString(headlines); late != "" {
		t.Errorf("the size follows a second sentence: %s", late)
	}
}

func TestSnapshotSteps(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct {
		fault, heading string
		steps          int
	}{
		{"", "has saved it", 5},
		{"hold snapshot n1", "Not durable yet", 5},
		{"crash snapshot n1 after", "has saved it", 5},
		{"crash snapshot n1 before", "not completed", 0},
		{"disk n1 full only=growth", "not completed", 0},
	} {
		v := scenariotest.Lines(t, "cluster nodes=1\nrun until leader ; write n1 set x 1 wait\n"+c.fault+"\nsnapshot n1 ; advance 100ms").View()
		snapshot := v.Newest(catalog.Snapshot, "n1")

		heading, steps := narrate.SnapshotSteps(v, snapshot)
		if !strings.Contains(heading, c.heading) || len(steps) != c.steps {
			t.Errorf("%q: got %q and %d steps", c.fault, heading, len(steps))
		}
		if more := narrate.HeadlineOf(v, snapshot.Machine).More; strings.Contains(more, "rename") != (c.steps > 0) {
			t.Errorf("%q: the headline adds %q", c.fault, more)
		}
	}
}
