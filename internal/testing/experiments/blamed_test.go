package experiments

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// claim says that some writes waited because of something.
type claim struct {
	about        string
	causes       []latency.Cause
	percent      int // of the wait, for all causes together
	writes       []clientWrite
	since, until sm.Time // only the wait in this time counts
	countsErrors bool    // an error ends the wait
	namesOneNode bool    // it names the follower that completes the majority, and not which others a commit needs
}

// span returns the time in which the writes of a claim wait.
func (x claim) span() latency.TimeSpan {
	s := latency.TimeSpan{From: max(x.since, x.writes[0].born)}
	for _, w := range x.writes {
		s.To = max(s.To, min(w.answered, x.until))
	}
	return s
}

// readClaims returns the causes of the slow periods, of the stuck writes, and of the slowest write.
func (e *trial) readClaims() (all []claim) {
	s := health.Survey{Top: 1}
	if err := s.Add(e.t.Context(), window.OnlyPart(e.actual)); err != nil {
		e.t.Fatal(err)
	}
	e.incidents = s.Incidents

	for _, p := range s.Table(health.PeriodsMax).Periods {
		if p.Slow {
			all = append(all, e.periodClaim(p))
		}
	}
	for _, item := range s.Stuck {
		if item.Kind == stuck.Writes {
			all = append(all, e.stuckClaim(item))
		}
	}
	for _, w := range s.Slowest {
		all = append(all, e.slowestClaim(e.actual.Machine(w.ID).Machine))
	}
	return slices.DeleteFunc(all, func(x claim) bool { return len(x.causes) == 0 || e.wait(x) < noticeable })
}

// periodClaim leaves out the shares that are as short as the parts of a healthy write. They are true, but no factor is behind them.
func (e *trial) periodClaim(p periods.Period) claim {
	x := claim{about: "the period", since: p.From - e.start, until: p.To - e.start, countsErrors: true, namesOneNode: true}
	x.writes = e.writesWhere(func(w clientWrite) bool { return w.born < x.until && w.answered > x.since })

	for _, share := range p.Shares() {
		if e.wait(x)*sm.Time(share.Percent)/100 <= healthy {
			continue
		}
		x.percent += share.Percent
		x.causes = append(x.causes, share.Causes...)
	}
	return x
}

// stuckClaim is about the end of the oldest write's wait, because it only says what that write waits for now.
func (e *trial) stuckClaim(item stuck.Item) claim {
	const lately = second / 2
	open := e.actual.Unfinished(catalog.Exec)
	oldest := open[slices.IndexFunc(open, func(m replay.MachineView) bool { return m.Born() == item.Since })].Machine

	x := claim{about: "the stuck write", causes: []latency.Cause{item.Cause.Wait}, percent: 100, writes: e.writeOf(oldest), namesOneNode: true}
	x.since = sm.Time(e.length) - lately
	x.until = forever
	return x
}

func (e *trial) slowestClaim(exec *replay.Machine) claim {
	last := facts.LastAttempt(e.actual, exec).Machine
	causes := latency.CulpritsOf(e.actual, last, latency.CallPath(e.actual, exec)).Causes
	return claim{about: "the slowest write", causes: causes, percent: 100, writes: e.writeOf(exec), until: forever, countsErrors: true}
}

func (e *trial) writesWhere(keep func(clientWrite) bool) []clientWrite {
	return slices.DeleteFunc(slices.Clone(e.writesWithout()), func(w clientWrite) bool { return !keep(w) })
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
	latency.OnReplay:     fsmFaults,
	latency.OnFullQueue:  fsmFaults,
	latency.OnSnapshot:   {slowCapture},
	latency.OnNetwork:    {slowLink, lossyLink, farNetwork},
	latency.OnBandwidth:  {thinLink, bandwidth},
	latency.OnCut:        {cutLink},
	latency.OnRPCTimeout: {lossyLink, cutLink},
	latency.OnDown:       {crashed, fullDisk}, // raft panics if it cannot store its term
	latency.OnFreeze:     {frozen, paused},
	latency.OnBatches:    {smallBatches},
	latency.OnDeadlock:   {fullDisk, failingDisk},

	latency.OnRetransmission: {cutLink},
}

// blamedBy returns the factors that a claim points to.
func (e *trial) blamedBy(x claim) []factor {
	return slices.DeleteFunc(e.suspects(), func(f factor) bool {
		return !slices.ContainsFunc(x.causes, func(c latency.Cause) bool { return e.pointsTo(c, f, x) })
	})
}

// blamesBystander reports whether a claim has a cause that points to no factor. Otherwise, a list of everything would pass.
func (e *trial) blamesBystander(x claim) bool {
	return slices.ContainsFunc(x.causes, func(c latency.Cause) bool {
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
