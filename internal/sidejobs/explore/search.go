package explore

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"time"

	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/sidejobs/explore/random"
	"raftscope/internal/sidejobs/explore/searchstate"
	"raftscope/internal/sidejobs/explore/shrink"
	"raftscope/replay/grammar"
)

// Search is a search with its folder. Progress and Summary may be called while Run runs.
type Search struct {
	// SetAside is where Open has moved the folder, because it had the results of another build. It is "" otherwise.
	SetAside string

	opt    Options
	random random.Options
	tools  searchTools
	folder *searchFolder

	mu      sync.Mutex
	changed *sync.Cond // there may be more work, or none will come
	state   *searchState
	workers []searchstate.Task
	began   time.Time     // of Run
	before  time.Duration // virtual time that earlier processes explored
	saved   time.Time
	// Real time that the workers have spent. It only decides what comes first.
	exploring, shrinkingKnown time.Duration
}

// searchTools do the work. Tests replace them.
type searchTools struct {
	seedLength time.Duration
	run        func(ctx context.Context, seed uint64, length time.Duration, opt random.Options, each func(random.Trial)) error
	shrink     func(ctx context.Context, text string, class knownbugs.ViolationClass, opt shrink.Options) (shrink.Result, error)
}

// Open starts a search in a folder, or continues the one that is there. The folder stays locked
// until Close.
func Open(opt Options) (*Search, error) {
	if err := opt.Spec.Check(); err != nil {
		return nil, err
	}
	if _, err := opt.Spec.random(); err != nil { // before identify, which would read all of a wrong path like /
		return nil, fmt.Errorf("--from: %w", err)
	}
	id, err := identify(opt.Spec)
	if err != nil {
		return nil, err
	}
	return open(opt, id, searchTools{random.SeedLength, random.Run, shrink.Shrink})
}

func open(opt Options, id searchIdentity, t searchTools) (*Search, error) {
	if opt.Length != 0 && (opt.Length < LengthMin || opt.Length > LengthMax) {
		return nil, fmt.Errorf("got a length of %s, expected %s to %s", opt.Length, LengthMin, grammar.FormatDuration(LengthMax))
	}
	s := &Search{opt: opt, tools: t, workers: make([]searchstate.Task, cmp.Or(opt.Jobs, DefaultJobs()))}
	s.changed = sync.NewCond(&s.mu)
	var err error
	if s.random, err = id.random(); err != nil {
		return nil, err
	}
	if err = s.takeFolder(id); err != nil {
		return nil, err
	}
	if err = s.plan(id); err == nil {
		s.folder.adopt(s.state)
		err = s.save()
	}
	if err != nil {
		s.folder.close()
		return nil, err
	}
	s.before = s.liveCounts().Virtual
	return s, nil
}

// takeFolder opens the folder. After a rebuild, its results say nothing about this program, and it starts a new one. A
// search by a release is too valuable to restart unasked, so plan refuses another release.
func (s *Search) takeFolder(id searchIdentity) (err error) {
	if s.folder, s.state, err = openFolder(s.opt.Dir); err != nil || s.state == nil || !id.rebuilt(s.state.searchIdentity) {
		return err
	}
	if s.SetAside, err = s.folder.setAside(); err == nil {
		s.folder, s.state, err = openFolder(s.opt.Dir)
	}
	return err
}

// plan makes the state fit the options, or says why it cannot.
func (s *Search) plan(id searchIdentity) error {
	seedLength := min(cmp.Or(s.opt.Length, LengthMax), s.tools.seedLength)
	if s.state == nil {
		s.state = &searchState{Format: stateFormat, searchIdentity: id, SeedLength: seedLength,
			Shards: max(s.opt.Shard.Count, 1), Parts: []*shardProgress{{Shard: s.opt.Shard.Index}}}
	}
	st := s.state
	differs := st.differs(id)
	if differs == "" && st.shard() != s.opt.Shard {
		differs = fmt.Sprintf("%s, not %s", shardWords(st.shard()), shardWords(s.opt.Shard))
	}
	if differs != "" {
		return fmt.Errorf("%s has a search with %s. Choose another directory with --out, or delete this one", s.opt.Dir, differs)
	}
	if seedLength > st.SeedLength { // the search was shorter than a seed, so its only seed runs again
		st.SeedLength, st.Growth = seedLength, nil
		for _, p := range st.Parts {
			*p = shardProgress{Shard: p.Shard}
		}
	}
	st.searchIdentity, st.Length = id, s.opt.Length
	return nil
}

func shardWords(s Shard) string {
	if s == (Shard{}) {
		return "all shards"
	}
	return "--shard " + s.String()
}

// Close unlocks the folder.
func (s *Search) Close() error { return s.folder.close() }

// Run searches until all seeds are explored and all scenarios are shrunk. Call it once. If ctx ends
// first, it returns ctx's error. Other errors come from this computer, like a full disk. In any
// case, the folder has what is needed to continue.
func (s *Search) Run(ctx context.Context) error {
	working, stop := context.WithCancel(ctx)
	defer stop()
	s.locked(func() { s.began = time.Now() })
	context.AfterFunc(working, func() { s.locked(s.changed.Broadcast) })
	var failure error
	var all sync.WaitGroup
	for i := range s.workers {
		all.Go(func() {
			if err := (&searchWorker{s, i}).work(working); err != nil {
				s.locked(func() {
					if working.Err() == nil { // later errors only come from stopping
						failure = err
						stop()
					}
				})
			}
		})
	}
	all.Wait()
	s.mu.Lock()
	defer s.mu.Unlock()
	return cmp.Or(failure, s.save(), ctx.Err())
}

func (s *Search) locked(do func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	do()
}

// save writes the state. The caller has the lock.
func (s *Search) save() error {
	if err := s.folder.save(s.state); err != nil {
		return err
	}
	s.folder.sweep(s.state)
	s.saved = time.Now()
	return nil
}
