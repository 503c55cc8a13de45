package facts_test

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

// Every truncated entry has its truncation in its request's tree, whole and in windows.
func TestTruncationIsInTheTree(t *testing.T) {
	const cut = " leader=n1\nrun until leader\nadvance 100ms\ncut n1 n2 | n3 n4 n5\n"
	const lose = cut + "write n1 set x 1 x3\nadvance 5s\n"
	const heal = "write leader set y 1 x4\nadvance 2s\nheal\nadvance 20s"
	for name, lines := range map[string]string{
		"batch":          lose + heal,
		"members":        cut + "demote n5\nadvance 5s\n" + heal,
		"reloaded":       lose + "crash n1\ncrash n2\nstart all\n" + heal,
		"failing":        lose + "fail truncate n1 count=2\n" + heal,
		"pipelined":      " disk-mode=pipelined" + lose + heal,
		"later term":     lose + "crash leader\nstart all\nadvance 5s\n" + heal,
		"small messages": " MaxAppendEntries=1" + lose + "crash leader\nstart all\nadvance 5s\n" + heal,
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowIf(t, name != "reloaded")
			tier.SlowAfterFirst(t)
			checkSomeRemovals(t, scenariotest.Lines(t, "cluster nodes=5"+lines))
		})
	}

	for _, path := range []string{"traces/dqlite.trace", "released/044ce31e/recordings/lose.rsc"} {
		t.Run(path, func(t *testing.T) { checkSomeRemovals(t, timelinetest.Recorded(t, repo.Root+"/testdata/"+path)) })
	}
	t.Run("forgotten", func(t *testing.T) { // a keyframe keeps the newest 64 truncations of a node anyway
		tier.Slow(t)
		const round = "\ncut n1\nwrite n1 set x 1\nadvance 400ms\nheal\nadvance 1s\ntransfer n1\nadvance 200ms"
		const quick = "cluster leader=n1 HeartbeatTimeout=100ms ElectionTimeout=100ms LeaderLeaseTimeout=100ms"
		run := scenariotest.Lines(t, quick+"\nrun until leader\nadvance 100ms"+strings.Repeat(round, 100))
		if n := checkRemovals(t, run); n < 80 {
			t.Errorf("%d truncations are too few to forget one", n)
		}
	})
	t.Run("monotonic", func(t *testing.T) {
		tier.Slow(t)
		checkSomeRemovals(t, scenariotest.Run(t, "emptied-log"))
	})
	t.Run("servers", func(t *testing.T) {
		tier.Slow(t)
		paths := servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
			c.Write(1, 2)
			old := c.Leader()
			old.Cut(true)
			old.Write(2, 1)()
			c.Sleep(5 * time.Second)
			old.Cut(false)
			c.Sleep(30 * time.Second)
			c.Write(1, 20)
		})
		checkSomeRemovals(t, servertest.Join(t, paths...))
	})
}

func TestTruncationIsInTheTreeOfRandomRuns(t *testing.T) {
	tier.SlowSweep(t)
	for seed := range *livesSeeds {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			tier.Sample(t, seed)
			checkRemovals(t, scenariotest.Lines(t, scenariotest.Troubled(uint64(seed))))
			checkRemovals(t, scenariotest.Lines(t, scenariotest.Lives(uint64(seed))))
		})
	}
}

func checkSomeRemovals(t *testing.T, run *replay.Timeline) {
	if checkRemovals(t, run) == 0 {
		t.Error("no entry was truncated")
	}
}

