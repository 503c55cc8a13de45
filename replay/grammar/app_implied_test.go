package grammar

import (
	"strings"
	"testing"
)

func TestScenarioGetsTheProgramsApp(t *testing.T) {
	for text, want := range map[string]string{
		"client\nstep; write n1 apply x":     "cluster app=shop\nclient\nstep; write n1 apply x",
		"cluster seed=2; write n1 apply x":   "cluster seed=2 app=shop; write n1 apply x",
		"cluster app=bank; write n1 apply x": "cluster app=bank; write n1 apply x",
		"client":                             "cluster app=shop\nclient",
		"cluster app=none; write n1 set x 1": "cluster app=none; write n1 set x 1",
	} {
		if f, err := ParseFileFor("shop", "test", strings.NewReader(text)); err != nil {
			t.Errorf("%q: %v", text, err)
		} else if got := f.WithApp(); got != want {
			t.Errorf("got %q, expected %q", got, want)
		}
	}
}
