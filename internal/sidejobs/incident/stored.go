package incident

import (
	"cmp"
	"maps"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/sidejobs/incident/serverlog"
	"raftscope/internal/stores/evidence"
	"raftscope/sm/catalog"
)

// storedIn returns the terms and the members of a cluster's files. The sides of a split each have their own, so it returns none then.
func storedIn(c *evidence.Cluster) (stored serverlog.StoredState) {
	if c.Sides != nil {
		return stored
	}

	stored.Members = membersOf(c, c.Configuration)
	stored.Led = ledTerms(c)
	for _, s := range c.Servers {
		stored.Term = max(stored.Term, s.Store.Term)
		if len(s.Latest().Members) > 0 {
			stored.Joined = append(stored.Joined, s.Name)
		}

		for _, config := range append([]evidence.Configuration{s.Snapshot().Configuration}, s.Store.Configurations...) {
			for _, m := range membersOf(c, config) {
				if len(stored.EverMembers) < everMembersMax && !slices.Contains(stored.EverMembers, m) {
					stored.EverMembers = append(stored.EverMembers, m)
				}
			}
		}
	}
	return stored
}

// everMembersMax limits the time for a forged file.
const everMembersMax = 256

func membersOf(c *evidence.Cluster, config evidence.Configuration) (all []serverlog.Member) {
	for _, m := range config.Members[:min(len(config.Members), everMembersMax)] {
		all = append(all, serverlog.Member{Name: c.NameOf(m.ID), ID: human.Clean(m.ID), Address: human.Clean(m.Address), Nonvoter: m.Nonvoter})
	}
	return all
}

// ledTerms returns the terms that have entries, in order. No leader writes those of term 1: they are from the bootstrap.
func ledTerms(c *evidence.Cluster) []serverlog.LedTerm {
	terms := map[uint64]serverlog.LedTerm{}
	add := func(e evidence.Entry) {
		led := terms[e.Term]
		led.Term = e.Term
		if e.Type == evidence.Noop {
			led.Began = e.Time()
		}
		if e.Time().After(led.Last) {
			led.Last = e.Time()
		}
		terms[e.Term] = led
	}

	for _, s := range c.Servers {
		add(evidence.Entry{Term: s.Snapshot().Term})
		entries := s.Entries(catalog.Range{First: 1, Last: s.Last.Index})
		for i, e := range entries {
			endsTerm := i == len(entries)-1 || entries[i+1].Term != e.Term
			if endsTerm || e.Type == evidence.Noop {
				add(e)
			}
		}
	}

	maps.DeleteFunc(terms, func(term uint64, _ serverlog.LedTerm) bool { return term <= 1 })
	return slices.SortedFunc(maps.Values(terms), func(a, b serverlog.LedTerm) int { return cmp.Compare(a.Term, b.Term) })
}
