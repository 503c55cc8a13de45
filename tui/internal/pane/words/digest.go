package words

import (
	"slices"
	"sort"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// notableEvents has the events that a person can follow at any speed: the user's commands, and what changes the cluster. It reads a run
// once.
type notableEvents struct {
	run    *replay.Timeline
	next   int   // the event to continue at
	events []int // their positions
}

func (d *notableEvents) read(v replay.View) {
	t := v.Timeline()
	if d.run != t {
		*d = notableEvents{run: t}
	}
	old := len(d.events)
	for i := t.NextNotable(d.next-1, 1); i >= 0 && i < v.Events(); i = t.NextNotable(i, 1) {
		if e := t.Event(i); e.Type != sm.Command && (len(t.BrokenAt(i)) > 0 || !repeats(t, &e) && !startsCluster(t, &e) && !restatesCommand(&e)) {
			d.events = append(d.events, i)
		}
	}
	commands := v.Commands()
	for _, i := range commands[sort.Search(len(commands), func(k int) bool { return int(commands[k]) >= d.next }):] {
		if _, starts := t.CommandAt(int(i)).Typed.(grammar.Cluster); !starts && needsLine(t.CommandAt(int(i))) {
			d.events = append(d.events, int(i))
		}
	}
	slices.Sort(d.events[old:])
	d.next = max(d.next, v.Events())
}

// startsCluster reports whether an event is the first start of a node, before any election. The rows of the nodes say as much.
func startsCluster(t *replay.Timeline, e *sm.Event) bool {
	m := t.Machine(e.Machine)
	return e.Type == sm.Born && m != nil && m.Kind().Model() == catalog.Node && e.Life == 1 && !t.At(m.BornEvent()).Newest(catalog.Election, "").Known()
}

// restatesCommand reports whether an event only freezes or thaws a node. The line of its command says that already.
func restatesCommand(e *sm.Event) bool { return e.Type == sm.Attributed && e.Key == catalog.AttrFrozen }

// repeats reports whether a notable event is of a sort that can happen to every request: an error, or the hit of a fault rule.
func repeats(t *replay.Timeline, e *sm.Event) bool {
	m := t.Machine(e.Machine)
	if m == nil {
		return false
	}
	kind := m.Kind().Model()
	return catalog.IsCall(kind) || e.Type == sm.Attributed && e.Key == catalog.AttrFault ||
		kind == catalog.AppendFollower && m.Kind().StateName(e.State) == catalog.Rejected
}

// lines returns the n newest lines of a view, the oldest first. It takes their texts from the old lines if it can.
func (d *notableEvents) lines(s *pane.Scene, v replay.View, n int, old []sentenceLine) []sentenceLine {
	d.read(v)
	t, lines := v.Timeline(), make([]sentenceLine, 0, n)
	end, _ := slices.BinarySearch(d.events, v.Events())
	for _, i := range slices.Backward(d.events[max(0, end-instantsBack):end]) {
		e := t.Event(i)
		l := sentenceLine{part: narrate.InstantPart{From: i, To: t.EndOfInstant(i)}, at: e.At, machine: t.Machine(e.Machine)}
		switch known := slices.IndexFunc(old, func(o sentenceLine) bool { return o.part.From == i && o.when != nowLabel }); {
		case known >= 0:
			l.text = old[known].text
		case e.Type != sm.Command:
			l.text = s.Alias.In(narrate.SentenceAbout(v, i, i+1, narrate.ShowNotable(t, i)))
		case !slices.Contains(s.Refused, i):
			l.text = s.Alias.In(command(t, i))
		}
		if l.text == "" {
			continue
		}
		l.when, l.rows = ago(time.Duration(v.Now()-l.at)), []string{l.text}
		if lines = append(lines, l); len(lines) == n {
			break
		}
	}
	slices.Reverse(lines)
	return lines
}

// withStep ends up to n lines of a digest with what the last step has done, unless time passes or the digest has told it.
func withStep(s *pane.Scene, lines []sentenceLine, n int) []sentenceLine {
	now := s.View.Now()
	isTold := len(lines) > 0 && lines[len(lines)-1].at == now
	if s.Runs || isTold {
		return lines
	}

	step := recentSentences(s, 1, nil)
	if len(step) == 0 || step[0].at < now {
		return lines
	}
	step[0].when = nowLabel
	step[0].rows = []string{step[0].text}
	return append(lines[max(0, len(lines)+1-n):], step[0])
}

// ago has few digits, so that it rarely changes.
func ago(d time.Duration) string {
	switch {
	case d < time.Second:
		return "just now"
	case d >= time.Minute:
		d = d.Truncate(time.Minute)
	}
	return "−" + human.Span(d)
}
