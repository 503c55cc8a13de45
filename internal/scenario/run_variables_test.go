package scenario

import (
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
	"raftscope/sm/raftvar"
)

func needsRepeatableRuns(t *testing.T) {
	if race.Enabled {
		t.Skip("runs cannot be repeated with the race detector")
	}
}

// runExplained runs the text of a scenario, with a sentence for each instant.
func runExplained(t *testing.T, text string) (Verdict, error) {
	t.Helper()
	file, err := grammar.ParseFile("test", strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	return Run(t.Context(), file, io.Discard, Options{Explain: true, Whole: true})
}

// Each scenario expects the effects of one change. Without that line, none of them happens, and nothing breaks.
func TestEveryVariableHasAnEffect(t *testing.T) {
	tier.OneShard(t)
	needsRepeatableRuns(t)
	change := regexp.MustCompile(`(?m)^corrupt raft .*$`)
	paths, _ := filepath.Glob("testdata/variables/*.txt")
	covered := map[raftvar.Variable]bool{}

	for i, path := range paths {
		data, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		text := string(data)
		covered[grammar.Recorded(change.FindString(text)).(grammar.CorruptRaft).Variable] = true

		t.Run(filepath.Base(path), func(t *testing.T) {
			tier.SlowIf(t, i > 0)
			t.Parallel()
			v, err := runExplained(t, text)
			if err != nil || !v.OK() || v.Expectations == 0 {
				t.Fatalf("with the change: %v, %s", err, v.Failure())
			}

			control, err := runExplained(t, change.ReplaceAllString(text, ""))
			if err != nil || control.Broken > 0 || control.Failed != v.Expectations {
				t.Errorf("without it: %v, %d violations, %d effects", err, control.Broken, control.Expectations-control.Failed)
			}
		})
	}

	for _, v := range raftvar.All() {
		if !covered[v] {
			t.Errorf("no scenario in testdata/variables sets %s", v.Spec().Name)
		}
	}
}

func TestInterventionsAreShared(t *testing.T) {
	tier.Slow(t)
	run := runToShare(t, "timeout n1 ; run until leader ; corrupt raft n1 matchIndex[n2]=9 ; write n1 set x 1 wait")
	line, err := lineOf(t, run.View())
	if err == nil {
		err = playShared(t, parseShared(t, line))
	}
	if err != nil {
		t.Error(err)
	}
}
