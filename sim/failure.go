package sim

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/engine/app"
	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/sidejobs/explore/shrink"
	"raftscope/internal/source"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/save"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const (
	// shrinkBudget takes a few seconds. A test should fail soon, and the command shrink can continue.
	shrinkBudget = shrink.DefaultBudget / 6

	// A report shows at most this much of a scenario.
	linesMax   = 40
	columnsMax = 200
)

// failedRun is a run that fails a test.
type failedRun struct {
	knownbugs.Diagnosis
	app      *app.RegisteredApp
	seed     uint64
	trial    int // its number within the seed
	scenario string
	run      *replay.Timeline
	ignored  []string // the paths of App.Ignore that have matched so far
	shrunk   string   // what came of shrinking, as a clause

	unrepeated error // why it could not run again without other clusters
}

// headline names the broken rule and the violation.
func (f *failedRun) headline() string {
	return f.Class.Rule + ": " + human.Clean(f.Violation.Sentence)
}

// announce tells of the failure at once, in case the test is killed while it shrinks.
func (f *failedRun) announce(t *testing.T) {
	t.Helper()
	logNow(t, fmt.Sprintf("found with %s=%d: %s", seedEnv, f.seed, f.headline()))
}

// logNow prints a line at once, also if the test passes.
func logNow(t *testing.T, text string) {
	t.Helper()
	if testing.Verbose() {
		t.Log(text)
		return
	}
	fmt.Fprintf(os.Stderr, "%s: %s\n", t.Name(), text) // without -v, the log only appears when the test ends
}

// shrink replaces the run by a shorter one, if there is one that fails again. It returns by the deadline of ctx.
func (f *failedRun) shrink(ctx context.Context) {
	if f.Class.Rule == catalog.RuleStateVisible {
		return // no command is to blame
	}
	if f.Class.Hangs {
		f.shrunk = "not shrunk, because a run that hangs takes seconds"
		return
	}
	if f.Class.Leaks() {
		f.shrunk = "not shrunk, because a leak only shows in a long run"
		return
	}

	opt := shrink.Options{Budget: shrinkBudget}
	if deadline, ok := ctx.Deadline(); ok { // the last quarter is for checking the result
		var cancel context.CancelFunc
		ctx, cancel = context.WithDeadline(ctx, deadline.Add(-time.Until(deadline)/4))
		defer cancel()
		opt.Deadline = deadline
	}
	short, err := shrink.Shrink(ctx, f.scenario, f.Class, opt)
	if short.Scenario != "" {
		f.Diagnosis, f.scenario, f.run = short.Diagnosis, short.Scenario, short.Run
		f.shrunk = "shrunk to " + human.Plural(short.After, "command")
		return
	}
	f.scenario = shrink.Unshrunk(f.Class, f.Violation.Sentence) + f.scenario
	switch {
	case errors.Is(err, shrink.ErrNotBroken):
		f.shrunk = "not shrunk, because it does not fail in every run"
	case errors.Is(err, context.DeadlineExceeded):
		f.shrunk = "not shrunk, because the test is about to time out"
	default:
		f.shrunk = fmt.Sprintf("not shrunk (%v)", err)
	}
}

