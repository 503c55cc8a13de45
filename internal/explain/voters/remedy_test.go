package voters_test

import (
	"slices"
	"testing"

	"raftscope/internal/explain/voters"
	"raftscope/internal/testing/scenariotest"
)

func TestNoRestartIntoTheSamePanic(t *testing.T) {
	const story = "cluster leader=n1\nrun until leader ; write n1 set x 1 wait ; advance 200ms ; " +
		"crash n2 n3 ; disk n2 unreadable 2 ; restart n2 ; advance 5s"
	for repair, want := range map[string][]string{"": {"restart n3"}, " ; disk n2 heal": {"restart n2", "restart n3"}} {
		v := scenariotest.Breaking(t, story+repair).View()
		table := voters.Of(v, voters.Campaign(v))

		var got []string
		for _, r := range table.Remedies(v) {
			got = append(got, r.Label)
		}
		if !slices.Equal(got, want) {
			t.Errorf("after %q, got the remedies %q, want %q", repair, got, want)
		}
		if why := table.Because(v, table.Rows[1]); why != "it failed to start: it cannot read entry 2" {
			t.Errorf("n2 does not vote because %q", why)
		}
	}
}

func TestNoRoomIsNeededToVoteIfOnlyGrowthFails(t *testing.T) {
	const story = "cluster leader=n1\nrun until leader ; advance 200ms ; disk n2 full only=growth ; write n1 set x 1 wait ; " +
		"fail last-vote-term n2 ; crash n1 ; advance 5s ; run until kind:vote-rpc state:REJECTED"
	v := scenariotest.Breaking(t, story).View()

	table := voters.Of(v, voters.Campaign(v))
	var got []string
	for _, r := range table.Remedies(v) {
		got = append(got, r.Label)
	}
	if want := []string{"restart n1"}; !slices.Equal(got, want) {
		t.Errorf("got the remedies %q, want %q", got, want)
	}
}
