package outcome

import (
	"slices"

	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/omission"
	"raftscope/internal/explain/periods"
	"raftscope/replay/cond"
	"raftscope/sm"
)

// ItemKind says what an item is. The values are the words in JSON.
type ItemKind string

// The kinds, with what their Count counts.
const (
	Lost      ItemKind = "lost-writes" // that were acknowledged
	Violation ItemKind = "violation"   // all of them; the item has one
	WrongData ItemKind = "wrong-data"

	NotLinearizable ItemKind = "not-linearizable" // the keys; the item has the first wrong response

	Stuck     ItemKind = "stuck"        // at the end; see stuck.Item
	Undecided ItemKind = "undecided"    // events are missing, so something may be stuck
	Unjoined  ItemKind = "never-joined" // real servers
	Stall     ItemKind = "stall"        // the writes that succeeded in it, or between its Stalls
	Failed    ItemKind = "failed-writes"
	Slow      ItemKind = "slow-writes" // those that succeeded meanwhile

	// These have a Fault, and count its calls on one node. Only tests have ApplyError.
	Panic      ItemKind = "panic"
	ApplyError ItemKind = "apply-error"
	StoreError ItemKind = "store-error" // also of a snapshot or a restore

	Answers ItemKind = "different-answers" // in a test; it has Responses

	Twice       ItemKind = "applied-twice"
	FailedReads ItemKind = "failed-reads"
	StaleReads  ItemKind = "stale-reads"
	Lag         ItemKind = "lag"   // the most entries that a follower lacked
	Other       ItemKind = "event" // crashes, step-downs or failed requests that are alike, and that no other item quotes
)

// worstFirst orders the kinds where the size of their items does not: see item_rank.go.
var worstFirst = []ItemKind{
	Lost, Violation, WrongData, NotLinearizable, Panic, Stuck, Unjoined, Undecided, Answers, ApplyError, StoreError,
	Stall, Failed, Twice, Slow, StaleReads, FailedReads, Other, Lag,
}

// Outcome is what happened in a run.
type Outcome struct {
	Items  []Item // the worst first
	Counts AnswerCounts
	Writes []NamedWrite    // all of them in the order of their starts, if there is only a handful
	Events []periods.Event // all that the table has
	End    sm.Time
	Test   *TestEnd // nil unless the run is that of a test

	Failure *TestFailure // nil unless the run has that of a test

	Omissions omission.List // see Omit
	isTerse   bool          // see Terse

	inStalls []Item // the failed writes within stalls. Only JSON has them, because the totals count them

	busiest string // restates the row with the most writes
	isReal  bool   // the run is from real servers
	isTrace bool   // of dqlite

	unread        string // see unreadIn
	isUncompared  bool   // see catalog.AttrUncompared
	lacksRefusals bool   // its writes are inferred from their entries
	mayLackWrites bool   // the last moments of a leader are not recorded
	isIncomplete  bool   // the run has more incidents than its sums have room for
}

// Item is one harm.
type Item struct {
	Kind ItemKind
	latency.TimeSpan
	Open  bool // it lasts until the end
	Count int
	ViewTarget

	// The events link these to the harm.
	After  []periods.Event // came before it
	During []periods.Event

	Causes        blame.Causes // that its maker knows; examples add the others
	Named         blame.Causes // those that its Finding names, so that its text does not quote them again
	SparesClients bool         // Stuck: no client waits for it
	AwaitsLeader  bool         // Stuck: it needs an election
	isForScreen   bool         // see ForScreen

	Period  periods.Period     // of the kinds that come from sums
	Stalls  []latency.TimeSpan // of a Stall. Writes have succeeded between them
	Writes  []NamedWrite       // if the run has only a handful
	Finding string             // of the kinds that another package has worded: whole sentences
	Remarks []string           // further sentences, such as the known bug behind a violation
	Subject ItemSubject        // of an item with a Fault, and of the writes in a test
	Fault   ProgramFault       // of the kinds that say so, and of a call that hangs in a test

	Responses []facts.FSMResponse // of the nodes, for the entry of the Subject
	HeldStall facts.HeldStall     // zero unless a Violation is one

	onset       sm.Time             // Stall: see findOnset. Zero if it has none
	hurdles     []blame.VoterHurdle // of its elections
	misdirected misdirectedCalls
	toldEarlier blame.Causes // the step-downs that a worse item has words for

	suffering float64 // see RunInput.equivalentStall
	weight    float64 // orders the items of a kind with equal suffering
	longest   sm.Time // Slow, without Writes: the time of the slowest one
	isTail    bool    // Slow: most writes were quick
	isPartial bool    // Stall: there can be writes that are not recorded
}