// checkRemovals checks the oldest ten truncated copies, and returns the number of all.
func checkRemovals(t *testing.T, run *replay.Timeline) int {
	whole := run.View()
	lost := slices.DeleteFunc(slices.Clone(whole.Machines()), func(m *replay.Machine) bool {
		return m.Kind().Ordinary() != catalog.Entry || whole.Of(m).StateName() != catalog.Truncated
	})
	if len(lost) == 0 {
		return 0
	}
	t.Log(len(lost), "truncated copies")
	end, err := windowtest.Roll(t, run, run.Events()/24, nil).End(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	for _, entry := range lost[:min(len(lost), 10)] {
		root := facts.Requester(whole, entry)
		if !root.Known() {
			root = whole.Of(entry)
		}
		op := removalBelow(t, root, entry)
		checkRemoves(t, op, whole.Of(entry))
		checkOnlyDerived(t, whole.Tree(root.Machine, replay.Options{}))

		v, _, err := window.With(t.Context(), end, root.Ref())
		if err != nil {
			t.Fatal(err)
		}
		story := replay.Options{Story: true}
		want := textOf(t, whole.Tree(root.Machine, story))
		if got := textOf(t, v.Tree(v.Machine(root.ID()).Machine, story)); got != want {
			t.Fatalf("in windows:\n%s\nwhole:\n%s", got, want)
		}
		for _, m := range reasonsFor(whole, op, entry) {
			if m.Known() && !v.Machine(m.ID()).Known() {
				t.Errorf("in windows, %s comes without %s", root.Name(), m.Name())
			}
		}
	}
	return len(lost)
}

// removalBelow returns the last effect of an entry in a story. That must have no effects itself.
func removalBelow(t *testing.T, root replay.MachineView, entry *replay.Machine) replay.MachineView {
	w := replay.TreeWalk{Place: func(int, replay.MachineView, int) replay.Placement { return replay.PlaceRow }}
	w.Walk(root)
	for _, r := range slices.Backward(w.Rows[1:]) {
		if w.Rows[r.Parent].Machine != entry {
			continue
		}
		if r.Shown+r.Omitted+r.Outside > 0 {
			t.Fatalf("%s has effects below %s", r.Name(), entry.Name())
		}
		return r.MachineView
	}
	t.Fatalf("the tree of %s has nothing below %s", root.Name(), entry.Name())
	return replay.MachineView{}
}

// checkRemoves checks without links that an operation has removed an entry.
func checkRemoves(t *testing.T, op, entry replay.MachineView) {
	kind := op.Kind().Ordinary()
	deletes := kind == catalog.Truncate || kind == catalog.Compact
	ranThen := op.Born() <= entry.Since() && entry.Since() <= op.Since()
	if !deletes || !ranThen || op.Node() != entry.Node() {
		t.Fatalf("%s has not removed %s", op.Name(), entry.Name())
	}
}

// checkOnlyDerived checks that JSON has a removal, but not among the children on which programs rely.
func checkOnlyDerived(t *testing.T, tree *replay.Tree) {
	type branch struct {
		Role              string
		Children, Derived []branch
	}
	var text strings.Builder
	if err := tree.JSON(&text, replay.TreeStyle{}); err != nil {
		t.Fatal(err)
	}
	all := make([]branch, 1)
	if err := json.Unmarshal([]byte(text.String()), &all[0]); err != nil {
		t.Fatal(err)
	}

	isRemoval := func(b branch) bool { return b.Role == "removed by" }
	for i := 0; i < len(all); i++ {
		if slices.ContainsFunc(all[i].Children, isRemoval) {
			t.Fatalf("a removal is a child:\n%s", &text)
		}
		all = append(append(all, all[i].Children...), all[i].Derived...)
	}
	if !slices.ContainsFunc(all, isRemoval) {
		t.Fatalf("no removal:\n%s", &text)
	}
}

// reasonsFor returns the machines that say why an operation has removed an entry. Some may be the zero view.
func reasonsFor(v replay.View, op replay.MachineView, entry *replay.Machine) []replay.MachineView {
	request := facts.CauseAs(v, op, catalog.TruncatesBy)
	message := facts.CauseAs(v, request, catalog.ArrivesAs)
	all := []replay.MachineView{request, message}
	if !message.Known() {
		return all
	}

	electionBefore := func(m *replay.Machine) replay.MachineView {
		return v.Timeline().At(m.BornEvent()).Newest(catalog.Election, m.Node())
	}
	all = append(all, electionBefore(message.Machine))
	for _, rival := range v.ByKind(catalog.Entry) {
		if facts.IndexOf(rival) == facts.IndexOf(entry) && !replay.SameEntry(rival, entry) {
			all = append(all, v.Of(rival), electionBefore(facts.FirstCopy(v, rival)))
		}
	}
	return all
}
