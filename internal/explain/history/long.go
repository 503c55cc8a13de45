package history

import (
	"bufio"
	"cmp"
	"context"
	"io"
	"maps"
	"slices"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/internal/window/parts"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// What a Long keeps in memory. Tests make these limits tiny.
var (
	callsMax = 1 << 16 // of about 600 bytes
	keysMax  = 1 << 18 // of about 200 bytes
)

// CheckRun checks the history of a run of any length, up to the moment of a view. It reads a long run again. If that fails, or ctx
// ends, the verdict says so.
func CheckRun(ctx context.Context, v replay.View) Verdict {
	verdict, err := checkRun(ctx, v)
	if err != nil {
		return Verdict{Result: NotChecked, Reason: err.Error(), Calls: len(Of(v).Calls)}
	}
	return verdict
}

func checkRun(ctx context.Context, v replay.View) (Verdict, error) {
	if parts.Has(v, 0) {
		h := Of(v)
		return h.Check(), nil
	}
	var l Long
	if err := parts.Scan(ctx, v, func(p parts.Part) error { l.Take(p); return nil }); err != nil {
		return Verdict{}, err
	}
	return l.Check(), nil
}

// Long checks the history of a run that comes in windows. Up to callsMax calls and one window, it checks them as a History does. After that, it
// forgets the older half whenever its memory is full: see longKey. The zero value is ready.
type Long struct {
	setting
	pending []Call // may still get an answer, or another fate
	keys    map[string]*longKey
	held    int     // calls in keys
	counts  Verdict // without keys

	table   table
	endings map[sm.ID]ending // of the calls that were pending at the end of their first window
	applied []cond.Ref       // the writes that took effect although their clients cannot know
}

// Take takes the next part of the run.
func (l *Long) Take(p parts.Part) {
	v, started := p.View, callsSince(p.View, p.From)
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
	return now, true
}

func (c *Call) isPending(v replay.View) bool {
	if c.Effect == MayTake && (c.fate == replay.FateUndecided || c.fate == replay.FateLost) {
		return true
	}
	return !c.Answered && v.Machine(c.ID).Open()
}

// finish is add for a call that was pending.
func (l *Long) finish(c Call) {
	l.noteEnding(c)
	l.add(c)
}

func (l *Long) noteEnding(c Call) {
	if l.endings == nil {
		l.endings = map[sm.ID]ending{}
	}
	l.endings[c.ID] = c.ending()
}

// TakeToList is Take for a Listing, which also says if a write was lost long after it took effect. It fails like parts.Visit.
func (l *Long) TakeToList(ctx context.Context, p parts.Part) error {
	earlier := l.applied
	if l.Take(p); !p.Last || !facts.MayUnsettle(p.View) {
		return nil
	}
	return parts.Visit(ctx, p.View, earlier, func(v replay.View, m *replay.Machine) { l.noteEnding(callIn(v, m)) })
}

// add adds a call that no longer changes.
func (l *Long) add(c Call) {
	l.table.measure(&c)
	if c.Effect == MayTake && c.fate == replay.FateApplied {
		l.applied = append(l.applied, cond.Ref{Form: cond.ByID, Kind: catalog.Exec.Name(), ID: uint64(c.ID)})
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
func (l *Long) keyOf(c *Call) *longKey {
	k := l.keys[c.Key]
	switch {
	case l.problem != "":
		return nil
	case k != nil:
		return k
	case len(l.keys) >= keysMax:
		l.counts.Beyond++
		return nil
	case l.keys == nil:
		l.keys = map[string]*longKey{}
	}
	k = &longKey{name: strings.Clone(c.Key), first: c.from}
	l.keys[k.name] = k
	return k
}

// ownTexts copies the texts of a call. Those of a timeline keep the texts of a whole frame in memory.
func (c *Call) ownTexts() {
	for _, text := range []*string{&c.Command, &c.Key, &c.Told, &c.Result, &c.Stored, &c.text, &c.leaves.head, &c.expects.head, &c.saw.text, &c.saw.exact.head} {
		*text = strings.Clone(*text)
	}
}

// ordered returns the keys in the order of their first call.
func (l *Long) ordered() []*longKey {
	return slices.SortedFunc(maps.Values(l.keys), func(a, b *longKey) int { return cmp.Compare(a.first, b.first) })
}

// makeRoom forgets the older calls if there are too many.
func (l *Long) makeRoom() {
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
	before, c := starts[max(0, len(starts)-callsMax/2-1)], &checker{left: budget}
	unanswered := 0
	l.held = 0
	for _, k := range l.ordered() {
		if len(k.calls) > 0 {
			k.forget(c, &l.setting, pending[k.name], before)
		}
		l.held += len(k.calls)
		if unanswered += len(k.unanswered); unanswered > callsMax/4 {
			unanswered -= len(k.unanswered)
			k.unanswered, k.lacksUnanswered = nil, true
		}
	}
}

// Check returns the verdict, after the last part. Call it only once.
func (l *Long) Check() Verdict {
	for _, c := range l.pending {
		l.finish(c)
	}
	v, c := l.counts, &checker{left: budget}
	if l.problem != "" {
		return Verdict{Result: NotChecked, Reason: l.problem, Calls: v.Calls, Stale: v.Stale}
	}
	if v.Keys = make([]KeyVerdict, 0, len(l.keys)); v.Beyond > 0 {
		v.Result = NotChecked
	}
	for _, k := range l.ordered() {
		got := KeyVerdict{}
		if l.forged.why(k.name) == "" {
			got = k.verdict(c, &l.setting)
		}
		got.Key, got.Calls = k.name, k.count
		v.add(l.forged.limit(got, k.first))
	}
	l.pending, l.keys, l.setting = nil, nil, setting{}
	return v
}

// ending is what can change while a call is pending.
type ending struct {
	at                         sm.Time
	told, result, stored, fate string
	answered, never            bool
	effect                     Effect
}

func (c *Call) ending() ending {
	return ending{c.End, strings.Clone(c.Told), strings.Clone(c.Result), strings.Clone(c.Stored), c.fate, c.Answered, c.never, c.Effect}
}

// Listing lists the calls of a long run as they ended. It needs the same windows again, because the calls do not fit into memory.
type Listing struct {
	of     *Long
	events int  // how many it has seen or skipped
	begun  bool // Text has printed the header
}

// Listing returns a listing of the calls that start at an event or later. Call it after Check.
func (l *Long) Listing(from int) *Listing { return &Listing{of: l, events: from} }

// Calls returns the calls that started in the next window, in order.
func (l *Listing) Calls(v replay.View) []Call {
	calls := callsSince(v, l.events)
	l.events = max(l.events, v.Events())
	for i := range calls {
		c := &calls[i]
		if e, ok := l.of.endings[c.ID]; ok {
			c.End, c.Told, c.Result, c.Stored, c.fate, c.Answered, c.never, c.Effect = e.at, e.told, e.result, e.stored, e.fate, e.answered, e.never, e.effect
		}
	}
	return calls
}

// Text prints the part of History.Text that belongs to the next window. It returns w's error.
func (l *Listing) Text(w io.Writer, v replay.View) error {
	out, t := bufio.NewWriter(w), &l.of.table
	if !l.begun {
		l.begun = true
		t.write(out, header)
	}
	for _, c := range l.Calls(v) {
		t.write(out, c.cells())
	}
	return out.Flush()
}
