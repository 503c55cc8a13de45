package cli

import (
	"bytes"
	"context"
	"os"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
)

// With a runtime that does not obey, clusters still run, and one line says what is lost.
func TestUnseeded(t *testing.T) {
	tier.Slow(t)
	const scenario = "cluster nodes=5 seed=3\nrun until leader\n"
	_, seeded, _ := call(context.Background(), scenario, "run", "-")
	for _, c := range []struct {
		name, env, lost string
		usualTimeouts   bool
	}{
		{"selects", "select", "equal seeds can give different runs", true},
		{"everything", "1", "seeds give other elections", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Setenv("RAFTSCOPE_UNSEEDED", c.env)
			var out, stderr bytes.Buffer
			status := executeBare(context.Background(), []string{"run", "-"}, streams{in: strings.NewReader(scenario), out: &out, err: &stderr, shortfall: lostGuarantees})
			line := stderr.String()
			if status != statusOK || strings.Count(line, "\n") != 1 || !strings.Contains(line, c.lost) || !strings.Contains(line, "GOTOOLCHAIN=go1.") {
				t.Errorf("status %d, and on standard error: %s", status, line)
			}
			_, again, _ := call(context.Background(), scenario, "run", "-")
			if got := election(t, out.String()); !race.Enabled && (got != election(t, again) || (got == election(t, seeded)) != c.usualTimeouts) {
				t.Errorf("got %q, then %q. With a runtime that obeys: %q", got, election(t, again), election(t, seeded))
			}
			for _, flag := range []string{"--verify", "--schedules"} {
				status, _, stderr := call(context.Background(), scenario, "run", flag, "2", "-")
				if status != statusInput || !strings.HasPrefix(stderr, "raftscope: runs are not reproducible here: ") {
					t.Errorf("%s: status %d, %q", flag, status, stderr)
				}
			}
			if _, out, _ := call(context.Background(), "", "version"); !regexp.MustCompile(`deterministic runs +no: `).MatchString(out) {
				t.Errorf("version says:\n%s", out)
			}
		})
	}
}

// election returns the line of a transcript that says who became the leader, and when.
func election(t *testing.T, transcript string) string {
	t.Helper()
	line := regexp.MustCompile(`(?m)^ .* leads in term .*$`).FindString(transcript)
	if line == "" {
		t.Fatalf("no leader in:\n%s", transcript)
	}
	return line
}

func TestVersionHasTheRowsOfTheManual(t *testing.T) {
	manual, err := os.ReadFile("../../docs/reference/limits.md")
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(manual), "| what | needs | without it |\n|---|---|---|\n")
	table, _, _ = strings.Cut(table, "\n\n")
	want := "On this system:\n"
	for row := range strings.Lines(table) {
		want += " " + regexp.QuoteMeta(strings.Split(row, "|")[1]) + " *(yes|no: .+)\n"
	}
	if _, out, _ := call(t.Context(), "", "version"); !regexp.MustCompile(want + "$").MatchString(out) {
		t.Errorf("got\n%s\nexpected\n%s", out, want)
	}
}
