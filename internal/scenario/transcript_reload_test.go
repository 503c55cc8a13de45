//go:build slow

package scenario

import (
	"cmp"
	"regexp"
	"testing"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/tier"
)

// What reload says about the lease is what the node then starts with.
func TestReloadNamesAShortenedLease(t *testing.T) {
	tier.Slow(t)
	said := regexp.MustCompile(`n3 also gets LeaderLeaseTimeout=(\w+)|$`)
	for lines, want := range map[string]string{
		"stop n3 ; advance 1s ; reload n3 HeartbeatTimeout=100ms":        "100ms",
		"crash all ; reload HeartbeatTimeout=200ms":                      "200ms",
		"cluster start=off ; reload HeartbeatTimeout=50ms":               "50ms",
		"crash n3 ; timeouts n3 x0.5 ; reload n3 HeartbeatTimeout=800ms": "400ms",
		"timeouts n3 x10 ; crash n3 ; reload n3 HeartbeatTimeout=100ms":  "",
		"crash n3 ; reload n3 HeartbeatTimeout=500ms":                    "",
		"crash all ; reload n2 HeartbeatTimeout=100ms":                   "",
	} {
		for _, opt := range []Options{{}, {Explain: true}} {
			out, v, err := runText(t, lines+" ; start n3 ; advance 10ms", opt)
			if err != nil {
				t.Fatal(err)
			}
			lease := time.Duration(facts.TimeoutsOf(v.Kept.View(), "n3").Lease)
			if said.FindStringSubmatch(out)[1] != want || lease.String() != cmp.Or(want, "500ms") {
				t.Errorf("the lease is %s, expected %q in\n%s", lease, want, out)
			}
		}
	}
}
