package latency

import (
	"cmp"
	"slices"

	"raftscope/sm"
)

// Share says which part of a time is spent: "almost all", "most" or "half". It returns "" for less.
func Share(spent, took sm.Time) string {
	switch percent := 100 * spent / took; {
	case percent >= 95:
		return "almost all"
	case percent > 53:
		return "most"
	case percent >= 47:
		return "half"
	}
	return ""
}

// Most is MainCause for a write that nothing blocked for long. The disks count as one, and so does the network.
// It returns "" if the write took no time.
func Most(path []PathStretch) (what string, took sm.Time) {
	disks := CauseTotal{Name: "disk writes"}
	network := CauseTotal{Name: "the network"}
	var slowestDisk CauseTotal
	all := []CauseTotal{{}}
	for _, t := range Totals(path) {
		switch t.Class {
		case Disk:
			disks.Took += t.Took
			if t.Took > slowestDisk.Took {
				slowestDisk = t
			}
		case Network:
			network.Took += t.Took
		default:
			if stage := t.stretches[0].Stage; t.Cause.Resource == OnRaft && (stage == Queue || stage == FollowerQueue) {
				t.Name = "waiting in a queue"
			}
			all = append(all, t)
		}
	}

	byTime := func(a, b CauseTotal) int { return cmp.Compare(a.Took, b.Took) }
	rival := slices.MaxFunc(append(all, network), byTime)
	if 4*slowestDisk.Took > 3*disks.Took && slowestDisk.Took >= rival.Took { // the other disks do not matter
		disks = CauseTotal{Name: slowestDisk.Cause.Name(), Took: slowestDisk.Took}
	}
	most := slices.MaxFunc(append(all, disks, network), byTime)
	return most.Name, most.Took
}
