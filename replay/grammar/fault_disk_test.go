package grammar

import (
	"strings"
	"testing"
)

func TestPowerAndSyncs(t *testing.T) {
	for _, c := range []struct{ third, line, want string }{ // n1 leads, and only its disk syncs
		{"n3", "power off n1 for 2s", "crash n1 for=2s"},
		{"n3", "poweroff all", "crash n1 ; crash n2 power ; crash n3 power"},
		{"n3", "power cut n2", "crash n2 power"},
		{"n3", "power cut n2 until=leader n1", "crash n2 power until=leader n1"},
		{"n3", "cut the power of n2", "crash n2 power"},
		{"n3", "crash n2 power=off", "crash n2 power"},
		{"n3", "crash n2 n3 power until=leader n1", "crash n2 power until=leader n1 ; crash n3 power until=leader n1"},
		{"n3", "kill followers power for=1s", "crash n2 power for=1s ; crash n3 power for=1s"},
		{"n3", "disk all nosync flush=1s for=5s", "disk n1 nosync flush=1s for=5s"},
		{"n3", "stop syncing leader", "disk n1 nosync"},
		{"n3", "disk all heal nosync", "disk n2 heal nosync ; disk n3 heal nosync"},

		{"power", "crash n2 power", "crash n2 ; crash power"},
		{"power", "crash leader power for=1s", "crash n1 for=1s ; crash power for=1s"},
		{"power", "cut power", "cut power | n1 n2"},
		{"power", "power cut", "cut power | n1 n2"},
		{"power", "power off all", "crash n1 ; crash n2 power=off ; crash power power=off"},
		{"nosync", "disk n2 heal nosync", "disk n2 heal ; disk nosync heal"},
		{"nosync", "disk n2 nosync full", "disk n2 full ; disk nosync full"},
		{"nosync", "nosync stop", "stop nosync"},
		{"nosync", "disk nosync nosync", "disk nosync nosync"},
		{"syncing", "stop syncing n2", "stop syncing ; stop n2"},
		{"flush", "disk n1 flush nosync flush=2s", "disk n1 nosync flush=2s ; disk flush nosync flush=2s"},
	} {
		parser := Parser{Nodes: []string{"n1", "n2", c.third}}
		state := supposedState(parser.Nodes, 0)
		state.All[1].NoSync = true
		state.All[2].NoSync = true

		// As a run records it, and a saved scenario has it.
		saved := func(line string) string {
			all, err := parser.Line(1, line)
			if err != nil {
				return err.Error()
			}
			var texts []string
			for _, typed := range all {
				standard, _ := state.Resolve(typed)
				for _, cmd := range standard {
					texts = append(texts, Typed(Recorded(cmd.String())))
				}
			}
			return strings.Join(texts, " ; ")
		}
		for _, line := range []string{c.line, c.want} {
			if got := saved(line); got != c.want {
				t.Errorf("with a node %s, %s: got %s, want %s", c.third, line, got, c.want)
			}
		}
	}
}

func TestFlushTakesASecond(t *testing.T) {
	for _, line := range []string{"disk n2 nosync flush=999ms", "disk all nosync flush=0s"} {
		if _, err := ParseLine(1, line); err == nil || !strings.Contains(err.Error(), "a duration from 1s") {
			t.Errorf("%s: got %v", line, err)
		}
	}
}

func TestTheWallClockAlwaysSyncs(t *testing.T) {
	for line, want := range map[string]error{"disk all nosync for=1s": errWallNoSync, "power off n2": nil, "disk n2 full": nil} {
		all, _ := ParseLine(1, line)
		if got := NotOnWallClock(all[0]); got != want {
			t.Errorf("%s: got %v, want %v", line, got, want)
		}
	}
}
