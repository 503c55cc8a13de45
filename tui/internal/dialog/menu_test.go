package dialog

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// eachRow visits a node, and the newest machine of each kind, at each step of a write and during a truncation.
func eachRow(t *testing.T, visit func(*pane.Scene)) {
	s := startCluster(t, "cluster seed=7")
	carryOut(t, s, "run until leader ; run until idle ; write leader set x 1")

	lines := append(strings.Fields(strings.Repeat("step ", 10)),
		"hold fsm n1 count=1 ; write leader set x 2 ; advance 30ms",
		"clear all ; cut n1 | n2 n3 ; write n1 set x 3 ; advance 5s ; heal ; run until kind:truncate state:deleting",
		"crash n3")
	kinds := []*sm.Kind{catalog.Exec, catalog.Apply, catalog.Entry, catalog.Append, catalog.AppendRPC, catalog.AppendFollower, catalog.Truncate, catalog.Election}
	for _, line := range lines {
		carryOut(t, s, line)
		v := s.Timeline().View()
		visit(&pane.Scene{View: v, Node: "n3"})
		for _, kind := range kinds {
			if m := v.Newest(kind, ""); m.Known() {
				visit(&pane.Scene{View: v, Selected: m.ID()})
			}
		}
	}
}

// eachPage visits a copy of a menu on each of its pages, and likewise the menus below it.
func eachPage(menu Menu, visit func(Menu)) {
	for range menu.pages {
		visit(menu)
		menu.turn(1)
	}
	for _, it := range menu.items() {
		if it.Menu != nil {
			eachPage(*it.Menu, visit)
		}
	}
}

func TestMotionKeysOnlyMove(t *testing.T) {
	tier.Slow(t)
	check := func(menu Menu) {
		title := menu.pages[menu.page].Title
		for _, b := range pane.Motion.Bindings {
			if b.Verb == pane.Open {
				continue
			}
			for _, key := range b.Keys {
				if menu.find(key) >= 0 || menu.Key(key, key) != (Result{}) || menu.from != nil {
					t.Fatalf("%s chooses something in %q", key, title)
				}
			}
		}

		for i, key := range []string{"g", "j", "k"} {
			menu.Key(key, key)
			if menu.at != i%2 {
				t.Fatalf("%s moves to item %d of %q", key, menu.at, title)
			}
		}
	}

	eachRow(t, func(s *pane.Scene) {
		eachPage(*FaultMenu(s), check)
		if s.Node != "" {
			eachPage(*TruncationMenu(s, TruncationOptions{}), check)
		}
	})
}

// meaningOf returns what an item does, whatever it acts on.
func meaningOf(it MenuItem) string {
	switch c := it.does.(type) {
	case nil:
		return strings.Fields(it.Label)[0]
	case grammar.Fault:
		return fmt.Sprint(c.Verb, c.After, c.With)
	case grammar.Release: // the same key holds and releases
		return meaningOf(MenuItem{does: grammar.Fault{Verb: grammar.Hold}})
	}
	return strings.Fields(it.Command)[0]
}

func TestLetterHasOneMeaning(t *testing.T) {
	tier.Slow(t)
	meanings := map[string]string{}
	eachRow(t, func(s *pane.Scene) {
		eachPage(*FaultMenu(s), func(menu Menu) {
			for i, it := range menu.items() {
				if isOtherNode := it.Key == "" && it.Menu != nil && it.Menu.boxes.exist(); isOtherNode {
					continue
				}
				if menu.find(it.Key) != i {
					t.Fatalf("%s is twice in %q", it.Key, menu.pages[menu.page].Title)
				}
				isDigit := "0" <= it.Key && it.Key <= "9"
				if other, ok := meanings[it.Key]; ok && !isDigit && other != meaningOf(it) {
					t.Fatalf("%s means both %q and %q", it.Key, other, meaningOf(it))
				}
				meanings[it.Key] = meaningOf(it)
			}
		})
	})
}

func TestCrashHitsTheNodeOfTheRow(t *testing.T) {
	tier.Slow(t)
	eachRow(t, func(s *pane.Scene) {
		node := s.Node
		if node == "" {
			node = s.Machine().Node()
		}
		if m := s.Machine(); facts.IsMessage(m) {
			_, node, _ = m.Ends()
		}
		want := Result{Close: true, Action: pane.RunCommand{Line: "crash " + node, Picked: true}}
		if got := FaultMenu(s).Key("c", "c"); s.View.Node(node).Up && got != want {
			t.Fatalf("c on machine %d of %s: %+v", s.Selected, node, got)
		}
	})
}

func TestWriteStandsForItsTruncation(t *testing.T) {
	s := startCluster(t, "cluster nodes=5 leader=n1")
	carryOut(t, s, "run until leader n1 ; run until idle ; cut n1 n2 | n3 n4 n5 ; write n1 set x 1 ; advance 5s")
	carryOut(t, s, "delay truncate n1 by=1m ; hold truncate n2 ; heal ; advance 10s")

	v := s.Timeline().View()
	term, index, _ := v.Of(v.Outcome(v.Exec(1).Machine).Entry).Position()
	for _, c := range []struct {
		row  replay.MachineView
		node string
	}{{v.Exec(1), "n2"}, {v.Newest(catalog.Apply, "n1"), "n2"}, {v.Entry("n1", term, index), "n1"}, {v.Entry("n2", term, index), "n2"}} {
		if got := HoldTarget(&pane.Scene{View: v}, c.row); !got.Known() || got.Machine != v.Newest(catalog.Truncate, c.node).Machine {
			t.Errorf("%s does not stand for the truncation on %s", c.row.Name(), c.node)
		}
	}
}
