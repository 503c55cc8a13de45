//go:build slow

package cli

import (
	"html"
	"os"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/testing/runtest"
	"raftscope/internal/testing/tier"
)

func TestEveryOutputNamesWhatTheUserBroke(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	for want, story := range map[string]string{
		"you set n1's commitment.matchIndexes[n2] to 3": "cluster leader=n1\nrun until leader ; advance 1s ; cut n1\n" +
			"corrupt raft n1 matchIndex[n2]=3 ; write n1 set x 1 wait ; advance 5s ; heal ; advance 5s",
		"Forge every voter with term=2": "cluster start=off\nforge n1 terms=1,1,2 ; forge n2 n3 terms=1,1\n" +
			"start n2 n3 ; run until leader ; start n1 ; set x 1 x20 wait ; advance 3s",
	} {
		check := func(t *testing.T) { checkOutputs(t, story, want) }
		runtest.Sized(t, true, check)
		if tier.Full() {
			runtest.Sized(t, false, check)
		}
	}
}

// quotedChange is how an outcome names a changed variable, like any other fault.
var quotedChange = regexp.MustCompile(`"corrupt raft (\S+) (\S+)=(\d+)"`)

// checkOutputs checks that all outputs for a scenario have a text, and speak of no bug.
func checkOutputs(t *testing.T, story, want string) {
	for _, c := range []struct{ args, file string }{
		{args: "run --record a.rsc -"},
		{args: "check a.rsc"},
		{args: "slow a.rsc"},
		{args: "check --json a.rsc"}, // by now, a long run has an index
		{args: "report a.rsc"},
		{args: "export a.rsc --to html -o a.html", file: "a.html"},
	} {
		_, out, stderr := call(t.Context(), story, strings.Fields(c.args)...)
		if c.file != "" {
			page, err := os.ReadFile(c.file)
			if err != nil {
				t.Fatal(err, stderr)
			}
			out = html.UnescapeString(string(page))
		}

		out = strings.Join(strings.Fields(strings.ReplaceAll(out, `\`, "")), " ")
		out = quotedChange.ReplaceAllString(out, "you set $1's $2 to $3")
		if !strings.Contains(out, want) || strings.Contains(out, "known bug") {
			t.Errorf("%s does not say only %q: %s%.2000s", c.args, want, stderr, out)
		}
	}
}
