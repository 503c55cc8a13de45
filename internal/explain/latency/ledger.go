package latency

import (
	"sort"

	"raftscope/sm"
)

// ledger has the running totals of what blocked a node's main goroutine. With it, adding up a wait behind thousands of operations
// is a binary search.
type ledger struct {
	until    sm.Time
	accounts [resources][]booking
}

// booking is a time in which one resource blocked the goroutine.
type booking struct {
	Span
	before sm.Time // the total of the earlier ones
}

// fromLedger adds one stretch for each resource that blocked a main goroutine in some time. It returns where they end.
func (t *tracer) fromLedger(node string, from, to sm.Time) sm.Time {
	l := t.ledgers[node]
	if l == nil {
		l = new(ledger)
		t.ledgers[node] = l
	}
	if l.until < to {
		// Reading ahead saves searches. The view's last instant may not be complete, but that changes no time before it.
		const ahead = 1e9
		l.extend(t, node, max(to, min(to+ahead, t.v.Timeline().Now())))
	}
	end := from
	for r, account := range l.accounts {
		if len(account) > 0 {
			took := total(account, to) - total(account, from)
			t.wait(Cause{Resource(r), node}, end, end+took)
			end += took
		}
	}
	return end
}

func (l *ledger) extend(t *tracer, node string, to sm.Time) {
	reader := tracer{v: t.v.Timeline().View()}
	book := func() {
		for _, s := range reader.path {
			account := &l.accounts[s.Cause.Resource]
			*account = append(*account, booking{Span{s.From, s.end()}, total(*account, forever)})
		}
		reader.path = reader.path[:0]
	}
	reader.mainWork(node, l.until, to, nil, func(_, _ sm.Time) { book() }) // at each gap, or stretches would merge across it
	book()
	l.until = to
}

// total returns how much of an account is before a time.
func total(account []booking, at sm.Time) sm.Time {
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
