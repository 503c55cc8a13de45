package knownbugs_test

import (
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/explain/history"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/replay/keyframe"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// misleading has phrases of many different violations.
const misleading = "moved APPLIED > TRUNCATED after a restart, and " + catalog.SaysSurvives + catalog.SaysMissed + "2/3"

// withSentence returns a run in which all violations have the same sentence.
func withSentence(t *testing.T, run *replay.Timeline, sentence string) replay.View {
	t.Helper()
	found := slices.Clone(run.Findings())
	for i, f := range found {
		if f.Violation != nil {
			found[i].Violation = new(*f.Violation)
			found[i].Violation.Sentence = sentence
			found[i].Reason.SpelledOut = sentence
		}
	}

	out := replay.NewTimeline()
	if err := out.AddKinds(engine.KindSpecs()); err != nil {
		t.Fatal(err)
	}
	if err := out.Begin(keyframe.Keyframe{}, found); err != nil {
		t.Fatal(err)
	}
	events := make([]sm.Event, run.Events())
	for i := range events {
		events[i] = run.Event(i)
	}
	if err := out.Append(events); err != nil {
		t.Fatal(err)
	}
	out.AdvanceTo(run.Now())
	return out.View()
}

// verdictOf returns the diagnoses of a run and their advice. It checks that other sentences give the same.
func verdictOf(t *testing.T, run *replay.Timeline) string {
	t.Helper()
	verdict := func(v replay.View) string {
		return strings.Join(knownbugs.Summary(knownbugs.ExplainRecording(v, history.CheckVerdict{})), "\n")
	}

	want := verdict(run.View())
	for _, sentence := range []string{"", misleading} {
		if got := verdict(withSentence(t, run, sentence)); got != want {
			t.Errorf("with the sentence %q: got\n%s\nwant\n%s", sentence, got, want)
		}
	}
	return want
}

func TestKnownBugsDoNotDependOnWording(t *testing.T) {
	tier.Slow(t)
	for _, bug := range knownbugs.All() {
		t.Run(bug.Name, func(t *testing.T) {
			hasCauses := slices.Contains(bug.Rules, rules.DurableLog) || slices.Contains(bug.Rules, rules.Catalogue)
			if !hasCauses {
				tier.FullOnly(t)
			}

			run := scenariotest.Run(t, "findings/"+bug.Name)
			if got := verdictOf(t, run); len(run.BrokenRules()) > 0 && !strings.Contains(got, bug.Name) {
				t.Errorf("got %q", got)
			}
		})
	}
}

// The texts are spelled out, because recordings have them.
func TestAdviceDoesNotDependOnWording(t *testing.T) {
	const differs = `one-server: "get k" on n1 answers 1, but a single server answers 2`
	for _, c := range []struct{ recorded, advice string }{
		{differs, "The single server starts anew"},
		{differs + ". The handler has read the state from before entry 2/7", "without VerifyLeader"},
		{differs + ". The request was applied 2 times", "Give the request an ID"},
		{differs + ". Entry 2/7 has repeated a request, or was made from an old state", "check the state before Apply"},
		{`one-server: "put" on n1 answers 1 while its write is not applied, but a single server applies it and answers 2`, "answer before Apply"},
		{`one-server: "get k" on n1 answers "OK. The request was applied 2 times", but a single server answers 2`, "The single server starts anew"},
		{"handler-returns: 20 calls on n1 have each left a goroutine behind for 30s", "first. Goroutines must end"},
		{"handler-returns: a goroutine still runs 30s after the ctx of App.Serve has ended", "first. Goroutines must end"},
		{`handler-returns: the handler panics with "a goroutine still runs"`, "A handler must return"},
	} {
		run := timelinetest.Of(t, []sm.Event{
			{Seq: 1, Type: sm.Command, Text: "cluster nodes=1 app=locks"},
			{Seq: 2, Type: sm.Born, Machine: 1, Node: "n1", Life: 1, Kind: catalog.Node.Name()},
			{Seq: 3, Type: sm.Attributed, Machine: 1, Node: "n1", Life: 1, Key: catalog.AttrBroken, Text: c.recorded, IsText: true},
		})
		if got := verdictOf(t, run); !strings.Contains(got, c.advice) {
			t.Errorf("%s: got %q, want %q", c.recorded, got, c.advice)
		}
	}
}
