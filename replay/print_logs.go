package replay

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

// LogsText prints the nodes' logs with a line per node and a column per index: each entry's term
// and a mark for its state. If there are more indexes than fit the width, it prints the last ones
// and says so. A recorded test also gets its commands and answers. It returns w's error.
func (v View) LogsText(w io.Writer, width int) error {
	logs := logsTable{View: v, names: v.Roster(), leader: v.newestLeader()}
	for l := range v.eachLife {
		if l.number > 0 && slices.Contains(logs.names, l.node.name) { // otherwise it never started, and only clients have called it
			logs.lives = append(logs.lives, l)
		}
	}
	logs.choose(width)
	_, err := io.WriteString(w, logs.print()+logs.applies()+logs.outdated())
	return err
}

// outdated returns a line about what missing events mean for the logs, or "".
func (v *logsTable) outdated() string {
	if v.Missing() == 0 {
		return ""
	}
	return "The states of older entries " + OutdatedWords + ".\n"
}

// logsTable is the table of LogsText.
type logsTable struct {
	View
	names   []string   // of all nodes
	lives   []lifeView // of those that have started
	leader  lifeView   // its log decides what is a conflict; zero: nobody leads
	indexes []uint64
	hidden  uint64 // how many earlier indexes are not shown

	snapshots bool // whether any node has one
	cached    bool // whether any entry is only in a cache
	cell      int  // width of a cell
}

// choose selects the indexes that fit the width.
func (v *logsTable) choose(width int) {
	var term uint64
	for _, l := range v.lives {
		v.snapshots = v.snapshots || l.snapshot().Index > 0
		v.cached = v.cached || v.cacheMark(l, v.LogSpan(l.node.name).Stored) != ""
		for c := l.entries(); c.next(); {
			v.indexes = append(v.indexes, c.m.key.Index)
			term = max(term, c.m.key.Term)
		}
		for _, part := range l.forgottenTerms() { // only the end of a part can be on the screen
			v.indexes = append(v.indexes, part.First)
			for back := range min(part.Last-part.First, uint64(max(0, width))) {
				v.indexes = append(v.indexes, part.Last-back)
			}
		}
	}
	for _, name := range v.names {
		forged := v.ForgedLog(name)
		for i := range forged.Terms {
			v.indexes = append(v.indexes, forged.First+uint64(i))
		}
		term = max(term, forged.End().Term)
	}
	slices.Sort(v.indexes)
	v.indexes = withGaps(slices.Compact(v.indexes))
	digits := len(strconv.FormatUint(term, 10)) + 2 // with its marks
	if v.cached {
		digits++
	}
	if n := len(v.indexes); n > 0 {
		digits = max(digits, len(strconv.FormatUint(v.indexes[n-1], 10))+1)
	}
	v.cell = digits + 1
	margin := 0
	for _, name := range v.names {
		margin = max(margin, utf8.RuneCountInString(v.headOf(name)))
	}
	right := 18 // commit and applied
	if v.snapshots {
		right += 10
	}
	if fit := max((width-margin-right)/v.cell, 1); len(v.indexes) > fit {
		first := v.indexes[0]
		v.indexes = v.indexes[len(v.indexes)-fit:]
		v.hidden = v.indexes[0] - first
	}
}

// withGaps adds the first index of each gap. Its column shows that there is a gap.
func withGaps(indexes []uint64) (all []uint64) {
	for i, index := range indexes {
		if i > 0 && index > indexes[i-1]+1 {
			all = append(all, indexes[i-1]+1)
		}
		all = append(all, index)
	}
	return all
}

// headOf is head, also for a node that has not started.
func (v *logsTable) headOf(name string) string {
	if l := v.life(name); slices.Contains(v.lives, l) {
		return l.lineHead(v.leader)
	}
	if forged := v.ForgedLog(name); forged.Last() > 0 {
		return fmt.Sprintf("%s ✗ t%d", name, forged.Term)
	}
	return name
}

// lineHead returns the beginning of a node's line: its name, a mark for its state, and its term.
func (l lifeView) lineHead(leader lifeView) string {
	mark := " "
	switch {
	case l.nodeLife == leader.nodeLife:
		mark = "★"
	case l.unseen():
		mark = "?"
	case !l.up():
		mark = "✗"
	case l.role() == catalog.Leader: // of an older term; it does not know about the new leader yet
		mark = "☆"
	}
	return fmt.Sprintf("%s %s t%d", l.node.name, mark, l.termOnDisk())
}

