//go:build slow

package cli

import (
	"os"
	"runtime"
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/recorder/wire"
	"raftscope/replay/frames"
)

// onCores sets the number of processors for the rest of a test.
func onCores(t *testing.T, n int) {
	before := runtime.GOMAXPROCS(n)
	t.Cleanup(func() { runtime.GOMAXPROCS(before) })
}

func TestOutputDoesNotDependOnCores(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	path := windowtest.Save(t, scenariotest.Lines(t, borderScenarios[quickScenario]))
	windowtest.Tiny(t, 1500)
	printed(t, []string{"slow"}, path) // builds the index
	lines := []string{"slow --json", "check --json", "export --to ndjson -o -"}

	onCores(t, 1)
	onOne := printed(t, lines, path)
	onCores(t, 4)
	onFour := printed(t, lines, path)

	for i, line := range lines {
		if onOne[i] != onFour[i] {
			t.Errorf("%s differs", line)
			sameLines(t, line, onOne[i], onFour[i])
		}
	}
}

// check loads the end of a run while it tests the rules, so it learns late that it cannot.
func TestCheckDoesWithoutAnIndexThatFailsLate(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	windowtest.Tiny(t, 1500)
	run := scenariotest.Lines(t, borderScenarios[quickScenario])
	path := windowtest.Save(t, windowtest.Roll(t, run, 1500, nil).Newest())
	want := printed(t, []string{"check --json"}, path)[0]

	spoilKeyframes(t, path)

	sameLines(t, "check", want, printed(t, []string{"check --json"}, path)[0])
}

// spoilKeyframes makes the keyframes of a recording unreadable, but keeps their checksums right.
func spoilKeyframes(t *testing.T, path string) {
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	file, err := frames.OpenFile(path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()

	for _, at := range file.Attachments().Windows {
		if at.Kind != wire.FrameKeyframe {
			continue
		}
		frame := data[at.Offset:][:at.Length]
		head, err := wire.ParseFrameHeader(frame)
		if err != nil {
			t.Fatal(err)
		}
		clear(frame[wire.FrameHeaderLen:])
		wire.Seal(frame, head)
	}

	if err := os.WriteFile(path, data, 0o600); err != nil {
		t.Fatal(err)
	}
}
