//go:build slow

package scenario

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

func TestTranscriptNamesTheLineThatRetransmits(t *testing.T) {
	tier.Slow(t)
	const (
		long   = "rpc-timeout=10s"
		misses = " leader=n1\nrun until leader; run until logs equal and idle\ncut n1 | n3; write n1 set x 1 wait\n"
		heals  = "heal; advance 500ms; expect last n3 = 2\n"
	)
	for _, c := range []struct {
		name, options, rest string
		line, times         int
	}{
		{"advance before the heal", long, "advance 100ms\n" + heals, 4, 2},
		{"later cut", long, heals + "cut n1 | n2 for=10ms", 5, 2},
		{"run that passes", long, "\nisolate leader for=10ms", 5, 1},
		{"run that stops", long, "cut n2 for=10ms; crash n2; crash n2", 4, 2},
		{"no length", long, heals, 0, 0},
		{"advice followed", long + " retransmit=off", "advance 100ms\n" + heals, 0, 0},
		{"asked for", long + " retransmit=on", "cut n2 for=10ms", 0, 0},
		{"short timeout", "", "cut n2 for=10ms", 0, 0},
	} {
		out, _, _ := runText(t, "cluster "+c.options+misses+c.rest, Options{})
		named := strings.Count(out, fmt.Sprintf("line %d gives a partition", c.line))
		if named != c.times || strings.Count(out, "use retransmit=off") != c.times {
			t.Errorf("%s: want line %d and the option %d times in\n%s", c.name, c.line, c.times, out)
		}
	}
}
