//go:build slow

package scenario

import (
	"regexp"
	"strconv"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

func TestTranscriptCountsRepeats(t *testing.T) {
	tier.Slow(t)
	file, err := grammar.ParseFile("test", strings.NewReader(`cluster nodes=5 leader=n1
run until leader
delay message n1>all by=1ms..9ms
advance 3s ; advance 1s
delay apply n1 by=1ms
write n1 set x 1 x30 wait
write n2 set y 1 x10 wait
disk n3 full
client rate=20 set=1 ; advance 1s`))
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	v, err := Run(t.Context(), file, &out, Options{})
	if err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]int{
		": delayed by rule 1": 3, ": delayed by rule 2": 1, "n1 starts": 0, "since the disk is full": 2, "its disk failed": 2,
		"set x 1: told ok": 4, "told ok (after 26 more like it)": 1, `set y 1: told "node is not the leader"`: 10,
	} {
		if got := strings.Count(out.String(), text); got != want {
			t.Errorf("%d lines with %q, want %d:\n%s", got, text, want, &out)
		}
	}
	matches := strings.Count(out.String(), ": delayed by rule 1")
	for _, found := range regexp.MustCompile(`rule 1 matched (\d+) more`).FindAllStringSubmatch(out.String(), -1) {
		n, _ := strconv.Atoi(found[1])
		matches += n
	}
	if fired := int(v.Status.Rules[0].Fired); matches != fired {
		t.Errorf("the transcript counts %d matches, and the cluster %d", matches, fired)
	}
}
