package kept

import (
	"os"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/fsutil"
)

// Grace is how long a run with work stays after the user has heard that it will be deleted.
const Grace = 24 * time.Hour

// Expiring returns the runs beyond the limits that stay until the user has heard of their work, those with the most work first.
func (k Dir) Expiring() []Inspected {
	unheard := slices.DeleteFunc(k.surplus(), func(r Inspected) bool { return !r.hasWork() || exists(stem(r.Path)+warnedEnd) })
	slices.SortStableFunc(unheard, MostWorkFirst)
	return unheard
}

// Warned starts the run's Grace. If that fails, the run stays, and Expiring returns it again.
func (r Run) Warned() { fsutil.WriteBytes(stem(r.Path)+warnedEnd, true, nil) }

// prune removes the runs beyond the limits that may go, and the files that belong to no run.
func (k Dir) prune() {
	for _, r := range k.surplus() {
		if !r.hasWork() || isOlder(stem(r.Path)+warnedEnd, Grace) {
			fsutil.Remove(r.Path)
		}
	}
	for _, path := range append(k.files(lockEnd), k.files(warnedEnd)...) {
		started := isOlder(path, time.Minute) // else its cockpit may not have locked it yet
		if started && !exists(stem(path)+unsavedEnd) && !isOpen(path) {
			os.Remove(path)
		}
	}
}

func isOlder(path string, age time.Duration) bool {
	info, err := os.Stat(path)
	return err == nil && time.Since(info.ModTime()) >= age
}

// surplus returns the runs beyond the limits. No number of runs is a limit, so quick tries displace nothing:
//
//   - The newest run always stays.
//   - Any other one is surplus if the user has saved it, or if it is older than AgeMax.
//   - Otherwise a small one stays, because deleting it would free next to nothing.
//   - The large ones share BytesMax. Those with the most work get room first.
func (k Dir) surplus() (beyond []Inspected) {
	var large []Inspected
	room := int64(BytesMax)
	runs, _ := k.Runs()
	for i, r := range runs {
		switch isLarge := r.size >= smallBytes; {
		case i == 0:
			if isLarge && !r.isSaved() && r.size < BytesMax { // a saved run or a failed copy displaces nothing
				room -= r.size
			}
		case r.isSaved(), time.Since(r.Ended) > AgeMax:
			beyond = append(beyond, r.Inspect())
		case isLarge:
			large = append(large, r.Inspect())
		}
	}

	slices.SortStableFunc(large, MostWorkFirst)
	for _, r := range large {
		if r.size > room {
			beyond = append(beyond, r)
		} else {
			room -= r.size
		}
	}
	return beyond
}

func (r Run) isSaved() bool { return strings.HasSuffix(r.Path, savedEnd) }
