package tui

import (
	"cmp"
	"math"
	"slices"
	"time"

	"raftscope/internal/explain/health"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/tui/internal/prompt"
)

// No speed suits every run. A few steps per second would take minutes for a second of load, and in real time a write is over at once.
// So there is a speed for each purpose, and + and - only change the one in use:
//
//	L 2       the load runs at 1x
//	+         at 2x
//	enter R   a write plays at 4 steps per second
//	space     it has ended, so the load runs at 2x

// playbackPurpose is what the user watches during a run.
type playbackPurpose uint8

const (
	forSteps playbackPurpose = iota // single operations
	forLoad
	purposesEnd
)

// playbackSituation has all that decides the purpose of a run.
type playbackSituation struct {
	hasLoad  bool // now, or later in a recording
	replays  bool // R plays one operation
	isOpened bool // the user has asked for the subject. What a breakpoint shows does not count
	goesOn   bool // the subject will end, and has not yet
}

func (s playbackSituation) purpose() playbackPurpose {
	watchesSubject := s.replays || s.isOpened && s.goesOn
	if s.hasLoad && !watchesSubject {
		return forLoad
	}
	return forSteps
}

// playbackSituation returns what decides the purpose of a run from the moment on the screen.
func (m *Model) playbackSituation(replays bool) playbackSituation {
	s, u := &m.scene, m.subjects()
	watched := playTarget(s)
	return playbackSituation{
		hasLoad:  s.Loaded || m.currentBranch().IsRecording() && health.Steady(s.Last),
		replays:  replays,
		isOpened: s.Subject != 0 && u.wanted() != 0 && !u.isCovered && !u.isHit,
		goesOn:   watched.Known() && !isOver(s.View, watched),
	}
}

// speedSetting is a speed, with its branch of the ladder in playback_speed.go.
type speedSetting struct {
	speed     prompt.Pace
	fromSteps bool // the speed is in steps, or + has led from there to it
}

func settingOf(speed prompt.Pace) speedSetting { return speedSetting{speed, speed.PerSecond > 0} }

// speedSettings has a setting for each purpose.
type speedSettings struct {
	speedSetting // the one in use
	purpose      playbackPurpose
	kept         [purposesEnd]speedSetting // from the last run for each
}

func firstSpeeds() speedSettings {
	kept := [purposesEnd]speedSetting{forSteps: settingOf(firstSpeed), forLoad: settingOf(realTime)}
	return speedSettings{speedSetting: kept[forSteps], kept: kept}
}

// switchPurpose switches to the setting for a purpose.
func (s *speedSettings) switchPurpose(to playbackPurpose) {
	s.kept[s.purpose] = s.speedSetting
	s.purpose = to
	s.speedSetting = s.kept[to]
}

// useForAll sets the speed for every purpose.
func (s *speedSettings) useForAll(speed prompt.Pace) {
	s.speedSetting = settingOf(speed)
	for p := range s.kept {
		s.kept[p] = s.speedSetting
	}
}

// followLoad gives the current run the speed of the load.
func (p *playback) followLoad() {
	p.switchPurpose(forLoad)
	p.slices = timeSlices{}
}

// returnToLoad gives a run the speed of the load, once the subject has ended or the user has left it. No run slows down for a subject
// by itself, or each write that the user adds would stall the load.
func (m *Model) returnToLoad() {
	p := &m.playback
	if p.purpose == forSteps && !p.mayOutrunRealTime() && m.playbackSituation(p.plays != 0).purpose() == forLoad {
		p.followLoad()
		m.leaveEndedPage()
	}
	if m.subjects().isHit {
		m.leaveEndedPage()
	}
}

// Steps per second and factors of real time have no common order. Under load, 4 steps take a millisecond of the run. In an idle
// cluster, they take 8 s. Two rules let + and - keep their word anyway:
//
//	1/s ── 4/s ── 16/s ──┐
//	                     ├── 1x ── 2x ── 10x ── 100x ── max
//	    0.01x ── 0.1x ───┘
//
// Steps wait for real time, so 1x is never slower. And the keys stay on the branch that the pace was on last.

var (
	firstSpeed = prompt.Pace{PerSecond: 4} // a person can follow it
	realTime   = prompt.Pace{Factor: 1}
	fullSpeed  = prompt.Pace{}

	stepSpeeds = []prompt.Pace{{PerSecond: 1}, firstSpeed, {PerSecond: 16}}
	slowSpeeds = []prompt.Pace{{Factor: 0.01}, {Factor: 0.1}}
	fastSpeeds = []prompt.Pace{realTime, {Factor: 2}, {Factor: 10}, {Factor: 100}, fullSpeed}
)

