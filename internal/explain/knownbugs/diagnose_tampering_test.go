//go:build slow

package knownbugs_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/scenario"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
	"raftscope/sm/raftvar"
)

// corruptedStory returns a scenario that sets a variable to a random value, and then changes the leader.
func corruptedStory(seed int) (text string, c grammar.CorruptRaft) {
	rnd := rand.New(rand.NewPCG(uint64(seed), 0))
	oneOf := func(all ...string) string { return all[rnd.IntN(len(all))] }

	all := raftvar.All()
	c = grammar.CorruptRaft{Node: "n1", Variable: all[seed%len(all)], Value: 1 + rnd.Uint64N(9)}
	if c.Variable.PerPeer() {
		c.Peer = "n2"
	}
	if !c.Variable.Spec().OfLeader {
		c.Node = oneOf("n1", "n2")
	}

	return strings.Join([]string{
		fmt.Sprintf("cluster leader=n1 seed=%d net=10ms inflight=%s", seed+1, oneOf("1", "2")),
		"run until leader ; write n1 set x 1 wait",
		oneOf("cut n1", "cut n1", "cut n2", "advance 100ms"),
		c.String(),
		"write n1 set x 2 ; advance 200ms ; cut n1 ; advance 4s",
		"read n2 get x ; read n3 get x ; advance 100ms ; heal ; advance 3s",
	}, "\n"), c
}

var (
	tellsOfHarm = regexp.MustCompile(`(?i)^!|invariant (\S+ )?(is|was) broken|would panic|^= read#`)
	tellsOfBug  = regexp.MustCompile(`known bug|raftscope bug|bug in raft`)
	promises    = regexp.MustCompile(`A majority has|cannot be lost|no longer be lost|No node can win`)
)

func TestDamageNamesTheCorruption(t *testing.T) {
	tier.Slow(t)
	seeds := 21
	if tier.Full() {
		seeds = 70
	}
	windowtest.Tiny(t, 600)

	var harms, losses int
	for seed := range seeds {
		text, c := corruptedStory(seed)
		opt := scenario.Options{Explain: seed%2 == 0, Whole: seed%3 > 0}
		v, out := playWithoutBugs(t, text, opt)
		if !strings.Contains(out, fmt.Sprintf("you set %s's %s from", c.Node, c.Field())) {
			t.Errorf("the transcript does not tell of the change in:\n%s", text)
		}

		change := fmt.Sprintf("you set %s's %s to %d", c.Node, c.Field(), c.Value)
		isQuoted := false // by the outcome, whose later items do not repeat it
		for line := range strings.Lines(out) {
			isOutcome := strings.HasPrefix(line, "= ") && !strings.HasPrefix(line, "= read#")
			isQuoted = isQuoted || isOutcome && strings.Contains(line, c.String())
			isBlamed := strings.Contains(line, change) || isOutcome && isQuoted

			isHarm := tellsOfHarm.MatchString(line)
			if isHarm {
				harms++
			}
			if isHarm && !isBlamed || tellsOfBug.MatchString(line) {
				t.Errorf("%sdoes not blame the change in:\n%s", line, text)
			}
		}
		if opt.Whole {
			losses += checkLostWrite(t, v.Kept.View(), text)
		}
	}
	t.Logf("%d lines tell of harm, and %d acknowledged writes are lost", harms, losses)
	if harms == 0 || losses == 0 {
		t.Error("the stories are too harmless")
	}
}

// checkLostWrite checks that the write after the change was never called safe, if it is lost. It returns 1 if that was told ok.
func checkLostWrite(t *testing.T, end replay.View, story string) (acknowledged int) {
	t.Helper()
	write := end.Exec(2).Machine
	o := end.Outcome(write)
	if o.Fate != replay.FateTruncated {
		return 0
	}

	run := end.Timeline()
	for at := run.EndOfInstant(o.Entry.BornEvent()); at < end.Events(); at = run.EndOfInstant(at) {
		v := run.At(at)
		p, _ := facts.ProgressOf(v, v.Of(write))
		if p.Safe.Reached || p.Majority.Reached && p.Copies < 2 {
			t.Fatalf("after %d events, the progress is %+v:\n%s", at, p, story)
		}
		for _, m := range []*replay.Machine{write, o.Entry} {
			if h, why := narrate.Describe(v, m, nil); promises.MatchString(h.Text + why) {
				t.Fatalf("after %d events: %s %s\n%s", at, h.Text, why, story)
			}
		}
	}
	if o.Told == catalog.ToldOK {
		return 1
	}
	return 0
}

func TestWordsForCorruptions(t *testing.T) {
	tier.Slow(t)
	for lines, want := range map[string]string{
		"corrupt raft n1 nextIndex[n2]=1":                                "from 3 to 1, but the running pipeline ignores it",
		"cut n1 ; corrupt raft n1 matchIndex[n2]=3 ; write n1 set x 1":   "although only 1 of 3 voters has entry 3",
		"corrupt raft n2 lastLogIndex=9 ; corrupt raft n1 commitIndex=9": "log not found. Before that, you set n2's lastLogIndex to 9 and n1's commitIndex to 9",
		"set r.commitIndex = 1":                                          "instead, type: corrupt raft n1 commitIndex=1",
		"crash n2 ; start n2 ; timeout n2":                               "and stays in term 2",
	} {
		text := "cluster leader=n1\nrun until leader ; advance 1s\n" + lines + " ; advance 300ms"
		if _, out := playWithoutBugs(t, text, scenario.Options{Explain: true}); !strings.Contains(out, want) {
			t.Errorf("the transcript lacks %q:\n%s", want, out)
		}
	}
}

// playWithoutBugs runs a scenario in which nothing may count as a bug, and returns its transcript.
func playWithoutBugs(t *testing.T, text string, opt scenario.Options) (scenario.Verdict, string) {
	t.Helper()
	file, err := grammar.ParseFile("test", strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}

	var out strings.Builder
	v, err := scenario.Run(t.Context(), file, &out, opt)
	if err != nil || len(v.Diagnoses) > 0 {
		t.Fatalf("%v, with the diagnoses %v:\n%s", err, v.Diagnoses, text)
	}
	return v, out.String()
}
