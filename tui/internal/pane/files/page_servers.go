package files

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/stores/evidence"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// Layouts of times, which are all in UTC.
const (
	timeOfDay = "15:04:05.000"
	timeFull  = time.DateOnly + " " + timeOfDay + " UTC"
)

// absent returns the members without files that the table lists.
func (p *View) absent() []*evidence.Server {
	if slices.ContainsFunc(p.cluster.Servers, func(s *evidence.Server) bool { return s.Assumed }) {
		return nil // any of them may be one of the servers with files
	}
	return p.cluster.Absent
}

// servers returns the table of the servers. If letters is set, each has the letter of its column in the logs.
func (p *View) servers(letters bool) pageSection {
	c := p.cluster
	all := slices.Concat(c.Servers, p.absent())
	cells := func(cell func(*evidence.Server) string) []string {
		return append(cellPerRow(c.Servers, cell), make([]string, len(all)-len(c.Servers))...)
	}
	logs := cells(logOf)
	for i := len(c.Servers); i < len(all); i++ {
		logs[i] = "no files"
	}
	letter := tableColumn{cells: make([]string, len(all)), style: theme.Soft}
	for i := 0; letters && i < len(c.Servers); i++ {
		letter.cells[i] = letterOf(i)
	}
	ids := cellPerRow(all, func(s *evidence.Server) string { return known(s, s.ID) })
	addresses := cellPerRow(all, func(s *evidence.Server) string { return known(s, s.Address) })
	if slices.Equal(ids, names(all)) || slices.Equal(ids, addresses) {
		ids = nil
	}
	if slices.Equal(addresses, names(all)) {
		addresses = nil
	}
	short := shortNames(names(all))
	votes := cells(func(s *evidence.Server) string { return vote(s, c.NameOf(s.Store.Vote.Candidate)) })
	shortVotes := cells(func(s *evidence.Server) string {
		candidate := c.NameOf(s.Store.Vote.Candidate)
		if i := slices.Index(names(all), candidate); i >= 0 {
			candidate = short[i]
		}
		return vote(s, candidate)
	})
	head, rows := table(p.w, letter,
		tableColumn{cells: names(all), short: short, shorten: 3, style: theme.Strong},
		tableColumn{name: "term", cells: cells(func(s *evidence.Server) string { return number(s.Store.Term) }), numbers: true},
		tableColumn{name: "voted for", cells: votes, short: shortVotes, shorten: 3, drop: 8},
		tableColumn{name: "log", cells: logs},
		tableColumn{name: "snapshot", cells: cells(func(s *evidence.Server) string { return number(s.Snapshot().Index) }), numbers: true, drop: 10},
		tableColumn{name: "size", cells: cells(func(s *evidence.Server) string { return human.Bytes(s.Store.Size) }), numbers: true, drop: 7},
		tableColumn{name: "free", cells: cells(free), numbers: true, drop: 6},
		tableColumn{name: "last append", cells: cells(p.lastAppend), drop: 9},
		tableColumn{name: "ID", cells: ids, short: shortIDs(ids), shorten: 1, drop: 3, style: theme.Soft},
		tableColumn{name: "address", cells: addresses, drop: 4, style: theme.Soft},
		tableColumn{name: "can win", cells: cells(func(s *evidence.Server) string { return s.Election.Text }), short: cells(chance), shorten: 2},
	)
	return pageSection{[]screenLine{head}, len(all), func(i int) pageItem {
		s, it := all[i], pageItem{lines: rows[i : i+1]}
		if s.Store == nil {
			it.words = []string{s.Name + " is a member, but its files are not here.", identity(s)}
			return it
		}
		it.words = []string{c.Outlook(s), identity(s), filesOf(s)}
		it.open, it.opens = func() { p.openServer(s) }, "details"
		return it
	}}
}

// known returns a server's ID or address, unless that is only assumed.
func known(s *evidence.Server, text string) string {
	if s.Assumed {
		return ""
	}
	return text
}

// number returns a term or an index. It is empty for 0.
func number(n uint64) string {
	if n == 0 {
		return ""
	}
	return strconv.FormatUint(n, 10)
}

func logOf(s *evidence.Server) string {
	return cmp.Or(s.LogText(), "empty")
}

func chance(s *evidence.Server) string {
	text, _ := s.Election.Chance.MarshalText() // it cannot fail
	return string(text)
}

func free(s *evidence.Server) string {
	if s.Store.Size <= 0 || s.Store.Free <= 0 {
		return ""
	}
	return fmt.Sprintf("%d%%", 100*s.Store.Free/s.Store.Size)
}

// vote returns who got a server's last vote, and the term if that is over.
func vote(s *evidence.Server, candidate string) string {
	switch v := s.Store.Vote; {
	case v.Candidate == "":
		return ""
	case v.Term == s.Store.Term:
		return candidate
	case v.Term == 0:
		return ""
	}
	return fmt.Sprint(candidate, " in term ", s.Store.Vote.Term)
}

