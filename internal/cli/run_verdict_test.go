package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/cli/input"
	"raftscope/internal/testing/tier"
)

// scenarioEnding is a scenario with one kind of outcome.
type scenarioEnding struct {
	name, text string
	status     int    // of a single run
	names      string // what the output must say about a failure, in lower case
}

// scenarioEndings is ordered so that the default tier has a pass, a failed expectation, a violation and a timeout.
func scenarioEndings(t *testing.T) []scenarioEnding {
	const (
		leads   = "cluster nodes=1\nrun until leader\n"
		stalls  = "cluster leader=n1\nrun until leader\nrun until idle\nhold append n1\nwrite n1 set a 1\nadvance 20s\n"
		repeats = "cluster fsm=disk\nrun until leader\nwrite leader add a 1 wait\nadvance 100ms\nrestart follower\nadvance 1s\n"
		anomaly = "expect violation linearizability\n"
	)
	stale, err := os.ReadFile("../../testdata/scenarios/findings/late-answer.txt")
	if err != nil {
		t.Fatal(err)
	}
	return []scenarioEnding{
		{"pass", leads + "expect leader", statusOK, ""},
		{"nothing expected", leads, statusOK, ""},
		{"stuck without a violation", leads + "hold fsm n1\nwrite n1 set a 1\nadvance 5s", statusOK, ""},
		{"expected violation", repeats + "expect violation", statusOK, ""},
		{"failed expectation", leads + "expect last n1 = 99", statusFailed, "last n1 = 99"},
		{"failed expectation about a role", "run until leader\nexpect last follower = 99", statusFailed, "= 99"},
		{"missing violation", leads + "expect violation write-commits", statusFailed, "write-commits"},
		{"expected anomaly", string(stale), statusOK, ""},
		{"violation of safety", repeats + "expect leader", statusFailed, "state-machine-safety"},
		{"violation of liveness", stalls, statusFailed, "write-commits"},
		{"anomaly", strings.Replace(string(stale), anomaly, "", 1), statusFailed, "not linearizable"},
		{"refused command", leads + "start n1\nexpect leader", statusInput, "n1 is already running"},
		{"timeout", leads + "run until last n1 = 99 timeout=1s", statusInput, "last n1 = 99"},
		{"refused after a violation", repeats + "start n1", statusInput, "n1 is already running"},
	}
}

// statusOfMany returns the exit status if the run is one of several. A command that stops it is then a result, and not bad input.
func (e scenarioEnding) statusOfMany() int { return min(e.status, statusFailed) }

func (e scenarioEnding) check(t *testing.T, way string, got, want int, output string) {
	t.Helper()
	if got != want || !strings.Contains(strings.ToLower(output), e.names) {
		t.Errorf("%s: got status %d, want %d and %q in\n%s", way, got, want, e.names, output)
	}
}

func TestEveryWayToRunHasOneVerdict(t *testing.T) {
	tier.SlowSweep(t)
	needsEqualRuns(t)
	for i, e := range scenarioEndings(t) {
		t.Run(e.name, func(t *testing.T) {
			tier.Sample(t, i)
			dir := t.TempDir()
			for _, way := range []struct {
				flags  []string
				status int
			}{
				{nil, e.status},
				{[]string{"--json"}, e.status},
				{[]string{"--explain", "--stats"}, e.status},
				{[]string{"--record", filepath.Join(dir, "run.rsc"), "--files", filepath.Join(dir, "files")}, e.status},
				{[]string{"--verify", "2"}, e.status},
				{[]string{"--schedules", "2"}, e.statusOfMany()},
				{[]string{"--seeds", "1"}, e.statusOfMany()},
				{[]string{"--seeds", "1", "--with", "schedule=1", "--json"}, e.statusOfMany()},
			} {
				status, out, errs := call(t.Context(), e.text, append([]string{"run", "-"}, way.flags...)...)
				e.check(t, "run "+strings.Join(way.flags, " "), status, way.status, withoutEcho(out)+errs)
			}

			// The flag would try a thousand more seeds.
			file, err := input.ReadScenario(input.Stdin, strings.NewReader(e.text))
			if err != nil {
				t.Fatal(err)
			}
			var said strings.Builder
			status := printError(reseed(t.Context(), streams{out: &said, err: &said}, file, 0), &said)
			e.check(t, "run --reseed", status, e.statusOfMany(), said.String())

			// One scenario never reaches all states, so only the message tells whether it has passed.
			status, _, errs := call(t.Context(), e.text, "kinds", "--coverage", "-")
			e.check(t, "kinds --coverage", status, max(e.status, statusFailed), errs)
			if passed := strings.HasPrefix(errs, "raftscope: no scenario reaches"); passed != (e.status == statusOK) {
				t.Errorf("kinds --coverage says %q", errs)
			}
		})
	}
}

// withoutEcho returns an output on one line. It leaves out the scenario's own lines, unless they are marked as failed.
func withoutEcho(out string) string {
	var words []string
	lines := strings.Split(out, "\n")
	for i, line := range lines {
		isEcho := strings.HasPrefix(line, "> ") || strings.HasPrefix(line, "#")
		failed := i+1 < len(lines) && strings.HasPrefix(lines[i+1], "  FAILED")
		if !isEcho || failed {
			words = append(words, strings.Fields(line)...)
		}
	}
	return strings.Join(words, " ")
}
