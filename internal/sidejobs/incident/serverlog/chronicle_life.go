package serverlog

import (
	"slices"
	"time"
)

// processStage is the stage of a server's process.
type processStage uint8

const (
	lifeUnknown  processStage = iota
	lifeLaunched              // raft has not started yet
	lifeRunning
	lifeStopping // raft still runs
	lifeStopped
	lifeSealing // raft still runs
	lifeSealed
	lifeDead
)

// isLeaving reports whether somebody has asked the server to stop or to seal.
func (l processStage) isLeaving() bool { return l >= lifeStopping && l <= lifeSealed }

// lacksRaft reports whether raft has ended, or not started yet.
func (l processStage) lacksRaft() bool {
	return l == lifeLaunched || l == lifeStopped || l == lifeSealed || l == lifeDead
}

func (l processStage) state() State {
	switch l {
	case lifeLaunched:
		return StateStarting
	case lifeStopping, lifeStopped:
		return StateStopped
	case lifeSealing, lifeSealed:
		return StateSealed
	case lifeDead:
		return StateDown
	}
	return StateSilent
}

// processState is what a server's own lines have shown so far.
type processState struct {
	stage    processStage
	idle     *stateClaim  // that it is in this stage; nil while it runs
	since    time.Time    // when raft started, or the server was asked to stop
	leftAt   time.Time    // when it was last asked to stop or to seal; zero if it has failed since
	launches bool         // its log shows when the process starts, so "initial configuration" alone is no restart
	inBanner bool         // Vault has begun to start, and has not been asked to stop since
	unseal   *claimMoment // at which raft last started in a sealed server
	diskAt   time.Time    // of its last disk error

	launchedAt    time.Time
	failedToStart bool          // it has said so itself, as the reason of its last death
	dying         *undatedDeath // nil once a line shows that it has happened

	stored    uint64 // it is known to have had the entries up to here
	address   string // that it gives itself in this life
	listed    string // its address in the configuration that it started with
	announced string // the last address that the application has given at a start
	moved     bool   // that these differ is noted
}

// followProcess reads what a line says about the process that wrote it.
func (c *chronicle) followProcess(m *chronicleServer, rec *lineRecord) {
	e := &rec.Event
	if m.dying != nil && !e.IsUndated() {
		c.boundDeath(m, e)
	}
	if m.idle != nil && m.staysIdleUntil(rec) {
		m.idle.confirm(e.At, e.Line)
	}

	switch e.Kind {
	case Launched:
		c.launch(m, rec)
	case Started:
		c.startRaft(m, e)
	case ShuttingDown, ShutDown, Sealing, Sealed:
		c.stop(m, rec)
	case Unsealed:
		c.unseal(m, e)
	case Panicked, Died, StartFailed:
		c.die(m, e)
	case SteppedDown:
		if e.Reason == Shutdown {
			c.setLife(m, lifeStopped, e)
		}
	case Recovered:
		m.stored = 0
		c.note(ChangeRecovery, m, e)
	case DiskFailed:
		if e.At.Sub(m.diskAt) > repeatWindow {
			c.note(ChangeDisk, m, e)
		}
		m.diskAt = e.Until
	case UserRestored, LoadedBackup:
		c.note(ChangeRestore, m, e)
	case InstalledSnapshot:
		c.note(ChangeSnapshot, m, e)
	}

	if m.stage != lifeRunning && c.showsRaftRunning(m, e) {
		c.setLife(m, lifeRunning, e)
	}
	if m.stage.isLeaving() && !m.inBanner {
		e.marks |= whileLeaving
	}
	if m.run != nil {
		m.reviewRun()
	}
	c.followData(m, e)
	c.followAddress(m, rec)
	if e.Kind == Advertised && !m.Shows.Info {
		c.followAnnouncement(m, rec)
	}
}

// showsRaftRunning reports whether a line contradicts that raft has stopped, or never ran. Its goroutines still log during a stop.
func (c *chronicle) showsRaftRunning(m *chronicleServer, e *Event) bool {
	if m.stage == lifeUnknown {
		return !isForeign(e.Kind) || isLeaderNews(e.Kind) || e.Kind == AppError && e.Crash == nil
	}
	if m.stage.isLeaving() && !m.inBanner {
		isAtWork := !e.hasTrait(early) && e.At.Sub(m.since) > maxError || e.hasTrait(following) && e.At.Sub(m.since) > maxDelay
		hasRestarted := m.stage == lifeStopped && !m.wouldShowStart(e.At) && isAtWork
		return hasRestarted || e.hasTrait(newRound|winning) && e.At.Sub(m.since) > repeatWindow
	}
	return !e.hasTrait(early)
}

