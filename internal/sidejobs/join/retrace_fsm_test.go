package join_test

import (
	"cmp"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/engine/record/payload"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/inspect"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/sidejobs/join"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/recorder/strip"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// The writes of a replayed test.
const firstWrite, lastWrite = 10, 99

// applied is a call of FSM.Apply.
type applied struct {
	calls.Entry
	answer any
	hangs  bool
}

func withData(index uint64, data string) calls.Entry {
	e := command(index)
	e.Label = payload.Command([]byte(data))
	e.Hash = payload.Hash(index, []byte(data))
	return e
}

// replayed returns a test in which a and b apply some writes. Then b restarts, and applies them again. spoil may change b's calls.
func replayed(spoil func(life calls.Life, call *applied)) *script {
	s := &script{}
	apply := func(in *join.Stretch, index uint64) (returns bool) {
		call := applied{Entry: withData(index, "add secret"), answer: index}
		if in.Node == "b" {
			spoil(in.Head.Life, &call)
		}
		s.call(in, calls.Commit{Index: index}, calls.Apply{Entries: []calls.Entry{call.Entry}})
		if !call.hangs {
			text, hash := payload.On.Answer(call.Index, call.answer)
			s.call(in, calls.Return{Index: call.Index, Text: text, Hash: hash}, calls.Applied{})
		}
		return !call.hangs
	}

	a, b := s.begin("a", calls.Leader), s.begin("b", calls.Follower)
	for index := uint64(firstWrite); index <= lastWrite; index++ {
		for _, in := range []*join.Stretch{a, b} {
			s.call(in, calls.Store{Op: 1, Entries: []calls.Entry{withData(index, "add secret")}}, calls.Done{Op: 1})
		}
		apply(a, index)
		apply(b, index)
	}
	s.end(b, join.ShutDown)

	again := s.begin("b", calls.Follower)
	again.Head.Life = 2
	again.Head.After = calls.AfterStart
	again.Head.State = calls.State{Term: 2, First: 1, End: lastWrite, Last: withData(lastWrite, "add secret"), Configuration: b.Head.State.Configuration}
	for index := uint64(firstWrite); index <= lastWrite; index++ {
		if returns := apply(again, index); !returns {
			break
		}
	}

	s.now += sm.Time(200 * time.Millisecond)
	s.call(a, calls.Mark{Text: "end"})
	for _, in := range []*join.Stretch{a, b, again} {
		in.Head.Server.InTest = true
	}
	return s
}

func spoiled(t *testing.T, life calls.Life, index uint64, spoil func(*applied)) *replay.Timeline {
	return replayed(func(now calls.Life, call *applied) {
		if now == life && call.Index == index {
			spoil(call)
		}
	}).run(t)
}

func outcomeOf(t *testing.T, v replay.View) *outcome.Outcome {
	var run health.Survey
	if err := window.Scan(t.Context(), v, func(p window.Part) error { return run.Add(t.Context(), p) }); err != nil {
		t.Fatal(err)
	}
	return &run.Outcome
}

// withoutPayload strips a run, and checks that no command or answer is left.
func withoutPayload(t *testing.T, run *replay.Timeline) *replay.Timeline {
	var events []sm.Event
	for i := range run.Events() {
		events = append(events, run.Event(i))
	}
	events = strip.New(0).Strip(events)
	for i, e := range events {
		keepsHash := strings.HasSuffix(e.Key, "hash") && e.Text == run.Event(i).Text
		if keepsHash || strings.Contains(e.Text, "secret") {
			t.Fatalf("this is not stripped: %+v", e)
		}
	}

	stripped := replay.NewTimeline()
	if err := cmp.Or(stripped.AddKinds(catalog.JoinedSpecs()), stripped.Append(events)); err != nil {
		t.Fatal(err)
	}
	return stripped
}

func TestEachWrongApplyIsOneViolation(t *testing.T) {
	tier.Slow(t)
	random := rand.New(rand.NewPCG(1, 2))
	for _, c := range []struct {
		lives []calls.Life
		spoil func(*applied)
		want  string // empty for no violation
	}{
		{[]calls.Life{1, 2}, func(*applied) {}, ""},
		{[]calls.Life{1, 2}, func(a *applied) { a.Entry = command(a.Index) }, ""},            // as on a server
		{[]calls.Life{1, 2}, func(a *applied) { a.Entry = calls.Entry{Index: a.Index} }, ""}, // as in 0.7.0
		{[]calls.Life{1, 2}, func(a *applied) { a.Term = 1 }, "but the committed one is entry 2/"},
		{[]calls.Life{1, 2}, func(a *applied) { a.Entry = withData(a.Index, "del secret") }, `as "del secret", but a had stored it as "add secret"`},
		{[]calls.Life{2}, func(a *applied) { a.Entry = withData(a.Index-1, "add secret") }, "twice in a row"},
		{[]calls.Life{2}, func(a *applied) { a.Entry = withData(a.Index-2, "add secret") }, "after index"},
	} {
		for _, life := range c.lives {
			for _, index := range []uint64{firstWrite + 2 + random.Uint64N(lastWrite-firstWrite-2), lastWrite} {
				run := spoiled(t, life, index, c.spoil)
				got := run.BrokenRules()
				isWanted := len(got) == 1 && got[0].Rule == rules.StateMachineSafety && strings.Contains(got[0].Sentence, c.want)
				if c.want == "" {
					isWanted = len(got) == 0 && !outcomeOf(t, run.View()).Has(outcome.Answers)
				}
				if !isWanted || len(withoutPayload(t, run).BrokenRules()) != len(got) {
					t.Errorf("life %d, entry %d: got %v, want %q, also without the payload", life, index, got, c.want)
				}
			}
		}
	}
}

func TestReplayThatHangs(t *testing.T) {
	v := spoiled(t, 2, 12, func(a *applied) { a.hangs = true }).View()
	if m := facts.EntryInApply(v, "b"); !m.Known() || m.Subject() != "2/12" || v.Node("b").Applied != 11 {
		t.Errorf("b has applied %d, and is applying %v", v.Node("b").Applied, m)
	}
	if got := outcomeOf(t, v).Headline(); !strings.HasPrefix(got, `On b, FSM.Apply had not finished write 3 "add secret" (entry 12)`) {
		t.Error(got)
	}
}

func TestFirstDifferentAnswer(t *testing.T) {
	run := replayed(func(life calls.Life, call *applied) {
		if call.Index >= 50 || life == 2 && call.Index >= 12 {
			call.answer = "secret"
		}
	}).run(t)

	const want = `write 3 "add secret" (entry 12) returned 12 on a and b, but "secret" on b, which had restarted.`
	for name, v := range map[string]replay.View{"whole": run.View(), "in windows": windowtest.Roll(t, run, 300, nil).Newest().View()} {
		x, _ := outcomeOf(t, v).Worst(outcome.Answers)
		if x.Harm() != want || x.Kind.IsHarm() || len(v.BrokenRules()) > 0 {
			t.Errorf("%s: got %s and %v", name, x.Harm(), v.BrokenRules())
		}
	}
	if x, _ := outcomeOf(t, withoutPayload(t, run).View()).Worst(outcome.Answers); x.Subject.Write != 3 {
		t.Errorf("without the payload: %s", x.Harm())
	}

	var text strings.Builder
	v := run.View()
	v.LogsText(&text, 1000)
	inspect.TreePrinter{View: v, Root: v.Exec(3).ID()}.Print(&text, grammar.PrintOptions{})
	for _, want := range []string{`2/12 "add secret" 12 12, then "secret"`, `but "secret" on b`, `(returned 12)`, `(returned "secret")`} {
		if !strings.Contains(strings.Join(strings.Fields(text.String()), " "), want) {
			t.Errorf("%s is missing in\n%s", want, &text)
		}
	}
}

func TestUnreadAnswersAreNoAllClear(t *testing.T) {
	const hint = "in <*int>. To look into pointers, slices and maps, set " + payload.Env + "=deep."
	for answer, want := range map[any]bool{new(int): true, "<*int>": false} {
		s := &script{}
		a := s.begin("a", calls.Leader)
		a.Head.Server.InTest = true
		entries := []calls.Entry{withData(firstWrite, "add")}
		text, hash := payload.On.Answer(firstWrite, answer)
		s.call(a, calls.Store{Op: 1, Entries: entries}, calls.Done{Op: 1}, calls.Commit{Index: firstWrite})
		s.call(a, calls.Apply{Entries: entries}, calls.Return{Index: firstWrite, Text: text, Hash: hash}, calls.Applied{})
		s.call(a, calls.Fail{Test: "TestA", Message: "wrong"})

		run := s.run(t)
		got := strings.Join(outcomeOf(t, run.View()).TestLines(), "\n")
		stripped := strings.Join(outcomeOf(t, withoutPayload(t, run).View()).TestLines(), "\n")
		if strings.Contains(got, hint) != want || strings.Contains(stripped, payload.Env) {
			t.Errorf("for %s:\n%s\nand without the payload:\n%s", text, got, stripped)
		}
	}
}
