package recap

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/periods"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// outcomeRow is one thing that happened.
type outcomeRow struct {
	at      sm.Time
	span    pane.TimeRange // of a row that lasts for a time
	order   int            // within its instant
	sign    rune
	node    string // that has crashed, stepped down or truncated its log
	text    string
	detail  string             // all about an item; empty for other rows
	plain   rowText            // text and detail without commands; empty where they are the same
	isWrite bool               // its place has one
	stalls  []latency.TimeSpan // of an outage
	lost    int                // writes, if it is a truncation
	rank    rowRank
	place   debugger.SummaryPlace
}

// rowText are the text and the detail of a row.
type rowText struct{ text, detail string }

// shown returns what a row says on the screen. Where the user asks for the names to type, it has the commands.
func (r outcomeRow) shown(s *pane.Scene) rowText {
	if s.Names {
		return rowText{r.text, r.detail}
	}
	return rowText{cmp.Or(r.plain.text, r.text), cmp.Or(r.plain.detail, r.detail)}
}

// rowRank decides where the cursor begins: on the last row with the highest one.
type rowRank int

const (
	ordinary rowRank = iota
	endOfRun
	singleWrite
	tracedTruncation
	serverMark // if a flight recorder wrote the files, the trouble is just before it
	worstItem
	testFailure
)

// afterEvents is the order of a row that has only a time.
const afterEvents = math.MaxInt

func (r outcomeRow) isItem() bool { return r.detail != "" }

func (r outcomeRow) signStyle() grid.Style {
	switch r.sign {
	case theme.Failed, theme.Removed:
		return theme.Bad
	case theme.Slow:
		return theme.Spike
	case theme.Done:
		return theme.Good
	}
	return theme.Ink
}

// rows returns those that come from the survey, in no order.
func (r *RunSummary) rows() []outcomeRow {
	return slices.Concat(r.withItems(r.eventRows()), r.writeRows(), r.failureRows())
}

// rowsOf returns at least one row, in the order of time. run is that of the range, and nil until it is added up.
func rowsOf(run *RunSummary, end replay.View, noted notes.List, within pane.TimeRange) (all []outcomeRow) {
	all = serverRows(end)
	for _, n := range noted {
		all = append(all, outcomeRow{at: n.At, order: afterEvents, sign: theme.Note, text: n.Text, place: debugger.SummaryPlace{Note: n, IsNote: true}})
	}
	all = slices.DeleteFunc(all, func(r outcomeRow) bool { return !within.Has(r.at) })
	if run != nil {
		all = append(run.rows(), all...)
	}
	slices.SortStableFunc(all, func(a, b outcomeRow) int { return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.order, b.order)) })

	if within.IsSet() && within.To < end.Now() {
		return append(all, outcomeRow{at: within.To, span: within, text: "the end of the range", rank: endOfRun, place: debugger.SummaryPlace{At: within.To}})
	}
	return append(all, outcomeRow{at: end.Now(), span: within, text: "the end of the run", rank: endOfRun, place: debugger.SummaryPlace{IsEnd: true}})
}

var eventSigns = map[periods.EventKind]rune{
	periods.Command: theme.Fault, periods.Leader: theme.Leader, periods.StepDown: theme.Resigned, periods.Truncation: theme.Removed,
	periods.Crash: theme.Failed, periods.Deadlock: theme.Failed, periods.Failure: theme.Failed, periods.Violation: theme.Failed,
	periods.Unrecorded: theme.Unknown,
}

// eventsOfNode are the kinds whose sign is about one node.
var eventsOfNode = []periods.EventKind{periods.StepDown, periods.Truncation, periods.Crash, periods.Deadlock, periods.Failure}

// commandText returns a command as it was typed. Nobody has typed the one that ends a timed fault.
func commandText(e periods.Event) string {
	if end, ok := strings.CutSuffix(e.Text, grammar.ConditionMark); ok && grammar.IsExpiry(e.Text) {
		return "a fault's condition holds: " + end
	}
	if grammar.IsExpiry(e.Text) {
		return "a fault's time is up: " + strings.TrimSuffix(e.Text, grammar.ExpiryMark)
	}
	return e.Detail()
}

// commandWords is commandText in plain words.
func commandWords(e periods.Event) string {
	if grammar.IsExpiry(e.Text) && strings.HasSuffix(e.Text, grammar.ConditionMark) {
		return e.Words.Does + ", because the fault's condition holds"
	}
	return e.Words.Does
}

func (r *RunSummary) eventRows() (all []outcomeRow) {
	for _, e := range r.events {
		text := e.String()
		if e.Kind == periods.Command { // its sign has a column here
			text = commandText(e)
		}
		place := debugger.SummaryPlace{Events: e.Position + 1, Operation: sm.ID(e.Operation.ID), IsNotable: e.Kind != periods.Command}
		is := outcomeRow{at: e.At, order: e.Position, sign: eventSigns[e.Kind], text: text, place: place}
		if e.Kind == periods.Command {
			is.plain.text = commandWords(e)
		}
		if slices.Contains(eventsOfNode, e.Kind) {
			is.node = e.Node
		}
		if e.Kind == periods.Truncation {
			is.lost = r.losses.at(e.Position)
		}
		if e.IsTraced && e.Kind == periods.Truncation {
			is.rank = tracedTruncation
			is.place = cmp.Or(r.requests[e.Operation], place)
		}
		all = append(all, is)
	}

	if r.unlisted > 0 && len(all) > 0 {
		rest := all[len(all)-1]
		rest.sign = grid.Ellipsis
		rest.plain = rowText{}
		rest.text = "the list lacks the last " + human.Count(r.unlisted, "event") + ". Go here, and press e for each"
		all = append(all, rest)
	}
	return all
}

