package injected_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/injected"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/faultlist"
)

func TestFaultHasItsScopeSpanAndEnd(t *testing.T) {
	tier.Slow(t)
	const later = " ; advance 100ms ; "
	for commands, want := range map[string]string{
		"cut n1 > n2": "[{n1 n2}] active, heal n1 > n2",
		"cut n2 | n1 n3" + later + "heal n1 | n2":    "[{n2 n3} {n3 n2}] partly on, heal n2 | n1 n3",
		"cut n2 | n3" + later + "heal n2 > n3":       "[{n3 n2}] partly on, heal n2 | n3",
		"cut n2 > n3 for=100ms":                      "[{n2 n3}] healed after 100 ms",
		"bandwidth n1 > n2 1Mbit for=100ms":          "[{n1 n2}] ended after 100 ms",
		"freeze n2" + later + "thaw n2":              "[{n2 }] thawed after 100 ms",
		"freeze n2" + later + "crash n2":             "[{n2 }] ended after 100 ms",
		"crash n2" + later + "restart n2":            "[{n2 }] restarted after 100 ms",
		"disk n2 full" + later + "restart n3":        "[{n2 }] active, disk n2 heal",
		"timeouts n1 x2" + later + "timeouts n1 x1":  "[{n1 }] ended after 100 ms",
		"drop heartbeat n1>n2" + later + "clear all": "[{n1 n2}] cleared after 100 ms",
		"fail fsm n1 count=2 ; write n1 set x 1":     "[{n1 }] active, clear 1",
		"fail fsm n1 count=1 ; write n1 set x 1":     "[{n1 }] spent after",
		"hold append n2 count=1 ; write n1 set x 1":  "[{n2 }] active, release all",
		"corrupt raft n2 commitIndex=1":              "[{n2 }] active, restart n2",
		"corrupt raft n1 startIndex=1 ; transfer n2": "[{n1 }] ended after",
		"disk n2 nosync" + later + "crash n2 power":  "[{n2 }] active, disk n2 heal nosync",
		"disk n2 nosync for=100ms":                   "[{n2 }] healed after 100 ms",
		"disk n2 nosync" + later + "disk n2 heal":    "[{n2 }] healed after 100 ms",
		"disk n2 nosync ; disk n2 full for=100ms":    "[{n2 }] active",
		"disk n2 full ; disk n2 nosync for=100ms":    "[{n2 }] active",
		"timeout n2": "[] ended after 0",
	} {
		v := run(t, "", commands+" ; advance 200ms")
		f := injected.Among(v, []int{int(v.Faults()[0])})[0]

		got := fmt.Sprint(f.Scope, " ", f.State, ", ", f.End)
		if !f.Lasts() {
			got = fmt.Sprint(f.Scope, " ", f.State, " after ", human.Duration(f.To-f.From))
		}
		if !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %q, want %q", commands, got, want)
		}
	}
}

func TestRemediesEndAllFaults(t *testing.T) {
	const faults = "bandwidth n1 | n2 1Mbit ; disk n2 full ; timeouts n1 x2 ; hold append n3 ; corrupt raft n4 commitIndex=1 ; " +
		"crash append n5 before count=1 ; write n1 set x 1 ; advance 50ms ; freeze n3"
	v := run(t, "nodes=5", faults)
	active := injected.Active(v)
	if len(active) != 7 {
		t.Errorf("the active faults are %v", active)
	}

	_, line := injected.Summary(active.Remedies(v))
	if left := injected.Active(run(t, "nodes=5", faults+" ; "+line+" ; advance 1s")); len(left) > 0 {
		t.Errorf("%s leaves %v", line, left)
	}
}

func TestListAgreesWithTheStateOfTheNodes(t *testing.T) {
	tier.Slow(t)
	for seed := range uint64(6) {
		timeline := scenariotest.Elections(t, seed)
		for _, command := range slices.Backward(timeline.View().Commands()) {
			v := facts.AfterInstant(timeline.View(), int(command))
			active := injected.Active(v)
			for _, node := range v.Roster() {
				n := v.Node(node)
				if active.Covers(faultlist.Freeze, faultlist.Target{Node: node}) != (n.Up && n.Frozen) {
					t.Fatalf("seed %d, event %d: the freeze of %s is wrong", seed, command, node)
				}
				for _, peer := range v.Roster() {
					if active.Cuts(node, peer) != v.IsCut(node, peer) {
						t.Fatalf("seed %d, event %d: the link %s>%s is wrong", seed, command, node, peer)
					}
				}
			}
		}
	}
}

func TestOnlyThePowerCutHinders(t *testing.T) {
	const faults = "disk n2 nosync ; disk n3 nosync ; disk n3 full ; crash n2 ; crash n2 power"
	v := run(t, "", faults)
	active := injected.Active(v)
	if got, _ := injected.Summary(active.Hindrances().Remedies(v)); got != "n3 has a bad disk, n2 is down" {
		t.Errorf("the hindrances are %q", got)
	}

	_, line := injected.Summary(active.Remedies(v))
	if left := injected.Active(run(t, "", faults+" ; "+line+" ; advance 1s")); len(left) > 0 {
		t.Errorf("%s leaves %v", line, left)
	}
}
