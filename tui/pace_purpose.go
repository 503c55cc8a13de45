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

// speedSetting is a speed, with its branch of the ladder in speeds.go.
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
