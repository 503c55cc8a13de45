package faultlist_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// historyOf returns the history of some commands. Each has its index as its position and as its time.
func historyOf(line string) *faultlist.History {
	h := new(faultlist.History)
	run := replay.NewTimeline()
	options, _ := run.Options()
	for i, text := range strings.Split(line, " ; ") {
		h.Take(faultlist.Command{RecordedCommand: run.ParseCommand(text), Event: i, At: sm.Time(i), Options: options, Nodes: []string{"n1", "n2"}})
	}
	return h
}

func TestCommandsEndFaults(t *testing.T) {
	for line, want := range map[string]string{
		"cut n1 | n2 ; heal n2 > n1":                             "partly on [{n1 n2}]",
		"cut n1 | n2 ; heal n2 > n1 ; cut n2 > n1":               "partly on [{n1 n2}]",
		"cut n1 | n2 ; heal n2 > n1 ; heal ; heal":               "healed at 2",
		"cut n1 > n2 ; cut n1 > n2 ; heal n1 | n2":               "healed at 2",
		"bandwidth n1 > n2 1Mbit ; bandwidth n1 | n2 2Mbit":      "ended at 1",
		"timeouts n1 x2 ; timeouts n2 x1 ; timeouts n1 x3":       "ended at 2",
		"freeze n1 ; thaw n2 ; heal ; clear all":                 "active [{n1 }]",
		"crash n1 ; restart n2 ; start all":                      "restarted at 2",
		"disk n1 unreadable 3 ; disk n1 heal unreadable 4":       "active [{n1 }]",
		"disk n1 full ; disk n1 heal nosync ; disk n1 heal":      "healed at 2",
		"hold fsm n1 ; hold fsm n1 ; clear 2 ; heal ; clear all": "cleared at 4",
		"timeout n1": "ended at 0",
	} {
		h := historyOf(line)
		list := h.At(100)
		first := list.BegunAt(0)
		status := list.Status(first)
		stands := status.To == faultlist.Forever

		got := fmt.Sprint(status.State, " ", status.Scope)
		if !stands {
			got = fmt.Sprint(status.State, " at ", int(status.To))
		}
		if got != want || slices.Contains(list.Standing(), first) != stands {
			t.Errorf("%s: got %q, want %q; %d faults stand", line, got, want, len(list.Standing()))
		}
		if first.Kind != faultlist.Once && h.At(1).Status(first).State != faultlist.Active || len(h.At(0).All()) > 0 {
			t.Errorf("%s: the past knows later commands", line)
		}
	}
}

func TestTallyCarriesHitsIntoTheNextWindow(t *testing.T) {
	const rule = "hold fsm n1 count=3"
	before := historyOf(rule)
	before.Hit("rule 1", 7, 10)
	before.Hit("rule 2", 8, 11)
	before.Hit("rule 1", 9, 12)
	ends := map[sm.ID]sm.Time{7: 500, 9: faultlist.Forever}
	tallies := before.At(20).Tallies(func(_ *faultlist.Fault, op sm.ID) sm.Time { return ends[op] })

	h := historyOf(rule)
	h.Hit("rule 1", 9, 12) // the keyframe carries this event too
	if !h.Restore(tallies) || historyOf("heal").Restore(tallies) {
		t.Fatal("tallies must fit their own commands, and no others")
	}
	h.Hit("rule 1", 15, 30)

	for events, want := range map[int]grammar.RuleState{30: {Fired: 2}, 31: {Fired: 3, Spent: true}} {
		list := h.At(events)
		if got := (grammar.RuleState{Fired: list.Hits(list.Rule(1)), Spent: list.IsSpent(list.Rule(1))}); got != want {
			t.Errorf("after %d events: got %+v, want %+v", events, got, want)
		}
	}
	if ops, settled := h.At(31).Operations(h.At(31).Rule(1)); !slices.Equal(ops, []sm.ID{9, 15}) || settled != 500 {
		t.Errorf("it acts on %v, and did on the others until %d", ops, settled)
	}
}

func TestRefusedRuleGetsNoNumber(t *testing.T) {
	list := historyOf(strings.Repeat("hold fsm n1 ; ", faultlist.RulesMax+1) + "clear 1 ; hold fsm n2").At(1000)
	if got := list.Rule(faultlist.RulesMax + 1).Node(); got != "n2" {
		t.Errorf("the rule after the limit is on %s", got)
	}
}

// Some faults of each round never end. Ten times the rounds must still take only ten times as long.
func BenchmarkManyCommands(b *testing.B) {
	const round = "cut n1 | n2 ; cut n1 | n3 ; heal n1 | n3 ; freeze n2 ; crash n2 ; restart n2 ; hold fsm n1 ; clear all ; "
	for _, rounds := range []int{1000, 10_000} {
		b.Run(fmt.Sprint(rounds), func(b *testing.B) {
			for b.Loop() {
				historyOf(strings.Repeat(round, rounds) + "heal")
			}
		})
	}
}
