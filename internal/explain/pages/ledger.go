package pages

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// The events of an append say all that its pages depend on:
//
//	entry#7   born 2/3           its term and index
//	entry#7   bytes=11, exec=1   the lengths of its data, and of its extensions "exec@1"
//	append#8  born 3..3          StoreLogs with the entries that were born since the last one
//	append#8  real=81µs          the call has reached the file. A fault can still make it fail, or crash the node
//
// Two kinds of calls have no events: each life opens the file, and the first one bootstraps it.

// callCollector collects the store calls of one node from the events of a run.
type callCollector struct {
	node   string
	hasApp bool
	isWall bool

	events   int      // how many it has read
	obstacle Obstacle // at which it has stopped reading

	operations []*storeOperation // in the order of their births
	byID       map[sm.ID]*storeOperation
	history    []fileState // after each change
	now        fileState
	made       int       // calls, also those that a power cut has taken back
	durable    fileState // what a power cut returns to

	life   uint32
	opened uint32     // the last life whose opening is among the calls
	born   []newEntry // since the last operation
}

// fileState is the node's file from an event on.
type fileState struct {
	event   int
	calls   []*StoreCall // that have made it, in order
	cached  int          // how many of the last ones are not synced
	isDirty bool         // the next one joins them
	log     LogIndexes
	bytes   int64
}

// storeOperation is the machine of a store call.
type storeOperation struct {
	id       sm.ID
	call     *StoreCall
	obstacle Obstacle // if the call reaches the file
	hasMoved bool
	ordinal  int // of the state after it in the ledger's history, from 1; zero until it has reached the file
}

// newEntry is the machine of an entry.
type newEntry struct {
	entryLengths
	id                             sm.ID
	isCommand, isLoaded, isModeled bool
}

//raftscope:covers storeWriteKind
var methodByKind = map[*sm.Kind]StoreMethod{
	catalog.Append:   StoreLogs,
	catalog.Truncate: DeleteRange,
	catalog.Compact:  DeleteRange,
	catalog.Meta:     Set,
}

// read takes the next events of the run, up to an obstacle.
func (l *callCollector) read(events []sm.Event) {
	for i := 0; i < len(events) && l.obstacle == 0; i++ {
		switch e := &events[i]; {
		case e.Seq != uint64(l.events)+1:
			l.obstacle = Unrecorded
		case e.Type == sm.Note:
			l.takeNote(e)
		case e.Node == l.node:
			l.take(e)
		}
		l.events++
	}
}

func (l *callCollector) takeNote(e *sm.Event) {
	if node, _, ok := catalog.ParseForged(e.Text); ok && node == l.node {
		l.obstacle = Forged
	}

	switch note, ok := catalog.ParseCacheNote(e); {
	case !ok || note.Node != l.node:
	case note.Change == catalog.CacheFills && !l.now.isDirty:
		l.durable = l.now
		l.now.isDirty = true
	case note.Change == catalog.CacheFlushes:
		l.now.isDirty = false
		l.now.cached = 0
		l.add()
	case note.Change == catalog.CacheForgets:
		l.now = l.durable
		l.now.calls = slices.Clone(l.now.calls) // earlier states keep the lost calls
		l.opened = l.life
		l.add(&StoreCall{Method: Open}) // the cluster reads what is left
	}
}

// take takes an event of the node.
func (l *callCollector) take(e *sm.Event) {
	if e.Life > l.life {
		l.life = e.Life
		l.born = l.born[:0]
	}

	switch op := l.byID[e.Machine]; {
	case e.Type == sm.Born:
		l.takeBirth(e)
	case op != nil:
		l.takeChange(op, e)
	case e.Type != sm.Attributed:
	case e.Key == catalog.AttrRecovery:
		l.obstacle = Recovered
	case len(l.born) > 0 && l.born[len(l.born)-1].id == e.Machine: // an entry gets its attributes before the next one is born
		l.born[len(l.born)-1].describe(e)
	}
}

func (n *newEntry) describe(e *sm.Event) {
	switch e.Key {
	case catalog.AttrBytes:
		n.data = plausible(e.Num)
	case catalog.AttrExec:
		n.extensions = int64(len("exec@") + len(strconv.FormatInt(e.Num, 10)))
	case catalog.AttrType:
		n.isCommand = e.Text == catalog.TypeCommand
	case catalog.AttrLoaded:
		n.isLoaded = true
	case catalog.AttrModeled:
		n.isModeled = true
	}
}

