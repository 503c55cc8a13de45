package kept

import (
	"os"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/save"
)

// Grace is how long a run with notes or branches stays after the user has heard that it will be deleted.
const Grace = 24 * time.Hour

// Surplus is a kept run beyond the limits.
type Surplus struct {
	Run
	Has save.Inventory // what only this file may have
}

// Expiring returns the runs beyond the limits that stay until the user has heard of their notes and branches.
func (k Dir) Expiring() []Surplus {
	return slices.DeleteFunc(k.surplus(), func(r Surplus) bool { return r.Has.Empty() || exists(stem(r.Path)+warnedEnd) })
}

// Warned starts the run's Grace. If that fails, the run stays, and Expiring returns it again.
func (r Surplus) Warned() { fsutil.WriteBytes(stem(r.Path)+warnedEnd, true, nil, 0o600) }

// prune removes the runs beyond the limits that may go, and the files that belong to no run.
func (k Dir) prune() {
	for _, r := range k.surplus() {
		if r.Has.Empty() || isOlder(stem(r.Path)+warnedEnd, Grace) {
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

// surplus returns the runs beyond the limits. The newest run gets room first, and then those with notes and those with branches,
// so that a few quick tries do not displace an investigation. A saved run or a failed copy displaces nothing, and only stays
// while it is the newest.
func (k Dir) surplus() (beyond []Surplus) {
	var newest, noted, branched, plain, saved []Surplus
	runs, _ := k.Runs()
	for i, run := range runs {
		has, failed := run.inspect()
		r := Surplus{run, has}
		if failed {
			if i > 0 {
				beyond = append(beyond, r)
			}
			continue
		}
		switch isNewest := len(newest)+len(saved) == 0; {
		case isNewest && r.isSaved():
			saved = append(saved, r)
		case r.isSaved():
			beyond = append(beyond, r)
		case isNewest:
			newest = append(newest, r)
		case len(has.Notes) > 0:
			noted = append(noted, r)
		case !has.Empty():
			branched = append(branched, r)
		default:
			plain = append(plain, r)
		}
	}
	count, size := 0, int64(0)
	for _, r := range slices.Concat(newest, noted, branched, plain, saved) {
		tooMany := count >= RunsMax && !r.isSaved()
		if tooMany || size+r.size > BytesMax {
			beyond = append(beyond, r)
		} else {
			count, size = count+1, size+r.size
		}
	}
	return beyond
}

func (r Run) isSaved() bool { return strings.HasSuffix(r.Path, savedEnd) }

// inspect returns the unsaved notes and branches of a run, and whether its copy has stopped before the end.
func (r Run) inspect() (has save.Inventory, failed bool) {
	oversized := r.size >= BytesMax
	if r.isSaved() {
		return has, oversized
	}
	file, err := save.Open(r.Path)
	if err != nil {
		return has, oversized
	}
	defer file.Close()

	interrupted := len(file.Investigation.Branches) == 0 // the investigation follows the events
	return file.Inventory(), oversized || interrupted
}
