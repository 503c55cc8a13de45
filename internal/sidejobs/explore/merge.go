package explore

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"

	"raftscope/replay/grammar"
)

// Merge combines the searches in dirs, and writes the result into the folder out. If that already has
// a search, it is one of them. Merge runs nothing, and trusts nothing in the folders.
//
// A seed that several folders have counts once. Each bug keeps its shortest scenario. Open can
// continue the result, and then explores the seeds that are missing.
func Merge(out string, dirs ...string) (Summary, error) {
	m := &stateMerger{splits: map[int][]*shardProgress{}}
	for _, dir := range dirs {
		st, err := readState(dir)
		if st != nil {
			err = st.readTexts(dir)
		} else if err == nil {
			err = fmt.Errorf("there is no %s, expected a directory from raftscope explore", filepath.Join(dir, stateFile))
		}
		if err == nil {
			err = m.add(dir, st)
		}
		if err != nil {
			return Summary{}, err
		}
	}
	if _, err := m.finish(); err != nil { // before there is a folder
		return Summary{}, err
	}
	f, own, err := openFolder(out)
	if err != nil {
		return Summary{}, err
	}
	defer f.close()
	if own != nil {
		if err := m.add(out, own); err != nil {
			return Summary{}, err
		}
	}
	st, err := m.finish()
	if err == nil {
		err = f.replace(st, own == nil)
	}
	if err != nil {
		return Summary{}, err
	}
	return st.summary(out, false), nil
}

// replace writes a state with its specimens.
func (f *searchFolder) replace(st *searchState, empty bool) error {
	if empty { // without a state, the next attempt would refuse the files of this one
		claim := *st
		claim.Parts, claim.Bugs = newParts(st.Shards), nil
		if err := f.save(&claim); err != nil {
			return err
		}
	}
	for _, b := range st.Bugs {
		for _, sp := range b.Specimens {
			if err := f.write(b.workFile(sp, sp.Stage), sp.text); err != nil {
				return err
			}
		}
	}
	if err := f.save(st); err != nil {
		return err
	}
	f.sweep(st)
	return nil
}

// stateMerger adds up states.
type stateMerger struct {
	first  string                   // the folder that the others must fit
	state  *searchState             // without its parts
	splits map[int][]*shardProgress // by the number of shards
}

func (m *stateMerger) add(dir string, st *searchState) error {
	if m.state == nil {
		m.first, m.state = dir, &searchState{Format: stateFormat, searchIdentity: st.searchIdentity, SeedLength: st.SeedLength}
	}
	differs := st.differs(m.state.searchIdentity)
	if differs == "" && st.SeedLength != m.state.SeedLength {
		differs = fmt.Sprintf("seeds of %s, not %s", grammar.FormatDuration(st.SeedLength), grammar.FormatDuration(m.state.SeedLength))
	}
	if differs != "" {
		return fmt.Errorf("%s does not fit %s: it has a search with %s", dir, m.first, differs)
	}
	m.state.Length = max(m.state.Length, st.Length)
	m.state.Coverage.Add(st.Coverage)
	if m.splits[st.Shards] == nil {
		m.splits[st.Shards] = newParts(st.Shards)
	}
	for _, p := range st.Parts {
		if parts := m.splits[st.Shards]; p.Seeds > parts[p.Shard].Seeds {
			parts[p.Shard] = p
		}
	}
	size := 0
	for _, theirs := range st.Bugs {
		b, exists := m.state.bug(theirs.Name)
		for _, s := range theirs.Classes {
			b.noteClass(s)
		}
		b.Specimens = []*bugScenario{slices.MinFunc(append(b.Specimens, theirs.Specimens...), compareResults)}
		if !exists {
			m.state.add(b)
		}
	}
	for _, b := range m.state.Bugs {
		if size += len(b.Specimens[0].text); size > textsBytesMax {
			return fmt.Errorf("with %s, the scenarios have more than %d MiB", dir, textsBytesMax>>20)
		}
	}
	return nil
}

// finish returns the merged state. Parts only have sums, so those of different splits cannot be
// added. One split must have all seeds of the others.
func (m *stateMerger) finish() (*searchState, error) {
	if m.state == nil {
		return nil, errors.New("there are no directories to merge")
	}
	counts := slices.Sorted(maps.Keys(m.splits))
	for _, n := range counts {
		st := *m.state
		st.Shards, st.Parts = n, m.splits[n]
		if !slices.ContainsFunc(counts, func(other int) bool { return other != n && !st.contains(m.splits[other]) }) {
			total, _, _ := st.total()
			st.noteCoverage(total.Virtual)
			return &st, nil
		}
	}
	return nil, fmt.Errorf("the directories are from splits into %d and into %d shards, and neither has all seeds of the other. Merge only one split", counts[0], counts[1])
}

// contains reports whether the state has counted all seeds that the parts of another split have.
func (st *searchState) contains(parts []*shardProgress) bool {
	other := searchState{searchIdentity: st.searchIdentity, Shards: len(parts)}
	gap := slices.MinFunc(st.Parts, func(a, b *shardProgress) int { return cmp.Compare(st.seed(a, a.Seeds), st.seed(b, b.Seeds)) })
	return !slices.ContainsFunc(parts, func(p *shardProgress) bool { return p.Seeds > 0 && other.seed(p, p.Seeds-1) >= st.seed(gap, gap.Seeds) })
}
