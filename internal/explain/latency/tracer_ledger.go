package latency

import (
	"cmp"
	"slices"
	"sort"

	"raftscope/sm"
)

// waitLedger has the running totals of what blocked a node's main goroutine, or a link. With it, adding up a wait behind thousands of
// operations is a binary search.
type waitLedger struct {
	TimeSpan
	leader   string // of a link
	accounts []causeAccount

	neededUntil int // the last call whose pieces refer to it; see pathTracer.calls
}

type causeAccount struct {
	cause    Cause
	own      bool
	bookings []bookedTime
}

// bookedTime is a time that counts for one cause.
type bookedTime struct {
	TimeSpan
	before sm.Time // the total of the earlier ones
}

func (t *pathTracer) ledgerFor(key ledgerKey) *waitLedger {
	l := t.ledgers[key]
	if l == nil {
		l = new(waitLedger)
		t.ledgers[key] = l
	}
	return l
}

// fromLedger adds one stretch for each resource that blocked a main goroutine in some time. It returns where they end.
func (t *pathTracer) fromLedger(node string, from, to sm.Time) sm.Time {
	key := ledgerKey{node, forMain}
	l := t.ledgers[key]
	if l == nil || from < l.From {
		// A live view reads few writes of a long timeline. Going twice as far back keeps the work linear.
		const before = 100e6
		start := from - before
		if l != nil {
			start -= l.To - from
		}
		l = &waitLedger{TimeSpan: TimeSpan{start, start}}
		t.ledgers[key] = l
	}
	if l.To < to {
		// Reading ahead saves searches. The view's last instant may not be complete, but that changes no time before it.
		const ahead = 1e9
		l.extend(t, node, max(to, min(to+ahead, t.v.Timeline().Now())))
	}
	return t.addBooked(l, from, to)
}

// addBooked adds one stretch for each account, and returns where they end.
func (t *pathTracer) addBooked(l *waitLedger, from, to sm.Time) sm.Time {
	l.neededUntil = max(l.neededUntil, t.calls)
	t.noteWaitInterval(from, to, waitSource{ledger: l})

	end := from
	for _, a := range l.accounts {
		took := total(a.bookings, to) - total(a.bookings, from)
		s := t.stretch(a.cause, a.own, end, end+took)
		t.addStretch(&s)
		end += took
	}
	return end
}

// book adds the next stretches.
func (l *waitLedger) book(path []PathStretch) {
	for _, s := range path {
		i := slices.IndexFunc(l.accounts, func(a causeAccount) bool { return a.cause == s.Cause && a.own == s.Own })
		if i < 0 {
			i, l.accounts = len(l.accounts), append(l.accounts, causeAccount{cause: s.Cause, own: s.Own})
		}
		a := &l.accounts[i]
		a.bookings = append(a.bookings, bookedTime{TimeSpan{s.From, s.end()}, total(a.bookings, forever)})
		l.To = s.end()
	}
}

func (l *waitLedger) extend(t *pathTracer, node string, to sm.Time) {
	reader := pathTracer{v: t.v.Timeline().View()}
	book := func() {
		l.book(reader.path)
		reader.path = reader.path[:0]
	}
	reader.mainWork(node, l.To, to, nil, func(_, _ sm.Time) { book() }) // at each gap, or stretches would merge across it
	book()
	l.To = to
	slices.SortFunc(l.accounts, func(a, b causeAccount) int { return cmp.Compare(a.cause.Resource, b.cause.Resource) })
}

// total returns how much of an account is before a time.
func total(account []bookedTime, at sm.Time) sm.Time {
	i := len(account)
	if i > 0 && account[i-1].From > at {
		i = sort.Search(i, func(i int) bool { return account[i].From > at })
	}
	if i == 0 {
		return 0
	}
	last := account[i-1]
	return last.before + min(at, last.To) - last.From
}

// waitKind is a way to wait for a node. What blocks it at a time is the same for all writes that wait in this way.
type waitKind uint8

const (
	forSending    waitKind = iota // the entry has not left
	forRetry                      // it has left, but that request does not confirm it
	forConnection                 // the request is behind others on its connection
	forMain                       // its main goroutine is busy
)

type ledgerKey struct {
	node string
	kind waitKind
}

// addSharedWait adds a wait that is the same for all writes. A Survey explains each moment once, however many writes waited in it.
// The ledger only covers the latest time in which writes waited without a break.
func (t *pathTracer) addSharedWait(key ledgerKey, from, to sm.Time, explain func(t *pathTracer, from, to sm.Time)) {
	if t.ledgers == nil || t.explains || from == to {
		explain(t, from, to)
		return
	}
	l := t.ledgerFor(key)
	if l.leader != t.proposer() || from < l.From || from > l.To {
		if l.neededUntil >= t.calls {
			l = new(waitLedger)
			t.ledgers[key] = l
		}
		l.leader, l.TimeSpan, l.accounts = t.proposer(), TimeSpan{from, from}, l.accounts[:0]
	}
	if l.To < to {
		// Without ledgers, the stretches are in the order of time.
		if t.reader == nil {
			t.reader = &pathTracer{cache: t.sharedCache()}
		}
		reader := t.reader
		reader.v, reader.exec, reader.part, reader.path = t.v, t.exec, t.part, reader.path[:0]
		reader.stalls = t.stalls
		explain(reader, l.To, to)
		lineUp(reader.path, l.To)
		l.book(reader.path)
	}
	t.addBooked(l, from, to)
}
