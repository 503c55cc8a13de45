package html

import (
	"slices"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
)

// look says how a page shows the incidents of a kind.
type look struct {
	kind    health.Kind
	mark    mark
	urgency urgency
	noun    string // for links to their machines; empty for the labels
	pickWhy string // empty if no machine is worth a picture
}

// looks has the kinds of a census, the worst first.
var looks = [...]look{
	{health.AppliedTwice, markBad, beforeRows, "attempt on", "the first attempt of a write that was applied more than once"},
	{health.StaleReads, markWarning, beforeRows, "read on", "the first read that returned old data"},
	{health.LostWrites, markBad, ifCalm, "", "the newest write that was lost after a leader had accepted it"},
	{health.FailedWrites, markBad, ifCalm, "", "the newest write that got an error after a leader had accepted it"},
	{health.FailedRequests, markBad, ifCalm, "", "the first request of its kind that got an error"},
	{health.Installs, markWarning, ifCalm, "install on", "a snapshot that a follower installed"},
	{health.FailedSnapshots, markBad, ifCalm, "snapshot on", ""},
	{health.Unanswered, markOpen, never, "", ""},
}

// incidents returns the findings of the census, the worst first.
func (b *builder) incidents(n *run) (all []finding) {
	for _, l := range looks {
		for _, x := range n.Census.Of(l.kind) {
			switch f := b.findingOf(x, l); {
			case x.Kind == health.Installs && x.Count == 1: // it is an event of the table
			case x.Kind == health.LostWrites && len(x.Worst) > 0:
				f.urgency = urgencyOfAcknowledged(n, x)
				all = slices.Insert(all, 0, f)
			default:
				all = append(all, f)
			}
		}
	}
	return all
}

// urgencyOfAcknowledged puts lost writes that were acknowledged into the headline, unless that of the table has them all.
func urgencyOfAcknowledged(n *run, lost health.Incident) urgency {
	if restore, ok := n.table.Undoing(); ok && restore.Writes >= len(lost.Worst) {
		return never
	}
	return beforeRows
}

func (b *builder) findingOf(x health.Incident, l look) finding {
	name := b.label
	if l.noun != "" {
		name = b.placed(l.noun)
	}

	f := b.worded(l.mark, health.TextOf(b.v, x))
	f.urgency = l.urgency
	f.Links = b.examples(x.Machines, name)
	f.pick, f.pickWhy = b.pick(x, l.pickWhy)
	return f
}

func (b *builder) worded(m mark, t health.Text) finding {
	return finding{Mark: m, Title: clean(narrate.Sentence(b.v, t.Line)), Texts: []string{clean(t.More)}}
}

// pick returns the machine that shows an incident best, or nil.
func (b *builder) pick(x health.Incident, why string) (*replay.Machine, string) {
	switch {
	case x.Kind == health.LostWrites && len(x.Worst) > 0:
		return x.Worst[0], "the first write that was lost although its client was told ok"
	case x.Kind == health.Installs:
		return x.Worst[len(x.Worst)-1], why
	case x.Kind == health.LostWrites, x.Kind == health.FailedWrites:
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
