package cli

import (
	"bytes"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/cli/input"
	"raftscope/internal/debugger"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/recorder/wire"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
	"raftscope/replay/save"
)

const violations = "../../testdata/violations"

// TestCheckNamesTheRule checks recordings that each break one rule. The file is named after
// the rule.
func TestCheckNamesTheRule(t *testing.T) {
	for _, rule := range slices.DeleteFunc(rules.Names(), rules.IsLiveness) {
		t.Run(rule, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			broken, near := filepath.Join(violations, rule+".rsc"), filepath.Join(violations, rule+"-close.rsc")
			status, out, errs := command(t, "check", broken)
			// These events are made up, so their writes have no commands that a history could use.
			isAboutHistory := func(line string) bool { return strings.Contains(line, ": Linearizability is not checked: ") }
			if lines := slices.DeleteFunc(strings.Split(out, "\n"), isAboutHistory); status != statusFailed || errs != "" || len(lines) != 3 ||
				!strings.Contains(lines[0], rule+": ") || !strings.Contains(lines[0], "(event") || !strings.Contains(lines[1], ": 1 violation; ") {
				t.Errorf("status %d, stderr %q, stdout:\n%s", status, errs, out)
			}
			if status, out, errs = command(t, "check", near); status != statusOK || errs != "" || !strings.Contains(out, "no invariant is broken") {
				t.Errorf("nearly broken: status %d, stderr %q, stdout:\n%s", status, errs, out)
			}
			status, out, _ = command(t, "check", "--json", near, broken)
			dec := json.NewDecoder(strings.NewReader(out))
			var first, second checkJSON
			if err := dec.Decode(&first); err != nil {
				t.Fatal(err)
			}
			if err := dec.Decode(&second); err != nil {
				t.Fatal(err)
			}
			if status != statusFailed || first.Count != 0 || second.Count != 1 || second.Violations[0].Rule != rule || second.File != broken {
				t.Errorf("as JSON: status %d\n%s", status, out)
			}
		})
	}
}

// TestCheckFindsLiveness checks the recording of a run that ends in silence, long after its last operation.
func TestCheckFindsLiveness(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	path := filepath.Join(t.TempDir(), "run.rsc")
	if status, out, errs := command(t, "run", "--record", path, "../../testdata/scenarios/findings/hung-disk.txt"); status != statusOK {
		t.Fatalf("status %d\n%s%s", status, out, errs)
	}
	status, out, errs := command(t, "check", path)
	if status != statusFailed || !strings.Contains(out, "write-commits: n3 leads, but ") || !strings.Contains(out, ": 1 violation; ") ||
		!strings.Contains(out, ": a known bug explains write-commits: see raftscope bug hung-disk\n") {
		t.Errorf("status %d\n%s%s", status, out, errs)
	}
	var got checkJSON
	_, out, _ = command(t, "check", "--json", path)
	if err := json.Unmarshal([]byte(out), &got); err != nil || !slices.Equal(got.Bugs, []string{"hung-disk"}) {
		t.Errorf("%v\n%s", err, out)
	}
}

// A recording has no event for such a violation, and the table of periods lists it all the same.
func TestViolationAfterTheLastEvent(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	const scenario = `cluster leader=n1
		run until leader ; advance 200ms ; hold append n1 ; write n1 set x 1 ; run until violation write-commits ; expect violation`

	// The note is the changelog's step that keeps the digest of 2.0.0.
	wantDigest(t, scenario+"\nnote the run ends here", "3b7860f9b8121e9a")

	path := filepath.Join(t.TempDir(), "run.rsc")
	if status, out, errs := call(t.Context(), scenario, "run", "--record", path, "-"); status != statusOK {
		t.Fatalf("status %d\n%s%s", status, out, errs)
	}
	if out := succeeds(t, "events", path); strings.Contains(out, "note") {
		t.Errorf("the recording has a note:\n%s", out)
	}
	if status, out, _ := command(t, "check", path); status != statusFailed || !strings.Contains(out, "write-commits") {
		t.Errorf("status %d\n%s", status, out)
	}
	if out := succeeds(t, "slow", "--json", path); strings.Count(out, `"text": "n1 stalled while its disk was held, and no other node took over"`) != 1 {
		t.Errorf("want one violation among the events:\n%s", out)
	}
}

func TestCheckListsRules(t *testing.T) {
	status, out, _ := command(t, "check", "--rules")
	asJSON, list, _ := command(t, "check", "--rules", "--json")
	var all []rules.Rule
	if err := json.Unmarshal([]byte(list), &all); err != nil || status != 0 || asJSON != 0 || len(all) != len(rules.All()) {
		t.Errorf("status %d and %d, %d rules, %v", status, asJSON, len(all), err)
	}
	for _, r := range rules.All() {
		if !strings.Contains(out, r.Name+"\n") {
			t.Errorf("%s is not in the list", r.Name)
		}
	}
}

