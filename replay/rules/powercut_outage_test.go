package rules_test

import (
	"testing"

	"raftscope/replay/rules"
)

func TestOutagesOfSeveralNodesShareAClause(t *testing.T) {
	all := rules.Outages{{Node: "n1", At: 1418e6, VoteTerm: 2}, {Node: "n2", At: 1418e6, VoteTerm: 2}}
	if got, want := all.String(), "n1 and n2 lost power at 1.418 s, and had not synced their votes in term 2"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
