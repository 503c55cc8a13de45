package latency

import (
	"slices"
	"sort"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// RetryPause is the time between two attempts of a call.
type RetryPause struct {
	NoLeader bool // an earlier retry would have failed too
}

// Noun implements Blocker.
func (p RetryPause) Noun() string {
	if p.NoLeader {
		return "the election of a leader"
	}
	return "the client's backoff before a retry"
}

// CallPath is Path for all attempts of a write, with the pauses between them.
func CallPath(v replay.View, attempt *replay.Machine) []PathStretch {
	t := pathTracer{v: v, explains: true}
	path, _ := t.call(facts.FirstAttempt(v, attempt))
	return path
}

// CallTotals says where the time of a write went, in all its attempts. own is the Path of one of them.
func CallTotals(v replay.View, attempt *replay.Machine, own []PathStretch) []CauseTotal {
	if facts.HasRetries(v, v.Of(attempt)) {
		return Totals(CallPath(v, attempt))
	}
	return Totals(own)
}

// call is sumUp for a write and its retries. It also returns the last attempt.
func (t *pathTracer) call(first *replay.Machine) (path []PathStretch, last *replay.Machine) {
	path = t.attempts[:0]
	t.pieces = t.pieces[:0]
	t.calls++
	for m := t.v.Of(first); ; {
		own := t.sumUp(m.Machine)
		if !facts.IsKind(m, catalog.Exec) || !facts.IsRetried(m) {
			if m.Machine == first || !m.Known() {
				return own, first
			}
			t.attempts = append(path, own...)
			return t.attempts, m.Machine
		}
		next := t.v.RetriedAs(m.Machine)
		if path = t.retried(path, m, own); !next.Known() {
			return t.pause(path, m, t.v.Now()), m.Machine
		}
		path, m = t.pause(path, m, next.Born()), next
	}
}

// retried appends the path of an attempt that failed. One that began without a leader could only be refused, so a quicker
// refusal would not have helped before the election.
func (t *pathTracer) retried(path []PathStretch, attempt replay.MachineView, own []PathStretch) []PathStretch {
	elected := attempt.Born()
	if gaps := t.leaderlessAfter(elected); len(gaps) > 0 && gaps[0].From <= elected {
		elected = min(gaps[0].To, attempt.Since())
	}
	for i := len(t.pieces) - 1; i >= 0 && t.pieces[i].To > attempt.Born(); i-- {
		t.pieces[i].From = min(max(t.pieces[i].From, elected), t.pieces[i].To)
	}
	t.noteWaitInterval(attempt.Born(), elected, waitSource{cause: Cause{Resource: OnElection}})

	for _, s := range within(own, attempt.Born(), elected) {
		s.Held = false
		path = append(path, pauseFor(OnElection, s.WritePart))
	}
	return append(path, within(own, elected, forever)...)
}

// pause appends the time from a failed attempt until some time. Leaders can come and go in it.
func (t *pathTracer) pause(path []PathStretch, failed replay.MachineView, until sm.Time) []PathStretch {
	add := func(r Resource, from, to sm.Time) {
		if from < to {
			t.noteWaitInterval(from, to, waitSource{cause: Cause{Resource: r}})
			path = append(path, pauseFor(r, WritePart{Stage: Retrying, From: from, Took: to - from, Machine: failed.Machine}))
		}
	}

	at := failed.Since()
	for _, gap := range t.leaderlessAfter(at) {
		if gap.From >= until {
			break
		}
		add(OnRetry, at, gap.From)
		add(OnElection, max(at, gap.From), min(gap.To, until))
		at = gap.To
	}
	add(OnRetry, at, until)
	return path
}

func pauseFor(r Resource, p WritePart) PathStretch {
	return PathStretch{WritePart: p, Cause: Cause{Resource: r}, Chain: []Blocker{RetryPause{r == OnElection}}}
}

// leaderlessAfter returns the times without a leader that end after a moment, in order.
func (t *pathTracer) leaderlessAfter(at sm.Time) []TimeSpan {
	if t.leaderless == nil {
		t.leaderless = leaderless(t.v)
	}
	return t.leaderless[sort.Search(len(t.leaderless), func(i int) bool { return t.leaderless[i].To > at }):]
}

// leaderless returns the times in which no node led. The first one is before the first election, and the last may last forever.
func leaderless(v replay.View) []TimeSpan {
	var changes []sm.Time
	for _, life := range v.ByKind(catalog.Node) {
		changes = append(changes, life.Born())
		for move := range v.Of(life).EachMove {
			changes = append(changes, move.At)
		}

		// A leader keeps its role while it shuts down, but no longer leads.
		isStopping := func(then replay.View) bool { return then.Of(life).Number(catalog.AttrStopping) != 0 }
		if isStopping(v) {
			changes = append(changes, facts.FirstView(v, life.BornEvent()+1, isStopping).Now())
		}
	}
	slices.Sort(changes)

	gaps := []TimeSpan{{-forever, forever}}
	for _, at := range slices.Compact(changes) {
		last := &gaps[len(gaps)-1]
		switch leads := facts.ViewAt(v, at).NewestLeader() != ""; {
		case leads && last.To == forever:
			last.To = at
		case !leads && last.To < forever:
			gaps = append(gaps, TimeSpan{at, forever})
		}
	}
	return gaps
}

// callAnswer returns what a client knows after its last attempt. An error does not undo an earlier attempt.
func callAnswer(v replay.View, last *replay.Machine) ClientAnswer {
	a := answer(v, last)
	for m := v.Of(last); a == Failed && m.Known(); m = v.RetryOf(m.Machine) {
		a = answer(v, m.Machine)
	}
	return a
}

// callParts returns the time of a write and its retries in each stage.
func callParts(v replay.View, first *replay.Machine) []WritePart {
	return byStage(withPauses(v, first))
}

// withPauses returns the parts of all attempts, with the pause after each failed one.
func withPauses(v replay.View, first *replay.Machine) (parts []WritePart) {
	for m := v.Of(first); m.Known(); m = v.RetriedAs(m.Machine) {
		parts = append(parts, inOrder(v, m.Machine)...)
		if !facts.IsRetried(m) {
			break
		}

		until := v.Now()
		if next := v.RetriedAs(m.Machine); next.Known() {
			until = next.Born()
		}
		parts = append(parts, WritePart{Stage: Retrying, From: m.Since(), Took: until - m.Since(), Machine: m.Machine})
	}
	return parts
}
