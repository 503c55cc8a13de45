package serverlog

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
)

// rowMin is the shortest period that gets a row in a short table, unless the logs only have a few seconds.
// Shorter ones only lie between the lines of one change.
const rowMin = time.Second

// stretch is a row of the table, with the changes that lead to it.
type stretch struct {
	changes []Change
	period  *Period // nil for the changes after the beginning of the last row
	weight  int

	afterGap bool // the rows before it are left out
}

// shorten keeps the changes that matter most, and one at which the row begins.
func (st *stretch) shorten() {
	groups := joined(st.changes)
	isBorder := func(g []Change) bool {
		return st.period != nil && slices.ContainsFunc(g, func(c Change) bool { return c.At.Equal(st.period.From) })
	}
	weight := func(g []Change) int {
		if isBorder(g) {
			return max(g[0].weight, weightTrouble)
		}
		return g[0].weight
	}

	for len(groups) > 0 {
		lightest := slices.MinFunc(groups, func(a, b []Change) int { return weight(a) - weight(b) })
		if len(groups) <= changesPerRow && weight(lightest) > weightRoutine {
			break
		}
		groups = slices.DeleteFunc(groups, func(g []Change) bool { return &g[0] == &lightest[0] })
	}
	st.changes = slices.Concat(groups...)
}

func (st *stretch) lines() int { return len(joined(st.changes)) + 1 }

// changesPerRow is how many lines of changes a short table has before a row.
const changesPerRow = 4

// stretches returns the rows that last at least some time, and the last one.
func (ch *Chronology) stretches(shortest time.Duration) (all []stretch) {
	rest := ch.Events
	take := func(n int, p *Period) {
		st := stretch{changes: rest[:n], period: p}
		for _, change := range st.changes {
			st.weight = max(st.weight, change.weight)
		}
		all = append(all, st)
		rest = rest[n:]
	}

	for i := range ch.Rows {
		if p := &ch.Rows[i]; p.Duration() >= shortest || i == len(ch.Rows)-1 {
			n, _ := slices.BinarySearchFunc(rest, p.From.Add(1), func(c Change, at time.Time) int { return c.At.Compare(at) })
			take(n, p)
			all[len(all)-1].afterGap = i > 0 && !ch.Rows[i-1].To.Equal(p.From)
		}
	}
	if len(rest) > 0 {
		take(len(rest), nil)
	}
	return all
}

// shortened returns the heaviest stretches that fit into some lines. The last row always does.
func shortened(all []stretch, room int) (some []stretch) {
	order := make([]int, len(all))
	for i := range order {
		order[i] = i
		all[i].shorten()
	}
	isEnd := func(i int) bool { return all[i].period != nil && (i == len(all)-1 || all[i+1].period == nil) }
	slices.SortFunc(order, func(a, b int) int {
		switch {
		case isEnd(a):
			return -1
		case isEnd(b):
			return 1
		case all[a].weight != all[b].weight:
			return all[b].weight - all[a].weight
		}
		return b - a
	})

	fits := make([]bool, len(all))
	for _, i := range order {
		if room -= all[i].lines(); room < 0 && !isEnd(i) {
			break
		}
		fits[i] = true
	}

	for i, st := range all {
		if fits[i] {
			st.afterGap = st.afterGap || i > 0 && !fits[i-1]
			some = append(some, st)
		}
	}
	return some
}

// joined returns changes with those in one group that say the same of different servers.
func joined(changes []Change) (groups [][]Change) {
	for _, c := range changes {
		i := slices.IndexFunc(groups, func(g []Change) bool {
			return pluralOf(c) != "" && pluralOf(g[0]) == pluralOf(c) && c.At.Sub(g[0].At) < rowMin && g[0].Server != c.Server
		})
		if i < 0 {
			groups = append(groups, []Change{c})
		} else {
			groups[i] = append(groups[i], c)
		}
	}
	return groups
}

// pluralOf returns what a change says of several servers, or nothing if it must stand alone.
func pluralOf(c Change) string {
	return map[string]string{
		" starts": " start", " starts sealed": " start sealed", " is asked to stop": " are asked to stop",
		" is unsealed": " are unsealed", " shuts down": " shut down",
	}[strings.TrimPrefix(c.Text, c.Server)]
}

// ChronologyText returns the table in at most width columns. Unless all is set, it fits on a screen, and keeps what matters most.
func (s *Story) ChronologyText(width int, all bool) string {
	const room = 18
	ch := s.Chronology
	if ch == nil {
		return ""
	}

	t := chronologyTable{Story: s, width: width}
	t.Add(slices.Concat([]string{"when (" + s.Zone.String() + ")", "for"}, ch.Servers)...)
	t.Right = []bool{false, true}

	stretches := ch.stretches(maxDelay)
	if !all {
		whole := ch.Rows[len(ch.Rows)-1].To.Sub(ch.Rows[0].From)
		stretches = shortened(ch.stretches(min(rowMin, max(whole/room, maxDelay))), room)
	}

	left := ch.Omitted + len(ch.Events)
	for _, st := range stretches {
		left -= len(st.changes)
		t.addStretch(st)
	}
	t.AddLine(s.timeText(ch.Rows[len(ch.Rows)-1].To) + "  the last line about raft" +
		sayIf(left > 0, ". "+human.Count(left, "change")+human.Pick(left, " is", " are")+" not shown"))
	return t.Table.String()
}

type chronologyTable struct {
	*Story
	human.Table
	width int
}

// margin is as wide as a time, with the space after it.
func (t *chronologyTable) margin() string { return strings.Repeat(" ", len(t.timeText(t.first))+2) }

func (t *chronologyTable) addStretch(st stretch) {
	if st.afterGap {
		t.AddLine(t.margin() + "…")
	}
	for _, group := range joined(st.changes) {
		t.addChanges(group)
	}

	if p := st.period; p != nil {
		cells := []string{t.margin()[2:], sayIf(p.Duration() >= time.Millisecond, human.Lasting(p.Duration()))}
		for _, state := range p.States {
			cells = append(cells, strings.Replace(string(state), string(StateUnknown), "?", 1))
		}
		t.Add(append(cells, sayIf(p.NoLeader, "no leader"))...)
	}
}

// addChanges adds a line that ends with the place of its first change, at the right margin.
func (t *chronologyTable) addChanges(group []Change) {
	first := group[0]
	text := first.Text
	if len(group) > 1 {
		var names []string
		for _, c := range group {
			names = append(names, c.Server)
		}
		slices.Sort(names)
		text = list(names) + pluralOf(first)
	}

	const tableMax, textMin = 100, 24
	place := fmt.Sprintf("%s:%d", t.shortPath(first.Line.File), first.Line.Number) + sayIf(len(group) > 1, " …")
	label := t.timeText(first.At) + "  ◆ "
	room := max(min(t.width, tableMax)-len([]rune(label+place))-2, textMin)
	for i, part := range human.Wrap(text, room) {
		if i == 0 {
			t.AddLine(label + part + strings.Repeat(" ", max(room-len([]rune(part)), 0)+2) + place)
		} else {
			t.AddLine(t.margin() + "  " + part)
		}
	}
}