// isSameProcess reports whether a line is of the process that wrote the one before it, and shows that it has run until then.
func (m *chronicleServer) isSameProcess(e *Event) bool {
	switch e.Kind {
	case Launched, Recovered, Restoring, Restored, Started, StartFailed:
		return false
	case Advertised:
		return e.Reason == HasEntries
	case Panicked, Died: // a supervisor can report a death much later
		return e.Reason != Exited
	case AppError, Other, DiskFailed, SnapshotFailed: // a new process can log these before raft starts
		return m.launches && e.Crash == nil
	}
	return true
}

// staysIdleUntil reports whether a server's own line shows that its stage has lasted until then.
func (m *chronicleServer) staysIdleUntil(rec *lineRecord) bool {
	if m.lacksTime(rec) || !m.wouldShowStart(rec.At) {
		return false
	}

	mayHaveBeenKilled := m.stage == lifeSealed || m.stage == lifeLaunched
	return rec.Kind != Launched || !mayHaveBeenKilled
}

// lacksTime reports whether a line is a banner in a log without INFO. The next line with a time can then come days later.
func (m *chronicleServer) lacksTime(rec *lineRecord) bool { return rec.undated && !m.Shows.Info }

// wouldShowStart reports whether a server's log would have a line for a restart just before a time.
func (m *chronicleServer) wouldShowStart(at time.Time) bool {
	return m.launches || m.ShowsAt(at).Info && !m.MayHideStart(at)
}

func (c *chronicle) setLife(m *chronicleServer, now processStage, e *Event) {
	if now.isLeaving() && !m.stage.isLeaving() {
		m.leftAt = e.At
		if m.removed { // a leave begins with that
			m.leftAt = m.removedAt
		}
	}

	m.stage = now
	m.since = e.At
	m.inBanner = m.inBanner && now == lifeRunning

	m.idle = nil
	c.changed = true
	if now != lifeRunning && now != lifeUnknown {
		c.begin(&m.idle, e)
	}
}

func (c *chronicle) launch(m *chronicleServer, rec *lineRecord) {
	e := &rec.Event

	// Vault has several such lines. A collector's time for them can be later than that of raft's first line.
	isSameStart := m.inBanner && (m.stage != lifeRunning || e.At.Sub(later(m.since, m.launchedAt)) < maxError)
	if isSameStart {
		return
	}

	// A program that buffers its log while it starts prints those lines after its fatal error.
	w, _ := lifecycleWordingOf(e.Line.Text)
	if m.stage == lifeDead && m.failedToStart && w.isBuffered {
		return
	}

	m.launchedAt = e.At
	mayBeOlder := m.lacksTime(rec)
	if mayBeOlder && m.last.at.IsZero() {
		c.beginLog(m, e)
		return
	}

	variant := c.endLife(m, e)
	if mayBeOlder {
		variant |= lacksTime
	}
	m.launches = true
	m.address = ""
	c.setLife(m, lifeLaunched, e)
	m.inBanner = e.Reason == AwaitsUnseal
	switch {
	case !m.Shows.Info: // its log would show neither an unseal nor that raft starts
		m.stage = lifeRunning
		m.idle = nil
	case e.Reason == AwaitsUnseal:
		m.stage = lifeSealed
		variant |= startsSealed
	}
	c.note(ChangeStart, m, e).details = variant
}

// beginLog reads a log's first banner, if that does not tell when the server started.
func (c *chronicle) beginLog(m *chronicleServer, e *Event) {
	m.launches = true
	m.stage = lifeRunning
	m.inBanner = e.Reason == AwaitsUnseal
	c.note(ChangeOther, m, e).details = logBegins
}

// endLife ends the process before a start.
func (c *chronicle) endLife(m *chronicleServer, start *Event) (v changeDetails) {
	if m.stage == lifeRunning {
		m.leftAt = time.Time{}
		if m.lastRole != "" || m.launches { // or else its lines so far can be of this start
			v = startsAgain
		}
		if m.launches && m.Shows.Leading {
			v = startsUnannounced
		}
	}

	if m.run != nil {
		m.run.restarts = true
	}
	c.forgetFailures(m)
	if vacancy := c.endRaft(m, start, false); vacancy != nil {
		vacancy.beganEarlier = true
	}
	return v
}

// endRaft ends the role of a server whose raft has stopped. It returns the vacancy that this begins, or nil.
func (c *chronicle) endRaft(m *chronicleServer, e *Event, planned bool) *leaderVacancy {
	c.endCandidacy(m)
	for _, peer := range c.members {
		if peer.run != nil && slices.Contains(peer.run.waiting, m) { // it no longer watches that peer
			c.forgetFailures(peer)
		}
	}

	wasLast := c.release(m)
	if !wasLast || !m.Shows.Leading {
		return nil
	}

	v := c.beginVacancy(m, e)
	v.planned = planned || m.stage.isLeaving()
	v.troubled = !v.planned
	return v
}

