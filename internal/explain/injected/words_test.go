package injected_test

import (
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/injected"
	"raftscope/replay/grammar"
)

func sameName(node string) string { return node }

func TestWordsOfMarks(t *testing.T) {
	for line, want := range map[string]string{
		"hold append-rpc n1>n2":         "AppendEntries to n2 held",
		"hold vote-rpc n2>n1":           "vote request to n1 held",
		"drop append-rpc n1>n2 answers": "drops AppendEntries responses from n2",
		"hold meta n1":                  "term or vote held",
		"crash last-vote-term n1 after": "crashes at vote write",
		"fail append n1 with=EIO":       "disk write fails",
		"hold append n1":                injected.DiskHeld,
		"hold disk n1":                  injected.DiskHeld,
	} {
		if got := faultsOf(t, line).Marks(threeNodes)[0].Words(sameName); got != want {
			t.Errorf("%s: got %q, want %q", line, got, want)
		}
	}
}

func TestNoMarkNamesItsKind(t *testing.T) {
	everyday := []string{"heartbeat", "snapshot", "restore"}
	for _, kind := range slices.Concat(grammar.MessageKinds(), grammar.DiskKinds(), grammar.MetaKeys(), []string{grammar.FSM}) {
		for _, answers := range []bool{false, true} {
			mark := injected.NodeMark{Verb: grammar.Fail, Kind: kind, Answers: answers}
			words := strings.Fields(mark.Words(sameName))

			hasNotation := slices.Contains(words, kind) && !slices.Contains(everyday, kind)
			if hasNotation || slices.Contains(words, "operation") {
				t.Errorf("%s has no words: %q", kind, words)
			}
		}
	}
}
