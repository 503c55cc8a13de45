package debugger

import (
	"raftscope/engine"
	"raftscope/replay"
)

// UpdateStandby keeps an undo quick where there are no checkpoints: see [engine.Standby]. Call it after each change, and from time to time
// while a command runs. It returns at once, and runs nothing for a user who only looks at what a file has.
func (d *Debugger) UpdateStandby() {
	b := d.current
	if d.pool == nil || !d.pool.standby.Needed() || b.OnlyRead() || !b.Live() {
		return
	}

	b.followRun()
	present := b.run.At(b.run.Events()).Later(b.report.At)
	if d.CanFork(present) == nil {
		d.pool.standby.Follow(present, b.beforeLastAction(present.Events()))
	}
}

// lastAction is what beforeLastAction has found so far. A run in real time has too many commands to read them for each frame.
type lastAction struct {
	before engine.Moment
	read   int // events
}

// beforeLastAction returns where an undo leads after a number of events, which must not decrease. Without an action, that is the
// beginning.
func (b *Branch) beforeLastAction(events int) replay.View {
	last := &b.lastAction
	if len(b.actionsAfter(last.read, 1)) > 0 {
		// The new commands can belong to the action before them.
		for a := range b.actions(b.commands(last.before.Events, events)) {
			last.before = engine.Moment{At: a.before.Now(), Events: a.before.Events()}
		}
	}

	last.read = events
	return b.run.At(last.before.Events).Later(last.before.At)
}
