package scenario

import (
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

// A transcript has one line about a TimeoutNow that starts no election, and none about one that does.
func TestTranscriptSaysWhyNoElectionBegins(t *testing.T) {
	const (
		start      = "cluster leader=n1\nrun until leader ; run until logs equal and idle\n"
		asks       = "n1 asks n2 to begin an election immediately (TimeoutNow)"
		dropped    = asks + ", which will be dropped: the link from n1 to n2 is cut"
		unanswered = "n1 gets no response from n2 to its request to begin an election"
	)
	for _, c := range []struct{ commands, want string }{
		{"cut n1 ; elect n2 ; advance 300ms", dropped},
		{"cut n1 ; elect n2 ; advance 1s", dropped},
		{"cut n1 ; transfer n2 ; advance 1s", dropped},
		{"cut n1 for=2s ; elect n2 ; advance 1s", dropped},
		{"freeze n2 ; elect n2 ; advance 1s", asks + "; n2 is frozen, so it does not arrive"},
		{"freeze n1 ; elect n2 ; advance 1s", asks + "; n1 is frozen, so it does not leave"},
		{"elect n2 ; crash n2 ; advance 1s", unanswered + ": n2 is down and refuses the connection"},
		{"elect n2 ; advance 500us ; cut n1 ; advance 1s", unanswered + " (rpc timeout after 500ms): the message never arrived"},
		{"drop timeout-now all>all ; elect n2 ; advance 1s", "timeout now: dropped by rule 1"},
		{"hold timeout-now all>all ; elect n2 ; advance 1s", "timeout now: held by rule 1"},
		{"elect n2 ; advance 1s", ""},
		{"transfer n2 ; advance 1s", ""},
		{"cut n2>n1 ; elect n2 ; advance 1s", ""},
	} {
		t.Run(c.commands, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			out, _, err := runText(t, start+c.commands, Options{})
			if err != nil {
				t.Fatal(err)
			}

			lines := strings.Count(out, "to begin an election") + strings.Count(out, "timeout now: ")
			if want := min(len(c.want), 1); lines != want || !strings.Contains(out, c.want) {
				t.Errorf("%d lines are about the TimeoutNow, want %d with %q:\n%s", lines, want, c.want, out)
			}
		})
	}
}
