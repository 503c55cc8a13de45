//go:build slow

package random

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftscope/internal/scenario"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

// playForged runs a scenario. repair is the line that its transcript proposes for impossible terms, or "".
func playForged(t *testing.T, lines ...string) (v scenario.Verdict, repair string) {
	t.Helper()
	file, err := grammar.ParseFile("test", strings.NewReader(strings.Join(lines, "\n")))
	if err != nil {
		t.Fatal(err)
	}

	var out strings.Builder
	v, err = scenario.Run(t.Context(), file, &out, scenario.Options{})
	if err != nil {
		t.Fatalf("%v\n%s", err, &out)
	}
	_, repair, _ = strings.Cut(out.String(), "Before the start, add: ")
	repair, _, _ = strings.Cut(repair, "\n")
	return v, repair
}

// An exercise gives logs that raft can reach, but no current terms and no votes.
func TestLogsOfExercisesWork(t *testing.T) {
	tier.Slow(t)
	seeds := uint64(12)
	if tier.Full() {
		seeds = 50
	}

	damaged := 0
	for seed := range seeds {
		rnd := rand.New(rand.NewPCG(seed, 0))
		voters := 3 + rnd.IntN(3)
		p := newForgedHistory(seven[:voters], voters)
		p.electPartialLeaders(rnd, 1+rnd.IntN(3), 2)

		files := fmt.Sprintf("cluster nodes=%d seed=%d start=off", voters, seed+1)
		logs := files
		for _, n := range p.nodes {
			files += "\n" + n.forge(rnd, true).String()
			logs += "\n" + grammar.Forge{Nodes: []string{n.name}, Terms: n.log}.String()
		}
		if _, repair := playForged(t, files, "start all"); repair != "" {
			t.Errorf("raft can reach this, but it is to be fixed with %s:\n%s", repair, files)
		}

		// The last leader starts late, so that the others do not learn its term.
		others := grammar.Start{Nodes: without(seven[:voters], seven[p.leader])}
		story := others.String() + " ; run until leader ; start all ; set x 1 wait ; advance 1s"
		v, repair := playForged(t, logs, story)
		for _, b := range v.Kept.BrokenRules() {
			damaged++
			if repair == "" || len(v.Diagnoses) > 0 || !strings.Contains(b.Sentence, "forged terms are impossible") {
				t.Errorf("%s, with the repair %q and the diagnoses %v:\n%s", b, repair, v.Diagnoses, logs)
			}
		}
		if repair == "" {
			continue
		}
		if v, again := playForged(t, logs, repair, story); v.Broken > 0 || again != "" {
			t.Errorf("%s leaves %v, and the repair %q:\n%s", repair, v.Kept.BrokenRules(), again, logs)
		}
	}
	if damaged == 0 {
		t.Error("no default term broke an invariant")
	}
}

func TestRepairOfForgedTerms(t *testing.T) {
	tier.Slow(t)
	const ahead = "cluster start=off\nforge n1 terms=1,2 ; "
	for lines, want := range map[string]string{
		ahead + "forge n2 terms=1":                                          "forge n2 term=2 ; forge n3 terms=1 term=2",
		ahead + "forge n2 n3 terms=1 ; forge n2 term=2":                     "forge n3 term=2", // n2 can still vote for n3
		ahead + "forge n2 terms=1 vote=n1@2":                                "",
		ahead + "forge n2 terms=1 vote=n3@2":                                "forge n3 terms=1 term=2",
		ahead + "forge n2 terms=1,2":                                        "",
		"advance 1s ; crash all ; forge n1 terms=1,2":                       "", // the files of the others are raft's
		"advance 1s ; crash all ; forge n1 terms=1,2 ; forge n2 n3 terms=1": "forge n2 n3 term=2",
	} {
		if _, got := playForged(t, lines, "start all"); got != want {
			t.Errorf("%q: got %q, want %q", lines, got, want)
		}
	}
}
