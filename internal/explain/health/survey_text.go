package health

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/periods"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Fitted returns the table for a view with some lines. See periods.Table.Fitted.
func (s *Survey) Fitted(lines int) (t periods.Table, between int) {
	return s.Table(PeriodsMax).Fitted(lines)
}

// screenLines is what a small terminal shows above the next prompt.
const screenLines = 23

// tableLinesMin is the room that a table needs besides its vital events.
const tableLinesMin = 8

// textLayout says how much a text has around its table.
type textLayout struct {
	slowest, reasons int
	hasDetails       bool
	between          int // lines of events that the table must have room for between two periods
}

// layouts has the longest first.
var layouts = [...]textLayout{
	{slowest: 3, reasons: 1, hasDetails: true, between: 3},
	{slowest: 1, reasons: 1, hasDetails: true, between: 3},
	{slowest: 3, reasons: 1, between: 2},
	{slowest: 1, reasons: 1},
	{slowest: 1},
	{},
}

// ScreenOptions says where a Text is shown.
type ScreenOptions struct {
	Width        int
	KeepsSlowest bool                                 // it lists all of Slowest, even if they do not fit
	Legend       func([]latency.ListedWrite) []string // names the fault rules behind some writes, and behind the Findings; may be nil
}

// Text returns a survey for one screen: the outcome, the table and the slowest writes. If there is room, it adds the details
// that explain the worst item. The rest gives way before the table does. It rather exceeds the screen than leave out an item of the
// outcome, a crash or lost writes.
func (s *Survey) Text(on ScreenOptions) (text string) {
	whole := s.Table(PeriodsMax)
	whole.KeepsLosses = true
	vital := len(whole.VitalKinds())
	head := wrap("", on.Width, s.Outcome.Lines(math.MaxInt)...)
	length := func(t *periods.Table, between int) int { return strings.Count(t.TextIn(on.Width, between), "\n") }

	for i, l := range layouts {
		foot := s.footText(&whole, l, on)
		room := screenLines - strings.Count(head+"\n"+foot, "\n")
		if room < tableLinesMin+vital && i == len(layouts)-1 { // the text exceeds the screen anyway
			room = 2*tableLinesMin + vital
		}
		if room < 1 {
			continue
		}
		t, between := whole.Fit(room, length)

		if on.KeepsSlowest {
			foot = s.footText(&whole, textLayout{slowest: math.MaxInt, reasons: 1, hasDetails: l.hasDetails}, on)
		}
		text = head + narrate.Around("\n", t.TextIn(on.Width, between), "") + foot
		if t.KeepsFaults && len(t.Omitted) == 0 && between >= l.between {
			break
		}
	}
	return text
}

// footText returns what follows the table.
func (s *Survey) footText(t *periods.Table, l textLayout, on ScreenOptions) string {
	slowest := s.Writes.WithPending(s.Slowest)
	slowest = slowest[:min(len(slowest), l.slowest)]
	if hadBadLuck := len(slowest) == 0 || !t.IsSlow(slowest[0].Took); hadBadLuck {
		l.reasons = 0
	}

	text := s.Writes.SlowestText(slowest, l.reasons, on.Width)
	if l.hasDetails {
		text += s.explaining()
	}
	text = rewrap(text+s.notesText(t), on.Width)

	if on.Legend != nil {
		const rulesMax = 3
		rules := on.Legend(slowest[:l.reasons])
		text += wrap("", on.Width, rules[max(0, len(rules)-rulesMax):]...)
	}
	return text
}

// rewrap wraps the lines of a text that are too long.
func rewrap(text string, width int) string { return strings.Join(human.Wrap(text, width), "\n") }

// FullText is Text with all items, periods, events and details, for any width.
func (s *Survey) FullText() string {
	const reasons = 3
	t, w := s.Table(PeriodsMax), &s.Writes
	head := strings.Join(s.Outcome.Lines(len(s.Outcome.Items)), "\n") + "\n" + narrate.Around("\n", t.Text(len(t.Events)), "")
	return head + w.FailuresText() + w.BarsText() + w.DisksText() + w.StateMachinesText() +
		w.HistogramText() + w.SlowestText(w.WithPending(s.Slowest), reasons, math.MaxInt) + s.notesText(&t)
}

