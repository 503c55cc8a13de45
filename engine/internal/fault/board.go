package fault

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Options of a board.
type Options struct {
	Seed uint64
	// Clock converts a time in the bubble to the time in events.
	Clock func(time.Time) sm.Time
	// Patience is how long a reordered message waits for a later one to overtake it.
	Patience time.Duration
	// Full is the error that a full disk returns.
	Full error
}

// Board has the rules and the operations in flight. Its methods may be called from any goroutine.
type Board struct {
	opt    Options
	closed chan struct{} // ends every wait
	once   sync.Once

	mu     sync.Mutex
	rules  []*activeRule // by number
	made   int           // rules so far, including cleared ones
	frozen map[string]bool
	space  map[string]DiskSpace // by node
	unread map[string][]uint64  // by node: the entries that its disk cannot read
	ops    map[uint64]*Op       // in flight, by number
	newest uint64
	late   int // operations that wait to be overtaken
}

// NewBoard returns a board without rules.
func NewBoard(opt Options) *Board {
	return &Board{opt: opt, closed: make(chan struct{}), frozen: map[string]bool{}, space: map[string]DiskSpace{}, unread: map[string][]uint64{}, ops: map[uint64]*Op{}}
}

// Close ends all waits, now and in the future, as if the life of each node had ended.
func (b *Board) Close() { b.once.Do(func() { close(b.closed) }) }

// Closed returns a channel that Close closes.
func (b *Board) Closed() <-chan struct{} { return b.closed }

// RulesMax is the maximum number of rules. Each operation is checked against all of them.
const RulesMax = faultlist.RulesMax

// Add adds a rule for operations that begin from now on, and returns its number. Numbers are never
// reused.
func (b *Board) Add(r Rule) (n int, err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.rules) >= RulesMax {
		return 0, fmt.Errorf("there are already %d fault rules, the maximum: clear one first", RulesMax)
	}
	b.made++
	b.rules = append(b.rules, &activeRule{Rule: r, n: b.made, draws: map[string]*rand.Rand{}})
	return b.made, nil
}

// Made returns the number of the newest rule, even if it was cleared.
func (b *Board) Made() int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.made
}

// Clear removes a rule and releases what it holds.
func (b *Board) Clear(n int) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	i := slices.IndexFunc(b.rules, func(r *activeRule) bool { return r.n == n })
	if i < 0 {
		return fmt.Errorf("there is no rule %d", n)
	}
	r := b.rules[i]
	b.rules = slices.Delete(b.rules, i, i+1)
	b.release(r.holds)
	return nil
}

// ClearAll removes all rules and returns their number.
func (b *Board) ClearAll() (cleared int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	rules := b.rules
	b.rules = nil
	for _, r := range rules {
		b.release(r.holds)
	}
	return len(rules)
}

// Rules returns the rules by number.
func (b *Board) Rules() []grammar.RuleState {
	b.mu.Lock()
	defer b.mu.Unlock()
	var all []grammar.RuleState
	for _, r := range b.rules {
		all = append(all, r.state())
	}
	return all
}

// HasRuleFor reports whether a rule can still apply to an operation.
func (b *Board) HasRuleFor(w OpInfo) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return slices.ContainsFunc(b.rules, func(r *activeRule) bool { return !r.spent() && r.For.matches(w) })
}

// Holding returns the oldest operation that a rule or a user holds and that match accepts. A nil
// match accepts all.
func (b *Board) Holding(match func(OpInfo) bool) *Op {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, o := range b.inOrder() {
		if (match == nil || match(o.what)) && slices.ContainsFunc(o.reasons, func(r catalog.Hold) bool { return !isFreeze(r) }) {
			return o
		}
	}
	return nil
}

// Freeze holds everything that involves a node: its messages in both directions, its disk and its
// state machine.
func (b *Board) Freeze(node string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.frozen[node] {
		return
	}
	b.frozen[node] = true
	for _, o := range b.inOrder() {
		if o.what.involves(node) {
			o.hold(freezeOf(node))
		}
	}
}

// Thaw releases what Freeze holds.
func (b *Board) Thaw(node string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !b.frozen[node] {
		return
	}
	delete(b.frozen, node)
	b.release(func(reason catalog.Hold) bool { return reason == freezeOf(node) })
}

