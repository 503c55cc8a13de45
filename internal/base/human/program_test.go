package human

import "testing"

func TestAdvice(t *testing.T) {
	p := Program{Start: "./debug", Commands: []string{"run", "open"}}
	for text, want := range map[string]string{
		"raftscope run a.txt\n  raftscope --nodes 5": "./debug run a.txt\n  ./debug --nodes 5",
		"To list them, type: raftscope open":         "To list them, type: ./debug open",
		"raftscope runs it. See `raftscope run`.":    "raftscope runs it. See `./debug run`.",
		"raftscope: bin/raftscope run":               "raftscope: bin/raftscope run",
	} {
		if got := p.Advice(text); got != want {
			t.Errorf("got %q, expected %q", got, want)
		}
		if got := (Program{}).Advice(text); got != text {
			t.Errorf("raftscope itself says %q, expected %q", got, text)
		}
	}
}
