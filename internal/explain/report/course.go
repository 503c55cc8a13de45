package report

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// stepsMax is the largest number of steps of a page. If there are more, it has the first and the last ones.
const stepsMax = 14

// MachineStory is what happened to a machine, with a step for each time.
type MachineStory struct {
	Steps   []StoryStep
	Notable bool // more happened than what every write does
	skipped int  // steps that are left out in the middle
}

// StoryStep is what happened at one time, in plain text.
type StoryStep struct {
	At      string // on the clock of the picture
	Text    string
	Skipped int // how many steps are left out before this one
}

func (s *MachineStory) add(at, text string) {
	if last := len(s.Steps) - 1; last >= 0 && s.Steps[last].At == at {
		if !strings.Contains(s.Steps[last].Text, text) {
			s.Steps[last].Text += " " + text
		}
		return
	}
	if s.Steps = append(s.Steps, StoryStep{At: at, Text: text}); len(s.Steps) > stepsMax {
		s.Steps = slices.Delete(s.Steps, stepsMax/2, stepsMax/2+1)
		s.skipped++
		s.Steps[stepsMax/2].Skipped = s.skipped
	}
}

// writeStory writes the story of a machine. If nothing happened except what every write does, it writes nothing.
func writeStory(b *strings.Builder, v replay.View, m *replay.Machine) {
	s := CourseOf(v, m, v.Events())
	if !s.Notable || len(s.Steps) < 2 { // a single step would repeat the title
		return
	}
	b.WriteString("\n### What happened\n\n")
	for _, step := range s.Steps {
		if step.Skipped > 0 {
			fmt.Fprintf(b, "- This list leaves out %s.\n", human.Count(step.Skipped, "step"))
		}
		fmt.Fprintf(b, "- **%s:** %s\n", step.At, prose(step.Text))
	}
}

// CourseOf returns what happened until it was decided what became of a machine. The course is empty if it would have to read more than
// eventsMax events, or some that the timeline lacks.
func CourseOf(v replay.View, m *replay.Machine, eventsMax int) (s MachineStory) {
	t, clock := v.Timeline(), clockOf(v, m)
	about, first, last := subjects(v, m)
	if last-first > eventsMax || !isLoaded(v, first, last) {
		return s
	}
	for i := first; i < last; i++ {
		e := t.Event(i)
		other := v.Machine(e.Machine)
		needed := slices.ContainsFunc(about, func(s storySubject) bool { return concerns(other, s.machine, s.entry) })
		if e.Type != sm.Command && (!needed || !v.SameCluster(e.Node, m.Node())) {
			continue
		}
		text := narrate.Brief(v, i)
		if text == "" {
			continue
		}
		s.Notable = s.Notable || other.Machine != m && (!facts.IsKind(other, catalog.Entry))
		at := clock(e.At)
		s.add(at, narrate.Sentence(v, text))
		if i == m.BornEvent() {
			if absent := narrate.Absent(t.At(i+1), m.Node()); absent != "" {
				s.add(at, narrate.Sentence(v, absent))
			}
		}
	}
	return s
}

// isLoaded reports whether a view has all events of a story. Its limit in a long run only cuts off the end.
func isLoaded(v replay.View, first, last int) bool {
	t := v.Timeline()
	return t.IsLoaded(first) && t.IsLoaded(max(first, min(last, t.FirstEvent())-1))
}

// storySubject is a machine that a story is about, with its entry if it has one.
type storySubject struct{ machine, entry *replay.Machine }

// subjects returns a machine and its retries, and the range of their events. It leaves out the retries that only failed.
func subjects(v replay.View, m *replay.Machine) (all []storySubject, first, last int) {
	entry, first := beginning(v, m)
	all, last = []storySubject{{m, entry}}, end(v, m)
	for retry := v.RetriedAs(m); retry.Known(); retry = v.RetriedAs(retry.Machine) {
		if entry := v.Outcome(retry.Machine).Entry; entry != nil || !facts.IsRetried(retry) {
			all, last = append(all, storySubject{retry.Machine, entry}), max(last, end(v, retry.Machine))
		}
	}
	return all, first, last
}

// beginning returns the entry that a page is about, nil if there is none, and the event with which its story begins.
// The story of a removal begins when a node first had the entry.
func beginning(v replay.View, m *replay.Machine) (entry *replay.Machine, event int) {
	w := v.Of(m)
	if !facts.IsKind(w, catalog.Truncate) || !v.Records().Roles {
		return v.Outcome(m).Entry, m.BornEvent()
	}
	if removed := facts.FirstRemoved(v, w); removed.Known() {
		for _, entry := range v.ByKind(catalog.Entry) {
			if replay.SameEntry(entry, removed.Machine) {
				return entry, entry.BornEvent()
			}
		}
	}
	return nil, m.BornEvent()
}

// clockOf returns how to write times as the picture does: those of logs are since the start of the run, those of a
// tree since the birth of its root.
func clockOf(v replay.View, m *replay.Machine) func(at sm.Time) string {
	if beforeAndAfter(v, m) != nil {
		return func(at sm.Time) string { return human.Rounded(at, 3) }
	}
	return func(at sm.Time) string {
		if at < m.Born()+sameInstant {
			return "0 ms"
		}
		return human.Duration(at - m.Born())
	}
}

// sameInstant is the time within which things happen together. Events in a node are a microsecond apart.
const sameInstant sm.Time = 10e3

// end returns the number of events after which the client had an answer, and it was decided what became of its write.
func end(v replay.View, m *replay.Machine) int {
	w := v.Of(m)
	if !w.Known() || w.Open() {
		return v.Events()
	}
	decided, _ := decided(v, m, v.Outcome(m))
	return max(facts.LastEvent(w), decided) + 1
}

// concerns reports whether a page needs the events of a machine. The page can be about a write with an entry.
func concerns(other replay.MachineView, m, entry *replay.Machine) bool {
	if !other.Known() {
		return false
	}
	switch kind := other.Kind().Ordinary(); {
	case other.Machine == m, kind == catalog.Node, kind == catalog.Truncate:
		return true
	case entry == nil || catalog.IsCall(kind):
		return false
	case kind == catalog.Entry:
		return replay.SameEntry(other.Machine, entry)
	}
	_, index, _ := entry.Position()
	if before := other.Number(catalog.AttrPrevIndex); facts.IsMessage(other) {
		return before < index && index <= before+other.Number(catalog.AttrEntries)
	}
	first, last, ok := other.Range()
	return ok && first <= index && index <= last
}
