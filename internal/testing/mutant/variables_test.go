package mutant

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

var mutants = flag.Bool("mutants", false, "build raftscope with a changed copy of raft, which takes minutes")

// TestChangedVariables checks that run and check report what a changed raft has, and blame no known bug.
func TestChangedVariables(t *testing.T) {
	if !*mutants {
		t.Skip("needs -mutants")
	}
	dir := t.TempDir()
	modfile, err := Module(dir)
	if err != nil {
		t.Fatal(err)
	}
	program := filepath.Join(dir, "raftscope.exe")
	if _, err := goCommand("build", modfile, "-ldflags=-w", "-o", program, "raftscope/cmd/raftscope"); err != nil {
		t.Fatal(err)
	}
	const (
		start      = "cluster leader=n1 TrailingLogs=1\nrun until leader ; advance 500ms\n"
		lostChange = "cut n1 | n2 n3 ; remove n2 ; advance 8s ; heal ; advance 15s ; "
		behind     = "crash n3 ; demote n2 ; write n1 set x 1 x3 ; advance 100ms ; "
		missed     = "crash n3 ; demote n3 wait ; write n1 set x 1 x3 ; advance 100ms ; "
	)
	for _, c := range []struct{ change, commands, says string }{
		{"keep-members", lostChange + "expect config n1 = 3", "has the configuration (3: n1 n3)"},
		{"snapshot-members", missed + "snapshot n1 wait ; start n3 ; run until kind:restore state:DONE ; advance 10ms ; expect config n3 = 1", "has the configuration (1:"},
		{"forget-members", "demote n3 wait ; advance 1s ; restart n3 ; advance 1s ; expect config n3 = 1", "has the configuration (1:"},
		{"restart-next", missed + "transfer n2 wait ; start n3 ; advance 3s ; expect logs equal", "has n3's next index 1"},
		{"short-match", behind + "start n3 ; advance 3s ; expect logs equal", "match index"},
		{"falling-commit", "write n1 set x 1 wait ; advance 1s ; expect commit n2 = 1", "has the commit index 1"},
		{"short-snapshot", "write n1 set x 1 wait ; snapshot n1 wait ; expect voters n1 = 3", "has the members (n2 n3)"},
		{"stored-members", "fail append n1 count=1 ; remove n2 ; advance 5s ; expect config n1 = 1", ""},
	} {
		t.Run(c.change, func(t *testing.T) {
			recording := filepath.Join(t.TempDir(), "run.rsc")
			for _, args := range [][]string{{"run", "-", "--record", recording}, {"check", recording}} {
				cmd := exec.Command(program, args...)
				cmd.Env = append(os.Environ(), Env+"="+c.change)
				cmd.Stdin = strings.NewReader(start + c.commands)
				out, err := cmd.CombinedOutput()
				text := strings.Join(strings.Fields(string(out)), " ")
				reported := strings.Contains(text, c.says) && (err == nil) == (c.says == "")
				shown := args[0] == "check" || strings.Contains(text, "1 of 1 expectations met")
				if !reported || !shown || strings.Contains(text, "goes back") || strings.Contains(text, "a known bug explains") {
					t.Errorf("%s: %v, expected %q in\n%s", args[0], err, c.says, out)
				}
			}
		})
	}
}
