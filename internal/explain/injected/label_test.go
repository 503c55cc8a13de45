package injected_test

import (
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/injected"
	"raftscope/replay/grammar"
)

var threeNodes = []string{"n1", "n2", "n3"}

func faultsOf(t *testing.T, line string) (all injected.List) {
	t.Helper()
	for text := range strings.SplitSeq(line, " ; ") {
		command := grammar.Recorded(text)
		if command == nil {
			t.Fatalf("cannot parse %q", text)
		}
		rule, _ := command.(grammar.Fault)
		all = append(all, injected.Fault{Command: command, Ops: rule.Ops})
	}
	return all
}

func TestLabels(t *testing.T) {
	for line, want := range map[string]string{
		"cut n2 | n1 n3":      "n2 cut off",
		"cut n1 n3 | n2":      "n2 cut off",
		"cut n2 | n3":         "n2 cut off from n3",
		"cut n2 > n3":         "link from n2 to n3 cut",
		"cut n2 > n1 n3":      "all links from n2 cut",
		"cut n1 n3 > n2":      "all links to n2 cut",
		"crash n3 ; crash n1": "n1 and n3 crash",
		"crash n2 power":      "n2 loses power",
		"crash n1 power ; crash n2 power ; crash n3 power": "all nodes lose power",
		"disk n2 full":                    "n2's disk is full",
		"disk n1 nosync ; disk n3 nosync": "disks of n1 and n3 do not sync",
		"hold append n1 ; hold append n3": "disk writes on n1 and n3 held",
		"fail append n1 count=1":          "disk write on n1 failed",
		"crash append n1 after count=1":   "crash after disk write on n1",
		"delay disk n1 by=2s":             "disk I/O on n1 delayed 2.00 s",
		"drop heartbeat n2>n1":            "heartbeats from n2 to n1 dropped",
		"drop append-rpc n2>n1":           "AppendEntries to n1 dropped",
		"drop append-rpc n2>n1 answers":   "responses from n1 to n2 dropped",
		"drop message n2>all":             "messages from n2 dropped",

		// One label would say something false about one of them.
		"crash n1 ; stop n3":                          "",
		"cut n1 | n2 n3 ; cut n3 | n1 n2":             "",
		"drop heartbeat n2>n1 ; drop heartbeat n3>n1": "",
	} {
		got, ok := faultsOf(t, line).Label(threeNodes)
		if got != want || ok != (want != "") {
			t.Errorf("%s: got %q, expected %q", line, got, want)
		}
	}
}

func TestEveryFaultHasALabel(t *testing.T) {
	for _, verb := range grammar.Verbs() {
		if !slices.Contains([]grammar.VerbClass{grammar.FaultClass, grammar.AdminClass, grammar.EditClass}, verb.Class) {
			continue
		}

		examples := strings.Split(verb.Example, " ; ")
		at := slices.IndexFunc(examples, func(text string) bool { return strings.HasPrefix(text, verb.Name) })
		faults := faultsOf(t, examples[at])
		label, _ := faults.Label(threeNodes)
		if label == faults[0].Command.String() || len(label) > injected.LabelWidth {
			t.Errorf("%s has the label %q. Give it a few plain words in phraseOf", examples[at], label)
		}
	}

	for _, kind := range slices.Concat(grammar.MessageKinds(), grammar.DiskKinds()) {
		if injected.NounOf(grammar.OpSelector{Kind: kind}) == "" {
			t.Errorf("operationNouns lacks %s", kind)
		}
	}
}