func (s *Survey) notesText(t *periods.Table) string {
	notes := append(t.Notes(), s.Writes.Limits()...)
	if s.Undecided && s.Writes.Pending > 0 {
		notes = append(notes, `"Pending" only means without a response in the recording. The table lacks the waits of these writes.`)
	}
	if len(notes) == 0 {
		return ""
	}
	return "\n" + strings.Join(notes, "\n") + "\n"
}

// explaining returns the details that say more about the worst wait. They cover the whole run, so the bars and the
// histogram only do if nothing stands out.
func (s *Survey) explaining() string {
	const longTail = 4 // times the median
	w := &s.Writes
	if worst, _ := s.Outcome.Worst(outcome.Stall, outcome.Slow); len(worst.Period.Waits) > 0 && worst.Period.Leaderless == 0 {
		switch worst.Period.Waits[0].Resource {
		case latency.OnDisk, latency.OnDiskRate:
			return w.DisksText()
		case latency.OnApply, latency.OnApplyQueue, latency.OnReplay, latency.OnFullQueue, latency.OnSnapshot:
			return w.StateMachinesText()
		}
	}

	switch {
	case s.Outcome.Has(outcome.Stall, outcome.Failed, outcome.Slow):
		return ""
	case w.P99/longTail > w.Median && len(w.Histogram) > 0:
		return w.HistogramText()
	}
	return w.BarsText()
}

// RunRemark is a remark about a run.
type RunRemark struct {
	Line string // without a capital or a period
	More string // further sentences
}

// Unrecorded explains why no write of real servers has succeeded, if their leader may not be recorded. Otherwise, it returns the zero [RunRemark].
func Unrecorded(v replay.View, ok int) (t RunRemark) {
	if !v.Timeline().Joined() || ok > 0 || !mayLackWrites(v) {
		return t
	}
	t.Line, t.More = "no successful write is recorded", "Only the leader records writes. To see them, export the recordings of all servers together."
	most := uint64(0)
	for _, node := range v.Nodes() {
		if applied := v.Node(node).Applied; applied > most {
			most, t.Line = applied, fmt.Sprintf("%s applied the log up to entry %d, but the leader's writes are not recorded", human.Clean(node), applied)
		}
	}
	return t
}

// mayLackWrites reports whether the cluster may have had writes that are not recorded.
func mayLackWrites(v replay.View) bool {
	j := v.Timeline().Join()
	return v.Missing() > 0 || j != nil && slices.ContainsFunc(j.Servers, func(s replay.JoinedServer) bool { return !s.Recorded })
}

func lastLeader(v replay.View) string {
	if all := new(IncidentTracker).Tenures(v); len(all) > 0 {
		return human.Clean(all[len(all)-1].Node)
	}
	return ""
}

// EndText says in which state the run ends. A shutdown of all nodes, or the end of their recordings, is no outage.
func EndText(v replay.View) string {
	var up bool
	nodes := make(map[string][]string) // by what became of them
	for _, name := range v.Nodes() {
		if node := v.Node(name); node.Up {
			up = true
		} else if j := v.Timeline().Join(); j == nil || j.Server(name).Recorded {
			nodes[node.Role] = append(nodes[node.Role], human.Clean(name))
		}
	}
	if up || len(nodes[catalog.Stopped])+len(nodes[catalog.Unseen]) == 0 {
		return about(v, nil)
	}
	var texts []string
	for _, end := range [][2]string{{catalog.Crashed, " had crashed."}, {catalog.Stopped, " shut down cleanly."}, {catalog.Unseen, " stopped recording, and may have run on."}} {
		if names := nodes[end[0]]; len(names) > 0 {
			texts = append(texts, human.JoinAnd(names)+end[1])
		}
	}
	if leader := lastLeader(v); leader != "" {
		texts = append(texts, "The last leader was "+leader+".")
	}
	return narrate.JoinSentences(texts...)
}