// plausible keeps a size from a file within bounds, so that no sum overflows. One that is too large stays so.
func plausible(bytes int64) int64 { return min(max(bytes, 0), bytesMax+1) }

func (l *callCollector) takeBirth(e *sm.Event) {
	if e.Kind == catalog.Entry.Name() {
		position, _ := catalog.ParsePosition(e.Key)
		l.born = append(l.born, newEntry{Position: position, id: e.Machine})
		return
	}

	method, ok := methodByKind[catalog.ByName(e.Kind)]
	if !ok {
		return
	}
	if l.opened < l.life {
		l.open()
	}

	op := &storeOperation{id: e.Machine, call: &StoreCall{Method: method}}
	op.call.Range, _ = catalog.ParseRange(e.Key)
	switch method {
	case Set: // the texts of an event keep those of its whole frame in memory
		op.call.Key = strings.Clone(e.Key)
		op.call.Value = catalog.ParseLabel(strings.Clone(e.Text))
	case StoreLogs:
		l.claimEntries(op)
	}
	l.operations = append(l.operations, op)
	l.byID[op.id] = op
}

// open adds the calls that precede the first operation of a life. Earlier lives may have ended without one.
func (l *callCollector) open() {
	var loaded LogIndexes
	for _, e := range l.born {
		if e.isLoaded {
			loaded = loaded.with(catalog.Range{First: e.Index, Last: e.Index})
		}
	}

	for ; l.opened < l.life && l.obstacle == 0; l.opened++ {
		l.add(&StoreCall{Method: Open})
		if isFirstMember := l.opened == 0 && len(loaded) > 0; isFirstMember {
			l.add(bootstrap(l.born[0].entryLengths)...)
		}
	}

	l.born = slices.DeleteFunc(l.born, func(e newEntry) bool { return e.isLoaded })
	if !slices.Equal(loaded, l.now.log) {
		l.obstacle = Unrecorded
	}
}

// claimEntries gives an append the entries that were born for it.
func (l *callCollector) claimEntries(op *storeOperation) {
	entries := make([]entryLengths, 0, len(l.born))
	for _, e := range l.born {
		entries = append(entries, e.entryLengths)
		switch lacksMark := e.isCommand && e.extensions == 0; {
		case e.isModeled:
			op.obstacle = ModeledSize
		case l.hasApp && lacksMark: // the probe marks each command, unless the app has filled the field
			op.obstacle = AppExtensions
		}
	}
	l.born = l.born[:0]

	if wanted := op.call.Range; len(entries) == 0 || uint64(len(entries)) != wanted.Last-wanted.First+1 {
		op.obstacle = Unrecorded
		return
	}
	op.call = storing(entries)
}

func (l *callCollector) takeChange(op *storeOperation, e *sm.Event) {
	switch {
	case op.ordinal > 0:
	case e.Type == sm.Moved:
		op.hasMoved = true
	case e.Type == sm.Abandoned:
		// See MaybeReached. The next life shows its log, so only a term or a vote stays in doubt.
		if l.isWall && op.hasMoved && op.call.Method == Set {
			l.obstacle = Unrecorded
		}
	case e.Type != sm.Attributed:
	case e.Key == catalog.AttrBytes && op.call.Method == Set:
		op.call.Bytes = plausible(e.Num)
	case e.Key == catalog.AttrReal:
		l.reach(op, op.call)
	case e.Key == catalog.AttrWrote && 0 < e.Num && e.Num <= int64(len(op.call.entries)):
		l.reach(op, storing(op.call.entries[:e.Num]))
	}
}

// reach notes that the store has got a call for an operation.
func (l *callCollector) reach(op *storeOperation, c *StoreCall) {
	if op.obstacle != 0 {
		l.obstacle = op.obstacle
		return
	}

	l.add(c)
	if l.obstacle == 0 {
		op.ordinal = len(l.history)
	}
}

// add adds the state after some calls to the history.
func (l *callCollector) add(calls ...*StoreCall) {
	now := &l.now
	for _, c := range calls {
		now.calls = append(now.calls, c)
		now.log = FileContents{Log: now.log}.after(c).Log
		now.bytes += c.size()
	}
	if now.isDirty {
		now.cached += len(calls)
	}
	now.event = l.events

	l.history = append(l.history, *now)
	l.made += len(calls)
	l.obstacle = pastLimit(l.made, now.bytes)
}

func pastLimit(calls int, bytes int64) Obstacle {
	switch {
	case calls > callsMax:
		return TooManyCalls
	case bytes > bytesMax:
		return TooManyBytes
	}
	return 0
}
