package scenario

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"raftscope/engine"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
)

// scenarioDraft writes a journal as a scenario, which Story then checks.
//
// It has no breakpoints. They would stop the commands that replace others, and some of them count
// commands that are left out.
type scenarioDraft struct {
	events  *window.EventCursor // of the journal
	journal *engine.Journal
	head    draftOpening
	base    string // the absolute folder in which relative paths begin
	plain   bool   // prefer advance, which is hard to read but always ends at the right time

	commands []grammar.Command
	waited   time.Duration // after the last of them
	expects  map[int]int   // the index of each mark, by its line in the file
}

// draftOpening is the text that a draft begins with.
type draftOpening struct {
	text     string            // ends with a line break
	commands []grammar.Command // in the text
	lines    int               // of the journal that the text stands for
}

// headLines is the number of lines that openingOf returns: the comment and the cluster.
const headLines = 2

// openingOf returns the opening of a new scenario.
func openingOf(j *engine.Journal) draftOpening {
	took := grammar.FormatDuration(time.Duration(j.Past().Now()).Round(time.Millisecond))
	return draftOpening{text: fmt.Sprintf("# A session of raftscope. It takes %s of virtual time.\n%s\n", took, ClusterLine(j.Cluster))}
}

// length returns the number of lines in the text.
func (o draftOpening) length() int { return strings.Count(o.text, "\n") }

// has reports whether a position is in the text.
func (o draftOpening) has(at grammar.Pos) bool { return at.Line <= o.length() }

// write returns the scenario. The marks are sorted.
func (d *scenarioDraft) write(lines []engine.LineResult, marks []placedMark) string {
	d.expects = map[int]int{}
	of := func(line int) (some []placedMark) {
		for ; len(marks) > 0 && marks[0].line == line; marks = marks[1:] {
			some = append(some, marks[0])
		}
		return some
	}
	d.expect(of(-1)...)
	for i := d.head.lines; i < len(lines); i++ {
		d.line(lines[i], of(i))
	}
	d.flush()
	d.expectViolations()
	return d.head.text + grammar.TypedLines(d.commands)
}

// line adds a line of the journal, and the marks during and after it.
func (d *scenarioDraft) line(l engine.LineResult, marks []placedMark) {
	did := grammar.WithoutWait(l.Command)
	waits := did != nil || grammar.Waits(l.Command)
	finished := !l.Failed && !l.Interrupted && !(waits && l.Breakpoint != "")
	splits := len(marks) > 0 && marks[0].splits
	if grammar.AboutBreakpoints(l.Command) {
		d.expect(marks...)
		return
	}
	switch {
	case l.Failed && l.Start.At == l.End.At: // it was refused
	case finished && !splits:
		d.add(l.Command)
	default:
		if did != nil {
			d.add(did)
		}
		from := l.Start
		for ; len(marks) > 0 && marks[0].splits; marks = marks[1:] {
			d.pass(l, from, marks[0].Moment)
			d.expect(marks[0])
			from = marks[0].Moment
		}
		if finished && !waits { // like restart, which acts after it has waited
			d.add(l.Command)
		} else if rest := d.rest(l, from, finished); rest != nil {
			d.add(rest)
		} else {
			d.pass(l, from, l.End)
		}
	}
	d.expect(marks...)
}

// rest returns a command that says what a line waits for, from a moment on. It returns nil if there is none.
func (d *scenarioDraft) rest(l engine.LineResult, from engine.Moment, finished bool) grammar.Command {
	if d.plain || !window.IsExactFrom(d.journal.Past(), l.Start.Events) { // early in a long run, only the time remains
		return nil
	}
	cmd := l.Command
	if l.Breakpoint != "" {
		until, ok := grammar.Recorded("run until " + l.Breakpoint).(grammar.RunUntil)
		if _, step := cmd.(grammar.Step); !ok || step {
			return nil
		}
		if took := time.Duration(l.End.At - from.At); took >= until.Timeout {
			until.Timeout = min(took.Truncate(time.Minute)+time.Minute, grammar.DurationMax)
		}
		cmd, finished = until, true
	}
	t := d.journal.Past().Timeline()
	switch c := cmd.(type) {
	case grammar.RunUntil:
		if finished && firstHolds(t, c.Cond, from, l.End) {
			return c
		}
	case grammar.Finish:
		if m := t.At(l.Start.Events).Find(c.Machine); finished && m.Known() {
			return grammar.Finish{Machine: m.Ref()} // by now, exec@last can be another one
		}
	}
	return nil
}

