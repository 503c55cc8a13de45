package replay

import (
	"fmt"
	"io"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/replay/election"
	"raftscope/sm/catalog"
)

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