// Moment returns the time that the words of an item are about.
func (x *Item) Moment() sm.Time {
	switch x.Kind {
	case Stuck:
		return x.To
	case Lag:
		return x.Period.Behind[0].At
	}
	return x.From
}

// ViewTarget is where a view shows an item best.
type ViewTarget struct {
	Events    int      // the number of events before that moment
	Operation cond.Ref // exists then; zero if no single one shows it
}

// AnswerCounts has what the clients were told.
type AnswerCounts struct {
	OK      int `json:"ok"`
	Failed  int `json:"failed"`
	Pending int `json:"pending"`
	Never   int `json:"never_answered"`
	Unseen  int `json:"not_recorded"`

	Rejected int                `json:"apply_errors,omitempty"` // those of OK for which the state machine returned an error
	Fates    latency.FateCounts `json:"-"`                      // of the Failed

	UnseenLost int `json:"-"` // those of Unseen whose entries are lost
}

// All returns the number of writes.
func (c AnswerCounts) All() int { return c.OK + c.Failed + c.Pending + c.Never + c.Unseen }

// RunInput is what an outcome is made from.
type RunInput struct {
	Table    periods.Table // with all rows
	Episodes periods.Episodes
	Summary  *latency.Summary
	Calls    *CallTracker
	Wrong    []Item // violations, wrong data and what is stuck, each with its Finding

	waiters []waitingWrite
}

// Of returns the outcome of a run.
func Of(r RunInput) Outcome {
	r.Table.Events = periods.WithoutFailedPlans(r.Table.Events)
	r.waiters = r.findWaiters()
	if isInService := r.Table.Zero != "" && r.Calls.test == nil; isInService { // a test only writes when it wants to
		r.Episodes.Stalls = r.withFailovers()
	}
	r.Episodes.Stalls = where(r.Episodes.Stalls, func(p periods.Period) bool { return !r.isBetweenBatches(p) })

	s := r.Summary
	o := Outcome{Writes: r.Calls.few, Events: r.Table.Events, End: r.Calls.end, isReal: r.Table.Zero != ""}
	o.Counts = AnswerCounts{OK: s.OK, Failed: s.Errors(), Pending: s.Pending, Never: s.Never, Unseen: s.Unseen, Fates: s.Fates()}
	o.Counts.Rejected = r.Calls.program.rejected
	o.Counts.UnseenLost = r.Calls.unseen.lost
	o.Test = r.Calls.test
	o.unread = r.Calls.answers.unread
	o.isUncompared = r.Calls.answers.isUncompared
	o.isTrace = r.Calls.isTrace
	o.isIncomplete = r.Table.IsCrowded || r.Calls.examples.isFull
	o.lacksRefusals = s.Inferred > 0
	o.mayLackWrites = o.Test == nil && slices.ContainsFunc(o.Events, func(e periods.Event) bool { return e.Led && e.IsAbrupt })
	if p := r.Table.Busiest(); p != nil && len(o.Writes) == 0 {
		o.busiest = r.Table.Sentence(p)
	}

	o.Items = slices.Clone(r.Wrong)
	if len(o.Writes) > 0 {
		o.Items = append(o.Items, r.namedWriteItems()...)
	} else {
		o.Items = append(o.Items, r.summedItems()...)
	}
	o.Items = slices.Concat(o.Items, r.lost(), r.itemsBesidesWrites(), r.Calls.program.items, r.Calls.answers.items())
	if o.Test != nil {
		o.Items = slices.DeleteFunc(o.Items, Item.isJitter)
		o.Items = o.Test.withHung(o.Items)
	}
	o.Items = append(o.Items, r.lags(o.Items)...)

	for i := range o.Items {
		x := &o.Items[i]
		linked := r.linkedTo(x)
		x.beginAtItsFault(linked)
		x.findOnset(linked)
		x.quote(r.linkedTo(x))
		x.hurdles = r.hurdlesOf(x)
		x.misdirected = r.Calls.examples.pinned.of(x)
	}
	o.Items = r.withoutUsual(o.Items)
	o.Items = append(o.Items, r.unquotedEventItems(o.Items)...)
	if o.Test != nil {
		o.Items = o.Test.withoutCleanup(o.Items)
	}
	if o.HasHarm() {
		o.Items = slices.DeleteFunc(o.Items, Item.looksLikeCause)
	}
	o.Items = r.withDiskErrors(o.Items)
	r.rank(o.Items)

	ranked := o.Items
	o.inStalls = where(ranked, func(x Item) bool { return x.isInStall(ranked) })
	o.Items = withoutRepeats(where(ranked, func(x Item) bool { return !x.isInStall(ranked) }))
	return o
}

