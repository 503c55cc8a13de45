package facts_test

import (
	"flag"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

var livesSeeds = flag.Int("lives-seeds", 28, "how many random runs TestWritesOutliveTheirLeaders tries")

// Each stored copy of a client's entry is in its request's tree, and leads back to it. No step of its progress is reached after an
// open one. A long run gives the same trees.
func TestWritesOutliveTheirLeaders(t *testing.T) {
	tier.Slow(t)
	for seed := range *livesSeeds {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			tier.SampleFew(t, seed)
			whole := scenariotest.Lines(t, scenariotest.Lives(uint64(seed))).View()
			writes := whole.ByKind(catalog.Exec)

			t.Run("trees", func(t *testing.T) {
				for _, write := range writes {
					checkCopies(t, whole, write)
					checkSnapshots(t, whole, write)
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
	if err := tree.Text(&b, replay.Style{}); err != nil {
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
	trees := func(v replay.View, root *replay.Machine) string {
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
			want := trees(whole, all[i])
			if got := trees(v, root); got != want {
				t.Fatalf("in windows:\n%s\nwhole:\n%s", got, want)
			}
			if kind != catalog.Exec {
				continue
			}

			checkOrder(t, v, root)
			if carried := end.Machine(root.ID()); carried.Known() {
				if got := trees(end, carried.Machine); got != want && !strings.Contains(got, "not loaded") {
					t.Fatalf("the tree does not say that it is partial:\n%s\nwhole:\n%s", got, want)
				}
			}
		}
	}
}
