package raftvar

import (
	"fmt"
	"math"
	"os"
	"strings"
	"testing"

	"raftscope/internal/testing/repo"
)

func TestLookup(t *testing.T) {
	for name, want := range map[string]Field{
		"commitindex":                           {CommitIndex, ""},
		"r.commitIndex":                         {CommitIndex, ""},
		"r.raftState.lastLogTerm":               {LastLogTerm, ""},
		"startIndex":                            {StartIndex, ""},
		"matchIndex[Vault.1]":                   {MatchIndex, "Vault.1"},
		"r.leaderState.replState[n2].nextIndex": {NextIndex, "n2"},

		"": {}, "commitment.commitIndex": {}, "commitIndex[n2]": {}, "nextIndex": {}, "matchIndex[n2": {},
	} {
		if got, ok := Lookup(name); got != want || ok != (want != Field{}) {
			t.Errorf("%q is %#v, expected %#v", name, got, want)
		}
	}
}

// Recordings have these texts.
func TestChangeAsText(t *testing.T) {
	for text, want := range map[string]Change{
		"commitIndex from 18446744073709551615 to 0":     {Field{CommitIndex, ""}, math.MaxUint64, 0, false},
		"replState[to].nextIndex from 6 to 2, pipelined": {Field{NextIndex, "to"}, 6, 2, true},
	} {
		if got, _ := ParseChange(text); got != want || want.String() != text {
			t.Errorf("%q parses as %q, expected %q", text, got, want)
		}
	}

	for _, text := range []string{"", "state from 1 to 2", "commitIndex from 1", "commitIndex from -1 to 2"} {
		if got, ok := ParseChange(text); ok {
			t.Errorf("%q parses as %q", text, got)
		}
	}
}

func TestManualHasEveryVariable(t *testing.T) {
	page, err := os.ReadFile(repo.Root + "/docs/reference/language.md")
	if err != nil {
		t.Fatal(err)
	}

	who := map[bool]string{true: "a leader", false: "any node"}
	for _, v := range All() {
		s := v.Spec()
		if row := fmt.Sprintf("| `%s` | %s | %s |", s.Name, who[s.OfLeader], s.Rule); !strings.Contains(string(page), row) {
			t.Errorf("language.md lacks the row %s", row)
		}
	}
}
