package serverlog

import (
	"time"
)

// life is the stage of a server's process.
type life uint8

const (
	lifeUnknown  life = iota
	lifeLaunched      // raft has not started yet
	lifeRunning
	lifeStopping // raft still runs
	lifeStopped
	lifeSealing // raft still runs
	lifeSealed
	lifeDead
)

// isLeaving reports whether somebody has asked the server to stop or to seal.
func (l life) isLeaving() bool { return l >= lifeStopping && l <= lifeSealed }

// lifetime is what a server's own lines have shown so far.
type lifetime struct {
	life     life
	since    time.Time // when raft started, or the server was asked to stop
	leftAt   time.Time // when it was last asked to stop or to seal; zero if it has failed since
	launches bool      // its log shows when the process starts, so "initial configuration" alone is no restart
	inBanner bool      // Vault has begun to start, and has not been asked to stop since
	unseal   *moment   // at which raft last started in a sealed server
	diskAt   time.Time // of its last disk error

	// diesLater is set if its death has the time of the line before, in a log that can be quiet for days.
	diesLater bool

	stored    uint64 // it is known to have had the entries up to here
	address   string // that it gives itself in this life
	listed    string // its address in the configuration that it started with
	announced string // the last address that the application has given at a start
	moved     bool   // that these differ is noted
}