// Errors take one line.
func TestCheckBadInput(t *testing.T) {
	dir := t.TempDir()
	text := filepath.Join(dir, "text.rsc")
	if err := os.WriteFile(text, []byte("no recording"), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, args := range map[string][]string{
		"nothing": {"check"}, "no such file": {"check", filepath.Join(dir, "none.rsc")}, "a text": {"check", text},
		"a folder": {"check", dir}, "rules of a file": {"check", "--rules", text},
	} {
		status, out, errs := command(t, args...)
		if status != statusInput || out != "" || !strings.HasPrefix(errs, "raftscope: ") || strings.Count(errs, "\n") > 2 {
			t.Errorf("%s: status %d, stdout %q, stderr %q", name, status, out, errs)
		}
	}
}

// Lost events must not look like a broken rule.
func TestCheckLostEvents(t *testing.T) {
	tier.Slow(t)
	whole := filepath.Join(t.TempDir(), "whole.rsc")
	if status, _, errs := command(t, "run", "--record", whole, "../../testdata/scenarios/stress.txt"); status != 0 {
		if race.Enabled { // then the run is another one, and its expectations may fail
			t.Skip(errs)
		}
		t.Fatal(errs)
	}
	data, err := os.ReadFile(whole)
	if err != nil {
		t.Fatal(err)
	}
	for _, at := range []int{len(data) / 8, len(data) / 3, len(data) / 2, len(data) * 3 / 4} {
		damaged := filepath.Join(t.TempDir(), "damaged.rsc")
		bad := bytes.Clone(data)
		bad[at] ^= 0x55
		if err := os.WriteFile(damaged, bad, 0o600); err != nil {
			t.Fatal(err)
		}
		status, out, errs := command(t, "check", damaged)
		if status != statusInput || !strings.Contains(out, "not decided: the recording is damaged") || !strings.Contains(out, "invariants; damaged") || errs == "" {
			t.Errorf("damaged at byte %d: status %d, stderr %q\n%s", at, status, errs, out)
		}
	}
}

// The result says that a recording is incomplete, even if it was cut between two frames.
func TestCheckCutRecording(t *testing.T) {
	data, err := os.ReadFile(keptRecording)
	if err != nil {
		t.Fatal(err)
	}
	between := bytes.LastIndex(data[:len(data)*2/3], []byte(wire.FrameMagic))
	for _, test := range []struct {
		keep, status  int
		verdict, errs string
		lost          bool
	}{
		{len(data), statusOK, " invariants\n", "", false},
		{between, statusInput, " invariants; not closed, so the end may be missing\n", "", false},
		{between + 100, statusInput, " events missing; not closed, so the end may be missing\n", "frame is incomplete", true},
	} {
		path := filepath.Join(t.TempDir(), "cut.rsc")
		if err := os.WriteFile(path, data[:test.keep], 0o600); err != nil {
			t.Fatal(err)
		}
		status, out, errs := command(t, "check", path)
		if status != test.status || !strings.HasSuffix(out, test.verdict) || !strings.Contains(errs, test.errs) || errs != "" != test.lost {
			t.Errorf("%d of %d bytes: status %d, stderr %q\n%s", test.keep, len(data), status, errs, out)
		}
		_, out, _ = command(t, "check", "--json", path)
		var got checkJSON
		if err := json.Unmarshal([]byte(out), &got); err != nil {
			t.Fatal(err)
		}
		if got.Complete != (test.keep == len(data)) || got.Lost > 0 != test.lost || len(got.Damage) > 0 != test.lost || got.Damage == nil {
			t.Errorf("%d of %d bytes: %s", test.keep, len(data), out)
		}
	}
}

// TestCockpitRecordsLastViolation: in an idle cluster, a liveness rule breaks after the last event.
func TestCockpitRecordsLastViolation(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	recorded, saved := filepath.Join(t.TempDir(), "recorded.rsc"), filepath.Join(t.TempDir(), "saved.rsc")
	file, err := input.ReadScenario("hung-disk", nil)
	if err != nil {
		t.Fatal(err)
	}
	commands := file.Commands()
	all := debugger.NewPool(debugger.PoolOptions{Seed: 1, Record: debugger.RecordTarget{Path: recorded}})
	defer all.Close()
	session, err := engine.Start(commands[0].(grammar.Cluster), all.SessionOptions())
	if err != nil {
		t.Fatal(err)
	}
	l, err := all.Adopt(t.Context(), session)
	if err != nil {
		t.Fatal(err)
	}
	for _, cmd := range commands[1:] {
		if session.Timeline().View().CountBroken("") == 0 {
			l.Do(t.Context(), cmd) // it refuses print and expect
		}
	}
	run := session.Timeline().View()
	if err := errors.Join(all.Save(t.Context(), save.InvestigationOf(run), saved, false), all.Close()); err != nil {
		t.Fatal(err)
	}
	if last := run.Timeline().At(run.Events()); last.CountBroken("") > 0 {
		t.Fatal("the violation is not after the last event")
	}
	for _, path := range []string{recorded, saved} {
		if events := strings.Count(succeeds(t, "events", "--json", path), "\n"); events != run.Events() {
			t.Errorf("%s has %d events, but the run had %d", path, events, run.Events())
		}
		if status, out, errs := command(t, "check", path); status != statusFailed || !strings.Contains(out, ": 1 violation; ") {
			t.Errorf("status %d\n%s%s", status, out, errs)
		}
	}
}
