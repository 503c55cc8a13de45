package app

import (
	"io/fs"
	"os"
	"slices"
)

// checkVisible looks for signs that a command has effects that raftscope does not compare.
func (t *Twin) checkVisible(before, after stateReading) error {
	t.changed = t.changed || !before.Equal(after.State)
	if after.unseen != "" {
		return violation(Unseen, "%s has data that raftscope cannot see. Return the data from %s", after.unseen, t.app.StateFunc())
	}
	if t.localKey != "" {
		return violation(Unseen, "%s exists in one new state machine, but not in another. Leave it out with %s", t.localKey, t.app.omittingOptions())
	}
	for i, c := range after.aside {
		if i >= len(before.aside) || c != before.aside[i] {
			return violation(Unseen, "%s differs between new state machines, and commands change it. Start it equal, or leave it out with %s",
				c.Path, t.app.omittingOptions())
		}
	}
	if t.app.State != nil {
		return nil
	}
	if t.own.store != nil && t.snapshots > 0 {
		return nil // any new file may belong to the store
	}
	for _, path := range filesIn(t.own.Dir) {
		if !slices.Contains(t.own.storeFiles, path) {
			return violation(Unseen, "the file %q has data that raftscope cannot see. Return the data from App.State", path)
		}
	}
	return nil
}

// filesIn returns the files below a directory, relative to it.
func filesIn(dir string) (paths []string) {
	_ = fs.WalkDir(os.DirFS(dir), ".", func(path string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			paths = append(paths, path)
		}
		return nil
	})
	return paths
}

// checkHidden notices data in closures, globals and goroutines: a command changes the snapshot, but none has changed a field.
func (t *Twin) checkHidden(before, after *snapshotImage) error {
	if t.changed || t.app.State != nil || before == nil || sameBytes(before.data, after.data) {
		return nil
	}
	again, err := t.save(after.state)
	if again == nil || !sameBytes(after.data, again.data) {
		return err // no two snapshots are alike
	}
	return violation(Unseen, "commands change the snapshot, but no field that raftscope can see. Return the data from App.State")
}

// mayBeShape reports whether a restored state only differs inside trees, and has the same snapshot.
func (t *Twin) mayBeShape(restored *Spare, im *snapshotImage, got State) bool {
	if !t.differsInTrees(im.state, got) {
		return false
	}
	data, err := restored.Save()
	return err == nil && len(data) > 0 && sameBytes(data, im.data)
}

// differsInTrees reports whether two states differ, but only in fields whose paths may depend on the order of insertions.
func (t *Twin) differsInTrees(a, b State) bool {
	inTrees := t.app.State == nil && !a.Equal(b)
	diff(a, b, func(_ FieldChange, f stateField) bool {
		inTrees = inTrees && f.inTree
		return inTrees
	})
	return inTrees
}

// sameBytes ignores the order, since many encoders write a map in a random one.
func sameBytes(a, b []byte) bool {
	var counts [256]int
	for _, c := range a {
		counts[c]++
	}
	for _, c := range b {
		counts[c]--
	}
	return counts == [256]int{}
}