// lastAppend returns the time of a server's last entry. It has the date if the servers differ in that.
func (p *View) lastAppend(s *evidence.Server) string {
	at := s.LastAppended()
	switch {
	case at.IsZero():
		return ""
	case slices.ContainsFunc(p.cluster.Servers, func(other *evidence.Server) bool {
		then := other.LastAppended()
		return !then.IsZero() && then.Format(time.DateOnly) != at.Format(time.DateOnly)
	}):
		return at.Format(time.DateTime)
	}
	return at.Format(timeOfDay)
}

func fullTime(at time.Time) string {
	if at.IsZero() {
		return ""
	}
	return at.Format(timeFull)
}

// role says what a server is in the cluster's configuration.
func role(s *evidence.Server) string {
	switch {
	case s.Assumed:
		return "unknown: nothing says whose files these are"
	case s.Voter:
		return "voter"
	case s.Member:
		return "non-voter"
	case s.ID == "" || len(s.Latest().Members) == 0:
		return "unknown if it is a member"
	}
	return "not a member"
}

// identity says who a server is.
func identity(s *evidence.Server) string {
	if s.Assumed || s.ID == "" {
		return "Its ID and its address are unknown."
	}
	text := "ID " + grid.CleanFor(s.ID, cellMax)
	if s.Address != "" {
		text += " at " + grid.CleanFor(s.Address, cellMax)
	}
	return text + ", " + role(s) + "."
}

func sizeOf(s *evidence.Server) string {
	text := human.Bytes(s.Store.Size)
	if part := free(s); part != "" {
		text += ", " + part + " free"
	}
	return text
}

func filesOf(s *evidence.Server) string {
	return cmp.Or(string(s.Store.Format), "Files") + " in " + grid.Clean(s.Store.Path) + ": " + sizeOf(s) + "."
}

// About says in a few words how far a server's log goes.
func About(s *evidence.Server) string {
	if s.Last.Index == 0 {
		return "has no entries"
	}
	return fmt.Sprintf("ends at entry %d of term %d", s.Last.Index, s.Last.Term)
}

// openServer shows everything about one server.
func (p *View) openServer(s *evidence.Server) {
	store, config := s.Store, s.Latest()
	committed := ""
	if s.Committed > 0 {
		committed = "at least up to entry " + number(s.Committed)
	}
	all := []labeledText{
		{"ID", known(s, s.ID)}, {"address", known(s, s.Address)}, {"member", role(s)},
		{"term", orNone(number(store.Term))}, {"voted for", cmp.Or(p.cluster.VoteText(s), "nobody")}, {"log", logOf(s)},
		{"committed", committed}, {"last append", fullTime(s.LastAppended())},
		{"files", store.Path}, {"format", string(store.Format)}, {"size", sizeOf(s)},
	}
	for _, snap := range store.Snapshots {
		text := fmt.Sprintf("up to entry %d of term %d, %s, in %s", snap.Index, snap.Term, human.Bytes(snap.Size), grid.Clean(snap.Path))
		if snap.Problem != "" {
			text += ". It cannot be restored: " + grid.Clean(snap.Problem)
		}
		all = append(all, labeledText{"snapshot", text})
	}
	for _, problem := range store.Problems {
		all = append(all, labeledText{"problem", problem})
	}
	kinds := len(p.sharesOf(s))
	p.push(&viewPage{
		shows:    func() []entryRef { return p.examples(s, kinds) },
		headline: narrate.Headline{Text: s.Name + " " + About(s) + ".", More: p.cluster.Outlook(s)},
		lay: func() []pageSection {
			return []pageSection{p.facts(all...), p.members(config), p.usageSection(s, kinds)}
		},
	})
}

// members returns the table of a configuration.
func (p *View) members(config evidence.Configuration) pageSection {
	all := config.Members[:min(len(config.Members), 4*evidence.ServersMax)]
	ids := cellPerRow(all, func(m evidence.Member) string { return m.ID })
	names := cellPerRow(ids, p.cluster.NameOf)
	if slices.Equal(ids, names) {
		names = nil
	}
	_, rows := table(p.w,
		tableColumn{cells: cellPerRow(all, func(m evidence.Member) string {
			if m.Nonvoter {
				return "non-voter"
			}
			return "voter"
		}), style: theme.Soft},
		tableColumn{cells: names, short: shortNames(names), shorten: 1},
		tableColumn{cells: ids, short: shortIDs(ids), shorten: 2},
		tableColumn{cells: cellPerRow(all, func(m evidence.Member) string { return m.Address })},
	)
	return pageSection{title("its configuration", "of entry "+strconv.FormatUint(config.Index, 10)), len(all), func(i int) pageItem {
		text := "ID " + grid.Clean(all[i].ID) + " at " + grid.Clean(all[i].Address)
		return pageItem{lines: rows[i : i+1], words: []string{text}, copy: func() string { return text }}
	}}
}