// firstHolds reports whether run until would run from one moment to the other. A breakpoint can stop
// later, because it ignores hits, or waits until its condition becomes true again.
func firstHolds(t *replay.Timeline, c cond.Cond, from, to engine.Moment) bool {
	if strings.Contains(c.String(), cond.TextLabel) {
		return false // run until would find the text in its own command
	}
	for n := from.Events + 1; n <= to.Events; n++ {
		if v := t.At(n); v.Holds(c) {
			return v.Now() == to.At && from.At < to.At
		}
	}
	return false
}

// pass lets the time between two moments of a line pass. Steps remain steps where they can.
func (d *scenarioDraft) pass(l engine.LineResult, from, to engine.Moment) {
	took := time.Duration(to.At - from.At)
	step, _ := l.Command.(grammar.Step)
	if step.N > 0 && !d.plain || took+d.waited < grammar.DurationMin {
		if n, last := countSteps(d.events.Event, from, to); n > 0 && last == to.At {
			d.add(grammar.Step{N: n})
			return
		}
	}
	d.waited += took
}

// countSteps counts the instants between two moments at which step stops. It also returns the time of the last.
func countSteps(event func(int) sm.Event, from, to engine.Moment) (n int, last sm.Time) {
	last = from.At
	for i := from.Events; i < to.Events; i++ {
		if e := event(i); e.At > last && e.Type != sm.Log {
			n, last = n+1, e.At
		}
	}
	return n, last
}

// add appends a command. It adds up steps, and advances.
func (d *scenarioDraft) add(cmd grammar.Command) {
	if c, ok := cmd.(grammar.Advance); ok {
		d.waited += c.Duration
		return
	}
	d.flush()
	if c, ok := cmd.(grammar.Forge); ok && c.From != "" && !filepath.IsAbs(c.From) { // the scenario can be saved in any folder
		c.From = filepath.Join(d.base, c.From)
		cmd = c
	}
	if step, _ := cmd.(grammar.Step); step.N > 0 && len(d.commands) > 0 {
		last := &d.commands[len(d.commands)-1]
		if before, _ := (*last).(grammar.Step); before.N > 0 && before.N+step.N <= grammar.StepsMax {
			*last = grammar.Step{N: before.N + step.N}
			return
		}
	}
	d.commands = append(d.commands, cmd)
}

// flush appends the time that has passed since the last command.
func (d *scenarioDraft) flush() {
	if d.waited > 0 {
		d.commands, d.waited = append(d.commands, advances(d.waited)...), 0
	}
}

func (d *scenarioDraft) expect(marks ...placedMark) {
	for _, m := range marks {
		d.add(grammar.Expect{Cond: m.cond})
		d.expects[d.head.length()+len(d.commands)] = m.index
	}
}

// expectViolations expects the violations that no mark expects. Otherwise they would fail the scenario.
func (d *scenarioDraft) expectViolations() {
	for _, v := range d.journal.Past().BrokenRules() {
		expect := grammar.Expect{Cond: cond.Violation{Rule: v.Rule}}
		if !slices.ContainsFunc(slices.Concat(d.head.commands, d.commands), func(c grammar.Command) bool { return c.String() == expect.String() }) {
			d.add(expect)
		}
	}
}

// without returns the marks without those that have failed in the scenario.
func (d *scenarioDraft) without(marks []placedMark, failed []grammar.Pos) ([]placedMark, error) {
	for _, at := range failed {
		index, ok := d.expects[at.Line]
		if !ok {
			return nil, errors.New("the scenario does not break the same invariants as the run. Save it as a recording instead")
		}
		marks = slices.DeleteFunc(marks, func(m placedMark) bool { return m.index == index })
	}
	return marks, nil
}
