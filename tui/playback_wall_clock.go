package tui

import (
	"errors"
	"time"
)

// This file has what is different if the cluster runs on the wall clock. It never stops, and its run
// cannot be repeated.

// idleFrameEvery is the time between frames while only the wall clock changes.
const idleFrameEvery = 100 * time.Millisecond

var (
	errWallStops = errors.New("the wall clock cannot stop. Press [ to step through the past while the cluster runs")
	errWallPace  = errors.New("the wall clock has only one speed. Press [ and space to play the past at your own pace")
	errWallBreak = errors.New("a breakpoint cannot stop the wall clock. Press / to search what has happened")
	errWallOnce  = errors.New("a run on the wall clock cannot be reproduced. To keep it, type: save run.rsc")
	errWallUndo  = errors.New("the wall clock cannot go back, so there is no undo and no branch. To heal faults, press x")
)

// followWallClock takes what the cluster has reported since the last command.
func (m *Model) followWallClock() {
	b := m.currentBranch()
	if !b.OnWallClock() || !b.Live() || m.queue.busy || b.Report().Full {
		return
	}

	b.Poll()
	if report := b.Report(); report.Dead != nil || report.Full {
		m.clusterEnded()
	}
}

// wallKeys explains the keys that mean something else on the wall clock.
var wallKeys = keyTable{"wall clock", []keyBinding{
	{keys: "[", help: "look at the past. The cluster keeps running, and s, f, e and space only work there"},
	{keys: "end", help: "return to the present, the only moment at which you can act"},
}}.doc()
