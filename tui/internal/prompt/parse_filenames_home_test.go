package prompt

import (
	"testing"

	"raftscope/replay/grammar"
)

func TestExpandHome(t *testing.T) {
	t.Setenv("HOME", "/home/ada")
	t.Setenv("USERPROFILE", "/home/ada")

	for path, want := range map[string]string{
		"~":           "/home/ada",
		"~/raft.db":   "/home/ada/raft.db",
		"~raft.db":    "~raft.db",
		"./~/raft.db": "./~/raft.db",
		"/raft.db":    "/raft.db",
		"":            "",
	} {
		if got := ExpandHome(grammar.Forge{From: path}).(grammar.Forge).From; got != want {
			t.Errorf("%q: got %q, want %q", path, got, want)
		}
	}
}