var itemSigns = map[outcome.ItemKind]rune{outcome.Slow: theme.Slow, outcome.Lag: theme.Slow, outcome.Undecided: theme.Unknown}

// withItems adds the items to the rows of the events. One that only restates an event takes over its row.
func (r *RunSummary) withItems(all []outcomeRow) []outcomeRow {
	onScreen := r.outcome.ForScreen()
	for i, x := range r.outcome.Items {
		at := slices.IndexFunc(r.events, func(e periods.Event) bool {
			return x.Kind == outcome.Other && e.Position == x.During[0].Position && e.Kind == x.During[0].Kind
		})
		if same := r.eventOfStall(x); same >= 0 {
			at = same
			all[at] = r.itemRow(x)
		}
		if at < 0 {
			at = len(all)
			all = append(all, r.itemRow(x))
		}

		all[at].detail = x.Text()
		all[at].plain.detail = onScreen.Items[i].Text()
		if i == 0 {
			all[at].rank = worstItem
		}
	}
	return all
}

// eventOfStall returns the index of the event for an item's held stall, or -1. A stall is found between events, so the time of
// that event can be much later.
func (r *RunSummary) eventOfStall(x outcome.Item) int {
	if x.HeldStall == (facts.HeldStall{}) {
		return -1
	}
	return slices.IndexFunc(r.events, func(e periods.Event) bool { return e.HeldStall == x.HeldStall })
}

func (r *RunSummary) itemRow(x outcome.Item) outcomeRow {
	is := outcomeRow{at: x.Moment(), order: afterEvents, sign: cmp.Or(itemSigns[x.Kind], theme.Failed), text: strings.TrimSuffix(x.Harm(), ".")}
	is.place = debugger.SummaryPlace{Events: x.Events, Operation: sm.ID(x.Operation.ID), IsExact: x.Open}
	is.span = pane.RangeAround(x.From, x.To)
	is.stalls = x.Stalls
	if slices.ContainsFunc(r.outcome.Writes, func(w outcome.NamedWrite) bool { return standsFor(x, w) }) {
		is.order = r.writes[x.Operation].began
		is.isWrite = true
	}
	if x.Kind == outcome.Failed && len(x.Writes) > 0 {
		is.place.Events = cmp.Or(r.settled(x.Example()), x.Events)
	}
	return is
}

// failureRows has the failure of a test, if there is one.
func (r *RunSummary) failureRows() []outcomeRow {
	f := r.outcome.Failure
	if f == nil {
		return nil
	}
	place := debugger.SummaryPlace{Events: f.Events, Operation: sm.ID(f.Operation.ID)}
	return []outcomeRow{{at: f.At, sign: theme.Failed, text: strings.TrimSuffix(f.String(), "."), rank: testFailure, place: place}}
}

// settled returns after how many events a failed write has both its answer and its fate. It is 0 if only the end shows that.
func (r *RunSummary) settled(w outcome.NamedWrite) int {
	if decided := r.writes[w.Operation].decided; decided > 0 || w.Fate == facts.NeverStored {
		return max(w.Events, decided+1)
	}
	return 0
}

// standsFor reports whether the row of an item makes that of a write unnecessary.
func standsFor(x outcome.Item, w outcome.NamedWrite) bool {
	return len(x.Writes) > 0 && x.Operation == w.Operation && x.From == w.From
}

// writeRows has each of a handful of writes at its start.
func (r *RunSummary) writeRows() (all []outcomeRow) {
	for _, w := range r.outcome.Writes {
		if slices.ContainsFunc(r.outcome.Items, func(x outcome.Item) bool { return standsFor(x, w) }) {
			continue
		}
		sign, answer := answerOf(w)
		place := debugger.SummaryPlace{Events: w.Events, Operation: sm.ID(w.Operation.ID)}
		all = append(all, outcomeRow{
			at: w.From, span: pane.RangeAround(w.From, w.To), order: r.writes[w.Operation].began,
			sign: sign, text: w.Name + ": " + answer, rank: singleWrite, place: place, isWrite: true,
		})
	}
	return all
}

func answerOf(w outcome.NamedWrite) (sign rune, text string) {
	after := " after " + human.Duration(w.To-w.From)
	switch {
	case w.IsLost:
		return theme.Failed, "ok" + after + ", and lost later"
	case w.ApplyError != "":
		return theme.Failed, "the FSM's error " + periods.Quote(w.ApplyError) + after
	case w.OK:
		return theme.Done, "ok" + after
	case w.Error != "":
		return theme.Failed, periods.Quote(w.Error) + after
	}
	return theme.NotYet, "no response is recorded"
}

// serverRows returns the slowest write and the marks of real servers.
func serverRows(end replay.View) (all []outcomeRow) {
	if w := end.SlowestWrite(); w.Known() {
		answered, _, _ := w.Entered(w.State())
		text := "the slowest write that succeeded: " + human.Duration(w.Since()-w.Born())
		all = append(all, outcomeRow{at: w.Born(), order: w.BornEvent(), sign: theme.Done, text: text, place: debugger.SummaryPlace{Events: answered + 1, Operation: w.ID()}, isWrite: true})
	}

	if j := end.Timeline().Join(); j != nil {
		for _, m := range j.Marks {
			place := debugger.SummaryPlace{Note: notes.Note{Moment: notes.Moment{Seq: m.Seq, At: m.At}}, IsNote: true}
			all = append(all, outcomeRow{at: m.At, order: afterEvents, sign: theme.Note, text: "mark from " + m.Node + ": " + m.Text, rank: serverMark, place: place})
		}
	}
	return all
}
