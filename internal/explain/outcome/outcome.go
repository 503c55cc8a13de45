package outcome

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/replay/cond"
	"raftscope/sm"
)

// Kind says what an item is. The values are the words in JSON.
type Kind string

// The kinds, with what their Count counts.
const (
	Lost      Kind = "lost-writes" // that were acknowledged
	Violation Kind = "violation"   // all of them; the item has one
	WrongData Kind = "wrong-data"
	Stuck     Kind = "stuck"        // at the end; see stuck.Item
	Undecided Kind = "undecided"    // events are missing, so something may be stuck
	Unjoined  Kind = "never-joined" // real servers
	Stall     Kind = "stall"        // the single writes that succeeded in it
	Failed    Kind = "failed-writes"
	Slow      Kind = "slow-writes" // those that succeeded meanwhile

	Twice       Kind = "applied-twice"
	FailedReads Kind = "failed-reads"
	StaleReads  Kind = "stale-reads"
	Lag         Kind = "lag"   // the most entries that a follower lacked
	Other       Kind = "event" // crashes, step-downs or failed requests that are alike, and that no other item quotes
)

var worstFirst = []Kind{Lost, Violation, WrongData, Stuck, Unjoined, Undecided, Stall, Failed, Twice, Slow, StaleReads, FailedReads, Other, Lag}

// Outcome is what happened in a run.
type Outcome struct {
	Items  []Item // the worst first
	Counts Counts
	Writes []Write         // all of them in the order of their starts, if there is only a handful
	Events []periods.Event // all that the table has
	End    sm.Time

	busiest string // restates the row with the most writes
	isReal  bool   // the run is from real servers
}

// Item is one harm.
type Item struct {
	Kind Kind
	latency.Span
	Open  bool // it lasts until the end
	Count int
	Place

	After  []periods.Event // came before it
	During []periods.Event

	Period  periods.Period // of the kinds that come from sums
	Writes  []Write        // if the run has only a handful
	Finding string         // of the kinds that another package has worded: whole sentences
	Remarks []string       // further sentences, such as the known bug behind a violation

	onset     sm.Time // when the first write that it harmed began
	weight    float64 // orders the items of a kind
	isTail    bool    // Slow: most writes were quick
	isPartial bool    // Stall: there can be writes that are not recorded
}

// Place is where a view shows an item best.
type Place struct {
	Events    int      // the number of events before that moment
	Operation cond.Ref // exists then; zero if no single one shows it
}

// Counts has what the clients were told.
type Counts struct {
	OK      int `json:"ok"`
	Failed  int `json:"failed"`
	Pending int `json:"pending"`
	Never   int `json:"never_answered"`
	Unseen  int `json:"not_recorded"`

	Fates latency.FateCounts `json:"-"` // of the Failed
}

// All returns the number of writes.
func (c Counts) All() int { return c.OK + c.Failed + c.Pending + c.Never + c.Unseen }

// Run is what an outcome is made from.
type Run struct {
	Table    periods.Table // with all rows
	Episodes periods.Episodes
	Summary  *latency.Summary
	Calls    *Calls
	Wrong    []Item // violations, wrong data and what is stuck, each with its Finding
}

// Of returns the outcome of a run.
func Of(r Run) Outcome {
	s := r.Summary
	o := Outcome{Writes: r.Calls.few, Events: r.Table.Events, End: r.Calls.end, isReal: r.Table.Zero != ""}
	o.Counts = Counts{OK: s.OK, Failed: s.Errors(), Pending: s.Pending, Never: s.Never, Unseen: s.Unseen, Fates: s.Fates()}
	if p := r.Table.Busiest(); p != nil && len(o.Writes) == 0 {
		o.busiest = r.Table.Sentence(p)
	}

	for _, x := range r.Wrong {
		x.onset = x.From
		o.Items = append(o.Items, x)
	}
	if len(o.Writes) > 0 {
		o.Items = append(o.Items, r.named()...)
	} else {
		o.Items = append(o.Items, r.summed()...)
	}
	o.Items = slices.Concat(o.Items, r.lost(), r.oddities())
	o.Items = append(o.Items, r.lags(o.Items)...)

	for i := range o.Items {
		o.Items[i].quote(&r.Table)
	}
	o.Items = append(o.Items, unquoted(o.Events, o.Items)...)
	slices.SortStableFunc(o.Items, func(a, b Item) int { return cmp.Or(a.Kind.rank()-b.Kind.rank(), cmp.Compare(b.weight, a.weight)) })
	return o
}

// Kinds returns all kinds, the worst first.
func Kinds() []Kind { return slices.Clone(worstFirst) }

func (k Kind) rank() int { return slices.Index(worstFirst, k) }

// IsHarm reports whether clients can notice items of the kind, or raft has broken a promise.
func (k Kind) IsHarm() bool { return k != Other && k != Lag && k != Undecided }

// Worst returns the worst item of some kinds, or of all if none is given.
func (o *Outcome) Worst(kinds ...Kind) (_ Item, ok bool) {
	for _, x := range o.Items {
		if len(kinds) == 0 || slices.Contains(kinds, x.Kind) {
			return x, true
		}
	}
	return Item{}, false
}

// Has reports whether there is an item of one of some kinds.
func (o *Outcome) Has(kinds ...Kind) bool {
	_, ok := o.Worst(kinds...)
	return ok
}

// HasHarm reports whether any item IsHarm.
func (o *Outcome) HasHarm() bool {
	return slices.ContainsFunc(o.Items, func(x Item) bool { return x.Kind.IsHarm() })
}
