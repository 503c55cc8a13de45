package health

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// add adds a finding. The result is valid until the next call.
func (all *Findings) add(v replay.View, kind Kind, line string) *Finding {
	*all = append(*all, Finding{Kind: kind, Line: human.Clean(line), Text: narrate.Sentence(v, line), rank: rankOf(kind)})
	return &(*all)[len(*all)-1]
}

// Wrong words a state, the worst first. Of the violations, it only has the first. It is empty if all is clear.
func (s State) Wrong(v replay.View) (all Findings) {
	if n := len(s.Violations); n > 0 {
		text := narrate.Violation(s.Violations[0])
		if n > 1 {
			text += " raftscope check has the other violations."
		}
		all.add(v, Violation, text)
	}
	for _, line := range s.Diverged {
		all.add(v, WrongData, line)
	}
	for _, x := range stuck.Joined(s.Stuck) {
		all.add(v, Stuck, x.Line).Stuck = x
	}
	if s.Undecided {
		all.add(v, Undecided, "it is not decided whether anything is stuck, because answers may be among the lost events")
	}
	if s.Overdue > 0 && !s.writesAreStuck() {
		writes := human.Count(s.Overdue, "write") + human.Pick(s.Overdue, " has", " have")
		all.add(v, Overdue, writes+" been waiting for "+lasting(v.Overdue())+" or more")
	}
	return all
}

func (s State) writesAreStuck() bool {
	return slices.ContainsFunc(s.Stuck, func(x stuck.Item) bool { return x.Kind == stuck.Writes })
}

// find sets the Findings.
func (s *Survey) find(v replay.View) {
	s.Findings = s.Wrong(v)
	if last := len(s.Findings) - 1; last >= 0 && s.Findings[last].Kind == Overdue {
		s.Findings[last].Quiet = s.Incidents.Last(Stall).Open // that also says why
	}
	for _, line := range knownbugs.Summary(s.Bugs) {
		s.Findings.add(v, Bug, line)
	}
	for _, x := range slices.Concat(s.Incidents, s.Census.Incidents) {
		s.addIncident(v, x)
	}
	for i, p := range s.Writes.Phases {
		if p.Blame.Known() {
			f := s.Findings.add(v, SlowWrites, s.Writes.Phases.Sentence(i))
			f.Span, f.Blame, f.isPhase = p.Span, p.Blame, true
			f.delays(p.Median)
			s.tellOnce(f)
		}
	}
	if len(s.Writes.Slow) > 0 {
		s.addTail(v)
	}
	for i, text := range s.Writes.Troubles() {
		f := s.Findings.add(v, FailedWrites, text)
		if neverAnswered := i == 0 && s.Writes.Never > 0; neverAnswered {
			f.rank = rankOf(Overdue)
		}
	}
	slices.SortStableFunc(s.Findings, byRank)
}

func (s *Survey) addIncident(v replay.View, x Incident) {
	words := TextOf(v, x)
	f := s.Findings.add(v, x.Kind, words.String())
	f.sequel = narrate.Sentence(v, words.Sequel)
	f.Span, f.Incident, f.Blame = x.Span, x, x.Blame
	f.Quiet = !IsListed(v, x) || s.isToldElsewhere(x)
	leaderless := (x.Kind == Failover || x.Kind == Flapping) && x.Took() >= Noticeable
	if x.Kind == Stall || leaderless && s.writesMet(x.Span) {
		f.delays(x.Took() / 2)
	}
}

// writesMet reports whether a write waited or failed during a span. A leader fails its writes in the instant in which it steps down.
func (s *Survey) writesMet(span latency.Span) bool {
	failedThen := func(f latency.Failure) bool { return f.Unknown && f.Worst.Overlap(span) >= 0 }
	return s.Writes.Load.Met(span) || slices.ContainsFunc(s.Writes.Failures, failedThen)
}

// IsListed reports whether an incident belongs into a list of all. A trace can mix several clusters, server logs have their own
// findings, and a node that is down lags as a matter of course.
func IsListed(v replay.View, x Incident) bool {
	return facts.RecordsOf(v.Timeline()).Raft && !x.Follower.Down
}

// isToldElsewhere reports whether another finding says all that an incident does.
func (s *Survey) isToldElsewhere(x Incident) bool {
	switch x.Kind {
	case FullBatch: // it is a slow phase
		return true
	case Stall:
		return x.Open && x.Blame.Known() && s.writesAreStuck()
	case Lag:
		return x.Open && slices.ContainsFunc(s.Stuck, func(item stuck.Item) bool {
			// Snapshots only count under the current leader, but the lag can be much older.
			tellsAPart := item.Kind == stuck.Install && item.Since > x.From+x.Took()/4
			return item.Node == x.Node && !tellsAPart
		})
	case Down:
		endsLeadership := func(c Incident) bool {
			return c.Kind == Failover && c.Node == x.Node && c.From == x.From
		}
		return x.Open && !catalog.ParseCrash(x.Downtime.Reason).IsPanic() && slices.ContainsFunc(s.Incidents, endsLeadership)
	}
	return false
}

// tellOnce keeps either a slow phase or its stalls. The writes that wait out a stall look like a phase, and the stall has the exact
// times. In a longer phase, each slow write can look like a stall.
func (s *Survey) tellOnce(phase *Finding) {
	for i := range s.Findings {
		stall := &s.Findings[i]
		if stall.Kind != Stall || stall.Quiet {
			continue
		}
		sameCause := slices.ContainsFunc(stall.Blame.Causes, func(c latency.Cause) bool { return slices.Contains(phase.Blame.Causes, c) })
		afterChange := stall.Incident.Change.Old != ""
		phaseSaysMore := phase.Blame.Limit.MaxAppendEntries > 0
		stallSaysMore := stall.Incident.Open || stall.Incident.Buffered
		switch {
		case isMostlyIn(phase.Span, stall.Span) && (sameCause || afterChange) && !phaseSaysMore:
			phase.Quiet = true
			return
		case isMostlyIn(stall.Span, phase.Span) && sameCause && !stallSaysMore:
			stall.Quiet = true
		}
	}
}

func isMostlyIn(inner, outer latency.Span) bool {
	return inner.Overlap(outer) >= (inner.To-inner.From)/3*2
}

// addTail adds the writes that were much slower than the median, unless a stall or a phase has them.
func (s *Survey) addTail(v replay.View) {
	most, blame := s.Writes.MostSlow()
	told := slices.ContainsFunc(s.Findings, func(f Finding) bool { return f.harm > 0 && f.Overlap(most.Worst) >= 0 })
	if !told {
		f := s.Findings.add(v, SlowWrites, s.Writes.SlowHeadline())
		f.Span, f.Blame = most.Worst, blame
		someSucceeded := most.Writes > s.Writes.Failed+s.Writes.Unknown // otherwise the errors matter more
		if someSucceeded && s.Writes.HasSlowTail() {
			f.delays(most.Average())
		}
	}
	for _, why := range []string{s.Writes.SlowReason(), WhyNeeded(v, s.Incidents, &s.Writes)} {
		if why != "" {
			s.Findings.add(v, SlowWrites, why)
		}
	}
}
