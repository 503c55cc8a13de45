package meanwhile_test

import (
	"fmt"
	"os"
	"testing"

	"raftscope/engine"
	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/meanwhile"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	os.Exit(m.Run())
}

func run(t *testing.T, commands string) replay.View {
	return scenariotest.Lines(t, "cluster leader=n1\nrun until leader ; advance 200ms\n"+commands).View()
}

func TestInterferenceOnlyHasWhatHitTheWrite(t *testing.T) {
	const harmless = "cut n1 | n2 ; heal ; delay snapshot all by=1ms ; write n1 set x 1 ; step 2 ; "
	const later = " ; advance 6s ; crash leader ; advance 5s"
	for fault, elections := range map[string]int{
		"cut n1 | n2 n3":           1,
		"cut n2 n3 > n1":           1,
		"crash n1":                 1,
		"freeze n1":                1,
		"drop message n1>all":      1,
		"delay append all by=20ms": 0,
	} {
		t.Run(fault, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			v := run(t, harmless+fault+" for=6s ; advance 6s"+later)
			reason := blame.Explain(v, v.Exec(1), nil)
			s := meanwhile.Of(v, facts.CallOf(v, v.Exec(1).Machine), &reason)

			if len(s.Faults) != 1 || s.Faults[0].Command.String() != fault || s.Faults[0].To-s.Faults[0].From != 6e9 {
				t.Errorf("the faults are %v", s.Faults)
			}
			if len(s.Elections) != elections || s.Rival.Known() != (elections > 0) {
				t.Errorf("there are %d elections, want %d with their entry", len(s.Elections), elections)
			}
		})
	}
}

func TestNeighborsAreInTheOrderOfTheLog(t *testing.T) {
	v := run(t, "write n1 set a 1 wait ; write n1 set b 1 ; step ; write n1 set c 1 ; step ; write n1 set d 1 ; advance 1s ; write n1 set e 1")
	describe := func(write, most int) string {
		all, more := meanwhile.Neighbors(v, v.Exec(write), most)
		text := fmt.Sprint(more)
		for _, n := range all {
			text += fmt.Sprint(", ", n.Write.Label(), " ", n.Earlier, " ", [...]string{"overlaps", "batched", "ahead", "behind"}[n.Relation])
		}
		return text
	}

	for _, c := range [][2]string{
		{describe(1, 4), "false"},
		{describe(2, 4), "false, set c 1 false behind, set d 1 false behind"},
		{describe(3, 4), "false, set b 1 true ahead, set d 1 false batched"},
		{describe(4, 1), "true, set c 1 true batched"},
	} {
		if c[0] != c[1] {
			t.Errorf("got %q, want %q", c[0], c[1])
		}
	}
}

// A power cut has taken the entry, so no request of the new leader conflicts with it.
func TestInterferenceHasNoRequestThatRemovedNothing(t *testing.T) {
	v := scenariotest.Breaking(t, "cluster leader=n1 seed=304\nrun until leader ; run until logs equal and idle\n"+
		"disk n1 nosync ; disk n2 nosync ; cut n3 for=1s ; write n1 set x 1 wait ; crash n1 n2 power for=1s ; advance 5s").View()
	reason := blame.Explain(v, v.Exec(1), nil)
	s := meanwhile.Of(v, facts.CallOf(v, v.Exec(1).Machine), &reason)

	if !s.Rival.Known() || s.Message.Known() {
		t.Errorf("the story has a rival entry: %t, and a request: %t", s.Rival.Known(), s.Message.Known())
	}
}
