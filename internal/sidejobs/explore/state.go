package explore

import (
	"cmp"
	"slices"
	"time"

	"raftscope/internal/sidejobs/explore/random"
	"raftscope/internal/sidejobs/explore/searchstate"
)

// stateFormat changes whenever older programs would misread the state.
const stateFormat = 1

// searchState is what a search has done. Its size does not depend on the number of seeds.
type searchState struct {
	Format int `json:"format"`
	searchIdentity
	Length     time.Duration    `json:"length"`      // see Options
	SeedLength time.Duration    `json:"seed_length"` // shorter than usual if the whole search is
	Shards     int              `json:"shards"`      // 1 if the search is not split
	Parts      []*shardProgress `json:"parts"`       // one shard, or all in their order

	Coverage random.Coverage     `json:"coverage"`
	Growth   []searchstate.Point `json:"growth"`
	Bugs     []*foundBug         `json:"bugs"` // see compareBugs
}

// shardProgress is what one shard has done. It has counted its first seeds, without a gap. So of two parts
// of the same shard, the longer one contains the other.
type shardProgress struct {
	Shard int `json:"shard"`
	Seeds int `json:"seeds"`
	seedCounts

	ahead []*seedRun // the seeds after those: they are running, or wait for an earlier one to end
}

// seedCounts has the results that must not be added twice.
type seedCounts struct {
	Virtual  time.Duration  `json:"virtual"`
	Clusters int            `json:"clusters"`
	Events   int64          `json:"events"`
	Counts   map[string]int `json:"counts"` // clusters, by the name of a bug and by the text of a known class
}

func (t *seedCounts) add(o seedCounts) {
	t.Virtual += o.Virtual
	t.Clusters += o.Clusters
	t.Events += o.Events
	if t.Counts == nil {
		t.Counts = map[string]int{}
	}
	for key, n := range o.Counts {
		t.Counts[key] += n
	}
}

// newParts returns the empty parts of all shards.
func newParts(shards int) []*shardProgress {
	parts := make([]*shardProgress, shards)
	for i := range parts {
		parts[i] = &shardProgress{Shard: i}
	}
	return parts
}

// shard returns the shard that the state is for.
func (st *searchState) shard() Shard {
	if len(st.Parts) == st.Shards {
		return Shard{}
	}
	return Shard{st.Parts[0].Shard, st.Shards}
}

// seed returns the seed that a part explores after n others.
func (st *searchState) seed(p *shardProgress, n int) uint64 {
	return st.Seed + uint64(p.Shard) + uint64(n)*uint64(st.Shards)
}

// planned returns how many seeds a part has in a search with a length.
func (st *searchState) planned(p *shardProgress) int {
	all := int((cmp.Or(st.Length, LengthMax) + st.SeedLength - 1) / st.SeedLength)
	return (all - p.Shard + st.Shards - 1) / st.Shards
}

// counted reports whether the counts include a seed.
func (st *searchState) counted(seed uint64) bool {
	shard := int((seed - st.Seed) % uint64(st.Shards))
	return slices.ContainsFunc(st.Parts, func(p *shardProgress) bool { return p.Shard == shard && seed < st.seed(p, p.Seeds) })
}

// total adds up the parts.
func (st *searchState) total() (t seedCounts, seeds, planned int) {
	for _, p := range st.Parts {
		t.add(p.seedCounts)
		seeds += p.Seeds
		if st.Length > 0 {
			planned += max(st.planned(p), p.Seeds)
		}
	}
	return t, seeds, planned
}

// noteCoverage notes the coverage after some virtual time. When the list is full, it drops every other point.
func (st *searchState) noteCoverage(virtual time.Duration) {
	if n := len(st.Growth); n > 0 {
		virtual = max(virtual, st.Growth[n-1].Virtual) // an interrupted seed starts again
	}
	if len(st.Growth) >= searchstate.GrowthMax {
		for i := range searchstate.GrowthMax / 2 {
			st.Growth[i] = st.Growth[2*i]
		}
		st.Growth = st.Growth[:searchstate.GrowthMax/2]
	}
	st.Growth = append(st.Growth, searchstate.Point{Virtual: virtual, Covered: st.Coverage.Covered()})
}

// bug returns the bug with this name. If there is none, it returns an empty one for add.
func (st *searchState) bug(name string) (b *foundBug, exists bool) {
	b = &foundBug{Name: name}
	if i, found := slices.BinarySearchFunc(st.Bugs, b, compareBugs); found {
		return st.Bugs[i], true
	}
	return b, false
}

// add adds a bug that has a specimen.
func (st *searchState) add(b *foundBug) {
	i, _ := slices.BinarySearchFunc(st.Bugs, b, compareBugs)
	st.Bugs = slices.Insert(st.Bugs, i, b)
}
