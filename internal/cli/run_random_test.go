package cli

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/sidejobs/explore/random"
	"raftscope/internal/testing/tier"
)

// TestRunRandom: a run without violations prints the same with any number of jobs, and only leaves its recordings.
func TestRunRandom(t *testing.T) {
	tier.FullOnly(t)
	t.Chdir(t.TempDir())
	args := []string{"run", "--random", "61", "--epoch", "1m", "--seed", "7", "--faults", "net", "--nodes", "3"}
	status, first, errs := command(t, append(args, "--jobs", "1", "--stats", "--record", "run.rsc")...)
	clean := !strings.Contains(first, "met a known bug")
	if status != statusOK || strings.HasSuffix(first, "\n= no violation\n") != clean || !strings.Contains(first, "\nepoch 2: seed 8, ") || !strings.Contains(errs, "virtual in ") {
		t.Fatalf("status %d\n%s%s", status, first, errs)
	}
	if _, again, _ := command(t, append(args, "--jobs", "2")...); again != first {
		t.Errorf("printed\n%s\nand then\n%s", first, again)
	}
	all, _ := filepath.Glob("*")
	if recordings, _ := filepath.Glob("run-*.rsc"); len(recordings) < 2 || len(recordings) != len(all) {
		t.Fatalf("left %q", all)
	}
	if status, out, errs := command(t, "check", "run-2.rsc"); status != statusOK {
		t.Errorf("check: status %d\n%s%s", status, out, errs)
	}
	os.Remove("run-1.rsc")
	if status, out, errs := command(t, append(args, "--record", "run.rsc")...); status != statusInput || out != "" || !strings.Contains(errs, "run-2.rsc already exists") {
		t.Errorf("with an existing recording: status %d\n%s%s", status, out, errs)
	}
}

func TestRunRandomRefuses(t *testing.T) {
	for args, want := range map[string]string{
		"--random 0":                    `--random: got "0"`,
		"--random NaN":                  `--random: got "NaN"`,
		"--random 5 truncation":         "got a SCENARIO and --random",
		"--random 5 --verify 2":         "--verify and --random do not work together",
		"--random 5 --start=off":        "start cannot be set",
		"--random 5 --epoch 1s":         `--epoch: got "1s"`,
		"--random 5 --faults nett":      `Did you mean "net"?`,
		"--random 5 --out no-such-name": "--out: there is no directory no-such-name",
		"--keep-going truncation":       "--keep-going does not work with a scenario",
		"--nodes 5 truncation":          "--nodes does not work with a scenario",
	} {
		if status, _, errs := command(t, strings.Fields("run "+args)...); status != statusInput || !strings.Contains(errs, want) {
			t.Errorf("run %s: status %d, %q, want %q", args, status, errs, want)
		}
	}
	if _, help, _ := command(t, "run", "--help"); regexp.MustCompile(`--random|--nodes|cluster flags`).MatchString(help) {
		t.Errorf("the help shows hidden flags:\n%s", help)
	}
}

func TestRunEmptyScenario(t *testing.T) {
	if status, _, errs := call(t.Context(), "# later\n", "run", "--depth", "0", "-"); status != statusOK || !strings.Contains(errs, "warning: stdin has no commands") {
		t.Errorf("status %d, %q", status, errs)
	}
}

// TestRunRandomViolations: which violations count, where their scenarios go, and when the run stops.
func TestRunRandomViolations(t *testing.T) {
	trial := func(number int, findings ...string) random.Trial {
		d := knownbugs.Diagnosis{Class: knownbugs.Class{Rule: "rule", Findings: findings}}
		d.Violation.Rule = d.Class.Rule
		return random.Trial{Number: number, Found: []knownbugs.Diagnosis{d}, Scenario: "step\n"}
	}
	trials := []random.Trial{trial(1, "wrong-commit"), trial(2), trial(3)}
	for _, c := range []struct {
		faults    string
		keepGoing bool
		want      string // numbers of the trials that count
	}{{"all", false, "2"}, {"all", true, "23"}, {"net,findings", false, "1"}, {"findings", true, "123"}} {
		dir := t.TempDir()
		r := &randomRun{flags: &randomFlags{explore: exploreFlags{faults: c.faults, out: dir}, keepGoing: c.keepGoing}, s: streams{out: io.Discard}}
		err := r.epoch(t.Context(), 0, trials)
		got := ""
		for _, n := range "123" {
			if text, _ := os.ReadFile(filepath.Join(dir, "violation-rule-seed0-epoch1-"+string(n)+".txt")); string(text) == "step\n" {
				got += string(n)
			}
		}
		if got != c.want || r.violations != len(c.want) || errors.Is(err, errFound) == c.keepGoing {
			t.Errorf("%+v: kept %q, counted %d, %v", c, got, r.violations, err)
		}
	}
}