// report saves the run, and returns the message for the test.
func (f *failedRun) report(t *testing.T) string {
	var b strings.Builder
	fmt.Fprintln(&b, f.headline())
	if f.unrepeated != nil {
		fmt.Fprintf(&b, "It ran next to other clusters, and was not run again alone (%v). "+
			"If your code uses a fixed port or path, run go test -cpu 1.\n", f.unrepeated)
	}
	if unmatched := f.app.Unmatched(f.ignored); unmatched != "" {
		fmt.Fprintln(&b, unmatched)
	}
	if f.Class.Rule == catalog.RuleStateVisible {
		return strings.TrimSpace(b.String()) // the sentence says what to do
	}
	why := "Nothing points at your code, and no known bug explains this. " + knownbugs.Advice(source.RaftRelease())
	if f.Class.InApp() {
		why = strings.TrimSpace(f.Class.Blame() + " " + f.app.Suggest(f.Class.Option()))
	}
	fmt.Fprintf(&b, "%s\nFound with %s=%d, and %s:\n\n", human.Indent("", why, 100), seedEnv, f.seed, f.shrunk)
	for _, line := range f.commands() {
		fmt.Fprintf(&b, "    %s%s\n", human.Clip(line, columnsMax), f.remark(line))
	}
	if scenario, recording, err := f.save(t); err != nil {
		fmt.Fprintf(&b, "\nThe run is not saved: %v", err)
	} else {
		fmt.Fprintf(&b, "\nTo look at the recording:\n    raftscope open %s\n", human.ShellWord(recording))
		fmt.Fprintf(&b, "To run it live, with your program that calls sim.Use:\n    PROGRAM open %s", human.ShellWord(scenario))
	}
	return b.String()
}

// commands returns the lines of the scenario that a report shows.
func (f *failedRun) commands() []string {
	lines := slices.DeleteFunc(strings.Split(f.portable(f.scenario), "\n"), func(line string) bool { return line == "" || line[0] == '#' })
	if more := len(lines) - linesMax; more > 1 {
		lines = slices.Replace(lines, linesMax/2, linesMax/2+more, fmt.Sprintf("# %d more commands", more))
	}
	return lines
}

// remark returns a comment with what App.Describe says about a line's command, or "".
func (f *failedRun) remark(line string) string {
	write, ok := grammar.Recorded(line).(grammar.Write)
	if !ok || write.Op != grammar.ApplyOp {
		return ""
	}

	label := human.Clean(f.app.Label([]byte(write.Key)))
	if label == "" {
		return ""
	}
	return "  # " + human.Clip(label, columnsMax)
}

// described returns the scenario as it is saved: portable, and with remarks.
func (f *failedRun) described() string {
	lines := strings.Split(f.portable(f.scenario), "\n")
	for i, line := range lines {
		lines[i] += f.remark(line)
	}
	return strings.Join(lines, "\n")
}

// portable gives the app in a cluster line the name by which sim.Use knows it.
func (f *failedRun) portable(text string) string {
	const option = " " + grammar.AppOption + "="
	return strings.Replace(text, option+f.app.Name, option+f.app.Base, 1)
}

// save writes the scenario and the recording into a directory that outlives the test.
func (f *failedRun) save(t *testing.T) (scenario, recording string, err error) {
	parent := ""
	if artifacts := flag.Lookup("test.artifacts"); artifacts != nil && artifacts.Value.String() == "true" {
		parent = t.ArtifactDir()
	}
	dir, err := os.MkdirTemp(parent, "raftscope-failure-")
	if err != nil {
		return "", "", err
	}
	scenario, recording = filepath.Join(dir, f.Class.Rule+".txt"), filepath.Join(dir, f.Class.Rule+".rsc")
	return scenario, recording, errors.Join(os.WriteFile(scenario, []byte(f.described()), fsutil.FileMode), f.record(recording))
}

// record saves the events that were seen. A new run might not fail.
func (f *failedRun) record(path string) error {
	file, err := grammar.ParseFile(path, strings.NewReader(f.scenario))
	if err != nil {
		return err
	}
	rec, err := save.Begin(path, f.run, save.Options{Header: recorder.Header{Seed: file.Cluster.Seed, Versions: engine.Versions()}})
	if err != nil {
		return err
	}
	v := f.run.View()
	var events []sm.Event
	for batch := range v.Batches() {
		events = append(events, batch...)
	}
	cluster := &events[v.Commands()[0]]
	cluster.Text = f.portable(cluster.Text)
	rec.SetEnd(v.Now())
	return errors.Join(save.NewWriter(rec).Take(events), rec.Close())
}
