package facts_test

import (
	"slices"
	"testing"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A thawed leader only takes a write if raft's select picks that before the message that deposes it.
func hasEntryOfAWrite(run *replay.Timeline) bool {
	v := run.View()
	return slices.ContainsFunc(v.ByKind(catalog.Exec), func(write *replay.Machine) bool { return v.Outcome(write).Entry != nil })
}

// In each run, the winner of term 3 rules out the entries of n1. It crashes later, so the run ends with another leader.
func TestFirstRivalDecides(t *testing.T) {
	const writes = " ; write n1 set x 1 x20 ; "
	for name, commands := range map[string]string{
		"born lost":             "freeze n1 fully for=4s" + writes + "advance 6s ; crash leader for=4s ; advance 8s",
		"born after two rivals": "freeze n1 fully for=9s" + writes + "advance 4s ; crash leader for=100ms ; advance 12s",
		"behind the rival":      "cut n1" + writes + "advance 4s ; crash leader for=100ms ; advance 9s",
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			v := scenariotest.Search(t, "cluster leader=n1\nrun until leader ; advance 200ms\n"+commands, hasEntryOfAWrite).View()
			if term := v.Node(v.NewestLeader()).Term; term <= 3 {
				t.Fatalf("the run ends in term %d", term)
			}

			for _, write := range v.ByKind(catalog.Exec) {
				entry := v.Outcome(write).Entry
				if entry == nil {
					continue
				}

				decided := facts.ViewAtDecision(v, entry)
				successor, _ := facts.SuccessorOf(decided, entry)
				won := v.Timeline().Event(successor.Event).At
				if latest := max(entry.Born(), won+sm.Time(100*time.Millisecond)); successor.Term != 3 || decided.Now() > latest {
					t.Errorf("entry %d is decided at %v, by %+v", facts.IndexOf(entry), decided.Now(), successor)
				}
			}
		})
	}
}

func TestLeaderWithALoweredTermIsNotItsOwnSuccessor(t *testing.T) {
	v := scenariotest.Breaking(t, "cluster leader=n1\nrun until leader ; advance 200ms\ncorrupt raft n1 currentTerm=1 ; write n1 set x 1 ; advance 5ms").View()
	entry := v.Outcome(v.LastExec().Machine).Entry
	if s, ok := facts.SuccessorOf(facts.ViewAtDecision(v, entry), entry); ok {
		t.Errorf("got %+v", s)
	}
}
