package history

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"raftscope/replay"
	"raftscope/replay/window"
)

// What a [LongChecker] keeps in memory. Tests make these limits tiny.
var (
	callsMax = 1 << 16 // of about 600 bytes
	keysMax  = 1 << 18 // of about 200 bytes
)

// CheckRun checks the history of a run of any length, up to the moment of a view. It reads a long run again. If that fails, or ctx
// ends, the verdict says so.
func CheckRun(ctx context.Context, v replay.View) CheckVerdict {
	verdict, err := Check(ScanOf(ctx, v))
	if err != nil {
		return CheckVerdict{Result: NotDecided, Reason: err.Error(), Calls: int(v.Calls())}
	}
	return verdict
}

// Check checks the history of the run that a scan gives. It fails like that scan.
func Check(scan RunScanner) (CheckVerdict, error) {
	var l LongChecker
	err := scan(func(p window.Part) error {
		if l.Take(p); l.isUncheckable {
			return window.ErrEnough
		}
		return nil
	})
	if err := window.IgnoreEnough(err); err != nil {
		return CheckVerdict{}, err
	}
	return l.Check(scan)
}

// RunScanner calls do with the parts of a run, from its start. It gives the same calls each time.
type RunScanner func(do func(window.Part) error) error

// ScanOf returns the [RunScanner] of the run up to a view.
func ScanOf(ctx context.Context, v replay.View) RunScanner {
	return func(do func(window.Part) error) error { return window.Scan(ctx, v, do) }
}

// LongChecker checks the history of a run that comes in parts. Up to callsMax calls and one part, it has them all. After that, it
// forgets the older half whenever its memory is full: see longKey. The zero value is ready.
type LongChecker struct {
	runSetting
	pending []Call // may still get an answer, or another fate
	keys    map[string]*longKey
	held    int          // calls in keys
	counts  CheckVerdict // without keys
	listing *CallListing // is told of each call; may be nil

	requests requestFinder
	checked  map[string]bool // the keys of earlier passes over the run
	overflow bool            // other keys have found no room, so they need another pass
}

func (l *LongChecker) take(p window.Part) error {
	l.Take(p)
	return nil
}

// Take takes the next part of the run.
func (l *LongChecker) Take(p window.Part) {
	v, started := p.View, callsSince(p.View, p.From)
	l.requests.complete(v, started)
	l.update(v, started)
	l.makeRoom()
	earlier := l.pending
	l.pending = nil
	for _, c := range earlier {
		now, known := c.in(v)
		if known && now.isPending(v) {
			l.pending = append(l.pending, now)
		} else {
			l.finish(now)
		}
	}
	for _, c := range started {
		if c.isPending(v) {
			l.pending = append(l.pending, c)
		} else {
			l.add(c)
		}
	}
	if !p.Last {
		l.view = replay.View{} // it would stay in memory next to the following part
	}
}

// in returns what a later window says about a call. If that has forgotten the call or its entry, nothing more becomes of them.
func (c Call) in(v replay.View) (now Call, known bool) {
	m := v.Machine(c.ID)
	if !m.Known() {
		return c, false
	}
	if now = callIn(v, m.Machine); c.Answered && now.fate == "" {
		return c, false
	}
	if c.request != nil {
		now.take(c.request)
	}
	return now, true
}

func (c *Call) isPending(v replay.View) bool {
	if c.Effect == MayTake && (c.fate == replay.FateUndecided || c.fate == replay.FateLost) {
		return true
	}
	return !c.Answered && v.Machine(c.ID).Open()
}

// finish is add for a call that was pending.
func (l *LongChecker) finish(c Call) {
	if l.listing != nil {
		l.listing.keepEnding(c)
	}
	l.add(c)
}

// add adds a call that no longer changes.
func (l *LongChecker) add(c Call) {
	if l.listing != nil {
		l.listing.note(&c)
	}
	l.counts.Calls++
	if c.Effect == Stale {
		l.counts.Stale++
		return
	}
	k := l.keyOf(&c)
	if k == nil {
		return
	}
	k.count, k.first = k.count+1, min(k.first, c.from)
	if c.Effect != None && k.found == nil {
		c.ownTexts()
		k.calls = append(k.calls, &c)
		l.held++
	}
}

