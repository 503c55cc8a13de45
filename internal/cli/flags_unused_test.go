package cli

import (
	"os"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

func TestUnusedFlagsAreNamed(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	os.WriteFile("s.txt", []byte("# A step.\nstep\n"), 0o600)
	command(t, "run", "--record", "a.rsc", "s.txt")
	for args, want := range map[string]string{
		"run s.txt --schedules 1 --explain":               "--explain has no effect with --schedules",
		"run s.txt --files=":                              "--files has no effect without a directory",
		"shrink s.txt --force":                            "--force has no effect without --output",
		"learn --force":                                   "--force has no effect without --pictures",
		"learn --handout s.txt --ascii":                   "--ascii has no effect without the cockpit",
		"open --record b.rsc":                             "--record has no effect without a SCENARIO",
		"bug --text torn-vote --theme dark":               "--theme has no effect without the cockpit",
		"export a.rsc --to ndjson -o - --force":           "--force has no effect without a file",
		"explore 1s --seed 1 --json --ascii":              "--ascii has no effect with --json",
		"check --rules --from 1s":                         "--from has no effect with --rules",
		"help --man run":                                  "--man prints the page of all commands",
		"events a.rsc --filter node:n1 --filter type:log": "--filter is given again",
		"run s.txt --kind exec --kind append --explain":   "",
	} {
		_, _, errs := command(t, strings.Fields(args)...)
		if _, got, _ := strings.Cut(errs, "warning: "); !strings.HasPrefix(got, want) || want == "" && got != "" {
			t.Errorf("%s: got %q, want the warning %q", args, errs, want)
		}
	}
}

func TestImportNamesUselessTrace(t *testing.T) {
	t.Chdir(t.TempDir())
	os.WriteFile("good", []byte("LIBDQLITE[007529] 2026-11-22T11:04:27.362997000 007530 DEBUG   sm_obs               src/lib/sm.c:25  exec pid: 7529 sm_id: 2 START |\n"), 0o600)
	os.WriteFile("other", []byte("hello\n"), 0o600)
	if status, _, errs := command(t, "import", "dqlite", "good", "other", "-o", "a.rsc"); status != statusOK || errs != "raftscope: warning: other has no lines about state machines\n" {
		t.Errorf("status %d, %q", status, errs)
	}
}