// Kinds returns all kinds, the worst first.
func Kinds() []ItemKind { return slices.Clone(worstFirst) }

func (k ItemKind) rank() int { return slices.Index(worstFirst, k) }

// IsHarm reports whether clients can notice items of the kind, or raft has broken a promise.
func (k ItemKind) IsHarm() bool { return k != Other && k != Lag && k != Undecided && k != Answers }

// Worst returns the worst item of some kinds, or of all if none is given.
func (o *Outcome) Worst(kinds ...ItemKind) (_ Item, ok bool) {
	for _, x := range o.Items {
		if len(kinds) == 0 || slices.Contains(kinds, x.Kind) {
			return x, true
		}
	}
	return Item{}, false
}

// Has reports whether there is an item of one of some kinds.
func (o *Outcome) Has(kinds ...ItemKind) bool {
	_, ok := o.Worst(kinds...)
	return ok
}

// HasHarm reports whether any item IsHarm.
func (o *Outcome) HasHarm() bool {
	return slices.ContainsFunc(o.Items, func(x Item) bool { return x.Kind.IsHarm() })
}

// Opening returns the place of a test's failure, or of the worst item, or of a test's end. ok is false if the run has none of them.
func (o *Outcome) Opening() (_ ViewTarget, ok bool) {
	worst, ok := o.Worst()
	switch {
	case o.Failure != nil:
		return o.Failure.ViewTarget, true
	case !ok && o.Test != nil:
		return o.Test.ViewTarget, true
	case worst.Kind == Failed && len(worst.Writes) > 0:
		return worst.Example().ViewTarget, true
	case worst.Kind == Lost && o.Test != nil && worst.From <= o.Test.At: // after the cleanup, no node has a role
		return ViewTarget{o.Test.Events, worst.Operation}, true
	}
	return worst.ViewTarget, ok
}

// Omit adds omissions before those that the outcome has. The events cannot show what their file lacks, so only their reader knows.
func (o *Outcome) Omit(more omission.List) {
	o.Omissions = slices.Concat(more, o.Omissions)
	if o.Failure != nil {
		o.Failure = new(*o.Failure) // copies of the outcome share it
		o.Failure.Then.Omit(more)
	}
}

// Terse returns a copy whose words leave out the omissions, for a reader who is told them elsewhere. It still gives no all-clear.
func (o *Outcome) Terse() *Outcome {
	terse := *o
	terse.isTerse = true
	return &terse
}

// IsEmpty reports whether there is nothing to say: no write, no item, no failure and no omission.
func (o *Outcome) IsEmpty() bool {
	hasOmissions := len(o.Omissions) > 0 && !o.isTerse
	return o.Counts.All()+len(o.Items) == 0 && o.Failure == nil && !hasOmissions
}