func (c *chronicle) startRaft(m *chronicleServer, e *Event) {
	m.moved = false
	m.listed = addressIn(e, m.Name)

	switch was := m.stage; {
	case was == lifeSealed || was == lifeSealing:
		c.setLife(m, lifeRunning, e)
		m.unseal = c.note(ChangeUnseal, m, e)
	case was == lifeLaunched:
		launched := m.since
		c.setLife(m, lifeRunning, e)
		if e.At.Sub(launched) < rowMin {
			m.since = launched
		}
	case was == lifeRunning && m.launches && m.app() == "vault": // when it is initialized, Vault restarts raft
		m.leads.confirm(e.At, e.Line)
		c.endRaft(m, e, true)
	default:
		variant := c.endLife(m, e)
		m.address = ""
		c.setLife(m, lifeRunning, e)
		c.note(ChangeStart, m, e).details = variant
	}
}

func (c *chronicle) unseal(m *chronicleServer, e *Event) {
	switch {
	case m.stage == lifeSealed || m.stage == lifeUnknown:
		c.setLife(m, lifeRunning, e)
		c.note(ChangeUnseal, m, e)
	case m.unseal != nil && e.At.Sub(m.unseal.at) < maxError:
		m.unseal.line = *e
	case m.unseal != nil: // raft starts first if the server is new
		c.note(ChangeUnseal, m, e)
	}
	m.unseal = nil
}

func (c *chronicle) stop(m *chronicleServer, rec *lineRecord) {
	e := &rec.Event
	if e.Kind == ShutDown && (m.stage == lifeLaunched || m.stage == lifeDead) { // it cleans up after a failed start
		return
	}

	isShutdown := e.Kind == ShuttingDown || e.Kind == ShutDown
	raftEnds := e.Kind == ShutDown || e.Kind == Sealed
	wasStopping := m.stage == lifeStopping || m.stage == lifeStopped

	if r := m.run; r != nil && e.At.Sub(r.first) <= resolution { // the lines of two servers can change places
		r.planned = true
	}

	kind := ChangeKind("")
	switch {
	case isShutdown && !wasStopping:
		kind = ChangeStop
		c.setLife(m, lifeStopping, e)
	case !isShutdown && !m.stage.isLeaving():
		kind = ChangeSeal
		c.setLife(m, lifeSealing, e)
	}

	if raftEnds {
		c.endRaft(m, e, true)
		c.changed = true
		m.stage = lifeSealed
		if isShutdown || wasStopping {
			m.stage = lifeStopped
		}
	}
	switch {
	case kind == "":
	case m.lacksTime(rec):
		m.idle = nil
		c.note(kind, m, e).details = lacksTime
	default:
		c.note(kind, m, e)
	}
}

func (c *chronicle) die(m *chronicleServer, e *Event) {
	// Consul and Nomad exit with status 1 after SIGTERM, and a supervisor logs that as a failure.
	if m.stage == lifeStopped && e.Reason == Exited && e.At.Sub(m.since) < deathWindow {
		e.marks |= afterStop
		return
	}

	isSameDeath := e.Reason == Exited || e.At.Sub(m.since) < deathWindow
	if m.stage == lifeDead && isSameDeath {
		m.failedToStart = m.failedToStart || saysStartFailed(e)
		return
	}

	if e.IsUndated() {
		listened := m.stage == lifeRunning && e.Kind != StartFailed && m.refuses == nil
		m.dying = &undatedDeath{listened: listened}
		c.drop(&m.leads)
	} else {
		c.endRaft(m, e, false)
	}

	m.leftAt = time.Time{}
	m.failedToStart = saysStartFailed(e)
	c.setLife(m, lifeDead, e)
	if m.dying != nil {
		m.idle = nil
	}
	c.note(ChangeDeath, m, e).death = m.dying
}

func saysStartFailed(e *Event) bool { return e.Kind == StartFailed && e.Reason != Exited }

// undatedDeath is a death whose line has no time, like a panic. It can come days after the line before it.
type undatedDeath struct {
	listened bool      // until then, so a refused connection shows that it has happened
	by       time.Time // zero if no line shows that
}

// boundDeath reads the first line that must have been written after an undated death.
func (c *chronicle) boundDeath(m *chronicleServer, e *Event) {
	m.dying.by = e.At
	m.dying = nil

	if v := c.endRaft(m, e, false); v != nil {
		v.beganEarlier = true
	}
	c.setLife(m, lifeDead, e)
	c.note(ChangeOther, m, e).details = showsDeath
}
