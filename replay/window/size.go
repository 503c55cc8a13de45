package window

import (
	"fmt"
	"os"
	"strconv"
	"time"

	"raftscope/replay/keyframe"
	"raftscope/sm"
)

// SizeEnv names the variable that sets the number of events in a window.
const SizeEnv = "RAFTSCOPE_WINDOW"

// windowSize is the number of events between two keyframes, at least.
type windowSize int

const (
	// usualSize takes a quarter of a second to load, and its keyframe adds about 2 % to a recording.
	usualSize windowSize = 1 << 19
	// windowsInMemory is how many windows a growing timeline has before the next one begins. A run that ends sooner stays whole.
	windowsInMemory = 3
	// lookBack is how far the questions about a moment look into the past, unless the keyframe has samples for them.
	lookBack = sm.Time(2 * time.Second)
)

// CheckSizeEnv fails if SizeEnv is set to something that is no size.
func CheckSizeEnv() error {
	text := os.Getenv(SizeEnv)
	if events, err := strconv.Atoi(text); text != "" && (err != nil || events <= 0) {
		return fmt.Errorf("%s: got %q, expected a number of events, like %d", SizeEnv, text, usualSize)
	}
	return nil
}

// sizeOf returns the size for an option. 0 means the default.
func sizeOf(events int) windowSize {
	if events <= 0 {
		events, _ = strconv.Atoi(os.Getenv(SizeEnv))
	}
	if events <= 0 {
		return usualSize
	}
	return windowSize(min(events, 1<<29))
}

// after returns the number of events that must follow a keyframe. A large backlog makes windows longer, so that carrying it costs
// no more than the run itself.
func (s windowSize) after(k keyframe.Keyframe) int {
	return max(int(s), len(k.Carried)-keyframe.CarriedUsual)
}

// hasRunUp reports whether a timeline from a keyframe has enough past at a later moment.
func (s windowSize) hasRunUp(from keyframe.Point, events int, at sm.Time) bool {
	n := windowSize(events - from.Events)
	return n >= max(s, usualSize)/2 || n >= s/2 && at-from.At >= lookBack
}

// AreFew reports whether some events are a small part of a window. Even a cluster repeats them in a moment.
func AreFew(events uint64) bool { return events <= uint64(sizeOf(0)/16) }
