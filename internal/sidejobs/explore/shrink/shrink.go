package shrink

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"raftscope/engine"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/scenario"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

// ErrNotBroken means that a scenario does not show the violation.
var ErrNotBroken = errors.New("nothing to shrink")

// Options of Shrink. The zero value works.
type Options struct {
	// Name is the scenario's file. Errors use it, and relative paths begin in its folder.
	Name string
	// Dir is the folder in which the result will be saved. Relative paths in the result begin there.
	// Without it, they become absolute.
	Dir string
	// Bug names a known bug. If it is set, the violation by that bug replaces the class.
	Bug string
	// Budget limits the work. Zero means DefaultBudget.
	Budget Work
	// Deadline ends the runs that check the result. They continue after the context has ended. Zero means none.
	Deadline time.Time
	// Progress gets the scenario up to its violation, and then each better version. It may be nil.
	Progress func(Intermediate)
}

// Intermediate is a version of the scenario on the way to the result.
type Intermediate struct {
	Scenario string // like Result's, but it has not been run as a file
	Commands int    // see Result.After
	Runs     int    // so far
}

// Result is a scenario that has been shrunk.
type Result struct {
	// Scenario has comments and expects its violations. It has been run once more, to check it.
	Scenario      string
	Diagnosis     knownbugs.Diagnosis // of that run
	Run           *replay.Timeline    // that run
	Before, After int                 // commands up to the violation, with cluster, and without print, expect and note
	Runs          int
}

// Shrink returns a short scenario that shows the same class of violation. The zero class means the
// first violation. If the scenario does not show it, the error wraps ErrNotBroken.
//
// When ctx ends, Shrink returns the context's error together with the best result so far. That result
// is empty if the first run had not finished, or if the deadline has passed.
func Shrink(ctx context.Context, scenario string, class knownbugs.ViolationClass, opt Options) (Result, error) {
	opt.Name = cmp.Or(opt.Name, "scenario")
	file, err := grammar.ParseFile(opt.Name, strings.NewReader(scenario))
	if err != nil {
		return Result{}, err
	}
	if opt.Bug != "" {
		class, err = classOfBug(ctx, file, opt.Bug)
		if err != nil {
			return Result{}, err
		}
	}

	s := &shrinker{scriptTester: newScriptTester(file, class), ctx: ctx, dir: opt.Dir, progress: opt.Progress, tried: map[string]bool{}}
	first, err := s.first(ctx, file)
	if err != nil {
		return Result{}, err
	}
	s.keep(first)
	s.search(cmp.Or(opt.Budget, DefaultBudget))
	if s.err != nil && ctx.Err() == nil {
		return Result{}, s.err
	}

	checking := context.WithoutCancel(ctx)
	if !opt.Deadline.IsZero() {
		var cancel context.CancelFunc
		checking, cancel = context.WithDeadline(checking, opt.Deadline)
		defer cancel()
	}
	result, err := s.result(checking)
	if err != nil {
		return Result{}, err
	}
	result.Before = first.given
	return result, ctx.Err()
}

// result writes the newest version that also works as a file. That is the best one, unless a command
// that was left out had an effect after all.
func (s *shrinker) result(ctx context.Context) (Result, error) {
	for _, version := range slices.Backward(s.versions) {
		o, err := s.run(ctx, scriptOf(version.cluster, version.commands()), strict)
		if err != nil {
			return Result{}, err
		}
		if o == nil || o.given != version.size() {
			continue
		}
		text, err := write(o, s.base, s.dir)
		if err == nil {
			err = s.check(ctx, text, filepath.Join(s.dir, "result"))
		}
		if errors.Is(err, errUnlike) {
			continue
		}
		return Result{Scenario: text, Diagnosis: o.diagnosis, Run: o.view.Timeline(), After: o.size(), Runs: s.runs}, err
	}
	return Result{}, fmt.Errorf("%w: %s did not show again in a second run", ErrNotBroken, s.class)
}

// classOfBug runs a file, and returns the last class that a known bug explains. Earlier ones only lead up to the damage.
// If the process dies without showing one, the death may be the bug. The zero class then leaves the choice to the first run.
func classOfBug(ctx context.Context, file *grammar.File, bug string) (knownbugs.ViolationClass, error) {
	v, err := scenario.Judge(ctx, file, scenario.Options{Whole: true})
	if ctx.Err() != nil {
		return knownbugs.ViolationClass{}, ctx.Err()
	}
	if v.Kept == nil || errors.Is(err, engine.ErrHost) {
		return knownbugs.ViolationClass{}, err
	}

	for _, d := range slices.Backward(knownbugs.Diagnose(v.Kept.View())) {
		if slices.Contains(d.Class.Findings, bug) {
			return d.Class, nil
		}
	}
	if endsCluster(err) {
		return knownbugs.ViolationClass{}, nil
	}
	return knownbugs.ViolationClass{}, fmt.Errorf("%w: %s does not show the known bug %s", ErrNotBroken, file.Name, bug)
}
