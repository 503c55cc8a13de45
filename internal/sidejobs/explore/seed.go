package explore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/sidejobs/explore/random"
	"raftscope/internal/sidejobs/explore/searchstate"
)

// seedRun is a seed that has started, but is not counted yet.
type seedRun struct {
	part *shardProgress
	seed uint64
	seedCounts
	done bool
}

const (
	// flukesMax limits how often a seed restarts because of a death that does not repeat.
	flukesMax = 5
	// saveEvery limits how often finished seeds are saved, in real time.
	saveEvery = time.Second
)

// errSuspect ends a pass over a seed, because a cluster's process died or got stuck.
var errSuspect = errors.New("a cluster's process died")

// explore runs a seed, and counts it.
//
// A busy computer can stall or kill a cluster's process. That is no bug, and it would change what the
// seed tries next. So the seed starts again, and the death only counts if the same trial repeats it.
func (w *searchWorker) explore(ctx context.Context, run *seedRun) error {
	defer w.spend(&w.exploring, time.Now())
	suspects := map[int]bool{} // trials that died in the last pass that reached them
	taken, flukes := -1, 0
	for {
		pass, stop := context.WithCancelCause(ctx)
		err := w.tools.run(pass, run.seed, w.state.SeedLength, w.random, func(t random.Trial) {
			died := slices.ContainsFunc(t.Found, func(d knownbugs.Diagnosis) bool { return d.Class.Rule == knownbugs.ProcessRule && !d.Class.InApp() })
			before := suspects[t.Number]
			suspects[t.Number] = died
			if before && !died {
				flukes++
			}
			switch {
			case pass.Err() != nil:
			case died && !before:
				stop(errSuspect)
			case t.Number > taken:
				taken = t.Number
				if err := w.take(pass, run, t); err != nil {
					stop(err)
				}
			}
		})
		if pass.Err() != nil {
			err = context.Cause(pass)
		}
		stop(nil)
		switch {
		case err == nil:
			return w.count(run)
		case isDeath(err):
			flukes++
		case !errors.Is(err, errSuspect):
			return fmt.Errorf("seed %d: %w", run.seed, err)
		}
		if flukes >= flukesMax {
			return fmt.Errorf("seed %d: clusters died or got stuck %d times without a cause in raft. This computer may lack memory: try fewer --jobs", run.seed, flukes)
		}
	}
}

func isDeath(err error) bool {
	return errors.Is(err, engine.ErrDied) || errors.Is(err, engine.ErrStuck)
}

// take adds a trial to its seed. If it shows something new, the seed waits while that is shrunk.
func (w *searchWorker) take(ctx context.Context, run *seedRun, t random.Trial) error {
	var err error
	commands := 0
	if len(t.Found) > 0 {
		if commands, err = countCommands(fmt.Sprintf("the scenario of trial %d", t.Number), t.Scenario); err != nil {
			return err
		}
	}
	w.locked(func() { err = w.note(run, t, commands) })
	for err == nil {
		var job *shrinkJob
		w.locked(func() {
			w.workers[w.number] = searchstate.Exploring
			job = w.takeNew()
		})
		if job == nil {
			break
		}
		err = w.shrink(ctx, job)
	}
	return err
}

// note adds a trial's counts to its seed, and everything else to the state. The caller has the lock.
func (s *Search) note(run *seedRun, t random.Trial, commands int) error {
	counts := map[string]int{}
	kept := false
	for _, d := range t.Found {
		if !d.Class.New() {
			counts[d.Class.String()] = 1
		}
		for _, name := range namesOf(d.Class) {
			counts[name] = 1
			ok, err := s.offer(name, &bugScenario{Seed: run.seed, Trial: t.Number, Class: d.Class, Sentence: human.Clean(d.Violation.Sentence),
				Stage: searchstate.Waiting, Original: commands, Commands: commands, text: t.Scenario})
			if err != nil {
				return err
			}
			kept = kept || ok
		}
	}
	run.add(seedCounts{Virtual: t.Virtual, Clusters: 1, Events: int64(t.Events), Counts: counts})
	if s.state.Coverage.Add(t.Coverage) > 0 {
		s.state.noteCoverage(s.liveCounts().Virtual)
	}
	if kept {
		return s.save()
	}
	return nil
}

// offer shows a specimen to its bug, and reports whether the bug keeps it.
func (s *Search) offer(name string, sp *bugScenario) (kept bool, err error) {
	b, exists := s.state.bug(name)
	specimens := b.with(sp)
	if kept = slices.Contains(specimens, sp); kept {
		if err := s.folder.write(b.workFile(sp, sp.Stage), sp.text); err != nil {
			return false, err
		}
	}
	b.Specimens = specimens
	b.noteClass(classSighting{sp.Class, sp.Seed})
	if !exists {
		s.state.add(b)
	}
	return kept, nil
}

// count adds a finished seed to its part, once all earlier seeds are finished too.
func (s *Search) count(run *seedRun) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	run.done = true
	p := run.part
	for len(p.ahead) > 0 && p.ahead[0].done {
		p.add(p.ahead[0].seedCounts)
		p.Seeds++
		p.ahead = p.ahead[1:]
	}
	if time.Since(s.saved) < saveEvery {
		return nil
	}
	return s.save()
}
