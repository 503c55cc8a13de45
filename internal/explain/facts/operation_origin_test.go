package facts_test

import (
	"errors"
	"flag"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

var livesSeeds = flag.Int("lives-seeds", 28, "how many random runs TestWritesOutliveTheirLeaders tries")

// Each stored copy of a client's entry is in its request's tree, and leads back to it. No step of its progress is reached after an
// open one. A long run gives the same trees.
func TestWritesOutliveTheirLeaders(t *testing.T) {
	tier.SlowSweep(t)
	for seed := range *livesSeeds {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			tier.SampleFew(t, seed)
			whole := scenariotest.Lines(t, scenariotest.Lives(uint64(seed))).View()
			writes := whole.ByKind(catalog.Exec)

			t.Run("trees", func(t *testing.T) {
				for _, write := range writes {
					checkCopies(t, whole, write)
					checkSnapshots(t, whole, write)
					checkWipes(t, whole, write)
					checkInstalls(t, whole, write)
				}
			})
			t.Run("progress", func(t *testing.T) {
				for _, write := range writes {
					for _, c := range storedCopies(whole, write) {
						for move := range c.EachMove {
							checkOrder(t, facts.AfterInstant(whole, move.Event), write)
						}
					}
				}
			})
			t.Run("windows", func(t *testing.T) { checkInWindows(t, whole) })
		})
	}
}

// Without the links from messages to n3, its copy is still in the tree, and says what is missing.
func TestCopyWithoutARecordedWay(t *testing.T) {
	whole := scenariotest.Lines(t, "cluster leader=n1\nrun until leader\nwrite n1 set x 1 wait\nadvance 100ms")
	var kinds []sm.KindSpec
	for _, k := range whole.Kinds() {
		kinds = append(kinds, sm.KindSpec{Name: k.Name(), Doc: k.Doc(), States: k.States()})
	}
	var events []sm.Event
	for i := range whole.Events() {
		if e := whole.Event(i); e.Key != catalog.ArrivesAs || e.Node != "n3" {
			e.Seq = uint64(len(events) + 1)
			events = append(events, e)
		}
	}
	unlinked := replay.NewTimeline()
	if err := errors.Join(unlinked.AddKinds(kinds), unlinked.Append(events)); err != nil {
		t.Fatal(err)
	}

	v := unlinked.View()
	write := v.Nth(catalog.Exec, 1)
	row := regexp.MustCompile(`entry#.*  n3  .*\(its way here is not recorded\)`)
	for _, tree := range []*replay.Tree{
		v.Tree(write.Machine, replay.Options{Story: true}),
		v.UpTree(v.Entry("n3", 2, 3).Machine, replay.Options{}),
	} {
		text := textOf(t, tree)
		if !row.MatchString(text) || strings.Count(text, "not recorded") != 1 || !strings.Contains(text, write.Name()+" ") {
			t.Errorf("want the write, and a remark only on n3's copy:\n%s", text)
		}
	}
}

// storedCopies finds the copies of a write's entry without links, by the ordinal that travels in the entry.
func storedCopies(v replay.View, write *replay.Machine) (all []replay.MachineView) {
	for _, m := range v.ByKind(catalog.Entry) {
		c := v.Of(m)
		_, _, stored := c.Entered(catalog.EntryStored)
		if stored && strconv.FormatUint(c.Number(catalog.AttrExec), 10) == write.Subject() {
			all = append(all, c)
		}
	}
	return all
}

