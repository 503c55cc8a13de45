package tree_test

import (
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

func TestRowSaysWhatBecameOfAMessage(t *testing.T) {
	tier.Slow(t)
	const write = "write n1 set x 1 ; "
	for _, c := range []struct{ commands, want string }{
		{"cut n1 ; " + write + "advance 20ms", "AppendEntries to n2, n3: dropped sent"},
		{"cut n1 ; " + write + "advance 505ms", "AppendEntries to n2, n3: dropped failed"},
		{"cut n1 > n2 ; cut n3 > n1 ; " + write + "advance 20ms", "AppendEntries to n3: response dropped delivered"},
		{write + "step 2 ; run until append-rpc@last sent ; crash n1", "AppendEntries to n3: n1 went down abandoned"},
		{"crash append n1 before count=1 ; " + write + "advance 20ms", "disk write ◆ n1 went down abandoned"},
	} {
		words := wordsOf(afterCommands(t, "", c.commands), 20)
		if !slices.ContainsFunc(words, func(line string) bool { return strings.HasSuffix(line, c.want) }) {
			t.Errorf("%s: no line is %q:\n%s", c.commands, c.want, strings.Join(words, "\n"))
		}
	}
}

func TestCopyOfEarlierLifeSaysSo(t *testing.T) {
	const applied = "write n1 set x 1 wait ; advance 200ms"
	for commands, want := range map[string]bool{applied: false, applied + " ; crash n1 ; restart n1 ; advance 10ms": true} {
		words := strings.Join(wordsOf(afterCommands(t, "", commands), 20), "\n")
		if strings.Contains(words, "entry 3 before restart") != want {
			t.Errorf("%s:\n%s", commands, words)
		}
	}
}
