package window_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/scenario"
	"raftscope/internal/sidejobs/explore/random"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func text(write func(io.Writer) error) string {
	var b strings.Builder
	write(&b)
	return b.String()
}

func asJSON(v any) string {
	b, _ := json.Marshal(v)
	return string(b)
}

func name(m replay.MachineView) string {
	if !m.Known() {
		return "none"
	}
	return m.Name() + " " + m.StateName()
}

func names(all []*replay.Machine) (text string) {
	for _, m := range all {
		text += m.Name() + " "
	}
	return text
}

// ofMoment returns the answers to all questions about a moment.
func ofMoment(v replay.View) map[string]any {
	t := v.Timeline()
	logsEqual, whyLogs := v.LogsEqual()
	hashesEqual, whyHashes := v.HashesEqual()
	all := map[string]any{
		"moment":        []any{v.Events(), v.Seq(), v.Now(), v.Missing(), v.Instants(), v.LastType(), v.Calls(), name(v.LastExec())},
		"leader":        []any{v.Leader(), v.NewestLeader(), v.TooFewVoters(), v.UnseenLeader(), v.Roster(), v.Nodes()},
		"configuration": asJSON(v.Configuration()),
		"equal":         []any{logsEqual, whyLogs, hashesEqual, whyHashes},
		"nodes":         text(v.NodesText),
		"logs":          text(func(w io.Writer) error { return v.LogsText(w, 120) }),
		"views":         text(v.ViewsText),
		"held":          text(v.HeldText),
		"violations":    asJSON(v.BrokenRules()),
		"patience":      []any{v.LivenessDeadline(), v.Overdue()},
		"faults":        []any{v.Faults(), v.CutCommands(), v.RunningClients()},
		"commands":      window.Commands(v, 0),
		"stuck":         asJSON(stuck.At(v)),
		"answered":      []any{v.Holds(cond.Answered{}), v.Holds(cond.Idle{})},
	}
	for i, p := range v.Pending() {
		all[fmt.Sprint("pending ", i)] = []any{p.Machine.Name(), p.What, p.Due, p.Since, p.Held}
	}
	for _, k := range t.Kinds() {
		var counts []any
		for _, node := range append([]string{""}, v.Nodes()...) {
			n := v.CountOn(k, node, "")
			counts = append(counts, n, name(v.Newest(k, node)), name(v.NthOn(k, node, n)))
			for _, s := range k.States() {
				counts = append(counts, v.CountOn(k, node, s.Name))
			}
		}
		all["count "+k.Name()] = counts
	}
	for _, node := range v.Roster() {
		term, index := v.RaftEnd(node)
		full, unreadable := v.BadDisk(node)
		diverged, _ := v.Diverged(node)
		split, _ := v.Divergence(node, v.NewestLeader())
		p := v.Progress(v.NewestLeader(), node)
		wait, _ := v.Waits(node)
		caughtUp, _ := v.CatchUp(node)
		all["node "+node] = []any{v.Node(node), v.Voters(node), v.CutOff(node), v.HasStarted(node), v.Address(node), term, index, full, unreadable}
		all["log "+node] = []any{v.LogSpan(node), split, diverged, v.Mismatch(node, v.NewestLeader()), name(v.Hung(node)), name(v.Restoring(node))}
		all["progress "+node] = []any{p.Next, p.Match, p.Contact, names(p.Requests), wait.Short(v.Now()), caughtUp.From, caughtUp.Has}
		all["app "+node] = []any{v.AppState(node), v.DiffersSince(node)}
	}
	if last := v.Events() - 1; last >= 0 {
		all["event"] = []any{t.Describe(last, true), asJSON(t.EventJSON(last, true)), t.IsNotable(last), asJSON(t.BrokenAt(last))}
		for part := range narrate.InstantParts(t, t.AtTime(t.At(last+1).Now()-1).Events(), last+1) {
			all[fmt.Sprint("sentence ", part.From)] = narrate.TellInstant(t, part.From, part.To)
		}
	}
	if call := v.LastExec(); call.Known() && call.BornEvent() >= v.Events()-200 {
		headline, why := narrate.Describe(v, call.Machine, nil)
		all["headline"] = []any{headline.Text, headline.More, why}
		for i, wait := range latency.TreeWaits(v, call.Machine) {
			all[fmt.Sprint("wait ", i)] = wait.Text
		}
	}
	return all
}

