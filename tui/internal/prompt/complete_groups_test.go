package prompt

import (
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

// completeInCockpit completes the end of a line, with roles in place of nodes.
func completeInCockpit(typed string) Completions {
	cockpit := parser
	cockpit.Roles = true
	return Complete(typed, len(typed), CompletionScope{Parser: cockpit})
}

// A group of nodes is completed wherever it is valid, and nowhere else.
func TestGroupsAreCompleted(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, before := range []string{
		"crash ", "stop ", "restart ", "start ", "freeze ", "snapshot ", "disk ", "timeout ", "timeouts ",
		"cut ", "cut n1 | ", "elect ", "transfer ", "print ", "step ",
	} {
		for _, group := range groups {
			_, err := parser.Line(1, before+group)
			isWrong := err != nil && !asError(err).Unfinished && !atEnd(before+group, asError(err))
			for n := 1; n < len(group); n++ {
				typed := before + group[:n]
				r := Complete(typed, len(typed), CompletionScope{Parser: parser})
				if err == nil && r.Err != nil {
					t.Errorf("%q is wrong: %v", typed, r.Err)
				}
				if isOffered := slices.Contains(texts(r), group); isOffered == isWrong {
					t.Errorf("%q offers %v. With %s, the error is: %v", typed, texts(r), group, err)
				}
			}
		}
	}
}

func TestGroupsAreNoKeys(t *testing.T) {
	t.Parallel()
	for _, typed := range []string{"write n1 set a", "write n1 set x m", "note f"} {
		if offered := texts(completeInCockpit(typed)); len(offered) > 0 {
			t.Errorf("%q offers %v", typed, offered)
		}
	}
}

func TestSeveralNodesAreCompletedLikeOne(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, c := range []struct{ verb, typed, want string }{
		{"disk", "", "nosync"},
		{"disk", "n", "nosync"},
		{"disk", "nosync f", "flush="},
		{"disk", "full only=g", "only=growth"},
		{"crash", "p", "power"},
		{"heal ; crash", "f", "for="},
		{"freeze", "fu", "fully"},
		{"stop", "ab", "abruptly"},
		{"snapshot", "w", "wait"},
		{"timeout", "t", "timer=election"},
	} {
		for _, nodes := range slices.Concat(groups, []string{"n1", "n1 n2", "leader n3"}) {
			line := c.verb + " " + nodes + " " + c.typed
			r := completeInCockpit(line)
			wordStart := len(line) - len(lastWord(c.typed))
			completes := func(to Candidate) bool { return line[wordStart:r.From]+to.Text == c.want }
			if r.Err != nil || !slices.ContainsFunc(r.Candidates, completes) {
				t.Errorf("%q offers %v from %d, without %s. The error is: %v", line, texts(r), r.From, c.want, r.Err)
			}
		}
	}
}

func lastWord(text string) string { return text[strings.LastIndex(text, " ")+1:] }

func TestNodeWithTheNameOfAGroupIsCompleted(t *testing.T) {
	t.Parallel()
	named := parser
	named.Nodes = []string{"majority", "b", "c"}
	for _, typed := range []string{"disk majority n", "disk all n", "disk majority b n"} {
		if offered := texts(Complete(typed, len(typed), CompletionScope{Parser: named})); !slices.Equal(offered, []string{"nosync"}) {
			t.Errorf("%q offers %v, expected nosync", typed, offered)
		}
	}
}

func TestNothingIsOfferedThatCannotFollowSeveralNodes(t *testing.T) {
	t.Parallel()
	for _, typed := range []string{"disk all q", "disk n1 n2 q", "start all ", "transfer all ", "transfer n1 n2 w", "cut all ", "start followers "} {
		if offered := texts(completeInCockpit(typed)); len(offered) > 0 {
			t.Errorf("%q offers %v", typed, offered)
		}
	}
}
