package replay

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay/election"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// NodesText prints a table of the nodes. It returns w's error.
func (v View) NodesText(w io.Writer) error {
	var tab human.Table
	tab.Right = []bool{1: true, 4: true, 5: true, 6: true, 7: true}
	head := []string{"node", "life", "role", "leader", "term", "last", "commit", "applied"}
	hashes := !v.t.Records().ExternalNodes
	if hashes {
		head = append(head, "state hash")
	}
	all := v.AllVote()
	if !all {
		head = append(head, "member", "configuration")
	}
	tab.Add(head...)
	for _, name := range v.Roster() {
		n := v.Node(name)
		last := entryOrDash(catalog.Position{Term: n.LastTerm, Index: n.Last})
		number := v.numberText
		if n.Life == 0 {
			number = func(uint64) string { return "-" }
		}
		row := []string{name, number(uint64(n.Life)), v.roleText(&n), cmp.Or(n.Leader, "-"), number(n.Term), last,
			number(n.Commit), number(n.Applied)}
		if hashes {
			row = append(row, cmp.Or(n.Hash, "-"))
		}
		if !all {
			row = append(row, v.memberText(name), v.configurationText(name))
		}
		tab.Add(row...)
	}
	for _, name := range v.Nodes() {
		if m := v.Hung(name); m.Known() {
			tab.AddLine(v.hungText(m))
		}
	}
	for _, name := range v.Roster() {
		if d, ok := v.DetourTo(name); ok {
			tab.AddLine(d.String())
		}
		if since := v.DiffersSince(name); since > 0 {
			tab.AddLine(fmt.Sprintf("%s's state differs since entry %d", name, since))
		}
		if d, ok := v.Diverged(name); ok {
			tab.AddLine(d.String())
		}
	}
	return tab.Print(w)
}

// numberText returns a node's term or index. In a trace, 0 only means that no line has revealed it.
func (v View) numberText(n uint64) string {
	if n == 0 && v.t.Records().InferredState {
		return "?"
	}
	return strconv.FormatUint(n, 10)
}

// roleText returns what a node is doing, and what is wrong with it.
func (v View) roleText(n *NodeState) string {
	role := n.Role
	switch {
	case n.Unseen && n.Life > 0:
		return v.LastRole(n.Name) + " when last recorded"
	case n.Unseen:
		return "not recorded"
	case n.Life == 0:
		return "not started"
	case v.Restoring(n.Name).Known():
		role = "restoring its snapshot"
	case role == "" && v.Missing() > 0:
		role = "not known"
	}
	if n.Stopping { // raft has left that role, but its goroutines may still act in it
		role = "shutting down, was " + role
	}
	if v.Newest(catalog.Node, n.Name).Upgraded() {
		role += ", upgraded"
	}
	if n.Frozen {
		role += ", frozen"
	}
	if v.Cache(n.Name).NoSync {
		role += ", no sync"
	}
	if n.Up {
		role += v.diskNote(n.Name) + v.waitNote(n.Name)
	}
	return role
}

// diskNote describes what is wrong with a node's disk.
func (v View) diskNote(node string) (note string) {
	full, unreadable := v.BadDisk(node)
	if full {
		note = ", disk full"
	}
	if unreadable != "" {
		note += ", cannot read " + human.Clip(unreadable, reasonMax)
	}
	return note
}

// memberText returns what a node is in the cluster. If its own leader disagrees with the newest one, it has both answers.
func (v View) memberText(name string) string {
	suffrage := v.Suffrage(name)
	own := v.Node(v.Node(name).Leader)
	members, _ := v.Members(own.Name)
	leads := own.Up && own.Role == catalog.Leader
	if !leads || members == nil || members.Of(name) == suffrage {
		return suffrage
	}
	return fmt.Sprintf("%s for %s, %s for %s", members.Of(name), own.Name, suffrage, v.NewestLeader())
}

// configurationText returns the newest configuration that a node knows.
func (v View) configurationText(name string) string {
	var c Configuration
	c.Newest, c.Committed = v.Members(name)
	switch {
	case c.Newest == nil:
		return "-"
	case c.Newest.Index > 0 && !c.IsCommitted():
		return c.Newest.String() + " (not committed)"
	}
	return c.Newest.String()
}

// BadDisk returns whether a node's disk is full, and the indexes of the entries that the node
// cannot read, joined by commas.
func (v View) BadDisk(node string) (full bool, unreadable string) {
	m := v.Newest(catalog.Node, node)
	if !m.Known() {
		return false, ""
	}
	number, _ := m.Attr(catalog.AttrDiskFull)
	return number.Num != 0, m.Text(catalog.AttrUnreadable)
}

// entryOrDash returns an entry's position, or a dash if there is none.
func entryOrDash(p catalog.Position) string {
	if p == (catalog.Position{}) {
		return "-"
	}
	return TermText(p.Term) + "/" + strconv.FormatUint(p.Index, 10)
}

// undecidedSafe is how texts show FateUndecided after the point of no return.
const undecidedSafe = FateUndecided + " (safe)"

