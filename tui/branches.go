package tui

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/diff"
	"raftscope/internal/grammar/notes"
	"raftscope/internal/save"
	"raftscope/replay"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/dialog"
)

// branches are the runs of a cockpit, and the way to start more. Methods call the one on the screen here.
type branches struct {
	all      []*branch // by number; there is always at least one
	brancher Brancher  // nil: the user cannot act in the past
	saves    bool      // a run can be saved
	forked   *branch   // the one that was started for the running command, or nil

	savedNotes notes.List // as the last file has them
}

var errNoBranches = errors.New("this run cannot continue from an earlier moment")

// find returns the branch with a number.
func (bs *branches) find(number int) (*branch, error) {
	var numbers []int
	for _, b := range bs.all {
		if b.number == number {
			return b, nil
		}
		numbers = append(numbers, b.number)
	}
	return nil, fmt.Errorf("there is no branch %d, only %s", number, human.JoinNumbers(numbers))
}

// those returns the branches for which want is true.
func (bs *branches) those(want func(*branch) bool) []*branch {
	return slices.DeleteFunc(slices.Clone(bs.all), func(b *branch) bool { return !want(b) })
}

// children returns the branches that began in one. Those of nil have no parent.
func (bs *branches) children(of *branch) []*branch {
	return bs.those(func(b *branch) bool { return b.parent == of })
}

// next returns the number of the next branch. If the user leaves an empty one for it, it takes that place.
func (bs *branches) next(here *branch) int {
	if here.empty() {
		return here.number
	}
	return bs.all[len(bs.all)-1].number + 1
}

// add adds a branch, and returns it.
func (bs *branches) add(b *branch) *branch {
	bs.all = append(bs.all, b)
	slices.SortStableFunc(bs.all, func(a, b *branch) int { return a.number - b.number })
	return b
}

// drop removes a branch that is not on the screen, and stops its cluster. Its children become those of its parent.
func (bs *branches) drop(b *branch) {
	if !slices.Contains(bs.all, b) { // an empty one is gone once the user has left it
		return
	}
	for _, child := range bs.children(b) {
		child.parent, child.undone = b.parent, child.undone && b.empty() && b.undone
		child.shared, child.began = min(child.shared, b.shared), min(child.began, b.began)
	}
	bs.all = bs.those(func(other *branch) bool { return other != b })
	if b.controller != nil {
		bs.brancher.Drop(b.controller)
	}
}

// leave notes that the user goes to another branch. An empty branch ends then.
func (bs *branches) leave(here, to *branch) {
	if w := here.walk(); w.IsLesson() && to.scenario() != nil {
		to.scenario().TakeResult(w)
	}
	if here != to && here.empty() {
		here.parent.keepMarks(here)
		bs.takeBack(here)
	}
}

// takeBack drops a branch in which nothing has happened. The user has not asked for that, so its parent gets its notes.
func (bs *branches) takeBack(b *branch) {
	b.parent.notes = b.parent.notes.With(b.notes...)
	bs.drop(b)
}

// canAct says why the user cannot act at the moment on the screen, or returns nil.
func (bs *branches) canAct(here *branch, at replay.View) error {
	switch {
	case here.atNow():
		return nil
	case here.last.Dead != nil && here.moment.end:
		return errDead
	}
	return bs.canFork(here, at)
}

// canFork says why no branch can begin at a moment, or returns nil.
func (bs *branches) canFork(here *branch, at replay.View) error {
	switch {
	case here.run.Derived():
		return errDerived
	case here.onWallClock():
		return errWallPast
	case bs.brancher == nil:
		return errNoBranches
	case len(bs.all) >= save.BranchesMax && !here.empty():
		return fmt.Errorf("there are %d branches already. Press | to drop one", len(bs.all))
	}
	return bs.brancher.Check(at)
}

