package inspect_test

import (
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/inspect"
	"raftscope/internal/scenario"
	"raftscope/internal/stores/store"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/grammar"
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
			tier.SlowAfterFirst(t)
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

func TestVoteAfterPowerCut(t *testing.T) {
	tier.Slow(t)
	const (
		voting = votedForN1 + "disk n3 nosync flush=1s\n"
		elect  = "elect n2 ; advance 50ms\n"
	)
	old := facts.StoredVote{Term: 2, Candidate: "n1", GivenIn: 2}
	for _, c := range []struct {
		story, says string
		want        facts.StoredVote
	}{
		{voting + elect, "only cached entry 3, term 3 and its vote for n2", facts.StoredVote{Term: 3, Candidate: "n2", GivenIn: 3}},
		{voting + elect + "crash n3 power", "n3 forgot entry 3, term 3 and its vote for n2 in the power cut. It is back in term 2.", old},
		{voting + "fail last-vote-cand n3\n" + elect + "crash n3 power", "the term of its vote", old},
		{
			votedForN1 + "hold last-vote-cand n3\n" + elect + "disk n3 nosync ; clear all ; advance 50ms ; crash n3 power",
			"To raft, that is a vote for n1 in term 3.", facts.StoredVote{Term: 3, Candidate: "n1", GivenIn: 2, IsTorn: true},
		},
	} {
		v := scenariotest.Lines(t, c.story).View()
		if got := facts.StoredVoteOf(v, "n3"); got != c.want || !strings.HasPrefix(v.Field("n3", replay.FieldVote), got.Candidate) {
			t.Errorf("%s: got %+v and the field %q, want %+v", c.says, got, v.Field("n3", replay.FieldVote), c.want)
		}

		text, dir := runWithFiles(t, c.story+"\nprint n3")
		saved, err := store.Read(t.Context(), filepath.Join(dir, "n3"))
		if err != nil {
			t.Fatal(err)
		}
		if saved.Vote.Term != c.want.Term || saved.Vote.Candidate != c.want.Candidate || !strings.Contains(text, c.says) {
			t.Errorf("want %+v and %q, but raft.db has %+v after:\n%s", c.want, c.says, saved.Vote, text)
		}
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
	tier.Slow(t)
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