// fateMeanings explains the fates, from the best to the worst.
var fateMeanings = []struct{ fate, means string }{
	{FateApplied, "committed, and in the data of at least one node"},
	{FateCommitted, "raft has committed it, but no node has applied it yet"},
	{undecidedSafe, election.Undecided(election.Safe)},
	{FateUndecided, election.Undecided(election.AtRisk)},
	{FateUnknown, "the recordings do not show what became of it"},
	{FateLost, "still in a log, but it conflicts with a committed entry"},
	{FateTruncated, "stored, and then removed from all logs"},
	{FateReplaced, "stored, and then replaced by a snapshot that lacks it"},
	{FateOverwritten, "stored, and then gone without raft removing it"},
	{FateNeverStored, "it reached no disk, and never will"},
}

// OutcomesText prints a table of all calls: what the client was told, and what happened to the
// entry. Below it, it explains the fates that occur. It returns w's error.
func (v View) OutcomesText(w io.Writer) error {
	leftOut, remark := int(v.t.At(min(v.t.origin.Events, v.Events())).Calls()), ""
	if leftOut > 0 {
		remark = "The run is long, so this leaves out its first " + human.Count(leftOut, "call") + "."
	}
	return PrintCalls(w, remark, func(add func(CallRow)) error {
		for n := leftOut + 1; v.Exec(n).Known(); n++ {
			add(v.outcomeRow(v.Exec(n)))
		}
		return nil
	})
}

// OutcomeRow returns the row of an attempt in the table of outcomes.
func (v View) OutcomeRow(attempt *Machine) CallRow { return v.outcomeRow(v.own(attempt)) }

// shownFate returns a fate for a reader, who would take a bare "undecided" for "at risk".
func (v View) shownFate(o Outcome) string {
	if o.Fate == FateUndecided && v.isSafe(o.Entry) {
		return undecidedSafe
	}
	return o.Fate
}

func (v View) outcomeRow(m MachineView) CallRow {
	o := v.outcome(m)
	if nodes := v.LostInRecovery(o.Entry); nodes != nil {
		o.Fate += " in the recovery of " + human.JoinAnd(nodes)
	}
	o.Fate = v.shownFate(o)
	told, entry := "nothing yet", ""
	switch {
	case o.Told == catalog.ToldOK && (m.model() == catalog.Read || m.Number(catalog.AttrServed) > 0 && o.Result != ""):
		told = "ok: " + human.Clip(o.Result, aboutMax)
	case o.Result != "" && v.t.Records().FSMResults: // see catalog.NoteApplyError
		told = "the FSM's error: " + human.Clip(o.Result, reasonMax)
	case m.Text(catalog.AttrAnswer) != "":
		told = "ok: " + human.Clip(m.Text(catalog.AttrAnswer), aboutMax)
	case o.Told != "":
		told = human.Clip(o.Told, reasonMax)
	case o.Never:
		told = "nothing, ever: raft shut down"
	case m.Interrupted():
		told = "not recorded"
	case o.Answered:
		told = "nothing: its node went down"
	}
	if o.Entry != nil {
		entry = o.Entry.Subject()
		if term, index, ok := o.Entry.Position(); ok {
			entry = fmt.Sprintf("%d of term %d", index, term)
		}
	}
	before, by := "", ""
	if b := m.retried(false); b.Known() {
		before = b.Name()
	}
	if n := m.client(); n > 0 {
		by = strconv.Itoa(n)
	}
	row := CallRow{Cells: []string{m.Name(), m.Node(), human.Clip(m.Label(), aboutMax), told, entry, o.Fate, before, by}}
	for rank, f := range fateMeanings {
		if f.fate == o.Fate {
			row.Rank, row.Legend = rank, f.fate+": "+f.means
		}
	}
	return row
}

// applies prints what the logs of real servers cannot show: the commands and answers of a test, and the first wrong apply.
func (v *logsTable) applies() (text string) {
	var t human.Table
	t.Add(slices.Concat([]string{"entry", "command"}, v.names)...)
	commands := v.commands()
	for _, entry := range commands {
		t.Add(v.answerRow(entry)...)
	}
	if len(commands) > 0 {
		text = "\nWhat each FSM returned:\n" + t.String()
	}

	for _, b := range v.violationsSoFar() {
		if b.value.Reason.Cause == catalog.WrongApply {
			return text + "\n" + human.Sentence(human.Clean(b.value.Sentence)) + "\n"
		}
	}
	return text
}

// commands returns a copy of each entry with a recorded command that a log has had in one of the columns.
func (v *logsTable) commands() (all []*Machine) {
	if !v.t.inTest.Load() {
		return nil
	}

	for _, m := range v.ByKind(catalog.Entry) {
		if !m.isRaftEntry() {
			continue
		}
		_, isShown := slices.BinarySearch(v.indexes, m.key.Index)
		if isShown && v.Of(m).Text(catalog.AttrType) == catalog.TypeCommand && !m.OnlySize() {
			all = append(all, m)
		}
	}
	slices.SortStableFunc(all, func(a, b *Machine) int {
		return cmp.Or(cmp.Compare(a.key.Index, b.key.Index), cmp.Compare(a.key.Term, b.key.Term))
	})
	return slices.CompactFunc(all, SameEntry)
}

