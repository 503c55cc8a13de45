package dqlite

import (
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/base/plaintext"
	"raftscope/sm"
)

// Warnings says what is missing from the traces, and what was done to their times. names has a name for each trace. Call it after
// Next has returned io.EOF.
func (r *Reader) Warnings(names []string) []string {
	all := []string{}
	name := func(i int) string { return human.ShellWord(human.Clean(names[i])) }
	first := slices.IndexFunc(r.traces, func(t *trace) bool { return t.talks })
	for i, t := range r.traces {
		warn := func(format string, args ...any) { all = append(all, name(i)+" "+fmt.Sprintf(format, args...)) }
		if !t.used {
			warn("has no lines about state machines")
		}
		if t.damaged > 0 {
			warn("has %s, %s line %d", human.Plural(t.damaged, "damaged line"), human.Pick(t.damaged, "at", "the first at"), t.firstBad)
		}
		if t.flawed > 0 {
			warn("has %s %s, %s line %d. If it is in another encoding, save it as UTF-8",
				human.Plural(t.flawed, "line"), plaintext.Damage, human.Pick(t.flawed, "at", "the first at"), t.firstFlawed)
		}
		if t.partial {
			warn("has a crash trace of the last %d lines. What happened before them is missing", crashLinesMax)
		}
		for _, o := range t.clock.contradicts {
			warn("and %s disagree on the times of their messages. They are of different runs, or a clock was set", name(o))
		}
		switch c := t.clock; {
		case c.bounds != nil:
			warn("has a clock that is %s that of %s. Its times were corrected", c.difference(), name(c.base))
		case !c.tied && c.contradicts == nil && t.talks && i != first:
			warn("is placed by its own clock, which could not be compared with that of %s", name(first))
		}
	}
	return all
}

// IsDamaged reports whether a line of dqlite's tracer was cut off or damaged. Other programs can write any bytes between its lines.
func (r *Reader) IsDamaged() bool {
	return slices.ContainsFunc(r.traces, func(t *trace) bool { return t.damaged > 0 })
}

// difference describes the bound that proves the largest difference.
func (c *clockOffset) difference() string {
	b := c.bounds[0]
	for _, next := range c.bounds {
		if max(next.lo, -next.hi) > max(b.lo, -b.hi) {
			b = next
		}
	}
	by, side := b.middle(), "ahead of"
	if by < 0 {
		by, side = -by, "behind"
	}
	return fmt.Sprintf("%s ± %s %s", human.Duration(sm.Time(by)), human.Duration(sm.Time(max(b.hi-b.lo, b.lo-b.hi)/2)), side)
}
