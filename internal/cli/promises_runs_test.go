package cli

// These tests re-execute what the releases have stored.

import (
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/scenario"
	"raftscope/internal/testing/tier"
)

// otherRuns are the recordings from 0.2.0 on whose commands now give another run. They still open.
var otherRuns = []string{
	// Go 1.26 picked other cases of a select.
	thirdRelease + "/recordings/options.rsc",
	thirdRelease + "/recordings/remove-leader.rsc",
	sixthRelease + "/recordings/windows.rsc",
	seventhRelease + "/recordings/windows.rsc",
	tenthRelease + "/recordings/unreported.rsc",
	tenthRelease + "/" + keptOfTenthRelease,
	// They need a switch that only share tokens can set.
	secondRelease + "/held/homework.rsc",
	thirdRelease + "/recordings/unread-snapshot.rsc",
	// A fault ended on a wrong value of its condition.
	eighthRelease + "/recordings/until-text.rsc",
	ninthRelease + "/recordings/until-fate.rsc",
	ninthRelease + "/recordings/until-safe.rsc",
}

// Command share runs the commands of a recording, and compares the events.
func TestPromiseRunsRepeat(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	repeated := 0
	for release := range recordingCounts {
		if release == firstRelease { // its seeds meant something else
			continue
		}
		for _, name := range releasedRecordings(t, release) {
			status, _, errs := command(t, "share", released(release, name))
			differs := strings.Contains(errs, "another run")
			if want := slices.Contains(otherRuns, release+"/"+name); differs != want || differs && status != statusInput {
				t.Errorf("%s/%s: status %d, and it must give another run: %t\n%s", release, name, status, want, errs)
			}
			if status == statusOK {
				repeated++
			}
		}
	}
	// The others have no commands, lack their values, or need an app.
	if want := 61; repeated != want {
		t.Errorf("%d runs repeat, want %d", repeated, want)
	}
}

func TestPromiseShareLine(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	for release := range recordingCounts {
		if release == firstRelease { // it could not share
			continue
		}
		story, err := scenario.ParseShareLine(strings.Fields(releasedText(t, release, "share-line.txt"))[2])
		if err != nil {
			t.Fatalf("%s: %v", release, err)
		}
		s, err := story.Play(t.Context(), engine.SessionOptions{})
		if s != nil {
			s.Close()
		}

		var want error
		if release == thirdRelease { // it is the token of options.rsc
			want = engine.ErrDiverged
		}
		if !errors.Is(err, want) {
			t.Errorf("%s: got %v, want %v", release, err, want)
		}
	}
}

// 1.0.0 refused a truncation next to most faults. Its runs must not notice that these are accepted now.
func TestPromiseTokenOfARefusedTruncation(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	token := strings.TrimSpace(releasedText(t, tenthRelease, "truncate/cockpit.token"))
	if out := succeeds(t, "share", released(tenthRelease, "truncate/cockpit.rsc")); !strings.Contains(out, token) {
		t.Errorf("got %s, expected %s", out, token)
	}
}

// Homework counts for the lesson as it is now, and for the file that the teacher has handed out.
func TestPromiseHomework(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	for _, c := range []struct{ release, lesson, grade string }{
		{secondRelease, "two-facts", "solved with 2 actions"},
		{thirdRelease, "majority", "solved with 3 actions"},
		{seventhRelease, "no-return", "solved with 2 actions"},
		{eighthRelease, "match-index", "solved with 1 action"},
		{ninthRelease, "fsync", "solved with 6 actions"},
		{tenthRelease, "figure8", "solved with 2 actions"},
		{eleventhRelease, "three-crashes", "solved with 2 actions"},
	} {
		homework := released(c.release, "homework/"+c.lesson)
		for _, lesson := range []string{c.lesson, homework + ".txt"} {
			if out := succeeds(t, "learn", "--check", lesson, homework+".rsc"); !strings.Contains(out, c.grade) {
				t.Errorf("%s: %s", lesson, out)
			}
		}
	}
}

// In 0.2.0, stop did not call Raft.Shutdown.
func TestPromiseHomeworkWithAnAbruptStop(t *testing.T) {
	needsEqualRuns(t)
	out := succeeds(t, "learn", "--check", released(secondRelease, "stop/lesson.txt"), released(secondRelease, "stop/homework.rsc"))
	if !strings.Contains(out, "solved with 2 actions") {
		t.Error(out)
	}
}

const locksWithoutServe = `package main

import (
	"raftscope/examples/locks/locksim"
	"raftscope/sim"
	"raftscope/sim/cli"
)

func main() {
	locksim.App.Serve = nil
	sim.Use(locksim.App)
	cli.Main()
}
`

func TestPromiseRunsOfAnApp(t *testing.T) {
	tier.FullOnly(t)
	needsEqualRuns(t)
	t.Parallel()
	// The example had no handler when these runs were saved.
	dir := t.TempDir()
	program, overlay := filepath.Join(dir, "main.go"), filepath.Join(dir, "overlay.json")
	replace, _ := json.Marshal(map[string]any{"Replace": map[string]string{"cmd/debug/main.go": program}})
	if err := errors.Join(os.WriteFile(program, []byte(locksWithoutServe), 0o666), os.WriteFile(overlay, replace, 0o666)); err != nil {
		t.Fatal(err)
	}
	for verb, name := range map[string]string{"run": "locks/snapshot-restores.txt", "share": "locks/snapshot-restores.rsc"} {
		path, _ := filepath.Abs(released(thirdRelease, name))
		// Unlike go build, go run keeps the linked program in its cache.
		cmd := exec.CommandContext(t.Context(), "go", "run", "-C", "../../examples/locks", "-overlay", overlay, "./cmd/debug", verb, path)
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Errorf("%s %s: %v\n%s", verb, name, err, out)
		}
	}
}
