package stops_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/debugger/stops"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

var healthyRecordings = []string{"wall-write.rsc", "wall-load.rsc", "servers-write", "servers-load"}

func onRealClock(t *testing.T, name string) *replay.Timeline {
	path := filepath.Join(repo.Root, "testdata/recordings/steps", name)
	if servers, _ := filepath.Glob(path + "/*.rsc"); len(servers) > 0 {
		return servertest.Join(t, servers...)
	}
	return timelinetest.Recorded(t, path)
}

func everyStop(run *replay.Timeline) (all []stops.Stop) {
	var finder stops.Finder
	for s, ok := finder.Next(run.At(0)); ok; s, ok = finder.Next(s.In(run)) {
		all = append(all, s)
	}
	return all
}

// toldFromFirstWrite returns the sentence of each stop since the first request.
func toldFromFirstWrite(run *replay.Timeline) (sentences []string) {
	for _, s := range everyStop(run) {
		if s.To > run.View().ByKind(catalog.Exec)[0].BornEvent() {
			sentences = append(sentences, narrate.TellInstant(run, s.From, s.To))
		}
	}
	return sentences
}

func TestRealClockStepsBackAsForward(t *testing.T) {
	tier.Slow(t)
	for _, name := range append(healthyRecordings, "wall-truncation.rsc") {
		run := onRealClock(t, name)
		all := everyStop(run)
		var finder stops.Finder
		for i, s := range all[1:] {
			if back, _ := finder.Previous(s.In(run)); back != all[i] {
				t.Fatalf("%s: back from %v is %v, want %v", name, s, back, all[i])
			}
			for within := s.From; within < s.To; within++ {
				if next, _ := finder.Next(run.At(within)); next != s {
					t.Fatalf("%s: forward from %d is %v, want %v", name, within, next, s)
				}
			}
		}
	}
}

func TestRealClockStepsIgnoreTheFuture(t *testing.T) {
	run := onRealClock(t, "wall-truncation.rsc")
	var kinds []sm.KindSpec
	for _, kind := range catalog.All() {
		kinds = append(kinds, kind.Spec())
	}
	growing := replay.NewTimeline()
	if err := growing.AddKinds(kinds); err != nil {
		t.Fatal(err)
	}

	for i := range run.Events() {
		if err := growing.Append([]sm.Event{run.Event(i)}); err != nil {
			t.Fatal(err)
		}
		if !run.IsSettled(i + 1) {
			continue
		}

		want, _ := narrate.StepBounds(run, i)
		if got, _ := narrate.StepBounds(growing, i); got != want {
			t.Fatalf("the step of event %d begins at %d, and later at %d", i, got, want)
		}
	}
}

func TestRealClockNeedsFewSteps(t *testing.T) {
	tier.Slow(t)
	const most = 14 // virtual time has 10 steps from request to answer
	for _, name := range healthyRecordings {
		run := onRealClock(t, name)
		writes := run.View().ByKind(catalog.Exec)
		steps := 0
		for _, write := range writes {
			finder := stops.Finder{Subject: write.ID()}
			v := run.At(run.EndOfInstant(write.BornEvent()))
			for s, ok := finder.Next(v); ok && facts.IsOpen(v.Of(write)); s, ok = finder.Next(v) {
				v = s.In(run)
				steps++
			}
		}

		t.Logf("%s: %d steps for %d writes", name, steps, len(writes))
		if steps > most*len(writes) {
			t.Errorf("%s: a write takes more than %d steps", name, most)
		}
	}
}

func TestRealClockSentencesFollowLinks(t *testing.T) {
	tier.Slow(t)
	// No request of these runs is a duplicate.
	wrong := regexp.MustCompile(`^$|already, and says|^n\d's FSM continues|#\d+ .*on n\d: |from n\d to disk`)
	for _, name := range healthyRecordings {
		for _, sentence := range toldFromFirstWrite(onRealClock(t, name)) {
			if wrong.MatchString(sentence) {
				t.Errorf("%s: a step says %q", name, sentence)
			}
		}
	}
}

func TestNoStepForCopiesOfTheFixture(t *testing.T) {
	var trace []byte
	for i, line := range []string{"1 CREATED", "2 CREATED", "3 CREATED", "1 COMMITTED"} {
		trace = fmt.Appendf(trace, "LIBDQLITE[007100] 2026-11-22T11:04:27.00%d000000 007100 DEBUG sm_obs src/lib/sm.c:25 "+
			"entry pid: 7100 sm_id: %s |\n", i, line)
	}
	path := filepath.Join(t.TempDir(), "fixture.trace")
	if err := os.WriteFile(path, trace, 0o600); err != nil {
		t.Fatal(err)
	}

	if all := everyStop(timelinetest.Recorded(t, path)); len(all) != 2 {
		t.Errorf("stops are %v, want only those of the entry that moves", all)
	}
}

func TestRealClockTruncationStopsAtCandidates(t *testing.T) {
	told := toldFromFirstWrite(onRealClock(t, "wall-truncation.rsc"))
	for _, want := range []string{
		"which will be dropped", "n1 steps down", "n2 becomes candidate", "n3 becomes candidate", "n3 leads",
		"n2's response completes a majority", "begins to truncate", "is lost",
	} {
		i := slices.IndexFunc(told, func(sentence string) bool { return strings.Contains(sentence, want) })
		if i < 0 {
			t.Fatalf("no step says %q among %q", want, told)
		}
		told = told[i+1:]
	}
}
