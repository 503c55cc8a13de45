package overview

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode"
)

const (
	// RowMin is the shortest row of a short table, unless the logs only have a few seconds.
	// Shorter ones only lie between the lines of one change.
	RowMin = time.Second
	// instant is the shortest row of any table.
	instant = 100 * time.Millisecond
)

// heaviest returns what matters most, in about some lines.
func (p *Page) heaviest(room int) []condensedRow {
	whole := p.Rows[len(p.Rows)-1].To.Sub(p.Rows[0].From)
	shortest := min(RowMin, max(whole/time.Duration(room), instant))
	return shortened(p.stretches(shortest), room)
}

// condensedRow is a row of the table, with the changes that lead to it.
type condensedRow struct {
	changes []Change
	row     *Row // nil for the changes after the beginning of the last row
	weight  Weight

	afterGap bool // the rows before it are left out
}

// shorten keeps the changes that matter most, and one at which the row begins.
func (st *condensedRow) shorten() {
	groups := joined(st.changes)
	isBorder := func(g []Change) bool {
		return st.row != nil && slices.ContainsFunc(g, func(c Change) bool { return c.At.Equal(st.row.From) })
	}
	weight := func(g []Change) Weight {
		if isBorder(g) {
			return max(g[0].Weight, Trouble)
		}
		return g[0].Weight
	}

	for len(groups) > 0 {
		lightest := slices.MinFunc(groups, func(a, b []Change) int { return cmp.Compare(weight(a), weight(b)) })
		if len(groups) <= changesPerRow && weight(lightest) > Routine {
			break
		}
		groups = slices.DeleteFunc(groups, func(g []Change) bool { return &g[0] == &lightest[0] })
	}
	st.changes = slices.Concat(groups...)
}

func (st *condensedRow) lines() int { return len(joined(st.changes)) + 1 }

// changesPerRow is how many lines of changes a short table has before a row.
const changesPerRow = 4

// stretches returns the rows that last at least some time, and the last one.
func (p *Page) stretches(shortest time.Duration) (all []condensedRow) {
	rest := p.Changes
	take := func(n int, row *Row) {
		st := condensedRow{changes: rest[:n], row: row}
		for _, change := range st.changes {
			st.weight = max(st.weight, change.Weight)
		}
		all = append(all, st)
		rest = rest[n:]
	}

	for i := range p.Rows {
		if row := &p.Rows[i]; row.duration() >= shortest || i == len(p.Rows)-1 {
			n, _ := slices.BinarySearchFunc(rest, row.From.Add(1), func(c Change, at time.Time) int { return c.At.Compare(at) })
			take(n, row)
			all[len(all)-1].afterGap = i > 0 && !p.Rows[i-1].To.Equal(row.From)
		}
	}
	if len(rest) > 0 {
		take(len(rest), nil)
	}
	return all
}

// shortened returns the heaviest stretches that fit into some lines. The last row always does.
func shortened(all []condensedRow, room int) (some []condensedRow) {
	order := make([]int, len(all))
	for i := range order {
		order[i] = i
		all[i].shorten()
	}
	demoteRepeats(all)

	isEnd := func(i int) bool { return all[i].row != nil && (i == len(all)-1 || all[i+1].row == nil) }
	slices.SortFunc(order, func(a, b int) int {
		switch {
		case isEnd(a):
			return -1
		case isEnd(b):
			return 1
		case all[a].weight != all[b].weight:
			return cmp.Compare(all[b].weight, all[a].weight)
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

// demoteRepeats makes the later rounds of a loop weigh least, so that they cannot hide how it began. A far longer round is news.
func demoteRepeats(all []condensedRow) {
	longest := map[string]time.Duration{}
	for i, st := range all {
		if st.row == nil {
			continue
		}

		key := st.pattern()
		if st.row.duration() < 3*longest[key] {
			all[i].weight = Routine
		}
		longest[key] = max(longest[key], st.row.duration())
	}
}

// pattern returns what the rounds of a loop have in common. Their terms, ports and times differ.
func (st *condensedRow) pattern() string {
	parts := append([]string{string(st.row.Leadership)}, st.row.States...)
	for _, c := range st.changes {
		parts = append(parts, c.Server)
		parts = append(parts, strings.FieldsFunc(c.Text, unicode.IsDigit)...)
	}
	return strings.Join(parts, "\n")
}

// joined returns changes with those in one group that say the same of different servers.
func joined(changes []Change) (groups [][]Change) {
	for _, c := range changes {
		i := slices.IndexFunc(groups, func(g []Change) bool {
			return c.Plural != "" && g[0].Plural == c.Plural && c.At.Sub(g[0].At) < RowMin && g[0].Server != c.Server
		})
		if i < 0 {
			groups = append(groups, []Change{c})
		} else {
			groups[i] = append(groups[i], c)
		}
	}
	return groups
}
