//go:build slow && unix

package cli

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/tier"
	"raftscope/recorder"
	"raftscope/sm"
)

// crowded returns raftscope with little memory.
func crowded(args ...string) *exec.Cmd {
	cmd := exec.Command(os.Args[0], args...)
	cmd.Env = append(os.Environ(), "GOMEMLIMIT=96MiB", cockpitEnv+"="+scriptedCockpit)
	return cmd
}

// endsFull runs a command, which must end with one line about memory.
func endsFull(t *testing.T, cmd *exec.Cmd) {
	t.Helper()
	var errs bytes.Buffer
	cmd.Stderr = &errs
	cmd.Run()
	want := regexp.MustCompile(`^raftscope: .*memory is nearly full: raftscope uses \d+ MiB, and GOMEMLIMIT allows little more\n$`)
	if status := cmd.ProcessState.ExitCode(); status != statusInput || !want.Match(errs.Bytes()) {
		t.Errorf("status %d, errors:\n%s", status, &errs)
	}
}

func TestRunStopsBeforeMemoryIsFull(t *testing.T) {
	tier.FullOnly(t)
	t.Parallel()
	file := filepath.Join(t.TempDir(), "run.rsc")
	cmd := crowded("run", "--record", file, "-")
	cmd.Stdin = strings.NewReader("run until leader; client rate=200; advance 3m")
	endsFull(t, cmd)
	(&program{t: t}).recorded(file)
}

func TestReadingStopsBeforeMemoryIsFull(t *testing.T) {
	tier.FullOnly(t)
	t.Parallel()
	file := filepath.Join(t.TempDir(), "run.rsc")
	rec, err := recorder.Create(file, recorder.FileOptions{Plain: true})
	if err != nil {
		t.Fatal(err)
	}
	run := recordertest.New()
	for i := range 200_000 {
		run.Add(sm.Event{Type: sm.Note, Text: fmt.Sprintf("%0400d", i)})
	}
	rec.Take(run.Events)
	if err := rec.Close(); err != nil {
		t.Fatal(err)
	}
	endsFull(t, crowded("tree", file))
}

func TestCockpitStopsBeforeMemoryIsFull(t *testing.T) {
	tier.FullOnly(t)
	for _, clock := range []string{"virtual", "wall"} {
		t.Run(clock, func(t *testing.T) {
			t.Parallel()
			p := startCommand(t, scriptedCockpit, crowded("--clock", clock))
			go io.Copy(&p.out, p.tty)
			p.await("ready")
			p.typed("client rate=5000 ; advance 3m")
			p.await("error: memory is nearly full")
			file := filepath.Join(t.TempDir(), "run.rsc")
			p.typed("save " + file)
			p.await("saved: <nil>")
			p.typed("quit")
			p.ended(statusOK)
			p.recorded(file)
		})
	}
}
