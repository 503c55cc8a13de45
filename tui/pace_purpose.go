package tui

import (
	"raftscope/internal/explain/health"
	"raftscope/tui/internal/prompt"
)

// No speed suits every run. A few steps per second would take minutes for a second of load, and in real time a write is over at once.
// So there is a speed for each purpose, and + and - only change the one in use:
//
//	L 2       the load runs at 1x
//	+         at 2x
//	enter R   a write plays at 4 steps per second
//	space     it has ended, so the load runs at 2x

// purpose is what the user watches during a run.
type purpose uint8

const (
	forSteps purpose = iota // single operations
	forLoad
	purposesEnd
)

// paceSituation has all that decides the purpose of a run.
type paceSituation struct {
	hasLoad  bool // now, or later in a recording
	replays  bool // R plays one operation
	isOpened bool // the user has asked for the subject. What a breakpoint shows does not count
	goesOn   bool // the subject will end, and has not yet
}

func (s paceSituation) purpose() purpose {
	watchesSubject := s.replays || s.isOpened && s.goesOn
	if s.hasLoad && !watchesSubject {
		return forLoad
	}
	return forSteps
}

// situation returns that of the moment on the screen.
func (m *Model) situation(replays bool) paceSituation {
	s, u := &m.scene, m.subjects()
	watched := playable(s)
	return paceSituation{
		hasLoad:  s.Loaded || m.current().IsRecording() && health.Steady(s.Last),
		replays:  replays,
		isOpened: s.Subject != 0 && u.wanted() != 0 && !u.isCovered && !u.isHit,
		goesOn:   watched.Known() && !isOver(s.View, watched),
	}
}

// setting is a speed, with its branch of the ladder in speeds.go.
type setting struct {
	speed     prompt.Pace
	fromSteps bool // the speed is in steps, or + has led from there to it
}

func settingOf(speed prompt.Pace) setting { return setting{speed, speed.PerSecond > 0} }

// speeds has a setting for each purpose.
type speeds struct {
	setting // the one in use
	purpose purpose
	kept    [purposesEnd]setting // from the last run for each
}

func firstSpeeds() speeds {
	kept := [purposesEnd]setting{forSteps: settingOf(firstSpeed), forLoad: settingOf(realTime)}
	return speeds{setting: kept[forSteps], kept: kept}
}

// suit switches to the setting for a purpose.
func (s *speeds) suit(to purpose) {
	s.kept[s.purpose] = s.setting
	s.purpose = to
	s.setting = s.kept[to]
}

// useForAll sets the speed for every purpose.
func (s *speeds) useForAll(speed prompt.Pace) {
	s.setting = settingOf(speed)
	for p := range s.kept {
		s.kept[p] = s.setting
	}
}

// followLoad gives the current run the speed of the load.
func (p *pace) followLoad() {
	p.suit(forLoad)
	p.slices = timeSlices{}
}

// returnToLoad gives a run the speed of the load, once the subject has ended or the user has left it. No run slows down for a subject
// by itself, or each write that the user adds would stall the load.
func (m *Model) returnToLoad() {
	p := &m.pace
	if p.purpose == forSteps && !p.hurries() && m.situation(p.plays != 0).purpose() == forLoad {
		p.followLoad()
		m.leaveEndedPage()
	}
	if m.subjects().isHit {
		m.leaveEndedPage()
	}
}
