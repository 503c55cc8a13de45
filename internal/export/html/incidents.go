package html

import (
	"cmp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
)

// look says how a page shows the incidents of a kind.
type look struct {
	mark    mark
	isCause bool
	noun    string // for links to their machines; empty for the labels
	pickWhy string // empty if no machine is worth a picture
}

var looks = map[health.Kind]look{
	health.Flapping:        {markBad, true, "", ""},
	health.AppliedTwice:    {markBad, false, "attempt on", "the first attempt of a write that was applied more than once"},
	health.StaleReads:      {markWarning, false, "read on", "the first read that returned old data"},
	health.Deadlock:        {markBad, true, "", ""},
	health.Installs:        {markWarning, false, "install on", "a snapshot that a follower installed"},
	health.LostWrites:      {markBad, false, "", "the newest write that was lost after a leader had accepted it"},
	health.FailedWrites:    {markBad, false, "", "the newest write that got an error after a leader had accepted it"},
	health.Unanswered:      {markOpen, false, "", ""},
	health.Down:            {markBad, true, "", ""},
	health.TwoLeaders:      {markWarning, true, "", ""},
	health.FailedRequests:  {markBad, true, "", "the first request of its kind that got an error"},
	health.Failover:        {markLeader, true, "election of", ""},
	health.FailedSnapshots: {markBad, false, "snapshot on", ""},
	health.Removals:        {markRemoved, false, "removal on", ""},
}

// impliedBy keeps a kind out of the headline if the run also has another one.
var impliedBy = map[health.Kind][]health.Kind{
	health.FailedWrites: {health.LostWrites},
	health.Removals:     {health.LostWrites},
	health.Failover:     {health.TwoLeaders, health.Flapping},
}

// incidents returns one finding for each group of incidents that are alike, at the place of its worst.
func (b *builder) incidents(n *run) (all []finding) {
	left := slices.Clone(n.Incidents)
	for len(left) > 0 {
		worst := left[0]
		isAlike := func(x health.Incident) bool {
			return x.Kind == worst.Kind && x.Downtime.Ending == worst.Downtime.Ending
		}
		all = append(all, b.findingOf(n, left.Where(isAlike)))
		left = slices.DeleteFunc(left, isAlike)
	}
	return all
}

func (b *builder) findingOf(n *run, same health.Incidents) finding {
	x, l := health.Longest(same), looks[same[0].Kind]
	if x.Downtime.Ending == health.ShutDown {
		l.mark = markNone
	}
	f := b.worded(l.mark, health.TextOf(b.v, x))
	if len(same) > 1 {
		f = b.worded(l.mark, health.Text{Clause: health.Clause(b.v, same)})
	}
	if f.isCause = l.isCause; len(n.Of(impliedBy[x.Kind]...)) > 0 || x.Downtime.Ending == health.ShutDown {
		f.clause = ""
	}
	name := b.label
	if l.noun != "" {
		name = b.placed(l.noun)
	}
	f.Links = b.examples(x.Machines, name)
	f.pick, f.pickWhy = b.pick(x, l.pickWhy)
	return f
}

func (b *builder) worded(m mark, t health.Text) finding {
	title := health.Text{Line: cmp.Or(t.Line, t.Clause), When: t.When}.String()
	return finding{Mark: m, Title: clean(spelledOut(narrate.Sentence(b.v, title))), Texts: []string{clean(spelledOut(t.More))}, clause: t.Clause}
}

// pick returns the machine that shows an incident best, or nil.
func (b *builder) pick(x health.Incident, why string) (*replay.Machine, string) {
	switch {
	case x.Kind == health.Failover && len(x.Machines) > 0 && x.Change.Gap() >= health.Noticeable:
		return x.Machines[0], "the election that ended " + human.Duration(x.Change.Gap()) + " without a leader"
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
