package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"sync/atomic"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/scenario"
	"raftscope/internal/source"
	"raftscope/replay/grammar"
)

// scenario returns the bug with its scenario. A file of the same name in the working folder must not replace that.
func (b galleryBug) scenario() (scenario.KnownBug, error) {
	file, err := input.ShippedScenario(b.Name)
	return scenario.KnownBug{RaftBug: b.RaftBug, File: file}, err
}

// checkBugs says which bugs this program's raft still has. It prints what is done, even if the rest is not.
func checkBugs(ctx context.Context, s streams, all []galleryBug) (stopped error) {
	if err := engine.Reproducible(); err != nil {
		return err
	}
	bugs := make([]scenario.KnownBug, len(all))
	for i, b := range all {
		var err error
		if bugs[i], err = b.scenario(); err != nil {
			return err
		}
	}
	var done []scenario.BugResult
	var finished, runs atomic.Int64
	erase := showStatus(s.err, func() string {
		return fmt.Sprintf("%d of %s, %s", finished.Load(), human.Plural(len(all), "bug"), human.Plural(int(runs.Load()), "run"))
	})
	for sighting, err := range scenario.Check(ctx, bugs, func() { runs.Add(1) }) {
		if stopped = err; err == nil {
			done = append(done, sighting)
			finished.Add(1)
		}
	}
	erase()
	text, asKnown := sightingsText(done, len(all))
	if err := cmp.Or(stopped, emit(s.out, human.Advice(text))); err != nil || asKnown {
		return err
	}
	return errFailed
}

// sightingsText words the results so far. asKnown means that each bug is still there, and that nothing else has shown.
func sightingsText(all []scenario.BugResult, planned int) (text string, asKnown bool) {
	var table human.Table
	var b strings.Builder
	seen, fresh := 0, 0
	for _, s := range all {
		if s.Seen {
			seen++
			table.Add(s.Name, fmt.Sprintf("still there, with seed %d", s.Seed), repeatLine(s.Name, s.Seed))
		} else {
			table.Add(s.Name, "not seen in "+human.Plural(s.Tried, "seed"))
		}
		for _, u := range s.New {
			fresh++
			fmt.Fprintf(&b, "\nNEW  %s\n     %s\n", u.Class, repeatLine(s.Name, u.Seed))
		}
	}
	if fresh > 0 {
		b.WriteByte('\n')
		writeWrapped(&b, "", "No known bug explains what is NEW. "+knownbugs.Advice(source.RaftRelease()))
	}
	if seen < len(all) {
		b.WriteString("\nA bug that is not seen may still exist: its scenario is only one way to reach it.\nTo try other ways, type: raftscope explore\n")
	}
	fmt.Fprintf(&b, "= raft %s: %d of %d still there", source.RaftRelease(), seen, planned)
	if seen < len(all) {
		fmt.Fprintf(&b, ", %d not seen", len(all)-seen)
	}
	if len(all) < planned {
		fmt.Fprintf(&b, ", %d not checked", planned-len(all))
	}
	if fresh > 0 {
		b.WriteString(", " + human.Plural(fresh, "new violation"))
	}
	return table.String() + b.String() + "\n", seen == planned && fresh == 0
}

func repeatLine(bug string, seed uint64) string {
	return "raftscope run " + bug + clusterVariant{seed: &seed}.flags()
}

// findSeed returns the bug's scenario with a seed that shows its damage with this program's raft, and the step that does it.
func (b galleryBug) findSeed(ctx context.Context, progress io.Writer) (*grammar.File, knownbugs.CockpitStep, error) {
	own, err := b.scenario()
	if err != nil {
		return nil, knownbugs.CockpitStep{}, err
	}
	done := sayIfSlow(progress, "looking for a seed that shows "+b.Name)
	s, step, err := own.Stage(ctx, b.GalleryEntry)
	if done(); err != nil {
		return nil, step, err
	}
	if !s.Seen {
		return nil, step, fmt.Errorf("with raft %s, none of %d seeds runs the scenario up to its damage. To see if the bug shows in another way, type: raftscope bug --check %s",
			source.RaftRelease(), s.Tried, b.Name)
	}
	file, err := clusterVariant{seed: &s.Seed}.applyTo(own.File)
	return file, step, err
}

// blameOtherRaft says what a run means if raft is not the release that the scenarios were written for.
func blameOtherRaft(w io.Writer, file *grammar.File, v scenario.Verdict) {
	raft := source.RaftRelease()
	if raft == source.PinnedRelease {
		return
	}
	if knownbugs.SuspectsCopy(raft, v.Diagnoses) {
		say(w, "%s", knownbugs.Advice(raft))
	}
	f, known := knownbugs.Named(strings.TrimSuffix(filepath.Base(file.Name), input.ScenarioEnd))
	if known && !(scenario.KnownBug{RaftBug: f}).ShownBy(v) {
		advise(w, "raftscope: with raft %s, the bug may need another seed. To try them, type: raftscope bug --check %s\n", raft, f.Name)
	}
}
