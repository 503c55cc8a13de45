package cli

import (
	"encoding/json"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/scenario"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
)

func needsReleasedRuns(t *testing.T) {
	needsEqualRuns(t)
	if !golden.Reference() {
		t.Skip("the releases were built with a Go whose select picks differently")
	}
}

// TestScenarios compares each run with its transcript, so no scenario has to run here.
func TestPromiseDigests(t *testing.T) {
	for _, release := range []string{thirdRelease, fourthRelease} {
		for name, digest := range releasedDigests(t, release) {
			transcript, err := os.ReadFile("../../testdata/scenarios/" + name + ".golden")
			if err != nil || !strings.Contains(string(transcript), " events, digest "+digest+"\n") {
				t.Errorf("%s has lost its digest of %s: %v", name, release, err)
			}
		}
	}
}

// releasedDigests returns the digests of a release's scenarios, by names like findings/torn-vote.
func releasedDigests(t *testing.T, release string) map[string]string {
	all := map[string]string{}
	for line := range strings.Lines(releasedText(t, release, "digests.txt")) {
		name, digest, _ := strings.Cut(strings.TrimSpace(line), ".txt ")
		all[name] = digest
	}
	return all
}

func TestPromiseRunsRepeat(t *testing.T) {
	tier.Slow(t)
	needsReleasedRuns(t)
	for _, name := range []string{"emptied-log", "options", "remove-leader", "unread-snapshot"} {
		succeeds(t, "share", released(thirdRelease, "recordings/"+name+".rsc")) // it runs the commands, and compares the events
	}
	for _, release := range []string{fifthRelease, sixthRelease} {
		for _, path := range releasedFiles(t, 3, release, "recordings/options.rsc", "recordings/investigation.rsc", "kept/*.rsc") {
			succeeds(t, "share", path)
		}
	}
	for _, path := range releasedFiles(t, 3, seventhRelease, "recordings/lose.rsc", "recordings/investigation.rsc", "kept/*.rsc") {
		succeeds(t, "share", path)
	}
	for _, path := range releasedFiles(t, 6, eighthRelease, "recordings/in*.rsc", "recordings/variables.rsc", "recordings/halfway.rsc", "recordings/shared-past.rsc", "kept/*.rsc") {
		succeeds(t, "share", path)
	}
	for _, path := range releasedFiles(t, 5, ninthRelease, "recordings/power.rsc", "recordings/growth.rsc", "recordings/investigation.rsc", "recordings/lazy.rsc", "kept/*.rsc") {
		succeeds(t, "share", path)
	}
	for _, path := range releasedFiles(t, 7, tenthRelease, "recordings/*.rsc", "recorded/*.rsc", "kept/*.rsc") {
		succeeds(t, "share", path)
	}
	for _, lesson := range []string{"majority", released(thirdRelease, "homework/majority.txt")} {
		if out := succeeds(t, "learn", "--check", lesson, released(thirdRelease, "homework/majority.rsc")); !strings.Contains(out, "solved with 3 actions") {
			t.Errorf("%s: %s", lesson, out)
		}
	}
	succeeds(t, "run", released(thirdRelease, "options.txt"))
}

func TestPromiseTruncateKeepsItsPlans(t *testing.T) {
	needsReleasedRuns(t)
	want := recordedDigest(t, released(seventhRelease, "recordings/lose.rsc"))
	if out := succeeds(t, "run", released(seventhRelease, "lose.txt")); !strings.HasSuffix(out, " digest "+want+"\n") {
		t.Errorf("want the digest %s:\n%s", want, out)
	}
}

func TestPromiseLessonThatLosesAWrite(t *testing.T) {
	tier.Slow(t)
	needsReleasedRuns(t)
	for _, lesson := range []string{"no-return", released(seventhRelease, "homework/no-return.txt")} {
		if out := succeeds(t, "run", lesson); !strings.Contains(out, " digest 56d297d4feec8fca\n") {
			t.Errorf("%s has lost its digest:\n%s", lesson, out)
		}
		if out := succeeds(t, "learn", "--check", lesson, released(seventhRelease, "homework/no-return.rsc")); !strings.Contains(out, "solved with 2 actions") {
			t.Errorf("%s: %s", lesson, out)
		}
	}
}

func TestPromiseInjectionsKeepTheirDigests(t *testing.T) {
	needsReleasedRuns(t)
	for _, name := range []string{"inject", "variables"} {
		want := recordedDigest(t, released(eighthRelease, "recordings/"+name+".rsc"))
		if out := succeeds(t, "run", released(eighthRelease, name+".txt")); !strings.HasSuffix(out, " digest "+want+"\n") {
			t.Errorf("want the digest %s:\n%s", want, out)
		}
	}
}

func TestPromiseLessonsThatBreakARule(t *testing.T) {
	tier.Slow(t)
	needsReleasedRuns(t)
	for lesson, digest := range map[string]string{"last-term": "7d89062bc6b1771b", "own-term": "936458380db76d0c", "match-index": "9c6534dbafb45777"} {
		if out := succeeds(t, "run", lesson); !strings.Contains(out, " digest "+digest+"\n") {
			t.Errorf("%s has lost its digest:\n%s", lesson, out)
		}
	}
	for _, lesson := range []string{"match-index", released(eighthRelease, "homework/match-index.txt")} {
		if out := succeeds(t, "learn", "--check", lesson, released(eighthRelease, "homework/match-index.rsc")); !strings.Contains(out, "solved with 1 action") {
			t.Errorf("%s: %s", lesson, out)
		}
	}
}

// In 0.8.0, this cut ended on its own command. The recording keeps that, and a repetition names the correction.
func TestPromiseCorrectedEndOfAFault(t *testing.T) {
	needsReleasedRuns(t)
	old, fresh := released(eighthRelease, "recordings/until-text.rsc"), filepath.Join(t.TempDir(), "fresh.rsc")
	succeeds(t, "run", "--record", fresh, released(eighthRelease, "until-text.txt"))

	for path, healsFirst := range map[string]bool{old: true, fresh: false} {
		succeeds(t, "check", path)
		before, _, heals := strings.Cut(succeeds(t, "events", path), "its condition holds")
		if !heals || strings.Contains(before, "set x 1") == healsFirst {
			t.Errorf("%s: the events before the heal are\n%s", path, before)
		}
	}

	journal, err := engine.JournalOf(timelinetest.Recorded(t, old).View())
	if err != nil {
		t.Fatal(err)
	}
	s, err := engine.Resume(t.Context(), journal, engine.SessionOptions{})
	if s != nil {
		s.Close()
	}
	if !errors.Is(err, engine.ErrDiverged) || !strings.Contains(err.Error(), "In release 0.8.0, it could end on") {
		t.Errorf("got %v, want the correction", err)
	}
}

func TestPromiseShareLine(t *testing.T) {
	tier.Slow(t)
	needsReleasedRuns(t)
	for _, release := range []string{thirdRelease, fourthRelease, fifthRelease, sixthRelease, seventhRelease, eighthRelease, ninthRelease, tenthRelease} {
		story, err := scenario.ParseShareLine(strings.Fields(releasedText(t, release, "share-line.txt"))[2])
		if err != nil {
			t.Fatalf("%s: %v", release, err)
		}
		s, err := story.Play(t.Context(), engine.SessionOptions{})
		if s != nil {
			s.Close()
		}
		if err != nil {
			t.Errorf("%s: %v", release, err)
		}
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
	needsReleasedRuns(t)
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