// answerRow returns an entry with its answers on each node. A replay only appears if it has another answer.
func (v *logsTable) answerRow(entry *Machine) []string {
	answers := map[string][]string{}
	for _, m := range v.Applies(entry) {
		answers[m.Node()] = append(answers[m.Node()], human.Clean(human.Clip(cmp.Or(m.Answer(), "?"), aboutMax)))
	}

	row := []string{entry.subject, human.Clean(human.Clip(entry.label, aboutMax))}
	for _, name := range v.names {
		row = append(row, cmp.Or(strings.Join(slices.Compact(answers[name]), ", then "), "-"))
	}
	return row
}

// Describe returns the event at position i as one line without its time: the node, the machine,
// and what happened to it. It leaves out real durations unless real is set.
func (t *Timeline) Describe(i int, real bool) string {
	return string(t.appendDescription(nil, i, real))
}

// appendDescription appends what Describe returns. It allocates nothing if b has room: conditions
// search the text of every event of a run.
func (t *Timeline) appendDescription(b []byte, i int, real bool) []byte {
	e := t.Event(i)
	switch e.Type {
	case sm.Note, sm.Command:
		return appendAll(b, e.Type.String(), ": ", e.Text)
	case sm.Log:
		return appendAll(b, e.Node, " log ", e.Key, ": ", e.Text)
	}
	m := t.machineOrStub(e.Machine)
	if m == nil {
		b = appendAll(b, e.Type.String(), " of operation ")
		return strconv.AppendUint(b, uint64(e.Machine), 10)
	}
	if e.Node != "" {
		b = appendAll(b, e.Node, " ")
	}
	return t.appendWhat(append(m.appendName(b), ' '), m, &e, real)
}

// appendWhat appends what happened to a machine.
func (t *Timeline) appendWhat(b []byte, m *Machine, e *sm.Event, real bool) []byte {
	kind := m.Kind()
	switch e.Type {
	case sm.Born:
		b = appendAll(b, "born ", kind.StateName(e.State))
		start := len(b)
		b = append(b, ": "...)
		if b = appendAbout(b, m); len(b) == start+len(": ") {
			b = b[:start]
		}
		return appendDue(b, e)
	case sm.Moved:
		return appendDue(appendMove(b, kind, e), e)
	case sm.Failed:
		if b = appendMove(b, kind, e); e.Text == "" {
			return b
		}
		return human.AppendClip(append(b, ": "...), e.Text, reasonMax)
	case sm.Linked:
		b = append(b, "caused by "...)
		if c := t.machineOrStub(e.Other); c != nil {
			b = c.appendName(b)
		} else {
			b = strconv.AppendUint(append(b, "operation "...), uint64(e.Other), 10)
		}
		return appendAll(b, " (", e.Key, ")")
	case sm.Attributed:
		return appendValue(appendAll(b, e.Key, "="), e, real)
	case sm.Violation:
		return appendAll(b, "VIOLATION: ", e.Text)
	}
	return append(b, e.Type.String()...)
}

func appendAll(b []byte, texts ...string) []byte {
	for _, text := range texts {
		b = append(b, text...)
	}
	return b
}

func appendMove(b []byte, kind *Kind, e *sm.Event) []byte {
	return appendAll(b, kind.StateName(e.From), " > ", kind.StateName(e.State))
}

func appendDue(b []byte, e *sm.Event) []byte {
	if e.Due <= e.At {
		return b
	}
	return human.AppendExact(append(b, ", due +"...), e.Due-e.At)
}

func appendValue(b []byte, e *sm.Event, real bool) []byte {
	switch {
	case sm.IsReal(e.Key) && !real:
		return append(b, "..."...)
	case e.IsText:
		return human.AppendClip(b, e.Text, reasonMax)
	case catalog.IsTime(e.Key):
		return human.AppendExact(b, sm.Time(e.Num))
	}
	return strconv.AppendInt(b, e.Num, 10)
}

// What returns what happened at position i, clipped to width characters. It is Describe without
// the node and the machine, for lists that have columns for them.
func (t *Timeline) What(i int, real bool, width int) string {
	e := t.Event(i)
	width = max(0, width-1)
	e.Text, e.Key = human.Clip(e.Text, width), human.Clip(e.Key, width) // a value can have a million characters
	b := make([]byte, 0, 128)
	switch m := t.machineOrStub(e.Machine); {
	case e.Type == sm.Note || e.Type == sm.Command:
		b = appendAll(b, e.Type.String(), ": ", e.Text)
	case e.Type == sm.Log:
		b = appendAll(b, e.Key, ": ", e.Text)
	case m == nil:
		b = append(b, e.Type.String()...)
	default:
		b = t.appendWhat(b, m, &e, real)
	}
	return human.Clip(string(b), width)
}
