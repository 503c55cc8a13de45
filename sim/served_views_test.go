package sim

import (
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/scenario"
	"raftscope/internal/testing/planted/service"
	"raftscope/replay/grammar"
)

func TestCallsOfHandlersAreExplained(t *testing.T) {
	for _, c := range []struct {
		app, calls  string
		want, never []string // regular expressions
	}{
		{
			app:   "barrier",
			calls: `write n1 apply "get k0" wait ; write n2 apply "get k0" wait ; print stack exec@1 ; print tree exec@1`,
			want: []string{
				"n1's handler calls Barrier for get k0", "n1's handler answers 0 to get k0", `server\.handle +declared at server\.go`,
				"Checked: 1 call. Not checked: 1 without a response",
			},
			never: []string{"propose", "never stored", "undecided", "(nothing|anything) was stored"},
		},
		{
			app:   "forward",
			calls: `write n2 apply "add k0 5" wait`,
			want:  []string{"n2's handler forwards add k0 5 to n1", "n1's handler calls Apply", "Not checked: none"},
			never: []string{"n2's handler calls Apply"},
		},
	} {
		t.Run(c.app, func(t *testing.T) {
			needRepeatableRuns(t)
			a := register(t, public(service.Named(c.app)))
			text := "cluster leader=n1 app=" + a.Name + "\nrun until leader\nrun 200ms\n" + c.calls + "\nprint outcomes\n"
			file, err := grammar.ParseFile("scenario", strings.NewReader(text))
			if err != nil {
				t.Fatal(err)
			}
			var out strings.Builder
			if _, err := scenario.Run(t.Context(), file, &out, scenario.Options{Explain: true}); err != nil {
				t.Fatal(err)
			}
			for _, pattern := range c.want {
				if !regexp.MustCompile(pattern).MatchString(out.String()) {
					t.Errorf("the transcript lacks %s", pattern)
				}
			}
			for _, pattern := range c.never {
				if regexp.MustCompile(pattern).MatchString(out.String()) {
					t.Errorf("the transcript has %s", pattern)
				}
			}
			if t.Failed() {
				t.Log(out.String())
			}
		})
	}
}
