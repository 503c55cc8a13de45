//go:build slow

package latency

import (
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

func TestLongPartsFitTheTable(t *testing.T) {
	tier.OneShard(t)
	write := ListedWrite{Label: "set a-long-key a-long-value", Name: "exec#1234", Took: 2e9}
	write.mostTook = 1e9
	for length := 40; length < 70; length++ {
		write.most = strings.Repeat("x", length)
		for line := range strings.SplitSeq(new(Summary).SlowestText([]ListedWrite{write}, 0, 80), "\n") {
			if len([]rune(line)) > 80 {
				t.Fatalf("%q is too long", line)
			}
		}
	}
}
