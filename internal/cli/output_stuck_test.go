package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestStuckInEverySummary: the recording has no event in its last 5 s, and no rule is broken.
func TestStuckInEverySummary(t *testing.T) {
	needsEqualRuns(t)
	file, recording := filepath.Join(t.TempDir(), "hung.txt"), filepath.Join(t.TempDir(), "hung.rsc")
	const text = "cluster nodes=1\nrun until leader\nwrite n1 set a 1 wait\nhold fsm n1\nwrite n1 set b 2 x3\nadvance 5s\n"
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	const line = "3 writes have had no response for up to 5 s, and wait for n1's FSM.Apply of entry 4, held by rule 1"
	for _, c := range []struct {
		args []string
		want string
	}{
		{[]string{"run", "--record", recording, file}, "\n= stuck: " + line + ". That came after \"hold fsm n1\".\n"},
		{[]string{"slow", recording}, "^" + strings.Replace(line, "of entry", "of\nentry", 1) + ". That came after"},
		{[]string{"slow", "--json", recording}, `"text": "` + line},
		{[]string{"check", recording}, line + "\n" + recording + ": no invariant is broken, but something is stuck;"},
		{[]string{"check", "--json", recording}, `"kind": "writes"`},
	} {
		if status, out, errs := call(t.Context(), "", c.args...); status != 0 || !strings.Contains("^"+out, c.want) {
			t.Errorf("%v: status %d\n%.400s%s\nwant %q", c.args, status, out, errs, c.want)
		}
	}
}
