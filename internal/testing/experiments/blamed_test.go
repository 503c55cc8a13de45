package experiments

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// claim says that some writes waited mostly because of something.
type claim struct {
	about        string
	blame        latency.Blame
	writes       []clientWrite
	since, until sm.Time // only the wait in this time counts
	countsErrors bool    // an error ends the wait
	namesOneNode bool    // it says what a write waits for now, and not which other followers it needs
}

// readClaims returns the cause of the slowest write, and those of all findings. One of these is the run's main cause.
func (e *trial) readClaims() (all []claim) {
	s := health.Survey{Wants: latency.Wants{Figures: true, Top: 1}}
	if err := s.Add(e.t.Context(), window.OnlyPart(e.actual)); err != nil {
		e.t.Fatal(err)
	}
	e.incidents, e.phases = s.Incidents, s.Writes.Phases
	for _, f := range s.Findings {
		switch {
		case f.Stuck.Kind == stuck.Writes:
			all = append(all, e.stuckClaim(f.Stuck))
		case f.Kind == health.Stall:
			all = append(all, e.stallClaim(f.Incident))
		case slices.ContainsFunc(s.Writes.Phases, func(p latency.Phase) bool { return p.Span == f.Span }):
			all = append(all, e.phaseClaim(f))
		case f.Kind == health.SlowWrites:
			all = append(all, e.tailClaim(f.Blame, s.Writes.Limit))
		}
	}
	for _, w := range s.Slowest {
		all = append(all, e.slowestClaim(e.actual.Machine(w.ID).Machine))
	}
	return slices.DeleteFunc(all, func(x claim) bool {
		return !x.blame.Known() || e.wait(claim{writes: x.writes, until: forever, countsErrors: true}) < noticeable
	})
}

func (e *trial) phaseClaim(f health.Finding) claim {
	return claim{about: "the phase", blame: f.Blame, writes: e.succeededIn(f.Span), until: forever}
}

func (e *trial) tailClaim(b latency.Blame, limit sm.Time) claim {
	writes := e.writesWhere(func(w clientWrite) bool {
		longest := latency.MainCause(latency.CallPath(e.actual, e.actual.Machine(w.first).Machine))
		hasEnded := w.answered < sm.Time(e.length)
		return hasEnded && w.answered-w.born > limit && slices.Contains(b.Causes, longest.Cause)
	})
	return claim{about: "the slow writes", blame: b, writes: writes, until: forever, countsErrors: true}
}

func (e *trial) stallClaim(x health.Incident) claim {
	return claim{about: "the stall", blame: x.Blame, writes: e.writeOf(x.Machines[0]), since: x.From - e.start, until: x.To - e.start}
}

func (e *trial) stuckClaim(item stuck.Item) claim {
	open := e.actual.Unfinished(catalog.Exec)
	oldest := open[slices.IndexFunc(open, func(m replay.MachineView) bool { return m.Born() == item.Since })].Machine
	b := latency.Blame{Causes: []latency.Cause{item.Cause.Wait}}
	for _, earlier := range item.Cause.Earlier {
		b.Causes = append(b.Causes, earlier.Cause)
	}
	return claim{about: "the stuck write", blame: b, writes: e.writeOf(oldest), since: item.Since - e.start, until: forever, namesOneNode: true}
}

func (e *trial) slowestClaim(exec *replay.Machine) claim {
	last := facts.LastAttempt(e.actual, exec).Machine
	blame := latency.CausesOf(e.actual, latency.Traced{Exec: last, Path: latency.CallPath(e.actual, exec)})
	return claim{about: "the slowest write", blame: blame, writes: e.writeOf(exec), until: forever, countsErrors: true}
}

func (e *trial) writesWhere(keep func(clientWrite) bool) []clientWrite {
	return slices.DeleteFunc(slices.Clone(e.writesWithout()), func(w clientWrite) bool { return !keep(w) })
}