// keyOf returns the key of a call, or nil if it is not checked.
func (l *LongChecker) keyOf(c *Call) *longKey {
	k := l.keys[c.Key]
	switch {
	case l.problem != "":
		return nil
	case k != nil:
		return k
	case l.checked[c.Key]:
		return nil
	case len(l.keys) >= keysMax:
		l.overflow = true
		return nil
	case l.keys == nil:
		l.keys = map[string]*longKey{}
	}
	k = &longKey{name: strings.Clone(c.Key), first: c.from}
	k.label = cmp.Or(strings.Clone(c.keyLabel), k.name)
	l.keys[k.name] = k
	return k
}

// ownTexts copies the texts of a call. Those of a timeline keep the texts of a whole frame in memory.
func (c *Call) ownTexts() {
	clone(&c.Command, &c.keyLabel, &c.Told, &c.Result, &c.Stored, &c.saw.text, &c.saw.exact.head)
	if c.request == nil { // else it shares the request's own
		clone(&c.Key, &c.text, &c.leaves.head, &c.expects.head, &c.expectsLike.text)
	}
}

func clone(texts ...*string) {
	for _, text := range texts {
		*text = strings.Clone(*text)
	}
}

// ordered returns the keys in the order of their first call.
func (l *LongChecker) ordered() []*longKey {
	return slices.SortedFunc(maps.Values(l.keys), func(a, b *longKey) int { return cmp.Compare(a.first, b.first) })
}

// makeRoom forgets the older calls if there are too many.
func (l *LongChecker) makeRoom() {
	if l.held <= callsMax {
		return
	}
	starts, pending := make([]int, 0, l.held), map[string][]*Call{}
	for _, k := range l.keys {
		for _, c := range k.calls {
			starts = append(starts, c.from)
		}
	}
	slices.Sort(starts)
	for i := range l.pending {
		if c := &l.pending[i]; c.Effect == MayTake {
			pending[c.Key] = append(pending[c.Key], c)
		}
	}
	before, c := starts[max(0, len(starts)-callsMax/2-1)], &orderChecker{left: budget}
	unanswered := 0
	l.held = 0
	for _, k := range l.ordered() {
		if len(k.calls) > 0 {
			k.forget(c, &l.runSetting, pending[k.name], before)
		}
		l.held += len(k.calls)
		if unanswered += len(k.unanswered); unanswered > callsMax/4 {
			unanswered -= len(k.unanswered)
			k.unanswered, k.lacksUnanswered = nil, true
		}
	}
}

// Check returns the verdict, after the last part. Call it only once. It reads the run again for each further keysMax keys, and fails
// like that scan.
func (l *LongChecker) Check(again RunScanner) (CheckVerdict, error) {
	v := l.check(&orderChecker{left: budget})
	checked := map[string]bool{}
	for last := l; last.overflow; {
		for _, k := range v.Keys[len(checked):] {
			checked[k.Key] = true
		}

		last = &LongChecker{checked: checked}
		if err := again(last.take); err != nil {
			return CheckVerdict{}, err
		}
		more := last.check(&orderChecker{left: budget})
		v.Keys, v.Result = append(v.Keys, more.Keys...), max(v.Result, more.Result)
	}
	return v, nil
}

// check returns the verdict on the keys of one pass.
func (l *LongChecker) check(c *orderChecker) CheckVerdict {
	for _, c := range l.pending {
		l.finish(c)
	}
	v := l.counts
	if l.problem != "" {
		v.Result, v.Reason, l.overflow = NotChecked, l.problem, false
		if l.damaged {
			v.Result = NotDecided
		}
		return v
	}
	v.Keys = make([]KeyVerdict, 0, len(l.keys))
	for _, k := range l.ordered() {
		got := KeyVerdict{Result: NotChecked, Reason: cmp.Or(l.forged.why(k.label), l.vague[k.label])}
		if got.Reason == "" {
			got = k.verdict(c, &l.runSetting)
		}
		got.Key, got.Calls = k.name, k.count
		got = l.forged.limit(got, k.first)
		v.Keys, v.Result = append(v.Keys, got), max(v.Result, got.Result)
	}
	l.pending, l.keys, l.runSetting = nil, nil, runSetting{}
	return v
}
