package html

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"raftscope/replay/latency"
	"raftscope/replay/narrate"
	"raftscope/replay/report"
)

// The largest numbers of warnings and of versions on a page.
const (
	warningsMax = 20
	versionsMax = 8
)

// describe says what run this is.
func (b *builder) describe(c *content, src Source) {
	c.Name, c.Files = short(src.Name), clean(src.Files)
	c.Origin = "This file is from raftscope, a debugger for raft."
	if b.v.Events() > 0 {
		c.Origin = clean(report.Origin(b.v, report.Source{Versions: src.Header.Versions, Copies: src.Copies}))
	}
	warnings := src.Warnings
	if j := b.t.Join(); j != nil {
		warnings = slices.Concat(warnings, narrate.JoinWarnings(j))
	}
	for _, text := range warnings[:min(len(warnings), warningsMax)] {
		c.Warnings = append(c.Warnings, clean(narrate.Sentence(b.v, text)))
	}
	if more := len(warnings) - len(c.Warnings); more > 0 {
		c.Warnings = append(c.Warnings, "raftscope info shows "+count(more, "more warning")+".")
	}
	c.Facts = slices.DeleteFunc(b.facts(src), func(p pair) bool { return p.Value == "" })
	c.LongNames = slices.ContainsFunc(b.v.Roster(), func(node string) bool { return len(node) > 4 })
}

func (b *builder) facts(src Source) []pair {
	nodes := strings.Join(b.v.Roster(), ", ")
	if n := len(b.v.Roster()); n > lanesMax {
		nodes = number(n)
	}
	all := []pair{{"nodes", clean(nodes)}, {"length", latency.Duration(b.v.Now())}, {"events", number(b.v.Events())}}
	if b.t.Dated() {
		all = append(all, pair{"began", sentences(b.t.Calendar().Full(0), b.t.Calendar().Zone())})
	} else if b.t.HasRoles() && len(b.v.Commands()) > 0 {
		all = append(all, pair{"seed", strconv.FormatUint(src.Header.Seed, 10)})
	}
	if j := b.t.Join(); j != nil {
		all = append(all, pair{"clocks", clean(strings.TrimPrefix(narrate.ClockError(j), "clocks "))})
	}
	all = append(all, pair{"payload", short(src.Header.Payload)})
	names := slices.Sorted(maps.Keys(src.Header.Versions))
	for _, name := range names[:min(len(names), versionsMax)] {
		all = append(all, pair{short(name[strings.LastIndex(name, "/")+1:]), short(src.Header.Versions[name])})
	}
	return all
}
