package cli

import (
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/base/datadir"
	"raftscope/internal/testing/tier"
)

func TestRunOnWallClock(t *testing.T) {
	tier.Slow(t)
	t.Setenv(datadir.Env, t.TempDir())
	file := filepath.Join(t.TempDir(), "wall.rsc")
	const scenario = "cluster nodes=1 HeartbeatTimeout=50ms LeaderLeaseTimeout=50ms\n" +
		"run until leader ; write leader set x 1 wait\n" +
		"crash n1 ; expect state n1 CRASHED ; restart n1\n" +
		"run until leader ; write leader incr x wait ; advance 1ms ; expect told exec@2 ok\n"
	status, out, errs := call(t.Context(), scenario, "run", "--clock=wall", "--record", file, "-")
	if status != 0 || !strings.Contains(out, "note: this runs on the wall clock") || !strings.Contains(out, "2 of 2 expectations met") {
		t.Fatalf("status %d, errors %q:\n%s", status, errs, out)
	}
	if status, out, errs := command(t, "check", file); status != 0 {
		t.Errorf("check: status %d, errors %q:\n%s", status, errs, out)
	}
	if _, out, _ := command(t, "info", file); !strings.Contains(out, "\nclock       wall clock") {
		t.Errorf("info:\n%s", out)
	}
	if status, _, errs := command(t, "share", file); status != statusInput || !strings.Contains(errs, "it ran on the wall clock") {
		t.Errorf("share: status %d, errors %q", status, errs)
	}
}

func TestNotOnWallClock(t *testing.T) {
	for _, c := range []struct{ args, in, want string }{
		{"--clock=sun", "", `--clock: got "sun", expected wall or virtual`},
		{"--clock=wall --disk=1ms", "", "expected no disk= on the wall clock"},
		{"run --clock=wall -", "cluster apply=1ms\nadvance 1s", "expected no apply= on the wall clock"},
		{"run --clock=wall -", "advance 1h\nstep", ":2:1: the wall clock cannot stop"},
		{"run --verify 2 -", "cluster clock=wall\nadvance 1h", "--verify and --schedules need virtual time"},
		{"run --clock=wall --pause 1ms -", "advance 1h", "the wall clock cannot pause"},
	} {
		status, _, errs := call(t.Context(), c.in, strings.Fields(c.args)...)
		if line, _, _ := strings.Cut(errs, "\n"); status != statusInput || !strings.Contains(line, c.want) {
			t.Errorf("%s: status %d, errors %q, want %q", c.args, status, errs, c.want)
		}
	}
}