func (b *Board) Frozen(node string) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.frozen[node]
}

func freezeOf(node string) catalog.Hold { return catalog.Hold{Cause: catalog.HoldFreeze, Node: node} }

// ReleaseAll releases everything except frozen nodes. It returns the number of operations.
func (b *Board) ReleaseAll() (released int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	ours := func(by catalog.Hold) bool { return !isFreeze(by) }
	for _, o := range b.inOrder() {
		if slices.ContainsFunc(o.reasons, ours) { // a freeze can still hold it
			released++
		}
		o.release(ours)
	}
	return released
}

// Abandon releases the messages of a node whose life has ended, except for those that Keep has kept. Nobody else
// could: their machines ended with the node. What a freeze of another node holds stays held until the thaw.
func (b *Board) Abandon(node string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, o := range b.inOrder() {
		if o.what.Class == Message && o.what.Node == node && o.kept == nil {
			o.machine = nil
			o.release(func(reason catalog.Hold) bool { return !isFreeze(reason) || reason == freezeOf(node) })
		}
	}
}

// release removes the matching reasons from all operations. b.mu is held.
func (b *Board) release(match func(reason catalog.Hold) bool) {
	for _, o := range b.inOrder() {
		o.release(match)
	}
}

// inOrder returns the operations in the order in which they began. b.mu is held.
func (b *Board) inOrder() []*Op {
	return slices.SortedFunc(maps.Values(b.ops), func(x, y *Op) int { return cmp.Compare(x.n, y.n) })
}

// Find returns the operation in flight that a machine shows, or nil. Of a duplicated request, it
// prefers the original.
func (b *Board) Find(id sm.ID) *Op {
	b.mu.Lock()
	defer b.mu.Unlock()
	var found *Op
	for _, o := range b.ops {
		if id != 0 && o.isShownBy(id) && (found == nil || found.copied && !o.copied || found.copied == o.copied && o.n > found.n) {
			found = o
		}
	}
	return found
}

// InFlight returns the number of operations in flight.
func (b *Board) InFlight() int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return len(b.ops)
}

// Overtook reports that a message has arrived. It releases earlier messages on the same link that
// wait to be overtaken.
func (b *Board) Overtook(by *Op) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.late == 0 {
		return
	}
	for _, o := range b.inOrder() {
		w := o.what
		w.Kind = by.what.Kind
		if o.n < by.n && w == by.what && (by.what.Kind == o.what.Kind || !isBeat(by.what.Kind)) {
			o.release(isOvertaking)
		}
	}
}

// isBeat tells heartbeats apart. They have their own connections, so they would overtake every
// other message at once.
func isBeat(kind string) bool { return kind == catalog.Heartbeat.Name() }

// Begin registers an operation and applies the rules to it. The caller must call End when the operation is over.
func (b *Board) Begin(w OpInfo) *Op {
	b.mu.Lock()
	defer b.mu.Unlock()
	o := b.begin(w)
	for _, r := range b.rules {
		if o.outcome == 0 && r.fires(w, b.opt.Seed) { // no further rule applies to a lost operation
			o.apply(r)
		}
	}
	if w.Class == Disk && b.space[w.Node].fails(w) && o.outcome == 0 {
		o.outcome, o.err = Failed, b.opt.Full
		o.show(catalog.Fault{Verb: catalog.FaultFails, How: catalog.SinceFull})
	}
	return o
}

// BeginCopy is Begin for the second copy of a message. The rules have already been applied to the
// first.
func (b *Board) BeginCopy(w OpInfo) *Op {
	b.mu.Lock()
	defer b.mu.Unlock()
	o := b.begin(w)
	o.copied = true
	return o
}

func (b *Board) begin(w OpInfo) *Op {
	b.newest++
	o := &Op{board: b, n: b.newest, what: w}
	b.ops[o.n] = o
	if len(b.frozen) == 0 {
		return o
	}
	for _, node := range []string{w.Node, w.Peer} {
		if b.frozen[node] {
			o.addReason(freezeOf(node))
		}
	}
	return o
}
