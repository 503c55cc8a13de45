package narrate_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

func toldCommand(t *testing.T, line string) string {
	c := recordertest.NewCluster()
	c.Add(sm.Event{Type: sm.Command, Text: line})
	run := timelinetest.Of(t, c.Events)
	return narrate.Sentence(run.View(), narrate.TellCommand(run, run.Events()-1))
}

func TestCommandsAreSentences(t *testing.T) {
	for line, want := range map[string]string{
		"cut n2 | n1 n3 for=1m until=commit-term > 2": "n2 is cut off from n1 and n3 until a leader after term 2 commits an entry, for at most 1 min.",
		"heal n2 | n1 n3 # its condition holds":       "n2 is no longer cut off from n1 and n3.",
		"heal n2 > n3":                                "Messages from n2 reach n3 again.",
		"clear 2 # time is up":                        "Fault rule 2 is cleared, because the time is up.",
		"hold append n1 count=1":                      "A disk write on n1 will be held.",
		"drop append-rpc n1>n2 count=3 for=2s":        "AppendEntries from n1 to n2 will be dropped, 3 in all, for 2 s.",
		"freeze n1 until=leader n2 or commit n3 >= 5": "n1 is frozen until n2 leads or the commit index of n3 is at least 5.",
		"break kind:truncate state:DONE":              "A breakpoint waits until a node has truncated its log.",
		"break kind:append node:n1 state:writing":     "A breakpoint waits until an operation of the kind append on n1 enters the state writing.",
		"break kind:append and not node:n1":           "A breakpoint waits until an operation of the kind append changes and (it is not true that an event is on n1).",
		"teleport n1":                                 `The command "teleport n1" runs.`,
	} {
		if got := toldCommand(t, line); got != want {
			t.Errorf("%s:\n got %s\nwant %s", line, got, want)
		}
	}
}

func TestEveryVerbHasASentence(t *testing.T) {
	for _, verb := range grammar.Verbs() {
		isToldByEffects := verb.Name == "write" || verb.Name == "read"
		if verb.Class == grammar.WaitClass || verb.Class == grammar.QueryClass || isToldByEffects {
			continue
		}

		lines := strings.Split(verb.Example, " ; ")
		got := toldCommand(t, lines[len(lines)-1])
		if strings.HasPrefix(got, "The command") || strings.ContainsAny(got, `=|"`) {
			t.Errorf("%s: %s", verb.Example, got)
		}
	}
}
