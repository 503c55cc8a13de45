package latency_test

import (
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
)

func TestPhases(t *testing.T) {
	tier.FullOnly(t)
	const load = "client rate=60 set=1; advance 1s; "
	for i, c := range []struct{ name, options, text, want string }{ // # is a number
		{"two slow followers", "", load + "delay disk n1 by=20ms; advance 1s; delay disk n3 by=20ms; advance 1s",
			"Writes took # ms until 3.0 s, then # ms, mostly because of n1's disk and n3's disk. A commit needs one of these followers."},
		{"healthy", "", load + "advance 2s", ""},
		{"mixed commands", "", "client rate=60; advance 3s", ""},
		{"slow minority", "", load + "delay disk n1 by=200ms; advance 2s", ""},
		{"full requests", "MaxAppendEntries=2 net=10ms", "client rate=300 set=1; advance 1500ms",
			"Writes took up to # ms from 1.# s to 2.# s, mostly because every AppendEntries is full (MaxAppendEntries=2), which allows about 1# writes a second with MaxRPCsInFlight=2."},
		{"full requests to slow disks", "MaxAppendEntries=2", "delay disk n1 by=50ms; delay disk n3 by=50ms; " + load + "advance 1s",
			"Writes took up to # ms from # s to # s, mostly because of n1's disk and n3's disk. A commit needs one of these followers. " +
				"Every AppendEntries is full (MaxAppendEntries=2), which allows about 3# writes a second with MaxRPCsInFlight=2."},
		{"full batches on the leader", "MaxAppendEntries=2", "delay disk n2 by=30ms; client rate=200 set=1; advance 2s",
			"Writes took up to # s from # s to # s, mostly because of n2's disk. Every batch that it stores is full (MaxAppendEntries=2), which allows about 9# writes a second."},
		{"shallow pipeline", "inflight=1 net=30ms", load + "advance 1s",
			"Writes took # ms from # s to # s, mostly because of the network to n1 and the network to n3. A commit needs one of these followers. " +
				"Entries wait to be sent, because the pipeline is full (MaxRPCsInFlight=1)."},
		{"two faults in turn", "", load + "delay disk n2 by=20ms; advance 1s; clear all; advance 1s; crash n1; delay disk n3 by=80ms; advance 2s",
			"Writes took # ms from 4.# s to # s, mostly because of n1's halted process and n3's disk. A commit needs one of these followers.\n" +
				"Writes took # ms until 2.0 s, then # ms until 3.# s, mostly because of n2's disk. After that, writes took # ms."},
		{"deep pipeline", "inflight=64 net=30ms disk=1ms", load,
			"Writes took # ms from # s to # s, mostly because of the network to n1 and the network to n3. A commit needs one of these followers."},
		{"commands that read first", "", "client rate=60; advance 1s; delay disk n2 by=40ms; advance 2s",
			"Writes took # ms until # s, then # ms, mostly because of n2's disk."},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.Sample(t, i)
			v := scenariotest.Lines(t, "cluster leader=n2 "+c.options+"\nrun until leader; "+c.text).View()
			pattern := strings.ReplaceAll(regexp.QuoteMeta(c.want), "#", `[\d.]+`)
			if got := strings.Join(summaryOf(v).Phases.Sentences(), "\n"); !regexp.MustCompile("^" + pattern + "$").MatchString(got) {
				t.Errorf("\n got %s\nwant %s", got, c.want)
			}
		})
	}
}

func TestSlowSaysWhatItCovers(t *testing.T) {
	v := scenariotest.Lines(t, "cluster leader=n2\nrun until leader; client rate=60 set=1; advance 2s; delay disk n2 by=40ms; advance 1s").View()
	slowSays(t, v, `!A write takes`, `!all ok`, `^\d+ writes: \d+ ok, \d+ pending$`, `^on average, 1\.\d–4\.0 s, all phases`)
}
