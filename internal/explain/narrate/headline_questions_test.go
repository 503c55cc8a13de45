package narrate_test

import (
	"os"
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// allWords returns the sentences of a run, and what is said after each instant about the cluster and
// about the newest machines of some kinds.
func allWords(t *replay.Timeline, kinds []*sm.Kind) string {
	var b strings.Builder
	for i := 0; i < t.Events(); {
		from, to := narrate.StepBounds(t, i)
		b.WriteString(narrate.TellInstant(t, from, to) + "\n")
		v, subjects := t.At(to), []*replay.Machine{nil}
		for _, kind := range kinds {
			subjects = append(subjects, v.Newest(kind, "").Machine)
		}
		for _, m := range subjects {
			h := narrate.HeadlineOf(v, m)
			b.WriteString(h.Text + " | " + h.More + " | " + narrate.Explain(v, m) + "\n")
		}
		for _, next := range narrate.Forecast(v, 3) {
			b.WriteString(next.Text + "\n")
		}
		i = to
	}
	return b.String()
}

// Users of hashicorp/raft have asked the questions of these scenarios. The words must answer them.
func TestAnswersToPublicQuestions(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct {
		scenario string
		kinds    []*sm.Kind
		want     []string
	}{
		{"commit-timeout", []*sm.Kind{catalog.Read, catalog.Entry}, []string{
			"from n1's own data, which lacks set x 1",
			"| This stale read missed set x 2. | n1 had entry 4 on its disk, but did not know that it was committed. The commit index comes with the next entries, or after one to two CommitTimeouts.",
			"Entry 3 is committed, but n2 does not know that yet. |  | The commit index comes with",
		}},
		{"remove-dead-node", []*sm.Kind{catalog.Replication}, []string{
			"n1 keeps trying to reach n2 for a while, to tell it that it was removed",
			"n1 has removed n2, but tries it again in 6.",
			"n1 has removed n2, but tries it again in 10.2 s.",
			"n1 tries to reach n2 again by then, to tell it that it was removed.",
			"it will try again, although n2 was removed",
			"it may try once more, although n2 was removed",
		}},
		{"truth/restart-alone", []*sm.Kind{catalog.Read}, []string{
			"| This stale read missed set x 2. | n2 had entry 4 on its disk, but did not know that it was committed. A node forgets the commit index when it restarts",
			`returns "2" from n2's own data, which may be old`,
		}},
		{"truth/lonely-nonvoter", []*sm.Kind{catalog.Exec}, []string{
			"n2 is ready, in term 1, and waits for a leader: it is not a voter, so it starts no election",
			"n2 has heard nothing from its leader n1 for its HeartbeatTimeout. It is not a voter, so it starts no election",
			"n2 was not the leader, and knew of none. n1 is the leader now.",
			"n2 has no vote, and only a leader can change that.",
		}},
		{"truth/no-start", []*sm.Kind{catalog.Node}, []string{
			`n1 cannot start: it cannot load any of its snapshots (input/output error). |  | NewRaft returns "failed to load any existing snapshots".`,
			`n1 cannot start: it cannot read its last entry. NewRaft returns "failed to get last log at index 8`,
			"n1 cannot start: it cannot read entry 7. |  | At a start, raft reads every entry after the snapshot",
			"n1 cannot start: it cannot load its newest snapshot, and its log no longer has entry 4. | This breaks the invariant durable-log. | Raft falls back",
		}},
	} {
		t.Run(c.scenario, func(t *testing.T) {
			text, err := os.ReadFile(repo.Root + "/testdata/scenarios/" + c.scenario + ".txt")
			if err != nil {
				t.Fatal(err)
			}
			got := allWords(scenariotest.Lines(t, string(text)), c.kinds)
			for _, want := range c.want {
				if !strings.Contains(got, want) {
					t.Errorf("nothing says %q", want)
				}
			}
		})
	}
}
