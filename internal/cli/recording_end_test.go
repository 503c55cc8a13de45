package cli

import (
	"errors"
	"strings"
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/save"
)

const hungWrite = "cluster nodes=1\nrun until leader ; advance 100ms\ndelay fsm n1 by=4m\nwrite n1 set x 1\n"

// saveWithoutEnd saves a run as earlier releases did.
func saveWithoutEnd(t *testing.T, path, scenario string) {
	t.Helper()
	run := scenariotest.Lines(t, scenario)
	file, err := save.Begin(path, run, save.Options{})
	if err != nil {
		t.Fatal(err)
	}
	for events := range run.View().Batches() {
		err = errors.Join(err, file.Take(events))
	}
	if err := errors.Join(err, file.Close()); err != nil {
		t.Fatal(err)
	}
}

func TestRecordingEndsWithItsRun(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	saveWithoutEnd(t, "old.rsc", hungWrite+"advance 40s")
	if err := save.Write(t.Context(), "saved.rsc", scenariotest.Lines(t, hungWrite+"break kind:install\nadvance 40s").View(), save.Options{}); err != nil {
		t.Fatal(err)
	}
	call(t.Context(), hungWrite+"run until answered timeout=40s", "run", "--record", "timeout.rsc", "-")
	call(t.Context(), "", "export", "--to", "ndjson", "-o", "run.ndjson", "timeout.rsc")
	call(t.Context(), "", "import", "ndjson", "run.ndjson", "-o", "imported.rsc")
	for _, file := range []string{"old.rsc", "saved.rsc", "timeout.rsc", "imported.rsc"} {
		for command, want := range map[string]string{
			"tree": "running 40.0", "tree --at 30s": "running 28.5", "check": "for 40 s", "slow": "for 40 s", "report": "**so far** | **40.0 s**",
		} {
			_, out, warned := call(t.Context(), "", append(strings.Fields(command), file)...)
			if !strings.Contains(out, want) || strings.Contains(warned, "after the end") {
				t.Errorf("%s %s: want %q in:\n%s%s", command, file, want, out, warned)
			}
		}
	}
}

func TestAdvanceThatStoppedEarlyIsNoEnd(t *testing.T) {
	t.Chdir(t.TempDir())
	saveWithoutEnd(t, "break.rsc", hungWrite+"break kind:append state:DONE\nadvance 40s")
	run := scenariotest.Lines(t, hungWrite+"advance 40s")
	if err := save.Write(t.Context(), "interrupted.rsc", run.View().Later(20e9), save.Options{}); err != nil {
		t.Fatal(err)
	}
	for _, file := range []string{"break.rsc", "interrupted.rsc"} {
		if _, _, warned := call(t.Context(), "", "tree", "--at", "30s", file); !strings.Contains(warned, "after the end") {
			t.Errorf("%s lasts until 30 s: %q", file, warned)
		}
	}
}