// ofMachine returns the answers to the questions about a machine of any age.
func ofMachine(v replay.View, ref cond.Ref) map[string]any {
	m := v.Find(ref)
	if !m.Known() {
		return nil
	}
	style := replay.TreeStyle{Moves: true}
	o := v.Outcome(m.Machine)
	all := map[string]any{
		"tree": text(func(w io.Writer) error { return v.Tree(m.Machine, replay.Options{Story: true}).Text(w, style) }),
		"json": text(func(w io.Writer) error { return v.Tree(m.Machine, replay.Options{}).JSON(w, style) }),
		"causes": text(func(w io.Writer) error {
			return v.UpTree(m.Machine, replay.Options{Depth: 3}).Text(w, replay.TreeStyle{})
		}),
		"outcome": []any{o.Told, o.Result, o.Fate, v.Fate(m.Machine)},
	}
	return all
}

// differences counts how often each question has another answer in a window.
type differences struct {
	*testing.T
	seen map[string]int
}

func (d differences) compare(at string, whole, part map[string]any) {
	d.Helper()
	for question := range part {
		if _, ok := whole[question]; !ok {
			whole[question] = "nothing"
		}
	}
	for question, answer := range whole {
		want, got := fmt.Sprint(answer), fmt.Sprint(part[question])
		sort, _, _ := strings.Cut(question, " ")
		if want == got {
			continue
		}
		if d.seen[sort]++; d.seen[sort] == 1 {
			same := 0
			for same < min(len(want), len(got)) && want[same] == got[same] {
				same++
			}
			same = max(0, same-150)
			d.Errorf("%s at %s:\nwhole  %.400q\nwindow %.400q", question, at, want[same:], got[same:])
		}
	}
}

