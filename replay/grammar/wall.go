package grammar

import "errors"

// ClockOption chooses between virtual time and the wall clock.
const ClockOption = "clock"

// Why commands do not work on the wall clock.
var (
	errWallStep  = errors.New("the wall clock cannot stop, so it has no steps. To wait for something, type: run until CONDITION")
	errWallBreak = errors.New("a breakpoint cannot stop the wall clock. To wait for something, type: run until CONDITION")
	errWallPlan  = errors.New("truncate stops the clock between its commands, and the wall clock cannot stop. To only inject its faults, type: truncate wait=off")
	errWallQueue = errors.New("disk-queue needs a simulated disk, and the disks on the wall clock are real")

	errWallTimeout = errors.New("timeout must stop raft to change its timer, and the wall clock cannot stop. To let the timer expire, type: cut NODE")
	errWallCorrupt = errors.New("corrupt raft must stop raft to set a variable, and the wall clock cannot stop")
	errWallForget  = errors.New("acknowledged= must stop the clock at the client's ok, and the wall clock cannot stop. To lose a write before its ok, type: truncate wait=off")
	errWallNoSync  = errors.New("nosync needs a simulated disk, and the disks on the wall clock are real")
)

// wallConflict returns the first option of a cluster on the wall clock that only a simulation has.
func (c *Cluster) wallConflict() optionConflict {
	for _, o := range options() {
		if c.Wall && o.is(simulated) && o.get(c) != o.Default {
			return optionConflict{o.Name, ClockOption, "no " + o.Name + "= on the wall clock, where disks, FSMs and goroutines are real"}
		}
	}
	return optionConflict{}
}

// NotOnWallClock says why a command does not work on the wall clock, and what to type instead. It
// returns nil if the command works there.
func NotOnWallClock(c Command) error {
	switch c := Plain(c).(type) { // the other forms of these verbs work
	case Run:
		return errWallBreak
	case CorruptRaft:
		return errWallCorrupt
	case Disk:
		if c.State == DiskNoSync {
			return errWallNoSync
		}
	case Truncate:
		if c.Acknowledged != "" {
			return errWallForget
		}
		if !c.NoWait {
			return errWallPlan
		}
	case Print:
		if c.What == PrintStack || c.What == PrintRaft {
			return errors.New("print " + string(c.What) + " must re-execute the run, and a run on the wall clock cannot be reproduced. Type: print goroutines NODE")
		}
	}
	return VerbOf(c).NotOnWall
}
