package draw

import (
	"cmp"
	"context"
	"slices"

	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const (
	// quietAfter is how long nothing must happen until the lanes are torn.
	quietAfter sm.Time = 9e6
	// beforeFirst and afterLast are the times that a picture shows around notable events.
	beforeFirst sm.Time = 2e6
	afterLast   sm.Time = 20e6
	// eventsMax limits what a picture reads. Its height is limited too, but only once it is laid out.
	eventsMax = 1 << 15
	// eventsLoaded is how much of a long run is loaded. The events after a picture tell what became of its messages.
	eventsLoaded = 8 * eventsMax
)

// messagesBefore is how many requests MessagesAround shows before its time. With their responses, they fill a screen.
const messagesBefore = 8

// MessagesAround is Messages for what has led to a time, and for a moment after it.
func MessagesAround(ctx context.Context, v replay.View, at sm.Time, opt Options) (*Scene, error) {
	then := v
	if at < v.Now() {
		var err error
		if then, err = window.RunOf(v.Timeline()).AtTime(ctx, at); err != nil {
			return nil, err
		}
	}

	var sent []sm.Time
	//raftscope:covers messageKind
	//raftscope:except Heartbeat: they are sent all the time
	for _, kind := range []*sm.Kind{catalog.AppendRPC, catalog.PreVoteRPC, catalog.VoteRPC, catalog.InstallRPC, catalog.TimeoutNow} {
		for m := range then.Recent(kind, "", messagesBefore) {
			sent = append(sent, m.Born())
		}
	}
	slices.Sort(sent)

	var from sm.Time
	if len(sent) > 0 {
		from = sent[max(0, len(sent)-messagesBefore)] - beforeFirst
	}
	return Messages(ctx, v, max(from, 1), at+afterLast, opt)
}

// loadPart returns the times at which a picture begins and ends, and a view that has the events for it.
func loadPart(ctx context.Context, v replay.View, from, to sm.Time) (_ replay.View, _, _ sm.Time, err error) {
	if from == 0 && to == 0 && !v.Timeline().Traced() { // a trace shows no faults
		from, to, err = troubles(ctx, v)
	}
	if to == 0 || to > v.Now() {
		to = v.Now()
	}
	from = min(from, to)
	if err != nil || window.IsExactFrom(v, v.Timeline().AtTime(from-1).Events()) {
		return v, from, to, err
	}
	before, err := window.RunOf(v.Timeline()).AtTime(ctx, from-1)
	if err == nil {
		v, err = window.LoadBetween(ctx, v, before.Events(), before.Events()+eventsLoaded)
	}
	return v, from, to, err
}

// troubles returns the time from the first fault or notable event after the first election to the last one, and a little
// more. If there is none, it returns the time from the first election to the end.
func troubles(ctx context.Context, v replay.View) (from, to sm.Time, err error) {
	leader := -1 // the position at which the first node became leader
	err = eachNotable(ctx, v, 1, func(t *replay.Timeline, i int) bool {
		if leader < 0 && beginsToLead(t, i) {
			leader, from = i, 0
			return true
		}
		from = cmp.Or(from, t.Event(i).At-beforeFirst)
		return leader < 0
	})
	if err != nil {
		return 0, 0, err
	}
	faults := v.Faults()
	if i, _ := slices.BinarySearch(faults, uint32(leader+1)); i < len(faults) {
		first, last := v.Timeline().Event(int(faults[i])), v.Timeline().Event(int(faults[len(faults)-1]))
		from, to = min(cmp.Or(from, first.At), first.At), last.At
	}
	if from == 0 {
		if e := v.Nth(catalog.Election, 1); e.Known() {
			from = e.Born()
		}
		return max(from, 1), v.Now(), nil
	}
	err = eachNotable(ctx, v, -1, func(t *replay.Timeline, i int) bool {
		to = max(to, t.Event(i).At)
		return false
	})
	return max(from, 1), to + afterLast, err
}

func beginsToLead(t *replay.Timeline, i int) bool {
	e := t.Event(i)
	m := t.Machine(e.Machine)
	return m != nil && m.Kind().Model() == catalog.Node && m.Kind().StateName(e.State) == catalog.Leader
}

// eachNotable calls more with the notable events up to a view until it returns false, backward if dir is negative. Of a long
// run, it only loads the windows that have some.
func eachNotable(ctx context.Context, v replay.View, dir int, more func(*replay.Timeline, int) bool) error {
	type span struct{ from, to int }
	var spans []span
	own := min(window.ExactFrom(v.Timeline()), v.Events())
	rest := span{0, v.Events()}
	for _, w := range window.RunOf(v.Timeline()).Windows() {
		if w.From.Events >= own {
			break
		}
		rest.from = min(w.To.Events, own)
		if w.Overview.Notable > 0 {
			spans = append(spans, span{w.From.Events, rest.from})
		}
	}
	if spans = append(spans, rest); dir < 0 {
		slices.Reverse(spans)
	}
	for _, s := range spans {
		part, err := window.LoadBetween(ctx, v, s.from, s.to)
		if err != nil {
			return err
		}
		t, outside := part.Timeline(), s.from-1
		if dir < 0 {
			outside = s.to
		}
		for i := t.NextNotable(outside, dir); s.from <= i && i < s.to; i = t.NextNotable(i, dir) {
			if !more(t, i) {
				return nil
			}
		}
	}
	return nil
}
