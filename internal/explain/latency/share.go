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

// cause is a reason why writes take time.
type cause struct {
	took sm.Time
	name string
}

// Most says what took most of the time of a write, and how long that was. The disks count as one,
// and so does the network. Without parts, it returns "".
func Most(parts []Part) (what string, took sm.Time) {
	if len(parts) == 0 {
		return "", 0
	}
	most := causes(parts)[0]
	return most.name, most.took
}

// causes returns the causes, the largest first. The disks count as one, and so does the network.
func causes(parts []Part) []cause {
	disks := cause{name: "disk writes"}
	network := cause{name: "the network"}
	var all []cause
	var slowest Part
	for _, p := range parts {
		switch p.Stage.Class() {
		case Disk:
			disks.took += p.Took
			if p.Took > slowest.Took {
				slowest = p
			}
		case Network:
			network.took += p.Took
		default:
			name := p.Name()
			if p.Stage == Queue || p.Stage == FollowerQueue {
				name = "waiting in a queue"
			}
			all = append(all, cause{p.Took, name})
		}
	}
	if 4*slowest.Took > 3*disks.took { // the other one does not matter
		disks.name = slowest.Name()
		if slowest.Node == "" {
			disks.name = "the " + disks.name
		}
	}
	all = append(all, disks, network)
	slices.SortStableFunc(all, func(a, b cause) int { return cmp.Compare(b.took, a.took) })
	return all
}