// compareSpeeds orders two speeds of one branch.
func compareSpeeds(a, b prompt.Pace) int {
	return cmp.Or(
		cmp.Compare(cmp.Or(a.PerSecond, math.MaxInt), cmp.Or(b.PerSecond, math.MaxInt)),
		cmp.Compare(cmp.Or(a.Factor, math.Inf(1)), cmp.Or(b.Factor, math.Inf(1))),
	)
}

// mayOutrunRealTime reports whether steps may outrun real time, because a reader waits for the end of a page or a task.
func (p *playback) mayOutrunRealTime() bool { return p.playing() || p.on && p.until > 0 }

// ladder returns the speeds that + and - go through, the slowest first.
func (p *playback) ladder() []prompt.Pace {
	switch {
	case p.mayOutrunRealTime() && p.speed.PerSecond > 0: // any factor could be slower
		return slices.Concat(stepSpeeds, []prompt.Pace{{PerSecond: 64}, fullSpeed})
	case p.fromSteps && !p.mayOutrunRealTime():
		return slices.Concat(stepSpeeds, fastSpeeds)
	}
	return slices.Concat(slowSpeeds, fastSpeeds)
}

// change goes to the next faster speed, or with -1 to the next slower one. If there is none, the speed stays.
func (p *playback) change(by int) {
	if p.on && p.least > 0 {
		p.speed.PerSecond = p.least
	}
	p.least = 0

	ladder := p.ladder()
	at, isRung := slices.BinarySearchFunc(ladder, p.speed, compareSpeeds)
	if isRung || by < 0 {
		at += by
	}
	if 0 <= at && at < len(ladder) {
		p.speed = ladder[at]
		p.slices = timeSlices{longest: p.slices.longest}
		p.fromSteps = p.fromSteps && !p.slowMotion()
	}
}

// stepStart is when a step began, on both clocks. The zero value lets the next one begin at once.
type stepStart struct {
	real    time.Time
	virtual sm.Time
}

// lead returns how far the step is ahead of real time.
func (s stepStart) lead(now time.Time, reached sm.Time) time.Duration {
	if s.real.IsZero() {
		return 0
	}
	return time.Duration(reached-s.virtual) - now.Sub(s.real)
}

// timeSlices cuts a run at a factor of real time into slices of virtual time, and says when each is due. A factor
// of 0 is full speed. The zero value begins with the shortest slice.
type timeSlices struct {
	longest time.Duration // that the machine gets through in about sliceWork
	due     time.Time     // of the next slice

	since   time.Time     // when the current measurement began
	virtual time.Duration // that has passed since then
	reached float64       // the factor that the last measurement found, or 0
}

const (
	// sliceEvery is the real time between slices. Equal slices keep recordings and share lines small.
	sliceEvery = 40 * time.Millisecond
	// sliceWork is how long a slice should take in real time: long enough to keep the cluster busy, and short enough that
	// space stops it at once. For that, the longest slice is between sliceMin and sliceMax.
	sliceWork = 25 * time.Millisecond
	sliceMin  = 10 * time.Millisecond
	sliceMax  = 30 * time.Second
	// lagMax is how much real time a run catches up. More would look like a jump.
	lagMax = 250 * time.Millisecond
	// measureEvery is how often the true factor is measured, in real time.
	measureEvery = time.Second
)

// next returns the length of the next slice.
func (s *timeSlices) next(factor float64) time.Duration {
	longest := max(s.longest, sliceMin)
	if factor == 0 {
		return longest
	}
	return min(time.Duration(factor*float64(sliceEvery)).Round(grammar.DurationMin), longest)
}

// passed notes that a slice took the real time from began to now. It returns how long to wait for the next one.
func (s *timeSlices) passed(slice time.Duration, factor float64, began, now time.Time) (wait time.Duration) {
	switch took := now.Sub(began); {
	case took < sliceWork/2:
		s.longest = min(max(s.longest, 2*slice), sliceMax)
	case took > 2*sliceWork:
		s.longest = min(slice/2, sliceMax)
	}
	if s.since.IsZero() {
		s.since, s.due = began, began
	}
	s.virtual += slice
	if real := now.Sub(s.since); real >= measureEvery {
		s.reached, s.since, s.virtual = float64(s.virtual)/float64(real), now, 0
	}
	if factor == 0 {
		return 0
	}
	lag := min(max(began.Sub(s.due), 0), lagMax)
	s.due = began.Add(time.Duration(float64(slice)/factor) - lag)
	return max(0, s.due.Sub(now))
}
