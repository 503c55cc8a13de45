package facts_test

import (
	"fmt"
	"slices"
	"strconv"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// naiveCopies follows the disk writes that have succeeded, and returns those that have given a node a write's entry.
// In these runs, all nodes vote, and none stores an entry again after it has removed it.
func naiveCopies(v replay.View, entry *replay.Machine) (writes []replay.MachineView) {
	term, index, _ := entry.Position()
	var nodes []string
	for _, disk := range v.Finished(catalog.Append, entry.BornEvent()) {
		w := v.Of(disk)
		first, last, _ := disk.Range()
		stored, _ := facts.TermAt(facts.AfterInstant(v, facts.LastMove(w)), disk.Node(), index)
		if w.StateName() != catalog.Done || index < first || index > last || stored != term || slices.Contains(nodes, disk.Node()) {
			continue
		}
		nodes = append(nodes, disk.Node())
		writes = append(writes, w)
	}
	return writes
}

// At every instant of a write, its progress agrees with the disks, the leader and the client.
func TestProgress(t *testing.T) {
	for seed := range 20 {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			tier.Sample(t, seed)
			tier.SlowAfterFirst(t)
			tl := scenariotest.Lines(t, scenariotest.Troubled(uint64(seed)))
			decided := 0
			for _, write := range tl.View().ByKind(catalog.Exec) {
				at := write.BornEvent()
				for step := 0; step < 60 && at < tl.Events(); step++ {
					at = tl.EndOfInstant(at)
					checkProgress(t, tl.At(at), write)
				}
				if checkProgress(t, tl.View(), write).Decider != nil {
					decided++
				}
			}
			if decided == 0 {
				t.Error("no disk write has made a write safe")
			}
		})
	}
}

// Two of four voters can block every election, so the second copy makes an entry safe. The third one makes the majority.
func TestSafeBeforeTheMajority(t *testing.T) {
	v := scenariotest.Lines(t, "cluster nodes=4 ; run until leader ; advance 200ms ; write leader set x 1 wait").View()
	p := checkProgress(t, v, v.LastExec().Machine)
	if second := naiveCopies(v, p.Entry)[1]; p.Decider != second.Machine || p.Safe.At >= p.Majority.At {
		t.Errorf("expected it to be safe by %s, got %+v", second.Name(), p)
	}
}

// The majority of a committed entry is the one that has committed it, whatever the members are by now.
func TestMajorityAcrossChangesOfMembers(t *testing.T) {
	for _, c := range []struct {
		nodes           int
		commands, after string
		voters, copies  int
	}{
		{1, "add voter n2 wait", "advance 1s ; add voter n3 wait", 1, 1},
		{1, "add nonvoter n2 wait ; advance 1s ; add voter n2 wait", "advance 1s", 1, 1},
		{1, "add nonvoter n2 wait", "advance 1s ; add voter n2 wait", 1, 1},
		{1, "add voter n2 wait ; advance 1s ; add voter n3 wait", "advance 1s", 3, 2},
		{2, "crash n2 ; remove n2 wait", "add voter n3 wait ; advance 1s", 1, 1},
		{2, "crash n2 ; demote n2 wait", "add voter n3 wait ; advance 1s", 1, 1},
		{3, "add voter n4 wait", "advance 1s ; remove n4 wait", 4, 3},
		{4, "crash n3 ; crash n4 ; remove n4 wait", "add nonvoter n5 wait ; advance 1s ; add voter n5 wait", 3, 2},
	} {
		t.Run(fmt.Sprint(c.nodes, " ", c.commands), func(t *testing.T) {
			tier.SlowAfterFirst(t)
			begin := fmt.Sprintf("cluster nodes=%d leader=n1 ; run until leader ; advance 200ms ; %s", c.nodes, c.commands)
			changes := len(scenariotest.Lines(t, begin).View().ByKind(catalog.ConfigChange))
			for _, lines := range []string{begin, begin + " ; " + c.after} {
				v := scenariotest.Lines(t, lines).View()
				p, _ := facts.ProgressOf(v, v.Of(v.ByKind(catalog.ConfigChange)[changes-1]))
				if !p.Majority.Reached || p.Voters != c.voters || p.Copies != c.copies || p.Majority.At > p.Committed.At {
					t.Errorf("%s: expected %d copies among %d voters by the commit, got %+v", lines, c.copies, c.voters, p)
				}
			}
		})
	}
}

func checkProgress(t *testing.T, v replay.View, write *replay.Machine) facts.WriteProgress {
	t.Helper()
	p, ok := facts.ProgressOf(v, v.Of(write))
	if !ok || p.Ended.Reached == v.Of(write).Open() {
		t.Fatalf("%s after %d events: %+v", write.Name(), v.Events(), p)
	}
	if p.Entry == nil {
		return p
	}

	var majority facts.Milestone
	var decider *replay.Machine
	for i, disk := range naiveCopies(v, p.Entry) {
		if i == len(v.Roster())/2 {
			majority = facts.Milestone{Reached: true, At: disk.Since()}
		}
		if disk.Since() == p.Safe.At {
			decider = disk.Machine
		}
	}
	if p.Majority != majority || p.Decider != decider {
		t.Fatalf("%s after %d events: expected the majority %v, and safe by %v, got %+v", write.Name(), v.Events(), majority, decider, p)
	}

	inOrder := [...]facts.Milestone{p.Stored, p.Majority, p.Committed, p.Applied}
	for i, later := range inOrder[1:] {
		if earlier := inOrder[i]; later.Reached && (!earlier.Reached || later.At > 0 && later.At < earlier.At) {
			t.Fatalf("%s after %d events: milestone %d comes too early: %+v", write.Name(), v.Events(), i+1, p)
		}
	}
	if p.Told == catalog.ToldOK && !p.Applied.Reached {
		t.Fatalf("%s was told ok: %+v", write.Name(), p)
	}
	return p
}
