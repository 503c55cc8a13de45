package html

import (
	"cmp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/incidents"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/summary"
	"raftscope/internal/explain/survey"
	"raftscope/replay"
)

// look says how a page shows the incidents of a kind.
type look struct {
	mark    mark
	isCause bool
	noun    string // for links to their machines; empty for the labels
	pickWhy string // empty if no machine is worth a picture
}

var looks = map[incidents.Kind]look{
	incidents.Flapping:        {markBad, true, "", ""},
	incidents.AppliedTwice:    {markBad, false, "attempt on", "the first attempt of a write that was applied more than once"},
	incidents.StaleReads:      {markWarning, false, "read on", "the first read that returned old data"},
	incidents.Deadlock:        {markBad, true, "", ""},
	incidents.Installs:        {markWarning, false, "install on", "a snapshot that a follower installed"},
	incidents.LostWrites:      {markBad, false, "", "the newest write that was lost after a leader had accepted it"},
	incidents.FailedWrites:    {markBad, false, "", "the newest write that got an error after a leader had accepted it"},
	incidents.Unanswered:      {markOpen, false, "", ""},
	incidents.Down:            {markBad, true, "", ""},
	incidents.TwoLeaders:      {markWarning, true, "", ""},
	incidents.FailedRequests:  {markBad, true, "", "the first request of its kind that got an error"},
	incidents.Failover:        {markLeader, true, "election of", ""},
	incidents.FullBatch:       {markWarning, true, "", ""},
	incidents.Stall:           {markWarning, false, "", ""},
	incidents.Retries:         {markWarning, false, "", ""},
	incidents.SlowWrites:      {markWarning, false, "", "the slowest write"},
	incidents.Lag:             {markWarning, false, "", ""},
	incidents.FailedSnapshots: {markBad, false, "snapshot on", ""},
	incidents.Requests:        {markNone, true, "", "the first request of its kind"},
	incidents.Removals:        {markRemoved, false, "removal on", ""},
}

// impliedBy keeps a kind out of the headline if the run also has another one.
var impliedBy = map[incidents.Kind][]incidents.Kind{
	incidents.FailedWrites: {incidents.LostWrites},
	incidents.Removals:     {incidents.LostWrites},
	incidents.Failover:     {incidents.TwoLeaders, incidents.Flapping},
	incidents.Stall:        {incidents.LostWrites, incidents.FailedWrites},
	incidents.SlowWrites:   {incidents.Stall, incidents.FullBatch},
}

// incidents returns one finding for each group of incidents that are alike, at the place of its worst.
func (b *builder) incidents(n *run) (all []finding) {
	left := n.Findings.Where(func(f survey.Finding) bool { return f.Incident.Kind != "" && !f.Incident.Follower.Down })
	for len(left) > 0 {
		worst := left[0]
		isAlike := func(f survey.Finding) bool {
			if f.Kind == incidents.FailedRequests || f.Kind == incidents.Requests { // each is about another kind of request
				return f.Line == worst.Line
			}
			return f.Kind == worst.Kind && f.Incident.Downtime.Ending == worst.Incident.Downtime.Ending
		}
		all = append(all, b.findingOf(n, left.Where(isAlike)))
		left = slices.DeleteFunc(left, isAlike)
	}
	return all
}

func (b *builder) findingOf(n *run, group survey.Findings) finding {
	var same incidents.List
	for i, f := range group {
		same, group[i].Quiet = append(same, f.Incident), false // the title counts them all
	}
	x, l := summary.Longest(same), looks[same[0].Kind]
	if x.Downtime.Ending == incidents.ShutDown {
		l.mark = markNone
	}
	f := b.worded(l.mark, summary.Of(b.v, x))
	if len(same) > 1 {
		f = b.worded(l.mark, summary.Text{Clause: summary.Clause(b.v, same)})
		f.Texts = cleanAll(group.Told().Texts())
	}
	if f.isCause = l.isCause; len(n.Of(impliedBy[x.Kind]...)) > 0 || x.Downtime.Ending == incidents.ShutDown {
		f.clause = ""
	}
	if x.Kind == incidents.FailedWrites {
		f.Texts = append(f.Texts, cleanAll(n.Writes.Troubles())...)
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