// notice says what happens if the user acts at the moment on the screen. It is empty in the present.
func (bs *branches) notice(here *branch, at replay.View) string {
	switch n := bs.next(here); {
	case here.atNow() || bs.canAct(here, at) != nil || here.empty():
		return ""
	case here.controller == nil:
		return fmt.Sprintf("acting continues live, as branch %d", n)
	default:
		return fmt.Sprintf("acting starts branch %d; branch %d stays", n, here.number)
	}
}

// name returns a branch as the header of a screen shows it. It is empty if there is only one.
func (bs *branches) name(here *branch, width int) string {
	switch n := len(bs.all); {
	case n == 1:
		return ""
	case bs.all[n-1].number == n && width >= widthCount:
		return fmt.Sprintf("branch %d of %d", here.number, n)
	}
	return fmt.Sprintf("branch %d", here.number)
}

// relative returns the parent of a branch, or else the newest other one.
func (bs *branches) relative(here *branch) *branch {
	if here.parent != nil {
		return here.parent
	}
	others := bs.those(func(b *branch) bool { return b != here })
	return others[len(others)-1]
}

// pair returns the two branches to compare if the user names one: that one and the current one. For the current one
// or zero, the other one is its nearest relative. The older one is first.
func (bs *branches) pair(here *branch, number int) (a, b *branch, err error) {
	switch a, err = bs.find(cmp.Or(number, here.number)); {
	case err != nil:
		return nil, nil, err
	case len(bs.all) == 1:
		return nil, nil, errors.New("there is only one branch. To start another one, go back with [ and act there")
	case a == here:
		a = bs.relative(here)
	}
	if a.number > here.number {
		return here, a, nil
	}
	return a, here, nil
}

// parting says where a branch and the current one part.
func (bs *branches) parting(here *branch, number int) string {
	a, b, err := bs.pair(here, number)
	if err != nil {
		return "This is the only branch. To start another one, go back with [ and act there, or undo with u."
	}
	return diff.Parting(a.named(), b.named(), a.sharedWith(b))
}

// rows returns the list of branches, each before its own children. name is that of the recording.
func (bs *branches) rows(here *branch, name string, running bool) (rows []dialog.Branch) {
	unsaved := bs.unsaved(here, running)
	var add func(below *branch, depth int)
	add = func(below *branch, depth int) {
		for _, b := range bs.children(below) {
			rows = append(rows, dialog.Branch{
				Number: b.number, Depth: depth, Began: human.Rounded(b.began, 3), With: b.beganWith(name), Writes: b.writes.of(b.end(), diff.Writes),
				Until: human.Rounded(b.end().Now(), 3), Here: b == here, Unsaved: slices.Contains(unsaved, b) || b.newMarks > 0 || len(b.notes.Without(bs.savedNotes...)) > 0,
			})
			add(b, depth+1)
		}
	}
	add(nil, 0)
	return rows
}

// unsaved returns the branches with events of their own that are in no file. running means that a command will add events here.
func (bs *branches) unsaved(here *branch, running bool) []*branch {
	return bs.those(func(b *branch) bool {
		switch {
		case b.controller == nil || !bs.saves || b.last.recorded():
			return false
		case b.scenario().IsLesson(): // only work on a task is worth keeping
			return b.scenario().Unsaved(b.savedAt, b.run.Events(), here.scenario())
		}
		return b.run.Events() > b.savedAt && !b.empty() || b == here && running
	})
}

// notesUnsaved reports whether the user has changed notes that no file will have.
func (bs *branches) notesUnsaved() bool {
	all, recorded := bs.allNotes(), bs.those(func(b *branch) bool { return b.last.recorded() })
	added := all.Without(bs.savedNotes...)
	for _, b := range recorded { // its recording gets them when it is closed
		added = added.Without(b.notes...)
	}
	return bs.saves && (len(added) > 0 || len(recorded) == 0 && len(all) != len(bs.savedNotes))
}

// withUnusedName changes the file of a command so that it replaces none.
func (bs *branches) withUnusedName(c command.Save) command.Save {
	c.File = unusedName(c.File, func(name string) bool {
		return c.All && slices.ContainsFunc(bs.all, func(b *branch) bool { return exists(save.OfBranch(name, b.number)) })
	})
	return c
}