func (v *logsTable) print() string {
	var t human.Table
	var cells strings.Builder
	for i, index := range v.indexes {
		title := strconv.FormatUint(index, 10)
		if i+1 < len(v.indexes) && v.indexes[i+1] > index+1 {
			title = ".." // a gap
		}
		fmt.Fprintf(&cells, "%*s ", v.cell-1, title)
	}
	t.Right = []bool{2: true, 3: true, 4: true}
	add := func(snapshot string, cells ...string) {
		if v.snapshots {
			cells = append(cells, snapshot)
		}
		t.Add(cells...)
	}
	add("snapshot", "index", cells.String(), "commit", "applied")
	for _, name := range v.names {
		l := v.life(name)
		if !slices.Contains(v.lives, l) {
			add("-", v.headOf(name), cmp.Or(v.forgedCells(name), v.roleText(&NodeState{Unseen: v.Unseen(name)})), "-", "-")
			continue
		}
		add(entryOrDash(l.snapshot()), l.lineHead(v.leader), v.cells(l), strconv.FormatUint(l.commit(), 10), strconv.FormatUint(l.applied(), 10))
	}
	text := t.String()
	if v.hidden > 0 {
		text += fmt.Sprintf("(%d earlier indexes not shown)\n", v.hidden)
	}
	text += "[1] committed  1 stored  ~1 being written  1! conflicts with the leader  -- compacted"
	if v.cached {
		text += "  °1 only cached"
	}
	if v.t.Records().Gaps {
		text += "  ? not recorded"
	}
	return text + "\n"
}

// forgedCells prints the forged entries that a node has not read yet. It returns "" if there are none.
func (v *logsTable) forgedCells(name string) string {
	forged := v.ForgedLog(name)
	switch {
	case forged.Last() == 0:
		return ""
	case forged.Last() < v.indexes[0]:
		return v.endsWith(forged.End())
	}

	var b strings.Builder
	conflict := v.firstConflict(forged)
	for _, index := range v.indexes {
		cell := ""
		switch {
		case forged.At(index) > 0 && index >= conflict:
			cell = TermText(forged.At(index)) + "!"
		case forged.At(index) > 0:
			cell = TermText(forged.At(index)) + " "
		case forged.Untracked.Has(index):
			cell = "? "
		case index < forged.First:
			cell = "-- "
		}
		fmt.Fprintf(&b, "%*s", v.cell, cell)
	}
	return b.String()
}

// firstConflict returns the first index at which the leader has another entry than a forged log, or else the highest index.
func (v *logsTable) firstConflict(forged catalog.ForgedLog) uint64 {
	leader := v.voterLogs(v.leader.nodeName(), entryAtRisk{})
	for index := forged.First; index <= forged.Last(); index++ {
		if term := leader.termAt(index); term != 0 && term != forged.At(index) {
			return index
		}
	}
	return math.MaxUint64
}

// endsWith stands for a log that has no entry in any column.
func (v *logsTable) endsWith(last catalog.Position) string {
	return fmt.Sprintf("%*s ends with %s", v.cell, "", entryOrDash(last))
}

// cells prints the entries of a node.
func (v *logsTable) cells(l lifeView) string {
	if forged := v.forgedCells(l.node.name); forged != "" {
		return forged
	}
	if last := l.lastInLog(); last.Index > 0 && (l.last() == nil || last.Index < v.indexes[0]) {
		return v.endsWith(last)
	}
	conflict := uint64(math.MaxUint64)
	if split, differ := v.Divergence(l.node.name, v.NewestLeader()); differ && split.Terms[0] != 0 && split.Terms[1] != 0 {
		conflict = split.Index
	}
	var b strings.Builder
	for _, index := range v.indexes {
		cell := ""
		if m := l.entryAt(index); m != nil {
			cell = markedTerm(MachineView{m, l.n}, v.cacheMark(l, index), index >= conflict || v.leader.nodeLife != nil && v.leader.contradicts(m))
		} else if term := l.forgottenTerm(index); term > 0 {
			cell = "[" + v.cacheMark(l, index) + TermText(term) + "]"
		} else if l.untracked().Has(index) {
			cell = "? "
		} else if index <= l.covered() {
			cell = "-- "
		}
		fmt.Fprintf(&b, "%*s", v.cell, cell)
	}
	return b.String()
}

// cacheMark returns what stands before the term of a stored entry that a power cut would take, or else "".
func (v *logsTable) cacheMark(l lifeView, index uint64) string {
	if v.Cache(l.node.name).Holds(index, l.snapshot().Index) {
		return "°"
	}
	return ""
}

// markedTerm returns an entry's term between the marks of its state.
func markedTerm(m MachineView, cacheMark string, conflict bool) string {
	before, after := cacheMark, " "
	switch r := m.role(); {
	case r >= roleCommitted && r != roleReplaced:
		before, after = "["+cacheMark, "]"
	case r == roleCreated:
		before = "~"
	}
	if conflict {
		after = "!"
	}
	return before + TermText(m.key.Term) + after
}

// TermText returns the term of an entry, or "?" if a trace does not show it.
func TermText(term uint64) string {
	if term == 0 {
		return "?"
	}
	return strconv.FormatUint(term, 10)
}
