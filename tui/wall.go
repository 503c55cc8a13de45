package tui

import (
	"errors"
	"slices"
	"strings"
	"time"

	"raftscope/internal/debugger"
	"raftscope/internal/grammar"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/keys"
)

// This file has what is different if the cluster runs on the wall clock. It never stops, and its run
// cannot be repeated.

// idleFrameEvery is the time between frames while only the wall clock changes.
const idleFrameEvery = 100 * time.Millisecond

var (
	errWallStops = errors.New("the wall clock cannot stop. Press [ to step through the past while the cluster runs")
	errWallPace  = errors.New("the wall clock has only one speed. Press [ and space to play the past at your own pace")
	errWallBreak = errors.New("a breakpoint cannot stop the wall clock. Press / to search what has happened")
	errWallOnce  = errors.New("a run on the wall clock cannot be repeated. To keep it, type: save run.rsc")
	errWallUndo  = errors.New("the wall clock cannot go back, so there is no undo and no branch. To heal faults, press x")
)

// followWallClock takes what the cluster has reported since the last command.
func (m *Model) followWallClock() {
	if !m.OnWallClock() || !m.Live() || m.queue.busy || m.Report.Full {
		return
	}
	if m.Poll(); m.Report.Dead != nil || m.Report.Full {
		m.clusterEnded()
	}
}

// commandNotOnWallClock says why a command does not work on the wall clock, or returns nil. now means that the present is on the screen.
func commandNotOnWallClock(c command.Command, now bool) error {
	switch c := c.(type) {
	case grammar.Step:
		if !now {
			return nil
		}
	case command.Undo, command.Redo, command.Branch, command.Branches, command.Diff:
		return errWallUndo
	case command.Share, command.Debug, command.With:
		return errWallOnce
	case command.Save:
		if strings.HasSuffix(c.File, debugger.StoryEnd) {
			return errWallOnce
		}
	}
	return grammar.NotOnWallClock(c)
}

// notOfferedOnWallClock are the commands that the prompt does not complete.
var notOfferedOnWallClock = []string{"step", "break", "watch", "enable", "disable", "delete", "truncate", "disk-queue", "undo", "redo", "branch", "branches", "diff", "with", "share", "debug"}

// wallKeys explains the keys that mean something else on the wall clock.
var wallKeys = keys.Map{Name: "wall clock", Bindings: []keys.Binding{
	{Verb: "[", Keys: []string{"["}, Help: "look at the past. The cluster keeps running, and s, f, e and space only work there"},
	{Verb: "end", Keys: []string{"end"}, Help: "return to the present, the only moment at which you can act"},
}}

// likelyWallKeys returns the keys for the last row, in the present.
func likelyWallKeys() []hint {
	return slices.Insert(hints("w x L tab : /"), 3, hint{"[", "look back"})
}
