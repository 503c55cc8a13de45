package explore

import (
	"path/filepath"
	"slices"
	"time"

	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/sidejobs/explore/searchstate"
)

// Summary is the result of a search. Once that is complete, it depends only on the options.
// docs/formats/json.md describes the fields.
type Summary struct {
	Dir string `json:"folder"`
	Spec
	Versions map[string]string `json:"versions"`
	Shard    string            `json:"shard,omitempty"`

	Virtual      time.Duration `json:"virtual"`
	Seeds        int           `json:"seeds"`
	SeedsPlanned int           `json:"seeds_planned,omitempty"`
	Clusters     int           `json:"clusters"`
	Events       int64         `json:"events"`
	Covered      int           `json:"covered"`
	Coverable    int           `json:"coverable"`
	Missing      []Gap         `json:"missing"`

	New   []Bug `json:"new"`
	Known []Bug `json:"known"`
}

// Gap has the planned seeds that a shard has not finished.
type Gap struct {
	Shard string `json:"shard,omitempty"` // "" if the search is not split
	Seed  uint64 `json:"seed"`            // the first one
	Seeds int    `json:"seeds"`
}

// Bug is a new class of violations, or a known finding.
type Bug struct {
	Name    string  `json:"name"`
	Count   int     `json:"count"` // clusters that showed it
	Seed    uint64  `json:"seed"`  // the first one that showed it
	Classes []Class `json:"classes"`

	File     string            `json:"file"`
	Sentence string            `json:"sentence"`
	Stage    searchstate.Stage `json:"stage"`
	Original int               `json:"original"` // commands before shrinking
	Commands int               `json:"commands"`
	Partly   bool              `json:"partly_shrunk,omitempty"` // Stage is Shrunk, but the command shrink may remove more
}

// Class is a class of violations, and how often it was seen.
type Class struct {
	knownbugs.ViolationClass
	Count int    `json:"count"`
	Seed  uint64 `json:"seed"`
}

// Summary returns the results of the seeds that are counted. Bugs and coverage also come from seeds
// that were interrupted.
func (s *Search) Summary() Summary {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.state.summary(s.opt.Dir, s.opt.SkipKnown)
}

func (st *searchState) summary(dir string, skipKnown bool) Summary {
	t, seeds, planned := st.total()
	sum := Summary{Dir: dir, Spec: st.Spec, Versions: st.Versions, Shard: st.shard().String(),
		Virtual: t.Virtual, Seeds: seeds, SeedsPlanned: planned, Clusters: t.Clusters, Events: t.Events,
		Covered: st.Coverage.Covered(), Coverable: st.Coverage.Total(), Missing: []Gap{}, New: []Bug{}, Known: []Bug{}}
	for _, p := range st.Parts {
		if left := st.planned(p) - p.Seeds; left > 0 && st.Length > 0 {
			gap := Gap{Seed: st.seed(p, p.Seeds), Seeds: left}
			if st.Shards > 1 {
				gap.Shard = Shard{p.Shard, st.Shards}.String()
			}
			sum.Missing = append(sum.Missing, gap)
		}
	}
	for _, b := range st.Bugs {
		if b.isNew() {
			sum.New = append(sum.New, b.summary(dir, t, false))
		} else {
			sum.Known = append(sum.Known, b.summary(dir, t, skipKnown))
		}
	}
	return sum
}

// summary describes a bug. It was seen at least once, even if that seed is not counted yet.
func (b *foundBug) summary(dir string, t seedCounts, skip bool) Bug {
	best := b.best()
	sum := Bug{Name: b.Name, Count: max(t.Counts[b.Name], 1), Seed: b.Classes[0].Seed, File: filepath.Join(dir, b.file()),
		Sentence: best.Sentence, Stage: best.Stage, Original: best.Original, Commands: best.Commands, Partly: best.Partly}
	if sum.Stage == searchstate.Waiting && skip {
		sum.Stage = searchstate.Skipped
	}
	for _, s := range b.Classes {
		c := Class{s.ViolationClass, max(t.Counts[s.String()], 1), s.Seed}
		c.Findings = append([]string{}, c.Findings...) // a list in JSON, even if it is empty
		if b.isNew() {
			c.Count = sum.Count
		}
		sum.Classes, sum.Seed = append(sum.Classes, c), min(sum.Seed, s.Seed)
	}
	return sum
}

// Progress returns how far the search is, including the seeds that are running.
func (s *Search) Progress() searchstate.Progress {
	s.mu.Lock()
	defer s.mu.Unlock()
	st, t := s.state, s.liveCounts()
	_, seeds, planned := st.total()
	p := searchstate.Progress{Dir: s.opt.Dir, Seed: st.Seed, Shard: st.shard().String(),
		Virtual: time.Duration(seeds) * st.SeedLength, Planned: time.Duration(planned) * st.SeedLength, Seeds: seeds, Clusters: t.Clusters,
		Covered: st.Coverage.Covered(), Coverable: st.Coverage.Total(), Coverage: st.Coverage.Cells(),
		Growth: slices.Clone(st.Growth), Workers: slices.Clone(s.workers)}
	for _, part := range st.Parts {
		for _, run := range part.ahead {
			p.Virtual += min(run.Virtual, st.SeedLength) // the last trial takes longer than planned
		}
	}
	if !s.began.IsZero() {
		p.Real = time.Since(s.began)
		p.Speed = float64(t.Virtual-s.before) / float64(max(p.Real, 1))
	}
	for _, b := range st.Bugs {
		sum := b.summary(s.opt.Dir, t, s.opt.SkipKnown && !b.isNew())
		f := searchstate.Found{Name: b.Name, New: b.isNew(), Count: sum.Count, Seed: sum.Seed, Sentence: sum.Sentence, File: sum.File,
			Stage: sum.Stage, Original: sum.Original, Commands: sum.Commands, Partly: sum.Partly, Scenario: b.best().text}
		for _, c := range sum.Classes {
			f.Classes = append(f.Classes, c.ViolationClass)
		}
		if sp := b.shrinking; sp != nil {
			f.Stage, f.Sentence, f.Original, f.Commands, f.Scenario = searchstate.Running, sp.Sentence, sp.Original, sp.Commands, sp.text
		}
		p.Found = append(p.Found, f)
	}
	return p
}

// liveCounts returns the counts, including the seeds that are running. The caller has the lock.
func (s *Search) liveCounts() seedCounts {
	t, _, _ := s.state.total()
	for _, p := range s.state.Parts {
		for _, run := range p.ahead {
			t.add(run.seedCounts)
		}
	}
	return t
}
