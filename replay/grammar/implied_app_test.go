package grammar

import (
	"strings"
	"testing"
)

func TestApplyImpliesTheApp(t *testing.T) {
	for text, want := range map[string]string{
		"client\nstep; write n1 apply x":        "cluster app=shop\nclient\nstep; write n1 apply x",
		"cluster seed=2; write n1 apply x":      "cluster seed=2 app=shop; write n1 apply x",
		"cluster app=bank; write n1 apply x":    "cluster app=bank; write n1 apply x",
		"write n1 set apply 1 # write n1 apply": "write n1 set apply 1 # write n1 apply",
		"note a; write n1 apply x":              "note a; write n1 apply x",
	} {
		if f, err := ParseFileFor("shop", "test", strings.NewReader(text)); err != nil {
			t.Errorf("%q: %v", text, err)
		} else if got := f.WithApp(); got != want {
			t.Errorf("got %q, expected %q", got, want)
		}
	}
}
