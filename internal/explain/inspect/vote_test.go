package inspect_test

import (
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/inspect"
	"raftscope/internal/grammar"
	"raftscope/internal/incident/store"
	"raftscope/internal/scenario"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/windowtest"
)

const votedForN1 = "cluster leader=n1\nrun until leader ; run until logs equal and idle\n"

func TestVoteEqualsTheFile(t *testing.T) {
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}

	old := facts.StoredVote{Term: 2, Candidate: "n1", GivenIn: 2}
	torn := facts.StoredVote{Term: 3, Candidate: "n1", GivenIn: 2, IsTorn: true}
	given := facts.StoredVote{Term: 3, Candidate: "n2", GivenIn: 3}
	for fault, want := range map[string]facts.StoredVote{
		"crash last-vote-term n3 before": old,
		"fail last-vote-term n3":         old,
		"crash last-vote-term n3 after":  torn,
		"fail last-vote-term n3 after":   torn,
		"crash last-vote-cand n3 before": torn,
		"fail last-vote-cand n3":         torn,
		"crash last-vote-cand n3 after":  given,
		"fail last-vote-cand n3 after":   given,
	} {
		t.Run(fault, func(t *testing.T) {
			story := votedForN1 + fault + " ; elect n2 ; advance 50ms ; restart n3 ; advance 100ms ; print n3"
			if got := facts.StoredVoteOf(scenariotest.Lines(t, story).View(), "n3"); got != want {
				t.Errorf("got %+v, want %+v", got, want)
			}

			text, dir := runWithFiles(t, story)
			saved, err := store.Read(t.Context(), filepath.Join(dir, "n3"))
			if err != nil {
				t.Fatal(err)
			}
			if saved.Vote.Term != want.Term || saved.Vote.Candidate != want.Candidate {
				t.Errorf("raft.db has %+v, want %+v", saved.Vote, want)
			}
			if strings.Contains(text, "To raft, that is a vote for n1 in term 3.") != want.IsTorn {
				t.Errorf("torn is %v, but got:\n%s", want.IsTorn, text)
			}
		})
	}
}

func runWithFiles(t *testing.T, story string) (text, dir string) {
	t.Helper()
	file, err := grammar.ParseFile("test", strings.NewReader(story))
	if err != nil {
		t.Fatal(err)
	}

	var out strings.Builder
	dir = filepath.Join(t.TempDir(), "files")
	if _, err := scenario.Run(t.Context(), file, &out, scenario.Options{Files: dir}); err != nil {
		t.Fatal(err)
	}
	return out.String(), dir
}

func TestVoteInALongRun(t *testing.T) {
	const torn = votedForN1 + "fail last-vote-cand n3 ; elect n2 ; advance 50ms\n"
	for _, c := range []struct {
		restarts int // each one writes the term again
		field    string
		want     any
	}{
		{1, "LastVoteTerm", inspect.Number(3)},
		{70, "vote", inspect.Text("not in this part of the run")},
	} {
		whole := scenariotest.Lines(t, torn+strings.Repeat("crash n3 ; restart n3 ; advance 10ms\n", c.restarts)+"client rate=5/s ; advance 20s")
		v := windowtest.Roll(t, whole, 300, nil).Newest().View()
		if v.Timeline().FirstEvent() == 0 {
			t.Fatal("the whole run is still in memory")
		}
		if sheet := inspect.Node(v, "n3"); find(sheet, c.field) != c.want {
			t.Errorf("after %d restarts, %s is not %v: %v", c.restarts, c.field, c.want, sheet)
		}
	}
}
