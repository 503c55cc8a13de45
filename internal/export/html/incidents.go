package html

import (
	"cmp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/incidents"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/summary"
	"raftscope/replay"
)

// look says how a page shows the incidents of a kind.
type look struct {
	kind    incidents.Kind
	mark    mark
	isCause bool
	noun    string                        // for links to their machines; empty for the labels
	pickWhy string                        // empty if no machine is worth a picture
	only    func(incidents.Incident) bool // nil for all
}

// looks selects the incidents of a page, the worst first.
func looks(n *run) []look {
	errors := len(n.Of(incidents.LostWrites, incidents.FailedWrites)) > 0 // without them, a change of the leader matters less
	return []look{
		{incidents.Flapping, markBad, true, "", "", nil},
		{incidents.AppliedTwice, markBad, false, "attempt on", "the first attempt of a write that was applied more than once", nil},
		{incidents.StaleReads, markWarning, false, "read on", "the first read that returned old data", nil},
		{incidents.Deadlock, markBad, true, "", "", nil},
		{incidents.Installs, markWarning, false, "install on", "a snapshot that a follower installed", func(x incidents.Incident) bool { return x.Count > 1 }},
		{incidents.LostWrites, markBad, false, "", "the newest write that was lost after a node had stored it", nil},
		{incidents.FailedWrites, markBad, false, "", "the newest write that got an error after a node had stored it", nil},
		{incidents.Unanswered, markOpen, false, "", "", nil},
		{incidents.Down, markBad, true, "", "", func(x incidents.Incident) bool { return x.Downtime.Ending == incidents.Crashed }},
		{incidents.TwoLeaders, markWarning, true, "", "", nil},
		{incidents.FailedRequests, markBad, true, "", "the first request of its kind that got an error", nil},
		{incidents.Failover, markLeader, true, "election of", "", func(incidents.Incident) bool { return errors }},
		{incidents.FullBatch, markWarning, true, "", "", nil},
		{incidents.Stall, markWarning, false, "", "", nil},
		{incidents.Retries, markWarning, false, "", "", nil},
		{incidents.SlowWrites, markWarning, false, "", "the slowest write", nil},
		{incidents.Lag, markWarning, false, "", "", func(x incidents.Incident) bool { return !x.Follower.Down }},
		{incidents.FailedSnapshots, markBad, false, "snapshot on", "", nil},
		{incidents.Failover, markLeader, true, "election of", "", func(incidents.Incident) bool { return !errors }},
		{incidents.Requests, markNone, true, "", "the first request of its kind", nil},
		{incidents.Installs, markWarning, false, "install on", "a snapshot that a follower installed", func(x incidents.Incident) bool { return x.Count == 1 }},
		{incidents.Removals, markRemoved, false, "removal on", "", nil},
		{incidents.Down, markNone, true, "", "", func(x incidents.Incident) bool { return x.Downtime.Ending == incidents.ShutDown }},
	}
}

// impliedBy keeps a kind out of the headline if the run also has another one.
var impliedBy = map[incidents.Kind][]incidents.Kind{
	incidents.FailedWrites: {incidents.LostWrites},
	incidents.Removals:     {incidents.LostWrites},
	incidents.Failover:     {incidents.TwoLeaders, incidents.Flapping},
	incidents.Stall:        {incidents.LostWrites, incidents.FailedWrites},
	incidents.SlowWrites:   {incidents.Stall, incidents.FullBatch},
}

func (b *builder) incidents(n *run) (all []finding) {
	for _, l := range looks(n) {
		same := n.Where(func(x incidents.Incident) bool { return x.Kind == l.kind && (l.only == nil || l.only(x)) })
		together := max(1, len(same))
		if l.kind == incidents.FailedRequests || l.kind == incidents.Requests { // each is about another kind of request
			together = 1
		}
		for group := range slices.Chunk(same, together) {
			all = append(all, b.findingOf(n, l, group))
		}
	}
	return all
}

func (b *builder) findingOf(n *run, l look, same incidents.List) finding {
	x := summary.Longest(same)
	f := b.worded(l.mark, summary.Of(b.v, x))
	if len(same) > 1 {
		f = b.worded(l.mark, summary.Text{Clause: summary.Clause(b.v, same)})
		f.Texts = cleanAll(summary.Sentences(b.v, same))
	}
	if f.isCause = l.isCause; len(n.Of(impliedBy[l.kind]...)) > 0 || x.Downtime.Ending == incidents.ShutDown {
		f.clause = ""
	}
	if l.kind == incidents.FailedWrites {
		f.Texts = append(f.Texts, cleanAll(n.summary.Troubles())...)
	}
	name := b.label
	if l.noun != "" {
		name = b.placed(l.noun)
	}
	f.Links = b.examples(x.Machines, name)
	f.pick, f.pickWhy = b.pick(x, l.pickWhy)
	return f
}

func (b *builder) worded(m mark, t summary.Text) finding {
	title := summary.Text{Line: cmp.Or(t.Line, t.Clause), When: t.When}.String()
	return finding{Mark: m, Title: clean(spelledOut(narrate.Sentence(b.v, title))), Texts: []string{clean(spelledOut(t.More))}, clause: t.Clause}
}

// pick returns the machine that shows an incident best, or nil.
func (b *builder) pick(x incidents.Incident, why string) (*replay.Machine, string) {
	switch {
	case x.Kind == incidents.Failover && len(x.Machines) > 0 && x.Change.Gap() >= incidents.Noticeable:
		return x.Machines[0], "the election that ended " + human.Duration(x.Change.Gap()) + " without a leader"
	case x.Kind == incidents.LostWrites && len(x.Worst) > 0:
		return x.Worst[0], "the first write that was lost although its client was told ok"
	case x.Kind == incidents.Installs:
		return x.Worst[len(x.Worst)-1], why
	case x.Kind == incidents.LostWrites, x.Kind == incidents.FailedWrites:
		for _, m := range slices.Backward(x.Machines) {
			if b.v.Outcome(m).Fate != replay.FateNeverStored { // a write that was refused at once shows nothing
				return m, why
			}
		}
	case why != "":
		return x.Machines[0], why
	}
	return nil, ""
}
