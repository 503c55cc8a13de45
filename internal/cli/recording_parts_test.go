package cli

import (
	"encoding/json"
	"flag"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/sidejobs/explore/random"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

var long = flag.Bool("long", false, "send ten times as many random inputs to the program, and read four times as many random runs in parts")

// borderScenarios have incidents that last for several parts, if the windows are tiny.
var borderScenarios = map[string]string{
	"faults": windowtest.Faults,
	"outage": `run until leader
client rate=20 incr=1 retry=on
advance 4s
cut leader
advance 5s
heal
advance 5s
crash n1
crash n2
advance 12s
restart n1
restart n2
advance 12s
cut leader
advance 900ms
`,
	"slow disks": `run until leader
client rate=30 set=1
advance 5s
delay append on n3 by 400ms
advance 10s
delay append on n2 by 40ms
advance 8s
clear all
advance 8s
hold append on leader
advance 9s
clear all
advance 6s
`,
	"flapping": `run until leader
client rate=20 set=1
advance 2s
delay message by 400ms
advance 30s
clear all
advance 15s
`,
}

// quickScenario is the one of borderScenarios that the quick tier runs. It is the cheapest.
const quickScenario = "flapping"

// eachRun calls do with runs under faults, and a size of windows that makes each one long.
func eachRun(t *testing.T, do func(t *testing.T, run *replay.Timeline, size int)) {
	needsEqualRuns(t)
	for name, lines := range borderScenarios {
		t.Run(name, func(t *testing.T) {
			tier.QuickIf(t, name == quickScenario)
			do(t, scenariotest.Lines(t, lines), 1500)
		})
	}
	t.Run("random", func(t *testing.T) { eachRandomRun(t, do) })
}

func eachRandomRun(t *testing.T, do func(t *testing.T, run *replay.Timeline, size int)) {
	tier.FullOnly(t)
	var trials []random.Trial
	length := 2 * time.Minute
	if *long {
		length *= 4
	}
	if err := random.Run(t.Context(), 1, length, random.Options{Runs: true}, func(trial random.Trial) { trials = append(trials, trial) }); err != nil {
		t.Fatal(err)
	}
	for _, trial := range trials {
		t.Run(fmt.Sprint(trial.Number), func(t *testing.T) { do(t, trial.Run, max(100, trial.Events/40)) })
	}
}

// printed returns the exit status and the output of each command line. The paths follow the first word.
func printed(t *testing.T, lines []string, paths ...string) (all []string) {
	for _, line := range lines {
		name, rest, _ := strings.Cut(line, " ")
		status, out, errs := command(t, append(append([]string{name}, paths...), strings.Fields(rest)...)...)
		if status == 2 {
			t.Fatalf("%s: %s", line, errs)
		}
		all = append(all, fmt.Sprintf("%s\nstatus %d\n", out, status))
	}
	return all
}

// sameLines reports the first line that differs.
func sameLines(t *testing.T, what, whole, inParts string) {
	t.Helper()
	want, got := strings.Split(whole, "\n"), strings.Split(inParts, "\n")
	for i := range min(len(want), len(got)) {
		if want[i] != got[i] {
			from := max(0, i-3)
			t.Errorf("%s, as a whole:\n%s\nin parts:\n%s", what, strings.Join(want[from:min(len(want), i+3)], "\n"), strings.Join(got[from:min(len(got), i+3)], "\n"))
			return
		}
	}
}

// omissionsLike matches some sentences, which may be wrapped, or a list of omissions in JSON that has no others.
func omissionsLike(sentence string) *regexp.Regexp {
	item := `\{ "kind": "unchecked", "text": "(` + sentence + `)" \}`
	return regexp.MustCompile(strings.ReplaceAll(` "omissions": \[( `+item+`,?)+ \],| (`+sentence+`)`, " ", `\s+`))
}

const uncheckedReadsText = `The reads are unchecked here\. raftscope check judges them\.`

var (
	uncheckedReads = omissionsLike(uncheckedReadsText)
	uncheckedKeys  = omissionsLike(uncheckedReadsText + `|Linearizability is not checked for [^."]*\.`)
)

// withoutUnchecked removes what two outputs say about reads that are not checked. A long run must say that of all its reads. A whole
// run checks them, and only names the keys for which it cannot.
func withoutUnchecked(whole, inParts string) (_, _ string) {
	if !uncheckedReads.MatchString(inParts) {
		return whole, inParts
	}
	return uncheckedKeys.ReplaceAllString(whole, ""), uncheckedReads.ReplaceAllString(inParts, "")
}

func TestOnlyUncheckedReadsMayDiffer(t *testing.T) {
	const (
		reads = " The reads are unchecked here. raftscope check judges them."
		key   = " Linearizability is not checked for key x:\nit was set back."
		item  = `{ "kind": "unchecked", "text": "The reads are unchecked here. raftscope check judges them." }`
	)
	for _, c := range []struct {
		whole, inParts string
		isAllowed      bool
	}{
		{"", reads, true},
		{key, reads, true},
		{"", ` "omissions": [ ` + item + ` ],`, true},
		{key, "", false},
		{"", reads + " The recording is cut.", false},
		{"", ` "omissions": [ ` + item + `, { "kind": "cut" } ],`, false},
		{" The response to get x is not linearizable.", reads, false},
	} {
		if whole, inParts := withoutUnchecked("ok."+c.whole, "ok."+c.inParts); (whole == inParts) != c.isAllowed {
			t.Errorf("%q in place of %q is allowed: %t", c.inParts, c.whole, !c.isAllowed)
		}
	}
}

var changesInJSON = regexp.MustCompile(`"text": "there (is|was) no leader.*`) // the reason may be from before --from

func TestSlowInParts(t *testing.T) {
	tier.Slow(t)
	eachRun(t, func(t *testing.T, run *replay.Timeline, size int) {
		path := windowtest.Save(t, run)
		cut := run.At(run.Events() * 3 / 4)
		lines := []string{"slow --json --top 60", "slow", fmt.Sprint("slow --json --at ", cut.Events()), fmt.Sprint("slow --json --from ", time.Duration(run.Now()/4))}
		whole := printed(t, lines, path)
		windowtest.Tiny(t, size)
		inParts := printed(t, lines, path) // the first one builds the index, and the others use it
		for i, line := range lines {
			mask := func(s string) string {
				if strings.Contains(line, "--from") {
					s = changesInJSON.ReplaceAllString(s, "")
				}
				if open := cut.Unfinished(catalog.Exec); strings.Contains(line, "--at") && len(open) > 0 {
					s = withoutLastCauses(t, s, open[0].Born())
				}
				return s
			}
			want, got := withoutUnchecked(whole[i], inParts[i])
			sameLines(t, line, mask(want), mask(got))
		}
	})
}

// The followers keep the undone entries in their logs, below the snapshot of the backup. A restart reloads them.
func TestRestartBringsNoUndoneWriteBack(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Lines(t, `run until leader
set x 1 wait
snapshot leader wait
set x 2 x8 wait
advance 200ms
restore from=leader wait
advance 1s
crash n1
restart n1
advance 1s
crash n2
restart n2
advance 3s
`)
	write := run.View().ByKind(catalog.Exec)[1]
	wasGone := false
	for events := range run.Events() + 1 {
		o := run.At(events).Outcome(write)
		if wasGone && facts.IsCommitted(o.Fate) {
			t.Fatalf("after %d events, the undone write is %s again", events, o.Fate)
		}
		wasGone = wasGone || o.IsGone()
	}

	path := windowtest.Save(t, run)
	whole := succeeds(t, "slow", path)
	if !strings.Contains(whole, "8 acknowledged writes were lost") {
		t.Errorf("slow does not count 8 lost writes:\n%s", whole)
	}
	windowtest.Tiny(t, 200)
	sameLines(t, "slow", whole, succeeds(t, "slow", path))
}

var causesInText = regexp.MustCompile(`Writes waited for .*`)

// withoutLastCauses only leaves the sum of the waits, in the periods that end after a time. Only a whole run knows which follower
// will complete the majority of an open write.
func withoutLastCauses(t *testing.T, out string, since sm.Time) string {
	type object = map[string]any
	var all object
	decoder := json.NewDecoder(strings.NewReader(out))
	if err := decoder.Decode(&all); err != nil {
		t.Fatal(err)
	}

	outcome, _ := all["outcome"].(object)
	for _, list := range []any{all["periods"], all["phases"], all["incidents"], outcome["items"]} {
		items, _ := list.([]any)
		for _, item := range items {
			period := item.(object)
			if to, _ := period["to"].(float64); sm.Time(to) <= since {
				continue
			}
			if text, ok := period["text"].(string); ok {
				period["text"] = causesInText.ReplaceAllString(text, "")
				if outcome["text"] == text { // it repeats its first item
					outcome["text"] = period["text"]
				}
			}

			var sum float64
			waits, _ := period["waits"].([]any)
			for _, wait := range waits {
				sum += wait.(object)["took"].(float64)
			}
			period["waits"] = sum
		}
	}

	text, err := json.MarshalIndent(all, "", " ")
	if err != nil {
		t.Fatal(err)
	}
	return string(text) + out[decoder.InputOffset():]
}

func TestOnlyTheLastCausesMayDiffer(t *testing.T) {
	const whole = `{
		"periods": [{"to": 10, "waits": [{"node": "n1", "took": 4}]}, {"to": 20, "ok": 1, "waits": [{"node": "n2", "took": 7}]}],
		"outcome": {"items": [{"to": 10, "text": "Writes waited for n4."}, {"to": 20, "text": "Slow. Writes waited for n5."}]}}`
	for change, isAllowed := range map[[2]string]bool{
		{"n2", "n3"}: true, {"n1", "n3"}: false, {"7", "8"}: false, {`"ok": 1`, `"ok": 2`}: false,
		{"n5", "n3"}: true, {"n4", "n3"}: false, {"Slow", "Lost"}: false,
	} {
		changed := strings.Replace(whole, change[0], change[1], 1)
		if isSame := withoutLastCauses(t, changed, 15) == withoutLastCauses(t, whole, 15); isSame != isAllowed {
			t.Errorf("%s in place of %s is allowed: %t", change[1], change[0], isSame)
		}
	}
}

func TestReportInParts(t *testing.T) {
	tier.Slow(t)
	eachRun(t, func(t *testing.T, run *replay.Timeline, size int) {
		path, v := windowtest.Save(t, run), run.View()
		t.Chdir(t.TempDir())
		lines := []string{"report --force"}
		for _, kind := range []*sm.Kind{catalog.Exec, catalog.Election, catalog.Truncate} {
			if all := v.ByKind(kind); len(all) > 0 {
				lines = append(lines, "report --force "+all[len(all)/3].Name())
			}
		}
		if !tier.Full() {
			lines = lines[:min(len(lines), 2)] // the whole run, and a write
		}
		whole := printed(t, lines, path)
		windowtest.Tiny(t, size)
		for i, page := range printed(t, lines, path) {
			want, got := withoutUnchecked(whole[i], page)
			sameLines(t, lines[i], want, got)
		}
	})
}

// roughInDiff matches the percentiles, which a long run only knows roughly. In the text, that is the grid with its legend.
var roughInDiff = regexp.MustCompile(`(?s)\A[^\n]* p50 .*?\n\n((p50 and p99|no response|installs|behind): [^\n]*\n+)*|"p(50|99)": (\{.*?\}|\d+)|\s*"rough": true,`)

func TestDiffInParts(t *testing.T) {
	tier.SlowSweep(t)
	needsEqualRuns(t)
	const faults = windowtest.Faults
	quick := borderScenarios[quickScenario]
	for name, pair := range map[string]struct{ a, b string }{
		quickScenario:         {quick, strings.Replace(quick, "advance 30s", "advance 10s", 1)},
		"the same":            {faults, faults},
		"while it is cut off": {faults, strings.Replace(faults, "advance 4s\nheal", "advance 200ms\nheal", 1)},
		"early":               {faults, strings.Replace(faults, "crash n1", "crash n2\nrestart n2\ncrash n1", 1)},
		"at the end":          {faults, faults + "write leader set x 1 wait\n"},
		"a short run":         {faults, "run until leader\n"},
	} {
		t.Run(name, func(t *testing.T) {
			tier.QuickIf(t, name == quickScenario)
			a := windowtest.Save(t, scenariotest.Lines(t, pair.a))
			b := a
			if pair.b != pair.a {
				b = windowtest.Save(t, scenariotest.Lines(t, pair.b))
			}
			lines := []string{"diff", "diff --json"}
			whole := printed(t, lines, a, b)
			windowtest.Tiny(t, 1500)
			for i, out := range printed(t, lines, a, b) {
				sameLines(t, lines[i], roughInDiff.ReplaceAllString(whole[i], ""), roughInDiff.ReplaceAllString(out, ""))
			}
		})
	}
}

func TestSummaryOfRunInParts(t *testing.T) {
	tier.SlowSweep(t)
	needsEqualRuns(t)
	for name, lines := range borderScenarios {
		t.Run(name, func(t *testing.T) {
			tier.QuickIf(t, name == quickScenario)
			summary := func() string {
				_, out, errs := call(t.Context(), lines, "run", "-")
				_, summary, ok := strings.Cut(out, "\n= client 1: ")
				if !ok {
					t.Fatalf("there is no tally: %s", errs)
				}
				return summary
			}
			whole := summary()
			windowtest.Tiny(t, 1500)
			sameLines(t, "run", whole, summary())
		})
	}
}

// samePrints compares the transcripts of a scenario that ends with each print command that reads a whole run.
func samePrints(t *testing.T, lines string, size int) (whole string) {
	const prints = "print outcomes\nprint outcomes failed\nprint data n1\nprint data n2\nprint history\nprint history --json\nprint logs --views\n"
	transcript := func() string {
		status, out, errs := call(t.Context(), lines+prints, "run", "-")
		if status == statusInput {
			t.Fatal(errs)
		}
		return out
	}
	whole = transcript()
	windowtest.Tiny(t, size)
	sameLines(t, "run", whole, withExactCounts(whole, transcript()))
	return whole
}

var undoneWrites = regexp.MustCompile(`(at\s+least\s+)?(\d+)\s+acknowledged\s+writes`)

// withExactCounts replaces each lower bound for undone writes by the count of the whole run, if the bound is right.
// That also restores the break of a line that the longer words have moved.
func withExactCounts(whole, inParts string) string {
	counts := undoneWrites.FindAllStringSubmatch(whole, -1)
	return undoneWrites.ReplaceAllStringFunc(inParts, func(said string) string {
		if len(counts) == 0 {
			return said
		}
		exact := counts[0]
		counts = counts[1:]

		count, _ := strconv.Atoi(exact[2])
		words := undoneWrites.FindStringSubmatch(said)
		bound, _ := strconv.Atoi(words[2])
		if words[1] == "" || bound > count {
			return said
		}
		return exact[0]
	})
}

func TestOnlyARightBoundStandsForACount(t *testing.T) {
	const whole = "undoes 240 acknowledged writes"
	for said, fits := range map[string]bool{"at least 119": true, "at least 241": false, "119": false} {
		got := withExactCounts(whole, "undoes "+said+" acknowledged writes")
		if (got == whole) != fits {
			t.Errorf("%s gives %q", said, got)
		}
	}
}

func TestPrintInParts(t *testing.T) {
	tier.FullOnly(t) // TestWritesThatAreLostMuchLater compares the same commands in a shorter run
	needsEqualRuns(t)
	if whole := samePrints(t, windowtest.Faults, 5000); strings.Count(whole, "checked against its state hash") != 2 {
		t.Error("the data is not known")
	}
}

// beforeWipe has writes of each fate, long before the end. One fails, and is applied anyway.
const beforeWipe = `run until leader
client rate=20 set=1 incr=1
advance 2s
snapshot n2
advance 1s
cut leader
advance 2s
heal
advance 1s
delay message by 100ms
advance 1s
crash leader
clear all
advance 3s
start all
advance 9s
print outcomes failed
`

func TestWritesThatAreLostMuchLater(t *testing.T) {
	tier.FullOnly(t)
	needsEqualRuns(t)
	const stop = "stop n1\nstop n2\nstop n3\n"
	for name, c := range map[string]struct {
		wipe  string
		loses bool
	}{
		"all nodes": {stop + "forge n1 n2 n3 terms=1,1\nstart all\n", true},
		"one node":  {"stop n1\nforge n1 empty\nstart n1\n", false},
		"a backup":  {"restore from=n2\n", true},
	} {
		t.Run(name, func(t *testing.T) {
			tier.QuickIf(t, name == "all nodes")
			scenario := beforeWipe + c.wipe + "advance 3s\n"
			t.Chdir(t.TempDir())
			if status, _, errs := call(t.Context(), scenario, "run", "--record", "run.rsc", "-"); status == statusInput {
				t.Fatal(errs)
			}
			lines := []string{"slow", "report --force"}
			whole := printed(t, lines, "run.rsc")
			before, after, _ := strings.Cut(samePrints(t, scenario, 3000), c.wipe[:strings.Index(c.wipe, "\n")])
			if !strings.Contains(before, "applied anyway") || strings.Contains(after, "applied anyway  ") == c.loses {
				t.Errorf("the scenario does not show what it should:\n%s", before)
			}
			for i, out := range printed(t, lines, "run.rsc") {
				sameLines(t, lines[i], whole[i], withExactCounts(whole[i], out))
			}
		})
	}
}

func TestBadSizeOfWindow(t *testing.T) {
	for _, size := range []string{"many", "0", "-5", "1e6"} {
		t.Setenv(window.SizeEnv, size)
		if status, _, errs := command(t, "nodes", "run.rsc"); status != statusInput || strings.Count(errs, "\n") != 1 || !strings.Contains(errs, window.SizeEnv) {
			t.Errorf("%s: status %d, errors %q", size, status, errs)
		}
	}
}

func slowOf(t *testing.T, out string) (j slowJSON) {
	t.Helper()
	if err := json.NewDecoder(strings.NewReader(out)).Decode(&j); err != nil {
		t.Fatal(err)
	}
	return j
}

func TestSlowFromOnlyCountsThatPart(t *testing.T) {
	tier.Slow(t)
	path := windowtest.Save(t, scenariotest.Lines(t, "run until leader\nclient rate=20 set=1\nadvance 2s\ncrash leader\nadvance 10s\n"))
	out := printed(t, []string{"slow --json", "slow --json --to -3s", "slow --json --from -3s"}, path)
	all, before, after := slowOf(t, out[0]), slowOf(t, out[1]), slowOf(t, out[2])
	if after.OK == 0 || before.OK == 0 || before.OK+after.OK != all.OK {
		t.Errorf("%d writes before and %d after, of %d", before.OK, after.OK, all.OK)
	}
	if len(all.LeaderChanges) != 1 || len(after.LeaderChanges) != 0 || len(after.Downtimes) != 1 {
		t.Errorf("after the failover: %+v, %+v", after.LeaderChanges, after.Downtimes)
	}
}
