package blame_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/window"
)

func TestReasonNamesWhatAPowerCutTook(t *testing.T) {
	const (
		start = "\nrun until leader ; run until logs equal and idle ; "
		told  = " ; write leader set x 1 wait ; advance 200ms ; "
	)
	for _, c := range []struct{ name, story, behind, brief string }{
		{"slow", start + "disk all nosync ; delay append n1 by=80ms" + told + "advance 1s", "", "Disk writes on n1 were delayed by 80.0 ms."},
		{"only a crash", start + "disk n1 nosync" + write + "step ; crash n1 power", "", "n1 lost power while writing entry 3."},
		{"flushed", start + "disk all nosync flush=1s" + told + "advance 1s ; crash all power ; restart all", "", ""},
		{
			"repaired", start + "disk n2 nosync" + told + "crash n2 power ; restart n2 ; advance 1s",
			"", "n2 stopped syncing its disk. n2 lost power and forgot entry 3.",
		},
		{
			"repaired by a snapshot", "TrailingLogs=0" + start + "disk n2 nosync" + told + "crash n2 power ; snapshot n1 wait ; advance 2s ; restart n2 ; advance 9s",
			"", "n2 stopped syncing its disk. n2 lost power and forgot entry 3.",
		},
		{
			"one node", start + "disk n2 nosync ; cut n3" + told + "crash n2 power ; heal ; cut n1 ; restart n2 ; advance 5s",
			"n2", "n2 stopped syncing its disk. n3 was cut off. n2 lost power and forgot entry 3. n1 was cut off.",
		},
		{
			"all", start + "disk all nosync" + told + "crash all power ; restart all ; advance 5s",
			"n1 n2 n3", "n1, n2 and n3 stopped syncing their disks. n1, n2 and n3 lost power and forgot entry 3.",
		},
		{
			"vote", "\ndisk n2 nosync ; cut n3 ; run until leader n1 ; write n1 set y 1 wait ; crash n2 power ; heal ; cut n1 ; restart n2\n" +
				"advance 20ms ; timeout n3 ; run until leader n3 ; write n3 set x 1 wait ; advance 3s",
			"n2", "n2 stopped syncing its disk. n2 lost power and forgot another entry 3 and a vote in term 2.",
		},
		{
			"stale match", "nodes=5" + start + "disk n2 nosync ; hold append n3 ; hold append n4 ; hold append n5" + write +
				"advance 50ms ; crash n2 power ; clear 1 ; advance 50ms",
			"n2", "n2 lost power and forgot entry 3. n1 still counted n2's copy, and committed entry 3.",
		},
		{
			"term", "TrailingLogs=1\ndisk all nosync ; run until leader ; transfer n2 wait ; run until leader n2 ; write n2 set y 1 x5 wait\n" +
				"advance 200ms ; snapshot all wait ; crash all power ; disk all heal ; restart n1 n2 ; run until leader" + told +
				"crash leader ; restart n3 ; run until leader n3",
			"n1 n2 n3", "n1, n2 and n3 lost power and forgot term 3.",
		},
		{
			"removal", start + "cut n1" + write + "advance 4s ; disk n1 nosync ; heal ; advance 3s ; crash n1 power",
			"", "n1 lost power and forgot the removal of entry 3.",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			v := scenariotest.Breaking(t, "cluster leader=n1 "+c.story+" ; advance 500ms").View()
			last := v.LastExec()
			r := blame.Explain(v, last, nil)
			words := narrate.ReasonOf(v, &r)
			if !strings.Contains(words.Brief, c.brief) || strings.Contains(words.Full, "sync") != strings.Contains(c.brief, "forgot") {
				t.Errorf("got %q, want %q", words.Brief, c.brief)
			}
			if strings.Contains(words.First, "sync") || c.name == "all" && words.First != "n1, n2 and n3 lost power and forgot entry 3" {
				t.Errorf("a row of a list says %q", words.First)
			}

			var nodes []string
			for _, cut := range blame.PowerCutsBehind(v, last) {
				nodes = append(nodes, cut.Node)
			}
			if got := strings.Join(nodes, " "); got != c.behind {
				t.Errorf("the power cuts of %q are blamed, want %q", got, c.behind)
			}
			if h := narrate.HeadlineOf(v, last.Machine); c.behind != "" && !(strings.Contains(h.Text, "power") && strings.Contains(h.Text, "sync")) {
				t.Errorf("the headline is %q", h.Text)
			}

			newest := windowtest.Roll(t, v.Timeline(), 100, nil).Newest().View().Later(v.Now())
			loaded, _, err := window.WithLifetime(t.Context(), newest, last.Ref())
			if err != nil {
				t.Fatal(err)
			}
			r = blame.Explain(loaded, loaded.Machine(last.ID()), nil)
			if got := narrate.ReasonOf(loaded, &r); got != words {
				t.Errorf("a long run has\n%s\nwant\n%s", got.Full, words.Full)
			}
		})
	}
}
