// Package timefold splits a time into bursts of activity and the pauses between them. A lost write spends milliseconds on
// disks, and seconds waiting for timers. An axis that folds the pauses can show both.
package timefold

import (
	"cmp"
	"slices"

	"raftscope/sm"
)

// Burst is a time without a pause. It can be a single instant.
type Burst struct {
	From, To sm.Time
	Disk     sm.Time // the longest disk work in it
	Election bool    // one begins in it
}

// Instant returns the burst of a single move.
func Instant(at sm.Time) Burst { return Burst{From: at, To: at} }

// DiskWork returns the burst of a disk at work. It counts as work from its first instant on.
func DiskWork(from, to sm.Time) Burst { return Burst{From: from, To: to, Disk: max(1, to-from)} }

// Join returns the bursts that some parts form, and sorts the parts in place. A pause is a gap of more than quiet. So no pause
// divides a part, and a later part changes no burst that is over.
func Join(parts []Burst, quiet sm.Time) (all []Burst) {
	slices.SortFunc(parts, func(a, b Burst) int { return cmp.Compare(a.From, b.From) })
	for _, part := range parts {
		if len(all) == 0 || part.From-all[len(all)-1].To > quiet {
			all = append(all, part)
			continue
		}

		last := &all[len(all)-1]
		last.To = max(last.To, part.To)
		last.Disk = max(last.Disk, part.Disk)
		last.Election = last.Election || part.Election
	}
	return all
}
