package tui

import (
	"cmp"
	"math"
	"slices"
	"time"

	"raftscope/sm"
	"raftscope/tui/internal/prompt"
)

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
