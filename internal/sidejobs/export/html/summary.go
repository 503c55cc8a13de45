package html

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/report"
	"raftscope/sm"
)

// headline returns the worst item of the outcome, what led to it, and the totals. It has at least one text.
func (b *pageBuilder) headline(n *runScan) []string {
	if text := b.soleHeadline(n); text != "" {
		return append([]string{clean(text)}, n.Outcome.Omissions.Texts()...)
	}

	o := &n.Outcome
	all := []string{o.Totals(), o.Usual()}
	if worst, ok := o.Worst(); ok {
		all = []string{worst.Harm(), worst.Context(), o.Totals()}
	}
	if o.Failure != nil {
		all = o.Lines(1)
	}
	return cleanAll(slices.DeleteFunc(all, func(text string) bool { return text == "" }))
}

// soleHeadline returns the headline of a run whose writes are not recorded, or else "".
func (b *pageBuilder) soleHeadline(n *runScan) string {
	switch unrecorded := health.Unrecorded(b.v, n.Writes.OK).Line; {
	case b.v.Events() == 0:
		return "This recording has no events."
	case b.t.Derived():
		return narrate.HeadlineOf(b.v, b.v.Machine(sm.ID(n.pick.Operation.ID)).Machine).Text
	case len(n.Outcome.Items) > 0, n.Outcome.Failure != nil:
		return ""
	case unrecorded != "":
		return narrate.Sentence(b.v, unrecorded)
	case !b.t.Records().Roles && n.Outcome.Counts.All() == 0:
		return "This trace has " + human.Count(n.machines, "operation") + "."
	}
	return ""
}

// The largest numbers of warnings and of versions on a page.
const (
	warningsMax = 20
	versionsMax = 8
)

// namesMax is how many bytes the names of the nodes may take in the facts. The overview has them too.
const namesMax = 28

// describe says what run this is.
func (b *pageBuilder) describe(c *pageContent, n *runScan, src Source) {
	c.Name, c.Files = cleanLabel(src.Name), clean(src.Files)
	c.Origin = "This file is from raftscope, a debugger for raft."
	if b.v.Events() > 0 {
		c.Origin = clean(report.Origin(b.v, report.RunSource{Versions: src.Header.Versions, Copies: src.Copies}))
	}
	warnings := src.Warnings
	if j := b.t.Join(); j != nil {
		warnings = slices.Concat(warnings, narrate.JoinWarnings(j))
	}
	for _, text := range atMost(warningsMax, warnings) {
		c.Warnings = append(c.Warnings, clean(narrate.Sentence(b.v, text)))
	}
	if more := len(warnings) - len(c.Warnings); more > 0 {
		c.Warnings = append(c.Warnings, "raftscope info shows "+human.Count(more, "more warning")+".")
	}
	names := slices.Sorted(maps.Keys(src.Header.Versions))
	for _, name := range atMost(versionsMax, names) {
		c.Versions = append(c.Versions, namedValue{cleanLabel(name), cleanLabel(src.Header.Versions[name])})
	}
	c.Facts = slices.DeleteFunc(b.facts(n, src), func(p namedValue) bool { return p.Value == "" })
	c.LongNames = slices.ContainsFunc(b.v.Roster(), func(node string) bool { return len(node) > 4 })
}

func (b *pageBuilder) facts(n *runScan, src Source) []namedValue {
	nodes := strings.Join(b.v.Roster(), ", ")
	if len(nodes) > namesMax {
		nodes = human.Thousands(len(b.v.Roster()))
	}
	length := human.Duration(b.v.Now())
	if b.t.Records().Roles {
		length = b.moment(b.v.Now()) // as at the end of the overview
	}
	all := []namedValue{{"nodes", clean(nodes)}, {"length", length}, {"events", human.Thousands(b.v.Events())}}
	if n.Outcome.Counts.All() > 0 {
		all = append(all, namedValue{"writes", human.Thousands(n.Outcome.Counts.All())})
	}
	if reads := n.census.count(isLastRead); reads > 0 {
		all = append(all, namedValue{"reads", human.Thousands(reads)})
	}
	if b.t.Records().Dates {
		all = append(all, namedValue{"began", sentences(b.t.Calendar().Full(0), b.t.Calendar().Zone())})
	} else if b.t.Records().Roles && len(b.v.Commands()) > 0 {
		all = append(all, namedValue{"seed", strconv.FormatUint(src.Header.Seed, 10)})
	}
	if j := b.t.Join(); j != nil {
		all = append(all, namedValue{"clocks", clean(narrate.ClockMargin(j))})
	}
	return append(all, namedValue{"payload", cleanLabel(src.Header.Payload)})
}

// rulesMax is how many fault rules a page lists.
const rulesMax = 40

// rules lists the faults that sentences call by their numbers. It also has those before the part that the page shows, because they
// can still have an effect.
func (b *pageBuilder) rules() (all []namedValue) {
	for _, rule := range atMost(rulesMax, b.v.Injected().Rules()) {
		all = append(all, namedValue{"rule " + strconv.Itoa(rule.Rule) + ":", cleanLabel(b.t.Event(rule.Event).Text)})
	}
	return all
}
