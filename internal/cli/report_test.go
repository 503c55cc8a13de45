//go:build slow

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
)

// TestReport: the page says how to get the run again, and the picture never replaces another file.
func TestReport(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	incident, err := filepath.Abs("../../testdata/stores/incident.txt")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	run := func(want int, args ...string) (out, errs string) {
		t.Helper()
		status, out, errs := command(t, args...)
		if status != want {
			t.Fatalf("%v: status %d, %s", args, status, errs)
		}
		return out, errs
	}
	run(0, "run", "--record", "run.rsc", "lost-write")
	page, errs := run(0, "report", "run.rsc")
	if !strings.Contains(page, "](run-exec56.png)") || !strings.Contains(page, "\nraftscope run --force --record again-run.rsc - <<'END'\ncluster ") {
		t.Error(page)
	}
	if strings.Count(errs, "\n") != 2 || !strings.Contains(errs, "run-exec56.png") {
		t.Error(errs)
	}
	if again, _ := run(0, "report", "run.rsc"); again != page {
		t.Errorf("the second page differs:\n%s", again)
	}
	if err := os.WriteFile("run-exec56.png", []byte("mine"), 0o600); err != nil {
		t.Fatal(err)
	}
	if out, errs := run(2, "report", "run.rsc"); out != "" || !strings.Contains(errs, "--force") {
		t.Errorf("%s%s", out, errs)
	}
	run(0, "report", "run.rsc", "--force")

	// If the recording does not have all that the clients wrote, its commands would give another run.
	run(0, "run", "--record", "own.rsc", "--payload", "prefix=5", "lost-write")
	if out, errs := run(0, "report", "own.rsc"); strings.Contains(out, "<<") || !strings.Contains(errs, "Attach the recording") {
		t.Errorf("%s%s", out, errs)
	}

	// Copies of raft.db files can have entries that got lost, though nobody wrote them in this run.
	run(0, "run", "--record", "incident.rsc", incident)
	out, _ := run(0, "report", "incident.rsc")
	if !strings.Contains(out, "\n\n## n1 removed its entries 6–7\n") || !strings.Contains(out, ": n1 with alpha.db, n2 with beta.db, n3 with gamma.db.") {
		t.Error(out)
	}
}

// A write that still waits at the page's moment must not wait in its commands.
func TestReportEndsAtItsMoment(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	t.Chdir(t.TempDir())
	const stalls = "cluster leader=n1\nrun until leader\nwrite leader set x 1 wait\nhold fsm n1\nwrite leader set x 2 wait\n"
	call(t.Context(), stalls, "run", "--record", "run.rsc", "-")
	_, page, _ := command(t, "report", "run.rsc", "--at", "5s")
	_, commands, _ := strings.Cut(page, "<<'END'\n")
	commands, _, _ = strings.Cut(commands, "END\n")
	answers(t, commands, "run -", "5.000000s now =")
}
