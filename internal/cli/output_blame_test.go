package cli

import (
	"fmt"
	"html"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/periods"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
)

// suspect is a fault or a setting, with a pattern for the words that name it.
type suspect struct{ command, words string }

func slowDisk(node string, ms int) suspect {
	return suspect{fmt.Sprintf("delay disk %s by=%dms", node, ms),
		strings.ReplaceAll(`@'s (slow )?(disk|write of|main goroutine, which \w+ writing)|@ is .* its disk`, "@", node)}
}

func slowFSM(node string, ms int) suspect {
	return suspect{fmt.Sprintf("delay fsm %s by=%dms", node, ms), node + `'s (full )?(FSM|state machine)`}
}

func slowLink(leader, node string, ms int) suspect {
	return suspect{fmt.Sprintf("delay message %s>%s by=%dms", leader, node, ms), `(network to|way to|way back from) ` + node}
}

// blameCases are what slows down the writes of the leader n1. Its voters are n1 to n5, and n6 has no vote.
var blameCases = []struct {
	name, options string
	harmful       []suspect
	waited        string // a pattern for what the writes wait for most. A commit only needs the two fastest followers
	spare         string // a node that no commit waits for
}{
	{"the leader's disk", "", []suspect{slowDisk("n1", 50)}, "n1's disk", "n2"},
	{"the leader's FSM", "disk-mode=pipelined", []suspect{slowFSM("n1", 25)}, "n1's FSM queue", "n2"},
	{"followers' disks", "inflight=8", []suspect{slowDisk("n2", 40), slowDisk("n3", 55), slowDisk("n5", 70)}, "n2's disk", "n6"},
	{"links", "inflight=1", []suspect{slowLink("n1", "n2", 70), slowLink("n1", "n4", 40), slowLink("n1", "n5", 55)}, "the network to n4( or n5)?", "n6"},
	{"disks and a link", "", []suspect{slowDisk("n2", 50), slowLink("n1", "n3", 60), slowDisk("n4", 40)}, "the network to n3", "n6"},
	{"a disk while others are down", "", []suspect{slowDisk("n2", 50), {command: "crash n4; crash n5"}}, "n2's disk", "n6"},
	{"full batches", "MaxAppendEntries=1 net=20ms..30ms", nil, "full batches to n[2-5][^%]*", "n6"},
}

// harmlessFaults cannot slow down a write that does not need the spare node.
func harmlessFaults(spare string) []suspect {
	return []suspect{
		slowDisk(spare, 150), slowLink("n1", spare, 100), slowFSM(spare, 50),
		{"hold snapshot n1; snapshot n1", `(?i)snapshot`},
		{"hold compact n6; snapshot n6", `compact`},
	}
}

var (
	sentenceEnd = regexp.MustCompile(`\n|\. `)
	givesCause  = regexp.MustCompile(`(?i)\b(writes?|took|it|exec#\d+)\b.*(because|wait(s|ed)? .*for|spent)`)
	deniesCause = regexp.MustCompile(`not wait for|it writes`) // the latter is about a node
	waitsCell   = regexp.MustCompile(`(?m)(?:^|  )(\S+(?: \S+)* \d+ %)`)
	blockTag    = regexp.MustCompile(`(?s)<(style|script).*?</(style|script)>|</(p|li|h\d|div|td|th|summary|text|title)>`)
	anyTag      = regexp.MustCompile(`<[^>]*>`)
)

// causesIn returns the sentences of a text that say what writes spent their time on. A list of the injected faults says nothing of that.
func causesIn(text string) (causes string) {
	for _, sentence := range sentenceEnd.Split(text, -1) {
		if givesCause.MatchString(sentence) && !deniesCause.MatchString(sentence) {
			causes += sentence + "\n"
		}
	}
	return causes
}

// waitsIn returns what the rows of a table of periods say that writes waited for, one row a line.
// A cell that does not fit is below its row, after a label.
func waitsIn(text string) (waits string) {
	for _, cell := range waitsCell.FindAllStringSubmatch(text, -1) {
		waits += strings.TrimPrefix(cell[1], periods.WaitedFor+" ") + "\n"
	}
	return waits
}

// givesMostTo reports whether a row of waits begins with a cause, and gives it at least half of the time.
func givesMostTo(waits, cause string) bool {
	return regexp.MustCompile(`(?m)^` + cause + ` ([5-9]\d|100) %`).MatchString(waits)
}

