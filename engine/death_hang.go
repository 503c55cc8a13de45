package engine

import (
	"fmt"
	"math"
	"os"
	"runtime/debug"
	"slices"
	"sync"
	"time"

	"raftscope/engine/internal/protocol"
	"raftscope/engine/internal/runtimeseed"
	"raftscope/internal/base/awake"
)

// patienceEnv replaces the limits of a patience.
const patienceEnv = "RAFTSCOPE_PATIENCE"

// lookEvery is how often a session looks at a debuggee that is silent.
const lookEvery = awake.Tick

// silenceLimits is how long the debuggee of an app may be silent. Waiting for a processor or a disk counts toward no
// limit, so they can be short even on a loaded machine. With the zero value, only SessionOptions.stuck counts.
type silenceLimits struct {
	asleep time.Duration // with all threads blocked
	busy   time.Duration // of processor time
	growth int64         // in bytes. Garbage is only collected between instants, so an endless loop can fill the memory.
}

func appPatience() (silenceLimits, error) {
	if text := os.Getenv(patienceEnv); text != "" {
		d, err := time.ParseDuration(text)
		if err != nil || d <= 0 {
			return silenceLimits{}, fmt.Errorf("%s is %q, expected a duration like 30s", patienceEnv, text)
		}
		return silenceLimits{d, d, math.MaxInt64}, nil
	}
	asleep := 2 * time.Second
	if !runtimeseed.CanIdleMutexes() {
		asleep = 500 * time.Millisecond // any lock can stop virtual time, so say that soon
	}
	if detectsRaces() {
		return silenceLimits{asleep, protocol.StuckAfter, 4 << 30}, nil
	}
	return silenceLimits{asleep, 5 * time.Second, 1 << 30}, nil
}

var detectsRaces = sync.OnceValue(func() bool {
	info, ok := debug.ReadBuildInfo()
	return ok && slices.Contains(info.Settings, debug.BuildSetting{Key: "-race", Value: "true"})
})

// threadActivity is what the threads of a process are doing.
type threadActivity struct {
	used    time.Duration // processor time so far
	memory  int64         // resident bytes
	asleep  bool          // all of them are blocked
	running int           // the number of one that runs, or zero
}

// silenceState is what an app's debuggee has done since its last frame.
type silenceState struct {
	length, asleep time.Duration
	first          threadActivity
}

// exceeds adds a look that came d after the last one. If a limit is reached, it returns the time that took, and otherwise zero.
func (s *silenceState) exceeds(p silenceLimits, d time.Duration, a threadActivity) time.Duration {
	if s.length == 0 {
		s.first = a
	}
	if s.length += d; a.asleep {
		s.asleep += d
	}
	switch {
	case s.asleep >= p.asleep:
		return p.asleep
	case a.used-s.first.used >= p.busy:
		return p.busy
	case a.memory-s.first.memory >= p.growth:
		return s.length
	}
	return 0
}

// stuckFor counts a look, and returns the limit that a silence has reached, or zero.
func (s *Session) stuckFor(watch *awake.Stopwatch, quiet *silenceState) time.Duration {
	length, paused := watch.Count()
	if length >= s.opt.stuck {
		return s.opt.stuck
	}

	watchesApp := s.silenceLimits != silenceLimits{} && s.greeted // before the first frame, the user's own setup runs
	if !watchesApp {
		return 0
	}
	if paused { // the debuggee has kept working, and its frames are still in the pipe
		*quiet = silenceState{}
	}
	return quiet.exceeds(s.silenceLimits, lookEvery, activityOf(s.process.Pid))
}
