package latency

import (
	"slices"
	"sort"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// stallMin tells a majority that is blocked from one that is only slow. It is shorter than raft's default lease.
const stallMin = sm.Time(200e6)

// commitStall is a time of at least stallMin in which a leader lacks the majority for the same entry. All later entries wait behind
// that one, so the same followers keep all writes waiting. It ends at forever if it still lasts. Only a youngStall is shorter.
type commitStall struct {
	TimeSpan
	late []lateVoter
}

// lateVoter is a follower that had not confirmed the entry of a stall within stallMin.
type lateVoter struct {
	node  string
	until sm.Time // when it did, or the end of the stall
}

// unconfirmedEntry is the first entry on a leader's disk that no majority has confirmed. It is zero if there is none.
type unconfirmedEntry struct {
	term, index uint64
	voters      string // joined, so that demands are comparable
}

func unconfirmedEntryOf(v replay.View, leader string) unconfirmedEntry {
	n := v.Node(leader)
	if !n.Up || n.Role != catalog.Leader || n.Commit >= n.Last {
		return unconfirmedEntry{}
	}
	voters, needs := facts.VotersOf(v, leader)
	if needs < 1 || needs >= len(voters) { // the leader has no choice of followers
		return unconfirmedEntry{}
	}

	matches := make([]uint64, len(voters))
	for i, x := range voters {
		matches[i] = x.Match
	}
	slices.Sort(matches)
	confirmed := max(n.Commit, matches[len(matches)-needs])
	if confirmed >= v.LogSpan(leader).Stored {
		return unconfirmedEntry{}
	}
	return unconfirmedEntry{n.Term, confirmed + 1, strings.Join(v.Voters(leader), "\x00")}
}

// stallFinder finds the stalls of a leader in one view. Stalls are rare and every write asks, so it only samples the demand at
// each multiple of stallStep, and keeps what it has found.
type stallFinder struct {
	leader  string
	sampled TimeSpan
	found   []commitStall
}

// stallStep is short enough for each stall to have two samples.
const stallStep = stallMin / 2

// during returns the stalls that overlap a time.
func (f *stallFinder) during(v replay.View, leader string, from, to sm.Time) []commitStall {
	first := (from/stallStep - 1) * stallStep
	if f.leader != leader || first < f.sampled.From || first > f.sampled.To {
		*f = stallFinder{leader: leader, sampled: TimeSpan{first, first}}
	}
	for f.sampled.To-stallStep <= to && f.sampled.To <= v.Now()-stallStep {
		f.sampled.To = f.sample(v, f.sampled.To)
	}
	return stallsIn(f.found, from, to)
}

// sample looks for a stall that includes the step after a time. It returns the time of the next sample.
func (f *stallFinder) sample(v replay.View, at sm.Time) sm.Time {
	then := facts.ViewAt(v, at)
	d := unconfirmedEntryOf(then, f.leader)

	unchangedUntil := forever
	switch {
	case d != unconfirmedEntry{} && d == unconfirmedEntryOf(facts.ViewAt(v, at+stallStep), f.leader):
		span := f.spanOf(d, then, v)
		if min(span.To, v.Now())-span.From >= stallMin {
			f.found = append(f.found, commitStall{span, f.lateVoters(d, span, v)})
		}
		unchangedUntil = span.To
	case then.Events() < v.Events():
		unchangedUntil = v.Timeline().At(then.Events() + 1).Now()
	}
	return max(at+stallStep, unchangedUntil/stallStep*stallStep)
}

// spanOf returns for how long the leader has the demand of an earlier view.
func (f *stallFinder) spanOf(d unconfirmedEntry, then, v replay.View) TimeSpan {
	lasts := func(v replay.View) bool { return unconfirmedEntryOf(v, f.leader) == d }

	// It can begin before the timeline of a long run does. That carries the entry, since it is not committed.
	span := TimeSpan{facts.FirstView(then, 0, lasts).Now(), forever}
	if !lasts(v) {
		span.To = facts.FirstView(v, then.Events(), func(v replay.View) bool { return !lasts(v) }).Now()
	}
	return span
}

func (f *stallFinder) lateVoters(d unconfirmedEntry, span TimeSpan, v replay.View) (all []lateVoter) {
	due := facts.ViewAt(v, span.From+stallMin-1)
	last := facts.ViewAt(v, span.To-1)
	for _, node := range due.Voters(f.leader) {
		confirmed := func(v replay.View) bool { return v.Progress(f.leader, node).Match >= d.index }
		switch {
		case node == f.leader, confirmed(due):
		case confirmed(last):
			all = append(all, lateVoter{node, facts.FirstView(last, due.Events(), confirmed).Now()})
		default:
			all = append(all, lateVoter{node, span.To})
		}
	}
	return all
}

// stallsIn returns those of some stalls that overlap a time. An empty time counts where it is.
func stallsIn(all []commitStall, from, to sm.Time) []commitStall {
	all = all[sort.Search(len(all), func(i int) bool { return all[i].To > from }):]
	return all[:sort.Search(len(all), func(i int) bool { return all[i].From > max(from, to-1) })]
}

// stallsDuring returns the stalls of the write's leader that overlap a time.
func (t *pathTracer) stallsDuring(from, to sm.Time) []commitStall {
	leader := t.proposer()
	found := t.finder.during(t.v, leader, from, to)
	if to < t.v.Now()-stallMin || Last(found).To == forever {
		return found
	}

	young, isKnown := t.young[leader]
	if !isKnown {
		young = t.youngStall(leader)
		t.young = map[string][]commitStall{leader: young}
	}
	return slices.Concat(found, stallsIn(young, from, to))
}

// youngStall returns the stall at the end of the view, if it is certain before stallMin has passed: no follower that lacks the
// entry is merely slow. Otherwise, it returns nil.
func (t *pathTracer) youngStall(leader string) []commitStall {
	now := t.v.Now()
	then := facts.ViewAt(t.v, now-lately)
	d := unconfirmedEntryOf(t.v, leader)
	if d == (unconfirmedEntry{}) || d != unconfirmedEntryOf(then, leader) {
		return nil
	}

	span := t.finder.spanOf(d, then, t.v)
	late := t.finder.lateVoters(d, span, t.v)
	for _, voter := range late {
		if !slices.ContainsFunc(t.followerDelays(voter.node, now-lately, now), PathStretch.isBlockade) {
			return nil
		}
	}
	return []commitStall{{span, late}}
}

// isBlockade reports whether a wait goes back to an obstacle other than a delay, which passes by itself.
func (s PathStretch) isBlockade() bool {
	isDelayed := s.Faulted() && !s.Held
	return s.isObstacle() && !isDelayed
}