func textOf(t *testing.T, tree *replay.Tree) string {
	var b strings.Builder
	if err := tree.Text(&b, replay.TreeStyle{}); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func checkCopies(t *testing.T, v replay.View, write *replay.Machine) {
	story := textOf(t, v.Tree(write, replay.Options{Story: true}))
	unfolded := textOf(t, v.Tree(write, replay.Options{Story: true, All: true}))
	if strings.Contains(story, "not recorded") {
		t.Fatalf("the run is recorded in full:\n%s", story)
	}

	copies := storedCopies(v, write)
	for _, c := range copies {
		down := story
		if c.Number(catalog.AttrLoaded) != 0 && len(c.Effects()) == 0 {
			down = unfolded
		}
		if !strings.Contains(down, c.Name()+" ") {
			t.Fatalf("the tree lacks %s:\n%s", c.Name(), down)
		}
		if up := textOf(t, v.UpTree(c.Machine, replay.Options{})); !strings.Contains(up, write.Name()+" ") {
			t.Fatalf("%s does not lead back to %s:\n%s", c.Name(), write.Name(), up)
		}
	}

	if len(copies) == 0 {
		return
	}
	ofEntry := textOf(t, v.Tree(copies[len(copies)/2].Machine, replay.Options{Story: true}))
	for _, c := range copies {
		if c.Number(catalog.AttrLoaded) == 0 && !strings.Contains(ofEntry, c.Name()+" ") {
			t.Fatalf("the entry's tree lacks %s:\n%s", c.Name(), ofEntry)
		}
	}
}

// checkSnapshots checks that a tree reaches each node that has applied the write, and that no snapshot carries a lost write.
func checkSnapshots(t *testing.T, v replay.View, write *replay.Machine) {
	o := v.Outcome(write)
	story := textOf(t, v.Tree(write, replay.Options{Story: true}))
	if o.IsGone() && strings.Contains(story, "install#") {
		t.Fatalf("a snapshot has a lost write:\n%s", story)
	}
	if o.Fate != replay.FateApplied {
		return
	}

	for _, node := range v.Nodes() {
		row := regexp.MustCompile(`(entry|restore)#.*  ` + node + `  `)
		if v.Node(node).Applied >= facts.IndexOf(o.Entry) && !row.MatchString(story) {
			t.Fatalf("%s has applied the write:\n%s", node, story)
		}
	}
}

// checkWipes checks that a tree has the first snapshot of each wiped node, if that covers the write.
func checkWipes(t *testing.T, v replay.View, write *replay.Machine) {
	o := v.Outcome(write)
	if o.Fate != replay.FateApplied {
		return
	}

	story := textOf(t, v.Tree(write, replay.Options{Story: true}))
	isEmpty := map[string]bool{}
	for _, machine := range v.Machines() {
		switch m := v.Of(machine); {
		case facts.IsKind(m, catalog.Node):
			isEmpty[m.Node()] = m.Text(catalog.AttrForged) != ""
		case facts.IsKind(m, catalog.Install) && facts.IsIn(m, catalog.Done) && isEmpty[m.Node()]:
			isEmpty[m.Node()] = false
			covers := m.Number(catalog.AttrLastIndex) >= facts.IndexOf(o.Entry)
			if covers != strings.Contains(story, m.Name()+" ") {
				t.Fatalf("%s after a wipe covers the write: %t\n%s", m.Name(), covers, story)
			}
		}
	}
}

// checkInstalls checks that each install in the tree of a write leads back to it, and to the snapshot that was sent.
func checkInstalls(t *testing.T, v replay.View, write *replay.Machine) {
	story := textOf(t, v.Tree(write, replay.Options{Story: true}))
	for _, install := range v.ByKind(catalog.Install) {
		if !strings.Contains(story, install.Name()+" ") {
			continue
		}

		up := textOf(t, v.UpTreeToward(install, v.Outcome(write).Entry, replay.Options{}))
		if !strings.Contains(up, write.Name()+" ") || !strings.Contains(up, "snapshot#") {
			t.Fatalf("%s does not lead back to %s:\n%s", install.Name(), write.Name(), up)
		}
		if first := facts.CauseChain(v, v.Of(install), write.ID())[0]; first != write {
			t.Fatalf("the path to %s begins at %s, want %s", install.Name(), first.Name(), write.Name())
		}
	}
}

// checkDelivery compares the way up from an entry's newest install with that in the whole run.
func checkDelivery(t *testing.T, whole, end replay.View, entry *replay.Machine) {
	installs := whole.InstallsOf(entry)
	if len(installs) == 0 {
		return
	}

	install := installs[len(installs)-1]
	term, index, _ := entry.Position()
	ref := cond.Ref{Form: cond.EntryAt, Kind: catalog.Entry.Name(), Node: install.Node(), Term: term, Index: index}
	d, err := window.FindDelivery(t.Context(), end, ref)
	if err != nil || d.Install != install.ID() {
		t.Fatalf("%s came by install#%d, want %s: %v", ref, d.Install, install.Name(), err)
	}

	got := textOf(t, d.View.UpTreeToward(d.View.Machine(d.Install).Machine, d.View.Machine(d.Entry).Machine, replay.Options{}))
	if want := textOf(t, whole.UpTreeToward(install, entry, replay.Options{})); got != want {
		t.Fatalf("in windows:\n%s\nwhole:\n%s", got, want)
	}
}

func checkOrder(t *testing.T, v replay.View, write *replay.Machine) {
	p, _ := facts.ProgressOf(v, v.Of(write))
	sent := p.Sent.Reached
	if p.Alone && len(v.Voters(p.Leader)) <= 1 {
		sent = p.Stored.Reached // the line has no such step
	}

	steps := []bool{p.Stored.Reached, sent, p.Majority.Reached, p.Committed.Reached, p.Applied.Reached, p.Told == catalog.ToldOK}
	for i, reached := range steps[1:] {
		if reached && !steps[i] {
			t.Fatalf("%s after %d events has the steps %v: %+v", write.Name(), v.Events(), steps, p)
		}
	}
}

// checkInWindows compares the trees of some writes, copies and snapshots with those of the whole run.
func checkInWindows(t *testing.T, whole replay.View) {
	end, err := windowtest.Roll(t, whole.Timeline(), whole.Events()/12, nil).End(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	bothWays := func(v replay.View, root *replay.Machine) string {
		return textOf(t, v.Tree(root, replay.Options{Story: true})) + textOf(t, v.UpTree(root, replay.Options{}))
	}

	for _, kind := range []replay.AnyKind{catalog.Exec, catalog.Entry, catalog.Snapshot, catalog.Restore} {
		all := whole.ByKind(kind)
		for i := 0; i < len(all); i += 1 + len(all)/5 {
			v, _, err := window.With(t.Context(), end, all[i].Ref())
			if err != nil {
				t.Fatal(err)
			}
			root := v.Machine(all[i].ID()).Machine
			want := bothWays(whole, all[i])
			if got := bothWays(v, root); got != want {
				t.Fatalf("in windows:\n%s\nwhole:\n%s", got, want)
			}
			if kind != catalog.Exec {
				continue
			}

			checkOrder(t, v, root)
			checkDelivery(t, whole, end, whole.Outcome(all[i]).Entry)
			if carried := end.Machine(root.ID()); carried.Known() {
				if got := bothWays(end, carried.Machine); got != want && !strings.Contains(got, "not loaded") {
					t.Fatalf("the tree does not say that it is partial:\n%s\nwhole:\n%s", got, want)
				}
			}
		}
	}
}

func TestSnapshotBringsAWriteBackToARealServer(t *testing.T) {
	tier.Slow(t)
	paths := servertest.Record(t, servertest.Options{TrailingLogs: 1}, func(c *servertest.Cluster) {
		c.Write(1, 10)
		c.Sleep(time.Second)
		s := c.Followers()[0]
		s.Stop()
		s.LoseEntries(5)
		c.Write(1, 3)
		c.Leader().Snapshot()
		s.Start()
		c.Sleep(30 * time.Second)
	})

	v := servertest.Join(t, paths...).View()
	if v.Count(catalog.Install, catalog.Done) == 0 {
		t.Fatal("no snapshot was installed")
	}
	for write, wasLost := range map[int]bool{2: false, 9: true} {
		var text strings.Builder
		if err := v.Tree(v.Exec(write).Machine, replay.Options{Story: true}).Text(&text, replay.TreeStyle{}); err != nil {
			t.Fatal(err)
		}
		if strings.Contains(text.String(), "install#") != wasLost {
			t.Errorf("write %d was lost: %v, but its tree is\n%s", write, wasLost, &text)
		}
	}
}
