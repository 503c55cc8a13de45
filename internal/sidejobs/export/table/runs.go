package table

import (
	"maps"
	"slices"
	"strconv"
	"strings"
)

func (s *rowWriter) addRun(f *runFacts) error {
	s.text("name", f.Name)
	s.cell("seed", Text, seed(f))
	s.cell("start_utc", Time, f.date(0))
	s.cell("duration_ns", Int, number(f.now))
	s.cell("event_count", Int, unsigned(f.events))
	s.cell("machine_count", Int, unsigned(f.machines))
	s.cell("link_count", Int, unsigned(f.links))
	s.cell("lost_events", Int, unsigned(f.Lost))
	s.cell("complete", Bool, flag(f.Complete))
	s.cell("digest", Text, nullUnless(f.Digest != 0, text(f.Digest.String())))
	s.cell("versions", Text, versions(f))
	return s.endRow()
}

// seed is a text, because SQL has no unsigned numbers. A run that was not simulated has a zero there, and no version of raft.
func seed(f *runFacts) Value {
	return nullUnless(f.Header.Seed != 0 || f.Header.Versions["github.com/hashicorp/raft"] != "", text(strconv.FormatUint(f.Header.Seed, 10)))
}

func versions(f *runFacts) Value {
	var all []string
	for _, name := range slices.Sorted(maps.Keys(f.Header.Versions)) {
		all = append(all, name+"="+f.Header.Versions[name])
	}
	return text(strings.Join(all, ", "))
}