// checkAnswers asks a whole run and its windows the same questions, at random moments.
func checkAnswers(t *testing.T, whole *replay.Timeline, size int, r *rand.Rand) {
	d := differences{t, map[string]int{}}
	run := windowtest.Roll(t, whole, size, func(p window.Part) error {
		for _, n := range []int{p.From, p.Events()} {
			d.compare(fmt.Sprint("event ", n, " while it grows"), ofMoment(whole.At(n)), ofMoment(p.Timeline().At(n)))
		}
		return nil
	})
	end, err := run.End(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	d.compare("the end", ofMoment(whole.View()), ofMoment(end))
	for range tier.Size(12) {
		at := sm.Time(r.Int64N(int64(whole.Now())))
		if r.IntN(2) == 0 {
			at = whole.At(r.IntN(whole.Events())).Now()
		}
		v, err := run.AtTime(t.Context(), at)
		if err != nil {
			t.Fatal(err)
		}
		w := whole.AtTime(at)
		d.compare(time.Duration(at).String(), ofMoment(w), ofMoment(v))
		for _, ref := range refsIn(w, r) {
			with, all, err := window.With(t.Context(), v, ref)
			if err != nil || !all {
				t.Fatal(ref, all, err)
			}
			d.compare(fmt.Sprint(ref, " at ", time.Duration(at)), ofMachine(w, ref), ofMachine(with, ref))
		}
	}
	v, err := window.WithLogs(t.Context(), end)
	if err != nil {
		t.Fatal(err)
	}
	logs := func(v replay.View) map[string]any {
		return map[string]any{"entries": asJSON(v.NodesJSON(v.Roster(), true))}
	}
	d.compare("the end", logs(whole.View()), logs(v))
	if t.Failed() {
		t.Log(d.seen)
	}
}

// refsIn names some random machines, in each way that a user can.
func refsIn(v replay.View, r *rand.Rand) (all []cond.Ref) {
	if n := v.Calls(); n > 0 {
		all = append(all, cond.Ref{Form: cond.Nth, Kind: catalog.Exec.Name(), N: 1 + r.Uint64N(n)})
	}
	kinds := []*sm.Kind{catalog.Entry, catalog.Append, catalog.AppendRPC, catalog.Election, catalog.Snapshot, catalog.Truncate, catalog.InstallRPC}
	kind := kinds[r.IntN(len(kinds))]
	machines := v.ByKind(kind)
	if len(machines) == 0 {
		return all
	}
	m := machines[r.IntN(len(machines))]
	term, index, _ := m.Position()
	switch {
	case r.IntN(3) == 0:
		return append(all, m.Ref())
	case kind == catalog.Entry:
		return append(all, cond.Ref{Form: cond.EntryAt, Kind: kind.Name(), Node: m.Node(), Term: term, Index: index})
	}
	return append(all, cond.Ref{Form: cond.NthOn, Kind: kind.Name(), Node: m.Node(), N: 1 + r.Uint64N(uint64(v.CountOn(kind, m.Node(), "")))})
}

func TestWindowsAnswerAsTheWholeRun(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	checkAnswers(t, faultyRun(t), tiny, rand.New(rand.NewPCG(1, 0)))
}

func TestWindowsKnowWhatAnOldWriteWaitsFor(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const start = "cluster leader=n1\nrun until leader\nadvance 1s\n"
	for name, lines := range map[string]string{
		"one old append": "delay append on n1 by 20s count=1\nhold fsm n1 skip=1\nwrite n1 set a 1\nclient rate=1 set=1\nadvance 55s",
		"short appends":  "delay append on n1 by 400ms count=6\nhold fsm n1 skip=390\nwrite n1 set a 1 x391\nadvance 3s\nclient rate=20 set=1\nadvance 4s",
	} {
		whole := scenariotest.Lines(t, start+lines)
		end := windowtest.Roll(t, whole, 400, nil).Newest().View()
		if got, want := asJSON(stuck.At(end)), asJSON(stuck.At(whole.View())); got != want || !strings.Contains(got, "n1's FSM.Apply") {
			t.Errorf("%s: both must blame n1's state machine alike:\nwhole  %s\nwindow %s", name, want, got)
		}
	}
}

// The known bug stuck-install makes the leader send an entry hundreds of times. The first attempts still explain the write's wait.
// What the followers did with these attempts decides which follower the write waits for.
func TestWindowsKnowEveryAttemptOfAnOpenWrite(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	whole := scenariotest.Lines(t, `cluster leader=n3 TrailingLogs=2
run until leader ; run until idle
stop n1 ; write n3 set x 1 x10 wait ; snapshot n3 wait
restart n1 ; run until install@n1 DONE ; run until idle
stop n2 ; drop append-rpc n3>n1 answers count=3
write n3 set x 2 ; advance 9s
expect violation follower-catches-up and count install n1 DONE > 400`)

	lifetime := func(v replay.View) string {
		var b strings.Builder
		write := v.LastExec().Machine
		for _, s := range latency.Path(v, write) {
			fmt.Fprintln(&b, s.Name(), time.Duration(s.Took), s.Reason())
		}
		for _, attempt := range v.Of(v.Outcome(write).Entry).Effects() {
			fmt.Fprintln(&b, attempt.Machine.Name(), "has effects:", len(v.Of(attempt.Machine).Effects()))
		}
		return b.String()
	}

	want := lifetime(whole.View())
	if !strings.Contains(want, "backoff for n1 (up to 3 failures)") {
		t.Fatalf("the write has not waited for three backoffs:\n%s", want)
	}
	end := windowtest.Roll(t, whole, 2000, nil).Newest().View()
	if got := lifetime(end); got != want {
		t.Errorf("the last window differs:%s", golden.Difference(got, want))
	}
}

func TestWindowsAnswerAsTheWholeRunUnderRandomFaults(t *testing.T) {
	tier.FullOnly(t)
	t.Parallel()
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	const length = 16 * time.Minute
	err := random.Run(t.Context(), 1, length, random.Options{Runs: true}, func(trial random.Trial) {
		t.Run(fmt.Sprint(trial.Number), func(t *testing.T) {
			checkAnswers(t, trial.Run, max(100, trial.Events/40), rand.New(rand.NewPCG(uint64(trial.Number), 0)))
		})
	})
	if err != nil {
		t.Fatal(err)
	}
}

// The known bugs get some load, so that a liveness rule breaks many windows after its trouble began.
func TestWindowsAnswerAsTheWholeRunInEachScenario(t *testing.T) {
	t.Parallel()
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	for i, path := range golden.Scenarios(t) {
		name, isBug := filepath.Base(path), filepath.Base(filepath.Dir(path)) == "findings"
		isStuck := isBug && strings.HasPrefix(name, "stuck-")
		t.Run(name, func(t *testing.T) {
			tier.SlowIf(t, name != "truncation-pipelined.txt")
			if name != "stuck-follower.txt" {
				tier.SampleFew(t, i-2) // the first scenarios are long
			}
			text, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			if isBug {
				text = append(text, "\nclient rate=20 set=1\nadvance 20s\n"...)
			}
			file, err := grammar.ParseFile(path, bytes.NewReader(text))
			if err != nil {
				t.Fatal(err)
			}
			verdict, _ := scenario.Run(t.Context(), file, io.Discard, scenario.Options{}) // some end with a panic of raft
			if isStuck && len(verdict.Kept.BrokenRules()) == 0 {
				t.Error("the run breaks no rule")
			}
			checkAnswers(t, verdict.Kept, max(20, verdict.Kept.Events()/40), rand.New(rand.NewPCG(uint64(i), 0)))
		})
	}
}
