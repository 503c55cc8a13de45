package outcome

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// The errors of writes lead to the fault that has ended a leadership. The elections show what has kept the cluster from the next one.

// addElections adds an example for each request that has not got its vote, if faults stood in the way of all voters then.
func (all *exampleTracker) addElections(p window.Part) {
	for _, kind := range [...]*sm.Kind{catalog.PreVoteRPC, catalog.VoteRPC} {
		for event, m := range p.Finished(kind, p.From) {
			request := p.Of(m)
			if request.StateName() == catalog.Done {
				continue
			}

			at := request.Since()
			x := harmExample{kind: Stall, TimeSpan: latency.TimeSpan{From: at, To: at}}
			x.causes, x.hurdles = blame.Elections(p.Timeline().At(event).Later(at))
			for i := range x.hurdles {
				x.hurdles[i].Node = strings.Clone(x.hurdles[i].Node)
			}
			all.add(x)
		}
	}
}

// hurdlesOf returns what has held up the elections in the time of an item.
func (r *RunInput) hurdlesOf(x *Item) (all []blame.VoterHurdle) {
	for _, e := range r.Calls.examples.all {
		if len(e.hurdles) > 0 && r.isExampleOf(x, e) {
			all = append(all, e.hurdles...)
		}
	}
	return all
}

// heldUp returns a sentence for some hurdles, or "" if there are none.
func heldUp(hurdles []blame.VoterHurdle) string {
	nodes := map[string][]string{}
	for _, h := range hurdles {
		nodes[hurdleNoun(h)] = append(nodes[hurdleNoun(h)], h.Node)
	}

	var all []string
	for noun, on := range nodes {
		slices.Sort(on)
		all = append(all, noun+" "+human.JoinAnd(slices.Compact(on)))
	}
	slices.Sort(all)
	return narrate.Around("Elections were held up by ", strings.Join(all, ", and by "), ".")
}

func hurdleNoun(h blame.VoterHurdle) string {
	switch h.Work {
	case nil:
		return "a wrong address for"
	case catalog.Meta:
		return "slow writes of terms and votes on"
	case catalog.Truncate:
		return "a slow truncation on"
	}
	return "slow disk work on"
}
