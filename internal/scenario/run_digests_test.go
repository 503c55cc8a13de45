//go:build slow

package scenario

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
)

// TestLoadedRunsKeepTheirDigests guards resume and share tokens against an update of a library. Under load, a run depends on details
// that the shipped scenarios never reach, such as the encoded size of a message.
//
// Release 2.0.0 has made digests.txt. There is no -update for it: another digest means that stored runs no longer repeat.
func TestLoadedRunsKeepTheirDigests(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("runs are not equal under the race detector")
	}

	pinned, err := os.ReadFile("testdata/loaded/digests.txt")
	if err != nil || len(pinned) == 0 {
		t.Fatalf("no digests: %v", err)
	}
	for line := range strings.Lines(string(pinned)) {
		var name, want string
		var seed uint64
		if _, err := fmt.Sscan(line, &name, &seed, &want); err != nil {
			t.Fatalf("%q: %v", line, err)
		}

		t.Run(fmt.Sprint(name, "-", seed), func(t *testing.T) {
			t.Parallel()
			f := parse(t, "testdata/loaded/"+name)
			f.Cluster.Seed = seed
			if v, err := Judge(t.Context(), f, Options{}); err != nil || v.Digest != want {
				t.Errorf("got the digest %s and error %v, want %s", v.Digest, err, want)
			}
		})
	}
}
