package debuggee

import (
	"math/rand/v2"
	"time"

	"raftscope/engine/internal/rawio"
)

// maybePause pauses in real time at one instant in a hundred. Short pauses are more likely: 1 to 10 µs is as likely
// as 0.1 to 1 s. They are not seeded, because they must differ from run to run.
func maybePause(longest time.Duration) {
	if longest <= 0 || rand.IntN(100) != 0 {
		return
	}
	d := longest
	for range rand.IntN(7) {
		d /= 10
	}
	rawio.Sleep(time.Duration(rand.Int64N(int64(d) + 1)))
}
