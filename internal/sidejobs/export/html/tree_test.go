package html

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
)

// The tree of a lost write ends with its truncation, however many messages have failed. Its bars have room for their states.
func TestTreeShowsALoss(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Lines(t, `cluster nodes=9 leader=n1 HeartbeatTimeout=5s ElectionTimeout=5s LeaderLeaseTimeout=5s
run until leader
advance 100ms
cut n1
write n1 set x 1
advance 20s
heal
run until fate exec@1 truncated`)
	_, page := written(t, run, 1<<20)
	_, rows, _ := strings.Cut(page, fmt.Sprintf(`<details class="tree" id="exec-%d">`, run.View().Exec(1).ID()))
	rows, _, _ = strings.Cut(rows, `<p class="legend">`)

	for _, want := range []string{
		`class="pause">[^<]*…`, `more steps, not shown`, `removes entry 3`, `>stored</a> for \d`,
		`>created[^<]*</text>`, `>stored[^<]*</text>`, `>writing[^<]*</text>`, `>deleting[^<]*</text>`,
	} {
		if !regexp.MustCompile(want).MatchString(rows) {
			t.Errorf("the tree lacks %s: %.500s", want, text(rows))
		}
	}
}

func TestOnlyAMessageThatArrivedHasAHead(t *testing.T) {
	tier.Slow(t)
	for commands, want := range map[string]string{
		"advance 500us":              "flying",
		"advance 20ms":               "network network",
		"cut n1 > n2 ; advance 10ms": "flying lost",
		"cut n2 > n1 ; advance 10ms": "network lost",
	} {
		run := scenariotest.Lines(t, "cluster nodes=2 leader=n1\nrun until leader ; advance 200ms ; run until idle\n"+
			"write n1 set x 1 ; run until kind:append-rpc state:sent ; "+commands)
		_, page := written(t, run, 1<<20)
		_, rows, _ := strings.Cut(page, fmt.Sprintf(`<details class="tree" id="exec-%d">`, run.View().Exec(1).ID()))
		rows, _, _ = strings.Cut(rows, `<p class="legend">`)

		var lines []string
		for _, line := range regexp.MustCompile(`<line class="(\w+)"`).FindAllStringSubmatch(rows, -1) {
			lines = append(lines, line[1])
		}
		if got := strings.Join(lines, " "); got != want {
			t.Errorf("%s: the lines are %q, want %q", commands, got, want)
		}
	}
}

func TestLostCopyEndsWithThePowerCut(t *testing.T) {
	run := scenariotest.Breaking(t, "cluster leader=n1\nrun until leader ; run until logs equal and idle ; disk all nosync\n"+
		"write n1 set x 1 ; advance 200ms ; crash n2 power ; advance 1s")
	_, page := written(t, run, 1<<20)
	_, rows, _ := strings.Cut(page, fmt.Sprintf(`<details class="tree" id="exec-%d">`, run.View().Exec(1).ID()))
	rows, _, _ = strings.Cut(rows, `<p class="legend">`)

	for _, want := range []string{`lost in a power cut`, `197\pZms`, `only cached`} {
		if !regexp.MustCompile(want).MatchString(rows) {
			t.Errorf("the tree lacks %s: %s", want, text(rows))
		}
	}
}
