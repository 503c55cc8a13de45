package shrink

import (
	"strings"
	"testing"

	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

// started returns the first run of a scenario.
func started(t *testing.T, text string) (*scriptTester, *reproduction) {
	t.Helper()
	file := parse(t, "scenario", text)
	l := newScriptTester(file, knownbugs.ViolationClass{})
	o, err := l.first(t.Context(), file)
	if err != nil {
		t.Fatal(err)
	}
	return l, o
}

func TestRunFollowsTheRoles(t *testing.T) {
	l, first := started(t, "cluster seed=2\nadvance 1100ms\nfail append n3 count=1\nremove n1 wait")
	c := first.editableScript
	c.cluster.Seed = 1 // n2 leads instead of n3
	if o, err := l.run(t.Context(), c, strict); o != nil || err != nil {
		t.Fatalf("the seed makes no difference: %v", err)
	}
	o, err := l.run(t.Context(), c, adaptive)
	if o == nil {
		t.Fatalf("the class does not show: %v", err)
	}
	if want := "cluster\nadvance 1.1s\nfail append n2 with=EIO count=1\nremove n1 wait\n"; o.String() != want {
		t.Errorf("got\n%swant\n%s", o, want)
	}
}

func TestRunNotesWhatItDid(t *testing.T) {
	l, first := started(t, `cluster seed=2
run until leader
delay fsm n1 by=1ms
hold snapshot n1
crash n1 ; heal ; thaw n2 ; restart n1
run until state n2 alone timeout=100ms
break kind:append-rpc once ; write n3 set x 1 ; run ; advance 1s
clear 1 ; clear 2
fail append n3 count=1 ; remove n1 ; advance 1s ; advance 1s ; crash n2`)
	o, err := l.run(t.Context(), first.without(func(st scriptStep) bool { return verb(st) == "delay" || verb(st) == "crash" }), adaptive)
	if o == nil {
		t.Fatalf("the class does not show: %v", err)
	}
	const want = `cluster seed=2
run until leader
hold snapshot n1
advance 100ms
write n3 set x 1
advance 1.002447552s
clear 1
fail append n3 with=EIO count=1
remove n1
run until violation stored-configuration
`
	if o.String() != want {
		t.Errorf("got\n%swant\n%s", o, want)
	}
}

func TestRenamed(t *testing.T) {
	swap := strings.NewReplacer("n1", "n2", "n2", "n1")
	for _, text := range []string{
		"write n1 set x 1", "read n2 get x", "client node=n1", "cut n1 n3 | n2", "heal n1 > n2", "crash n1",
		"drop message n1>n2", "hold append@n1", "release entry n1:2/5", "restore from=n1", "forge n1 vote=n2@3",
		"recover n1 peers=n1,n3", "start n1 n3", "transfer n2", "add voter n1", "finish append@n2",
		"run until not leader n1 and commit n2 > 1 or order append@n1 DONE < append@n2 DONE",
	} {
		cmd := grammar.Recorded(text)
		got, ok := renamed(cmd, map[string]string{"n1": "n2", "n2": "n1"})
		if got.String() != swap.Replace(text) || !ok || cmd.String() != text {
			t.Errorf("%s: got %s, and the original is now %s", text, got, cmd)
		}
	}
	for text, want := range map[string]string{ // "" if the command needs n1
		"cut n1 n3 | n2": "cut n3 | n2", "cut n1 | n2": "", "crash n1": "", "heal": "heal",
		"write leader set n1 n1": "write leader set n1 n1", "forge n2 from=n1": "forge n2 from=n1",
	} {
		if got, ok := renamed(grammar.Recorded(text), map[string]string{"n1": ""}); ok != (want != "") || ok && got.String() != want {
			t.Errorf("%s without n1: got %s (%t), want %q", text, got, ok, want)
		}
	}
}

func TestReplaceClients(t *testing.T) {
	tier.FullOnly(t)
	l, first := started(t, "cluster\nrun until leader\nclient rate=5\nhold append n2\nadvance 1m")
	s := &shrinker{scriptTester: l, ctx: t.Context(), best: first, tried: map[string]bool{}, limit: DefaultBudget / 50}
	s.replaceClients()
	if got := s.best.String(); strings.Contains(got, "client") || !strings.Contains(got, "write n2 set x 1") || s.err != nil {
		t.Errorf("got (%v)\n%swant a write instead of the client", s.err, got)
	}
}