// followProcess reads what a line says about the process that wrote it.
func (c *chronicle) followProcess(m *member, rec *record) {
	e := &rec.Event
	switch e.Kind {
	case Launched:
		c.launch(m, rec)
	case Started:
		c.startRaft(m, e)
	case ShuttingDown, ShutDown, Sealing, Sealed:
		c.stop(m, e)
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

	if m.life != lifeRunning && c.showsRaftRunning(m, e) {
		c.doubtStop(m, e.At)
		c.setLife(m, lifeRunning, e)
	}
	if m.life.isLeaving() && !m.inBanner {
		e.marks |= whileLeaving
	}
	c.followData(m, e)
	c.followAddress(m, rec)
	if e.Kind == Advertised && !m.Shows.Info {
		c.followAnnouncement(m, rec)
	}
}

// showsRaftRunning reports whether a line contradicts that raft has stopped, or never ran. Its goroutines still log during a stop.
func (c *chronicle) showsRaftRunning(m *member, e *Event) bool {
	if m.life == lifeUnknown {
		return !isForeign(e.Kind) || isLeaderNews(e.Kind) || e.Kind == AppError && e.Crash == nil
	}
	if m.life.isLeaving() && !m.inBanner {
		isAtWork := !e.is(early) && e.At.Sub(m.since) > maxError || e.is(following) && e.At.Sub(m.since) > maxDelay
		hasRestarted := m.life == lifeStopped && !m.wouldShowStart(e.At) && isAtWork
		return hasRestarted || e.is(newRound|winning) && e.At.Sub(m.since) > repeatWindow
	}
	return !e.is(early)
}

// wouldShowStart reports whether a server's log would have a line for a restart just before a time.
func (m *member) wouldShowStart(at time.Time) bool {
	return m.launches || m.ShowsAt(at).Info && !m.MayHideStart(at)
}

func (c *chronicle) setLife(m *member, now life, e *Event) {
	if now.isLeaving() && !m.life.isLeaving() {
		m.leftAt = e.At
	}

	m.life = now
	m.since = e.At
	m.inBanner = m.inBanner && now == lifeRunning
	c.changed = true
}

func (c *chronicle) launch(m *member, rec *record) {
	e := &rec.Event

	// Vault has several such lines. A collector's time for them can be later than that of raft's first line.
	isSameStart := m.inBanner && (m.life != lifeRunning || e.At.Sub(later(m.since, m.listensSince)) < maxError)
	if isSameStart {
		return
	}

	// Without INFO, the next line with a time can come days after a banner.
	mayBeOlder := rec.undated && !m.Shows.Info
	if mayBeOlder && m.last.at.IsZero() {
		c.beginLog(m, e)
		return
	}

	variant := c.endLife(m, e)
	if mayBeOlder {
		variant |= startedEarlier
		m.outUntil = time.Time{}
	}
	m.launches = true
	m.address = ""
	c.setLife(m, lifeLaunched, e)
	m.inBanner = e.Reason == AwaitsUnseal
	switch {
	case !m.Shows.Info: // its log would show neither an unseal nor that raft starts
		m.life = lifeRunning
		m.lapsed = e.Reason == AwaitsUnseal
	case e.Reason == AwaitsUnseal:
		m.life = lifeSealed
		variant |= startsSealed
	}
	c.note(ChangeStart, m, e).variant = variant
}

// beginLog reads a log's first banner, if that does not tell when the server started.
func (c *chronicle) beginLog(m *member, e *Event) {
	m.launches = true
	m.life = lifeRunning
	m.inBanner = e.Reason == AwaitsUnseal
	m.lapsed = m.inBanner
	c.note(ChangeOther, m, e).variant = logBegins
}

// endLife ends the process before a start.
func (c *chronicle) endLife(m *member, start *Event) (v variant) {
	if m.life == lifeRunning {
		m.leftAt = time.Time{}
		c.fallSilent(m, time.Second, start.At)
		if f := m.failure; f != nil && m.launches && f.first.at.Before(m.since) && !f.caller.Shows.Info { // it may have answered in this life
			rewrite(c.since(m.since), m, StateUnreachable, StateSilent)
		}
		if m.launches && m.Shows.Leading {
			v = startsUnannounced
		}
	}

	c.endReign(m, start, false)
	m.missed = false
	m.listensSince = start.At
	m.follows = nil
	c.showOut(m, start.At)
	if m.failure != nil {
		m.failure.campaigns = false
	}
	return v
}

func (c *chronicle) startRaft(m *member, e *Event) {
	m.moved = false
	m.listed = addressIn(e, m.Name)

	switch was := m.life; {
	case was == lifeSealed || was == lifeSealing:
		c.setLife(m, lifeRunning, e)
		m.unseal = c.note(ChangeUnseal, m, e)
	case was == lifeLaunched:
		launched := m.since
		c.setLife(m, lifeRunning, e)
		if e.At.Sub(launched) < rowMin {
			m.since = launched
			rewrite(c.since(launched), m, StateStarting, c.stateOf(m))
		}
	case was == lifeRunning && m.launches && m.app() == "vault": // when it is initialized, Vault restarts raft
		m.vouch(e.At, e)
		c.endReign(m, e, true)
	default:
		variant := c.endLife(m, e)
		m.address = ""
		c.setLife(m, lifeRunning, e)
		c.note(ChangeStart, m, e).variant = variant
	}
}

func (c *chronicle) unseal(m *member, e *Event) {
	switch {
	case m.life == lifeSealed || m.life == lifeUnknown:
		c.setLife(m, lifeRunning, e)
		c.note(ChangeUnseal, m, e)
	case m.unseal != nil && e.At.Sub(m.unseal.at) < maxError:
		m.unseal.line = *e
	case m.unseal != nil: // raft starts first if the server is new
		c.note(ChangeUnseal, m, e)
	}
	m.unseal = nil
}

func (c *chronicle) stop(m *member, e *Event) {
	if e.Kind == ShutDown && (m.life == lifeLaunched || m.life == lifeDead) { // it cleans up after a failed start
		return
	}

	isShutdown := e.Kind == ShuttingDown || e.Kind == ShutDown
	raftEnds := e.Kind == ShutDown || e.Kind == Sealed
	wasStopping := m.life == lifeStopping || m.life == lifeStopped

	c.forgive(m, e.At)
	kind := ChangeKind("")
	switch {
	case isShutdown && !wasStopping:
		kind = ChangeStop
		c.setLife(m, lifeStopping, e)
	case !isShutdown && !m.life.isLeaving():
		kind = ChangeSeal
		c.setLife(m, lifeSealing, e)
	}

	if raftEnds {
		c.endReign(m, e, true)
		m.life = lifeSealed
		if isShutdown || wasStopping {
			m.life = lifeStopped
		}
	}
	if kind != "" {
		c.note(kind, m, e)
	}
}

func (c *chronicle) die(m *member, e *Event) {
	// Consul and Nomad exit with status 1 after SIGTERM, and a supervisor logs that as a failure.
	if m.life == lifeStopped && e.Reason == Exited && e.At.Sub(m.since) < deathWindow {
		e.marks |= afterStop
		return
	}

	wasDead := m.life == lifeDead && (e.Reason == Exited || e.At.Sub(m.since) < deathWindow)
	if wasDead {
		return
	}
	m.leftAt = time.Time{}
	c.endReign(m, e, false)
	c.setLife(m, lifeDead, e)
	m.diesLater = e.Crash != nil && e.Crash.untimed && !m.Shows.Info && !m.Shows.Leading

	death := c.note(ChangeDeath, m, e)
	if m.diesLater {
		death.variant = diesLater
	}
}

// fallSilent takes back that a server ran after its last line, unless at most grace has passed since then.
func (c *chronicle) fallSilent(m *member, grace time.Duration, now time.Time) {
	if now.Sub(m.last.at) <= grace {
		return
	}

	var after []*moment
	// A log that has ended may just be quiet, if it is a follower's whom nobody has missed.
	isQuiet := c.covered && m.lastRole == Follower && m.lastKind != CannotCampaign && !m.lastFailed.at.After(m.last.at)
	isCovered := isQuiet && !c.losesTrack(m.last.at, m.worked) || m.covers(m.worked) || m.worked.Sub(m.last.at) <= c.detection
	wouldShowStart := isCovered && m.wouldShowStart(m.worked)
	if m.worked.After(m.last.at) && wouldShowStart { // it has answered a leader since
		rewrite(c.since(m.last.at.Add(grace)), m, StateCutOff, StateUnreachable)
		after = c.moments[max(len(c.moments)-len(c.since(m.worked.Add(1)))-1, 0):]
	} else {
		after = c.noteEarlier(ChangeSilence, m, m.last)
	}
	rewrite(after, m, StateUp, presumed)
	rewrite(after, m, StateCutOff, StateUnreachable)
}