// The control of TestBlame: wherever the cell is, another cause or a small share does not pass.
func TestBlameReadsBothLayouts(t *testing.T) {
	const row = "2.406–4.907  87       0  744 ms"

	for _, before := range []string{row + "  ", row + "\n             waited for "} {
		for cell, want := range map[string]bool{
			"n2's disk 67 %, n3's disk 19 %": true,
			"n3's disk 67 %, n2's disk 19 %": false,
			"n2's disk 49 %":                 false,
			"n1's or n2's disk 90 %":         false,
		} {
			if got := givesMostTo(waitsIn(before+cell), "n2's disk"); got != want {
				t.Errorf("gives most to n2's disk: %t, want %t:\n%s", got, want, before+cell)
			}
		}
	}
}

// liveText returns what the live view knows at the end of a recording: what is wrong, and its table of periods.
func liveText(t *testing.T, path string) string {
	traffic := new(health.TrafficWindow).At(timelinetest.Recorded(t, path).View())
	return strings.Join(traffic.Wrong.Texts(), "\n") + "\n" + traffic.Table.Text(len(traffic.Table.Events))
}

// viewsOf runs a scenario, and returns the text of each view.
func viewsOf(t *testing.T, scenario string) map[string]string {
	t.Chdir(t.TempDir())
	output := func(in string, args ...string) string {
		status, out, errs := call(t.Context(), in, args...)
		if status != 0 {
			t.Fatalf("%v: status %d: %s\n%s", args, status, errs, scenario)
		}
		return out
	}
	_, summary, _ := strings.Cut(output(scenario, "run", "--record", "a.rsc", "-"), "\n= ")
	page := output("", "export", "a.rsc", "--to", "html", "-o", "-")
	return map[string]string{
		"cockpit": liveText(t, "a.rsc"),
		"run":     summary,
		"slow":    output("", "slow", "a.rsc"),
		"report":  output("", "report", "a.rsc"),
		"html":    html.UnescapeString(anyTag.ReplaceAllString(blockTag.ReplaceAllString(page, "\n"), "")),
	}
}

// TestBlame checks that the table of every view names what the writes wait for, and that no view blames a fault that cannot matter.
// Package experiments checks the causes themselves, in random clusters.
func TestBlame(t *testing.T) {
	tier.SlowSweep(t)
	needsEqualRuns(t)
	for i := range 2 * len(blameCases) {
		c := blameCases[i/2]
		faults := harmlessFaults(c.spare)
		harmless := faults[i%len(faults)]
		t.Run(c.name, func(t *testing.T) {
			tier.SampleFew(t, i)
			scenario := "cluster nodes=6 nonvoters=1 leader=n1 TrailingLogs=2 " + c.options + "\n" +
				"run until leader; write n1 set a 1 x4 wait; advance 500ms\n" + harmless.command + "\n" +
				fmt.Sprintf("client rate=60 set=1; advance %dms\n", 1+i%3*700)
			for _, x := range c.harmful {
				scenario += x.command + "\n"
			}
			for view, text := range viewsOf(t, scenario+"advance 2500ms\n") {
				waits := waitsIn(text)
				if !givesMostTo(waits, c.waited) {
					t.Errorf("%s does not give most of the time to %s:\n%s", view, c.waited, waits)
				}
				if causes := waits + causesIn(text); strings.Contains(waits, c.spare) || regexp.MustCompile(harmless.words).MatchString(causes) {
					t.Errorf("%s blames %q:\n%s", view, harmless.command, causes)
				}
			}
		})
	}
}

func TestViewsNameTheLimitFirst(t *testing.T) {
	tier.FullOnly(t)
	needsEqualRuns(t)
	for view, text := range viewsOf(t, "cluster MaxAppendEntries=1 net=20ms\nrun until leader; advance 1s; client rate=120 set=1; advance 3s\n") {
		if waits := waitsIn(text); !strings.HasPrefix(waits, "full batches to ") {
			t.Errorf("%s:\n%s", view, waits)
		}
	}
}

// A crash gets no number, and a cleared rule keeps its own.
func TestViewsSayWhichRule(t *testing.T) {
	tier.Slow(t)
	needsEqualRuns(t)
	views := viewsOf(t, "cluster leader=n2\nrun until leader; crash n1; hold fsm n3; clear 1; delay disk n2 by=90ms; write n2 set a 1 wait\n")
	for _, view := range []string{"slow", "report", "html"} {
		if !regexp.MustCompile(`(?i)rule 2: delay disk n2 by=90ms`).MatchString(views[view]) {
			t.Errorf("%s:\n%s", view, views[view])
		}
	}
}