func (e *trial) succeededIn(s latency.Span) []clientWrite {
	return e.writesWhere(func(w clientWrite) bool { return w.ok && s.From <= e.start+w.born && e.start+w.born < s.To })
}

func (e *trial) writeOf(attempt *replay.Machine) []clientWrite {
	first := facts.FirstAttempt(e.actual, attempt).ID()
	return e.writesWhere(func(w clientWrite) bool { return w.first == first })
}

// kindsBehind has what a reader would look for on the node or link that a cause names. A resource that is missing here points
// to nothing, so a claim that blames it fails.
var kindsBehind = map[latency.Resource][]kind{
	latency.OnDisk:       diskFaults,
	latency.OnDiskRate:   {diskRate},
	latency.OnCompaction: {slowDisk},
	latency.OnPersist:    {slowDisk, diskRate},
	latency.OnRestore:    {slowDisk, diskRate},
	latency.OnApply:      fsmFaults,
	latency.OnApplyQueue: fsmFaults,
	latency.OnFullQueue:  fsmFaults,
	latency.OnSnapshot:   {slowCapture},
	latency.OnNetwork:    {slowLink, lossyLink, farNetwork},
	latency.OnBandwidth:  {thinLink, bandwidth},
	latency.OnCut:        {cutLink},
	latency.OnRPCTimeout: {lossyLink, cutLink},
	latency.OnProcess:    {crashed, frozen, paused, fullDisk}, // raft panics if it cannot store its term
	latency.OnBatches:    {smallBatches},
	latency.OnDeadlock:   {fullDisk, failingDisk},

	latency.OnRetransmission: {cutLink},
}

// blamedBy returns the factors that a claim points to.
func (e *trial) blamedBy(x claim) []factor {
	return slices.DeleteFunc(e.suspects(), func(f factor) bool {
		if f.kind == smallBatches && x.blame.Limit.MaxAppendEntries > 0 {
			return false
		}
		return !slices.ContainsFunc(x.blame.Causes, func(c latency.Cause) bool { return e.pointsTo(c, f, x) })
	})
}

// blamesBystander reports whether a claim has a cause that points to no factor. Otherwise, a list of everything would pass.
func (e *trial) blamesBystander(x claim) bool {
	return slices.ContainsFunc(x.blame.Causes, func(c latency.Cause) bool {
		return !slices.ContainsFunc(e.factors, func(f factor) bool { return e.pointsTo(c, f, x) })
	})
}

func (e *trial) pointsTo(c latency.Cause, f factor, x claim) bool {
	isOtherEnd := slices.Contains(linkFaults, f.kind) && c.Node == e.leader
	isThere := f.isLimit() || f.node == c.Node || isOtherEnd
	switch c.Resource {
	case latency.OnElection, latency.OnRetry:
		return slices.Contains(e.triggers(), f)
	case latency.OnCommitTimeout: // it paces full batches, and the retry after a lost request
		return f.kind == smallBatches || f.kind == lossyLink
	case latency.OnBackoff:
		// No option sets the backoff, so the experiment removes the failures before it. While these last, they are the cause.
		hasEnded := f.lasts > 0 && sm.Time(f.from+f.lasts) < x.writes[len(x.writes)-1].answered
		return isThere && (hasEnded || f.kind == lossyLink)
	}
	return isThere && slices.Contains(kindsBehind[c.Resource], f.kind)
}

// triggers returns the faults that can have ended a leadership that an incident tells: its node or its links were gone, or its
// disk refused a write.
func (e *trial) triggers() (all []factor) {
	for _, x := range e.incidents.Of(health.Failover, health.Flapping) {
		for _, f := range e.suspects() {
			isGone := f.kind == cutLink || slices.Contains(processFaults, f.kind)
			refuses := f.kind == fullDisk || f.kind == failingDisk
			hasLed := f.node == x.Change.Old || x.Kind == health.Flapping
			unseats := isGone || refuses && hasLed
			if unseats && e.start+sm.Time(f.from) <= x.To {
				all = append(all, f)
			}
		}
	}
	return all
}
