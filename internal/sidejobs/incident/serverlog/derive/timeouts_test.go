package derive_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"time"
)

// timeouts are those of a run. The reader never learns them. They say how late a line can be, and so how late a true claim can.
type timeouts struct{ heartbeat, election, lease, request time.Duration }

var defaultTimeouts = timeouts{heartbeat: time.Second, election: time.Second, lease: time.Second / 2, request: time.Second / 2}

// randomTimeouts returns a fifth to ten times raft's defaults, in varying proportions.
func randomTimeouts(seed uint64) timeouts {
	rnd := rand.New(rand.NewPCG(seed, 4))
	oneOf := func(all ...time.Duration) time.Duration { return all[rnd.IntN(len(all))] }

	heartbeat := oneOf(time.Second/5, time.Second/2, time.Second, 2*time.Second, 5*time.Second, 10*time.Second)
	return timeouts{
		heartbeat: heartbeat,
		election:  oneOf(heartbeat, heartbeat, heartbeat*3/2),
		lease:     oneOf(heartbeat/2, heartbeat/2, heartbeat),
		request:   oneOf(heartbeat/2, heartbeat/2, 2*heartbeat),
	}
}

func (tm timeouts) String() string {
	return fmt.Sprintf("heartbeat %v, election %v, lease %v, request %v", tm.heartbeat, tm.election, tm.lease, tm.request)
}

// lingering is how long a follower believes in a leader that is gone, and how long that leader's requests can still fail.
func (tm timeouts) lingering() time.Duration { return max(3*tm.heartbeat, 2*tm.request) }

// detection is how long ago a claim about a moment can last have been true. A follower misses its leader after up to
// three heartbeat timeouts. A lease and a request take time to expire too.
func (tm timeouts) detection() time.Duration { return 3*tm.heartbeat + tm.lease + tm.request }

// anticipation is how much later "no leader" can become true: the first follower can time out before the last one.
func (tm timeouts) anticipation() time.Duration { return 3 * tm.heartbeat }

// twoLeases is how long a leader can keep its role without a quorum. Each outage is this close to a time without a leader.
func (tm timeouts) twoLeases() time.Duration { return 2 * tm.lease }

func (tm timeouts) sampling() time.Duration { return tm.heartbeat / 4 }

var durationText = regexp.MustCompile(`\b\d+m?s\b`)

// stretch adapts the durations in commands that are written for the default timeouts.
func (tm timeouts) stretch(commands string) string {
	return durationText.ReplaceAllStringFunc(commands, func(text string) string {
		d, _ := time.ParseDuration(text) // the pattern has checked it
		return fmt.Sprintf("%dms", max(d.Milliseconds()*tm.heartbeat.Milliseconds()/1000, 1))
	})
}
