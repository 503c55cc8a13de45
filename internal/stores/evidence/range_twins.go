package evidence

import (
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

// A leader appends only one entry at an index. So if servers of one history have twins, one of the copies is not what the leader wrote.
// Raft-boltdb has no checksum for an entry, so only the number of equal copies can say which.

// versionSupport is what the other copies say about a version.
type versionSupport uint8

const (
	unopposed versionSupport = iota // it has no twin in its history
	confirmed                       // more than half of the copies in logs are equal to it
	outvoted                        // a twin is confirmed
	disputed                        // no twin is
)

func (b versionSupport) isSuspect() bool { return b == outvoted || b == disputed }

// twinsOf returns the other versions in logs that have the same term as v, and share a history with it.
func (r Range) twinsOf(v RangeVersion) []RangeVersion {
	return slices.DeleteFunc(slices.Clone(r.Versions), func(w RangeVersion) bool {
		sharesHistory := slices.ContainsFunc(w.Servers, func(s *Server) bool { return v.Servers.hasHistory(s.history) })
		return w.Has(v.Servers[0]) || w.LastTerm != v.LastTerm || !sharesHistory
	})
}

func (g ServerGroup) hasHistory(history int) bool {
	return slices.ContainsFunc(g, func(s *Server) bool { return s.history == history })
}

// weighTwins sets the backing of each version. The range must not have the servers that only have a snapshot yet.
func (r *Range) weighTwins() {
	for i := range r.Versions {
		v := &r.Versions[i]
		twins := r.twinsOf(*v)
		if len(twins) == 0 {
			continue
		}

		copies := len(v.Servers)
		for _, twin := range twins {
			copies += len(twin.Servers)
		}
		isMajority := func(w RangeVersion) bool { return 2*len(w.Servers) > copies }
		switch winner := slices.IndexFunc(twins, isMajority); {
		case isMajority(*v):
			v.support = confirmed
		case winner >= 0:
			v.support = outvoted
			v.isRepeat = isOneAppend(r.First, v.Servers[0], twins[winner].Servers[0])
		default:
			v.support = disputed
			v.isRepeat = slices.ContainsFunc(twins, func(w RangeVersion) bool {
				return w.support == disputed && isOneAppend(r.First, v.Servers[0], w.Servers[0]) // only earlier ones have a backing yet
			})
		}
	}
}

// isOneAppend reports whether two logs give an entry the same time, so that their twins stand for one write.
func isOneAppend(index uint64, a, b *Server) bool {
	x, _ := a.Entry(index)
	y, _ := b.Entry(index)
	return x.Appended == y.Appended
}

// isDisputed reports whether the range has twins, and no majority decides between them.
func (r Range) isDisputed() bool {
	return slices.ContainsFunc(r.Versions, func(v RangeVersion) bool { return v.support == disputed })
}

// hasTwinOf reports whether a server has the index and term of a version with other contents, in the same history.
func (r Range) hasTwinOf(s *Server, v RangeVersion) bool {
	return v.support != unopposed && slices.ContainsFunc(r.twinsOf(v), func(w RangeVersion) bool { return w.Has(s) })
}

// twinsAcrossHistories returns the versions in logs that have the same term as one of another history.
func (r Range) twinsAcrossHistories() []RangeVersion {
	return slices.DeleteFunc(slices.Clone(r.Versions), func(v RangeVersion) bool {
		isAcross := func(w RangeVersion) bool {
			return w.LastTerm == v.LastTerm && len(w.Servers[0].Entries(r.Range)) > 0 && !w.Has(v.Servers[0]) && !r.hasTwinOf(w.Servers[0], v)
		}
		return !r.Twins || len(v.Servers[0].Entries(r.Range)) == 0 || !slices.ContainsFunc(r.Versions, isAcross)
	})
}

// inLog returns the servers whose logs have a version.
func (c *Cluster) inLog(r Range, v RangeVersion) ServerGroup {
	return c.sorted(v.Servers).where(func(s *Server) bool { return len(s.Entries(r.Range)) > 0 })
}

// noteSuspects marks the servers that have a twin which no majority confirms.
func (c *Cluster) noteSuspects() {
	for _, r := range c.Ranges {
		for _, v := range r.Versions {
			for _, s := range v.Servers {
				s.isSuspect = s.isSuspect || v.support.isSuspect()
			}
		}
	}
}

// confirmedLatest returns the server's latest configuration as a majority of the copies of its entry have it, or else as it is.
// So a damaged copy does not decide the members or their addresses.
func (g ServerGroup) confirmedLatest(s *Server) Configuration {
	latest := s.Latest()
	own, inLog := s.Entry(latest.Index)
	holders := g.where(func(other *Server) bool {
		e, ok := other.Entry(latest.Index)
		return inLog && ok && e.Term == own.Term
	})

	for _, holder := range holders {
		e, _ := holder.Entry(latest.Index)
		equal := holders.where(func(other *Server) bool {
			theirs, _ := other.Entry(latest.Index)
			return theirs.Hash == e.Hash
		})
		if i, found := configurationAt(holder.Store.Configurations, latest.Index); found && !equal.has(s) && 2*len(equal) > len(holders) {
			return holder.Store.Configurations[i]
		}
	}
	return latest
}

const otherCauses = " The files can also be of different clusters, bootstraps or recoveries. Raft never repairs this."

// findOutvoted reports each server that differs from a majority of equal copies.
func (c *Cluster) findOutvoted() {
	for _, s := range c.Servers {
		var spans []catalog.Range
		majority := c.Servers // those that are in it everywhere
		for _, r := range c.Ranges {
			i := slices.IndexFunc(r.Versions, func(v RangeVersion) bool { return v.support == outvoted && v.Has(s) })
			if i < 0 {
				continue
			}
			spans = addSpan(spans, r.Range)
			for _, twin := range r.twinsOf(r.Versions[i]) {
				if twin.support == confirmed {
					majority = majority.where(c.inLog(r, twin).has)
				}
			}
		}
		if len(spans) == 0 {
			continue
		}

		others := "the other servers"
		if len(majority) > 1 {
			others = list(majority)
		}
		c.addAbout(s, Split, spans[0].First, s.Name+" has other contents than "+others+" in "+entriesText(spans)+", with the same term.",
			"A majority of the copies are equal, so the raft log of "+s.Name+" is probably damaged."+otherCauses)
	}
}

// findDisputes reports the twins that no majority decides, once for each way in which the servers are divided.
func (c *Cluster) findDisputes() {
	var divisions []string
	spans := map[string][]catalog.Range{}
	for _, r := range c.Ranges {
		var sides []ServerGroup
		for _, v := range r.Versions {
			if v.support == disputed {
				sides = append(sides, c.sorted(v.Servers))
			}
		}
		if len(sides) == 0 {
			continue
		}

		division := divisionText(sides)
		if spans[division] == nil {
			divisions = append(divisions, division)
		}
		spans[division] = addSpan(spans[division], r.Range)
	}

	for _, division := range divisions {
		c.addAt(Split, spans[division][0].First, division+" in "+entriesText(spans[division])+", with the same term.",
			"One of these raft logs may be damaged, and no majority of equal copies says which."+otherCauses)
	}
}

// divisionText returns "a and b have different contents", or "a and b have other contents than c and d".
func divisionText(sides []ServerGroup) string {
	if all := slices.Concat(sides...); len(all) == len(sides) {
		return list(all) + " have different contents"
	}

	text := list(sides[0]) + verb(sides[0], " has", " have") + " other contents than " + list(sides[1])
	for _, side := range sides[2:] {
		text += ", and than " + list(side)
	}
	return text
}

// addSpan adds a range that follows all of some others.
func addSpan(spans []catalog.Range, next catalog.Range) []catalog.Range {
	if n := len(spans); n > 0 && spans[n-1].Last+1 == next.First {
		spans[n-1].Last = next.Last
		return spans
	}
	return append(spans, next)
}

// entriesText returns "entry 4", or "entries 4, 7–9 and 12".
func entriesText(spans []catalog.Range) string {
	const most = 10
	if len(spans) == 1 {
		return spans[0].Entries()
	}

	var texts []string
	var rest uint64
	for i, span := range spans {
		if i < most {
			texts = append(texts, span.Text())
		} else {
			rest += span.Last - span.First + 1
		}
	}
	if rest > 0 {
		texts = append(texts, fmt.Sprintf("%d more up to %d", rest, spans[len(spans)-1].Last))
	}
	return "entries " + human.JoinAnd(texts)
}
