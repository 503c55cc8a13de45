package sim

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftscope/engine/app"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/scenario"
	"raftscope/internal/sidejobs/explore/random"
	"raftscope/replay/grammar"
)

// failureSearch runs random clusters with an app until one fails.
type failureSearch struct {
	app   *app.RegisteredApp
	first uint64     // seed
	jobs  func() int // see random.Options

	clusters int
	virtual  time.Duration
	known    []knownbugs.Diagnosis // by raft's own bugs
	calls    knownbugs.CheckedAnswers
	ignored  scenario.IgnoredPaths
	failure  *failedRun
}

func (s *failureSearch) options() random.Options {
	opt := random.Options{Cluster: grammar.DefaultCluster(), Given: []string{grammar.AppOption}, Runs: true, Jobs: s.jobs}
	opt.Cluster.App = s.app.Name
	return opt
}

// run searches for so much virtual time. A failure is no error.
func (s *failureSearch) run(ctx context.Context, length time.Duration) error {
	opt := s.options()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	for seed := s.first; s.virtual < length; seed++ {
		err := random.Run(ctx, seed, min(length-s.virtual, random.SeedLength), opt, func(t random.Trial) {
			if s.take(seed, t); s.failure != nil {
				stop()
			}
		})
		if s.failure != nil {
			return nil
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// take adds a trial. Those that finish after the first failure do not count.
func (s *failureSearch) take(seed uint64, t random.Trial) {
	if s.failure != nil {
		return
	}

	s.clusters++
	s.virtual += max(t.Virtual, time.Second)
	if s.app.Serve != nil {
		s.calls.Add(t.Run.View(), 0)
		s.calls.EndRun()
	}
	if len(s.app.Ignore) > 0 {
		s.ignored.Add(t.Run.View(), 0)
	}
	damaged := false
	for _, d := range t.Found {
		if !d.Class.New() {
			s.known, damaged = append(s.known, d), true
		} else if d.Class.InApp() || !damaged {
			s.failure = &failedRun{Diagnosis: d, app: s.app, seed: seed, trial: t.Number, scenario: t.Scenario, run: t.Run, ignored: s.ignored}
			return
		}
	}
}

// unchecked returns an error if a search without a failure is no all-clear.
func (s *failureSearch) unchecked() error {
	if s.calls.NoneChecked() {
		return fmt.Errorf("no answer of the handler was checked in %s", s)
	}
	if unmatched := s.app.Unmatched(s.ignored); unmatched != "" {
		return fmt.Errorf("%s. There was no bug in %s", unmatched, s)
	}
	return nil
}

// String says what was searched.
func (s *failureSearch) String() string {
	text := fmt.Sprintf("%s and %s of virtual time, with %s=%d", human.Plural(s.clusters, "cluster"), s.virtual.Round(time.Second), seedEnv, s.first)
	if names := knownbugs.Names(s.known); len(names) > 0 {
		slices.Sort(names)
		text += " (ignoring raft's known bugs: " + strings.Join(names, ", ") + ")"
	}
	if calls := s.calls.String(); calls != "" {
		text += ". " + calls
	}
	return text
}
