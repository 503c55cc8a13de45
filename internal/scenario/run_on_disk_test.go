package scenario

import (
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
)

// passed returns the timeline of a scenario whose expectations must be met.
func passed(t *testing.T, text string) *replay.Timeline {
	t.Helper()
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	var out strings.Builder
	v, err := Run(t.Context(), parseText(t, text), &out, Options{})
	if err != nil || v.Failed > 0 {
		t.Fatalf("%v\n%s", err, &out)
	}
	return v.Kept
}

const threeEntries = "cluster seed=2 TrailingLogs=0\nrun until leader n3 ; write n3 set x 1 wait ; run until states equal\n"

// behind ends when n1 is down and needs a snapshot of 8 entries.
const behind = threeEntries + "crash n1 ; write n3 set x 2 x5 wait ; snapshot n3 wait\n"

func TestRestartKeepsTheTerm(t *testing.T) {
	passed(t, threeEntries+`crash n1 ; hold meta n1 ; restart n1 ; expect term n1 = 2
		crash n1 ; expect term n1 = 2
		restart n1 ; expect term n1 = 2
		crash n1 ; forge n1 term=9 ; restart n1 ; expect term n1 = 9`)
}

// A node that is down or starting shows the snapshot on its disk.
func TestCrashDuringRestore(t *testing.T) {
	tier.Slow(t)
	passed(t, behind+`hold restore n1 ; restart n1 ; run until count restore n1 = 1 ; expect last n1 = 3
		crash n1 ; expect last n1 = 8
		restart n1 ; run until count restore n1 = 2 ; expect last n1 = 8
		crash n1 ; expect last n1 = 8
		clear all ; restart n1 ; run until restore@n1 DONE ; expect last n1 = 8`)
	passed(t, behind+`fail snapshot n1 after count=1 ; restart n1 ; run until snapshot@n1 FAILED
		crash n1 ; expect last n1 = 8
		restart n1 ; run until restore@n1 DONE ; expect last n1 = 8`)
}

func TestIdleAndLogsEqual(t *testing.T) {
	passed(t, `cluster seed=7
		run until leader ; run until idle ; expect last n1 = 2 and last n2 = 1
		run until idle and logs equal ; expect count append DONE = 3`)
}

// With after, the disk does its work. No sentence and no headline may deny that.
func TestSentencesAboutAfter(t *testing.T) {
	tier.Slow(t)
	const conflict = threeEntries + "cut n3 | n1 n2 ; write n3 set x lost ; run until state n3 follower ; run until leader ; advance 1s\n"
	for _, c := range []struct{ lines, sentence, headline string }{
		{threeEntries + "fail current-term n1 after ; elect n1", "it has written its new term 3 to its disk, but gets an error", "n1 wrote term 3 to disk, but got an error"},
		{threeEntries + "fail last-vote-cand n1 after ; elect n1", "n1 has written the candidate it votes for (itself) to its disk, but", "n1 wrote its vote for itself to disk, but"},
		{threeEntries + "fail last-vote-cand n1 after ; transfer n2", "n1 has written its vote for n2 to its disk, but", "n1 wrote its vote for n2 to disk, but"},
		{threeEntries + "fail append n3 after count=1 ; write n3 set x 2", "its own disk reports an error", "n3 wrote entry 4 to disk, but"},
		{threeEntries + "fail append n1 after count=1 ; write n3 set x 2", "raft does not know that entry 4 is on the disk", "n1 wrote entry 4 to disk, but"},
		{threeEntries + "fail snapshot n1 after ; snapshot n1", "n1 has written its snapshot", "n1 saved a snapshot up to entry 3, but"},
		{threeEntries + "fail compact n1 after ; snapshot n1", "n1 has dropped entries 1–3 from the front of its log, but", "n1 compacted its entries 1–3, but"},
		{behind + "fail restore n1 after count=1 ; restart n1", "n1 has restored its snapshot", "n1 loaded the snapshot up to entry 8, but"},
		{conflict + "fail truncate n3 after count=1 ; heal", "it has truncated its entry 4, but", "n3 removed its entry 4, but"},
		{threeEntries + "crash append n3 after ; write n3 set x 2", "right after its disk is done", "n3 wrote entry 4 to disk, and went down"},
		{threeEntries + "crash append n3 after ; write n3 set x 2 ; run until append@n3 writing ; crash n3", "nothing of that reached its disk", "n3 went down before it had written"},
	} {
		tl := passed(t, c.lines+" ; advance 6s")
		var all strings.Builder
		for from := 0; from < tl.Events(); from = tl.EndOfInstant(from) {
			for part := range narrate.InstantParts(tl, from, tl.EndOfInstant(from)) {
				all.WriteString(narrate.TellInstant(tl, part.From, part.To) + "\n")
			}
		}
		for i := range tl.Events() {
			if e := tl.Event(i); e.Type == sm.Attributed && e.Key == "fault" {
				all.WriteString(narrate.HeadlineOf(tl.View(), tl.Machine(e.Machine)).Text + "\n")
			}
		}
		for _, want := range []string{c.sentence, c.headline} {
			if !strings.Contains(all.String(), want) {
				t.Errorf("%s\nnothing says %q", c.lines, want)
			}
		}
		for line := range strings.Lines(all.String()) {
			for _, denial := range []string{"cannot write", "cannot store", "cannot drop", "cannot restore", "could not write", "could not save", "could not remove", "could not load", "failed to truncate"} {
				if strings.Contains(line, denial) {
					t.Errorf("%s\n%s", c.lines, line)
				}
			}
		}
	}
}
