package dqlite

import (
	"cmp"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// traceProcess is one process of a trace. Each numbers its machines from 1.
type traceProcess struct {
	processTime
	id     uint64
	number int             // among all processes, from 1
	top    uint64          // highest number of a machine
	latest *traceMachine   // that has it
	births []*resolvedLine // the first lines of its machines that are still in the window, by the number of the machine

	// Only for the writer.
	base     int64  // added to the numbers of its machines
	numbered bool   // base is set
	reached  uint64 // highest number of a machine that is born
	torn     bool   // the machine after that one is missing, and so may be any line until the next birth
	cluster  *tracedCluster
}

// traceThread is a thread of a process.
type traceThread struct {
	id      uint64
	process *traceProcess
	exec    *traceMachine // that is about to ask raft for something
	apply   *resolvedLine // the birth of an apply-request that has no exec yet
	node    string        // empty until it creates a machine
}

// traceMachine is a machine of a trace.
type traceMachine struct {
	process  *traceProcess
	thread   *traceThread // that created it
	number   uint64       // in its process
	name     string
	life     *nodeLife     // nil if unknown
	late     bool          // the line of its birth is missing
	followed bool          // the trace has the birth of the next number
	exec     *traceMachine // of an apply-request

	// Only for the writer.
	recordedMachine
	kind    *traceKind
	node    *node            // nil if unknown
	epoch   gapEpoch         // of its last move
	entry   *entry           // of an entry whose index is known
	request *receivedRequest // of an append-follower and of its disk write, until they end
}

func (m *traceMachine) is(k *sm.Kind) bool { return m.name == k.Name() }

func (m *traceMachine) writes() bool {
	return m.is(catalog.DqliteAppend) || m.is(catalog.DqliteFixtureAppend)
}

// resolvedLine is a line with what the lines around it say about its machine and its node.
type resolvedLine struct {
	lineForm
	born     bool // it is the machine's first line
	afterGap bool
	at       int64 // nanoseconds since 1970
	loop     *eventLoop
	life     *nodeLife // nil if unknown

	// Of a line about a machine.
	m     *traceMachine
	cause *traceMachine // of a link, or the exec that caused a new apply-request
	word  string
	value string

	// Of a line of raft.
	step  *raftStep
	twins *equalRequests // if it sends a request
	send  *resolvedLine  // if it gets a request: the only send in flight that looks like it
}

// newEntries returns how many new entries an append-follower has, if the record says so.
func (r *resolvedLine) newEntries() (n uint64, ok bool) {
	if r.lineForm != attr || r.word != catalog.AttrDqliteNewEntries {
		return 0, false
	}
	n, err := strconv.ParseUint(r.value, 10, 64)
	return n, err == nil
}

// Limits on what is remembered. In real traces, nothing that happened so long ago is mentioned again.
const (
	machinesMax  = 1 << 18
	processesMax = 1 << 14
	threadsMax   = 1 << 14
	twinsMax     = 1 << 12
	textsMax     = 1 << 12
)

type (
	processKey struct {
		trace int // traces can come from different containers, whose process IDs are the same
		id    uint64
	}
	loopKey struct {
		trace  int
		thread uint64
	}
	threadKey struct {
		process int
		id      uint64
	}
	machineKey struct {
		process int
		number  uint64
	}
)

// lineResolver finds processes, threads and machines by what a trace calls them. The lines of a trace must come in the order of the
// file: dqlite prints each before it continues, so a cause is always before its effects there.
type lineResolver struct {
	processes recentMap[processKey, traceProcess]
	threads   recentMap[threadKey, traceThread]
	machines  recentMap[machineKey, traceMachine]
	loops     recentMap[loopKey, eventLoop]
	twins     recentMap[equalRequestsKey, equalRequests]
	beats     map[uint64]*equalRequests // by receiver: its newest request, if that is a heartbeat
	texts     map[string]string         // names, so that each is in memory only once
	started   int                       // number of processes
	lasts     map[int]*resolvedLine     // the newest one of each trace
	afterGap  bool                      // lines are missing before the next record
}

func newMemory() lineResolver {
	return lineResolver{
		processes: newRecent[processKey, traceProcess](processesMax),
		threads:   newRecent[threadKey, traceThread](threadsMax),
		machines:  newRecent[machineKey, traceMachine](machinesMax),
		lasts:     make(map[int]*resolvedLine),
		loops:     newRecent[loopKey, eventLoop](threadsMax),
		twins:     newRecent[equalRequestsKey, equalRequests](twinsMax),
		beats:     make(map[uint64]*equalRequests),
		texts:     make(map[string]string),
	}
}

// resolve returns the record of a line from a trace, or nil if it is about a machine that the trace does not have.
func (y *lineResolver) resolve(trace int, l *traceLine) (r *resolvedLine) {
	o := y.loops.getOr(loopKey{trace, l.thread}, eventLoop{trace: trace, thread: l.thread})
	switch l.lineForm {
	case raft:
		r = &resolvedLine{lineForm: raft, at: l.at, step: new(l.step)}
		y.countTwins(r)
	case state:
		if r = y.state(o, l); r.born && r.m.is(catalog.DqliteAppendFollower) && !o.hasSeen(getsAppend) {
			y.doubtBeats(nil)
		}
	default:
		r = y.detail(trace, l)
	}
	if y.afterGap = y.afterGap || l.afterGap; r != nil {
		if y.afterGap {
			y.doubtBeats(nil)
		}
		r.afterGap, y.afterGap = y.afterGap, false
		y.lasts[trace] = r
		o.take(r)
	}
	return r
}

// detail returns the record of a link or an attribute.
func (y *lineResolver) detail(trace int, l *traceLine) *resolvedLine {
	r := &resolvedLine{lineForm: l.lineForm, at: l.at, m: y.machine(trace, l.machineNumber)}
	if l.lineForm == relate {
		r.cause = y.machine(trace, l.cause)
	} else {
		r.word, r.value = y.text(l.word), human.Clean(string(l.value))
	}
	if r.m == nil || r.m == r.cause || l.lineForm == relate && r.cause == nil {
		return nil
	}
	return r
}

func (y *lineResolver) state(o *eventLoop, l *traceLine) *resolvedLine {
	r := &resolvedLine{lineForm: state, at: l.at, word: y.text(l.word)}
	name := y.text(l.name)
	r.m = y.machine(o.trace, l.machineNumber)
	if restarted := o.hasRestarted(r.m, l.machineNumber, name, r.word); r.m == nil || restarted {
		r.born = true
		r.m = y.newMachine(o.trace, l, name, restarted)
		y.order(r.m, r.word)
	}
	r.m.thread.findExec(r)
	return r
}

// findExec finds the exec that causes an apply-request. In 2024, it is polled right before, and may make another request when
// that one is complete. In 2026, several run at a time, and the right one begins to wait right after.
func (t *traceThread) findExec(r *resolvedLine) {
	switch m := r.m; {
	case m.is(catalog.DqliteExec):
		if r.word == catalog.DqliteWaitingApply && t.apply != nil {
			t.apply.cause = m
		}
		if t.exec, t.apply = nil, nil; r.word == catalog.DqlitePolled {
			t.exec = m
		}
	case !m.is(catalog.DqliteApply) || m.late:
		if r.word == catalog.Applied {
			t.exec = nil
		}
	case r.born:
		r.cause, m.exec = t.exec, t.exec
		t.exec, t.apply = nil, r
	default:
		t.exec = m.exec
	}
}

// order notes whether a new machine begins with its birth, and whether its neighbors do.
func (y *lineResolver) order(m *traceMachine, state string) {
	p := m.process
	_, m.late = stageOf(m.name, state)
	before := p.latest
	if m.number > p.top {
		if before != nil && (m.late || m.number > p.top+1) {
			y.doubtBeats(before)
		}
		p.top, p.latest = m.number, m
	} else {
		before = y.machines.get(machineKey{p.number, m.number - 1})
		next := y.machines.get(machineKey{p.number, m.number + 1})
		m.followed = next != nil && !next.late
	}
	if before != nil && before.number+1 == m.number {
		before.followed = !m.late
	}
}

func (y *lineResolver) newMachine(trace int, l *traceLine, name string, restarted bool) *traceMachine {
	k := processKey{trace, l.process}
	p := y.processes.get(k)
	if p == nil || restarted {
		y.started++
		p = &traceProcess{id: l.process, number: y.started}
		y.processes.set(k, p)
	}
	m := &traceMachine{process: p, number: l.number, name: name}
	m.thread = y.threads.getOr(threadKey{p.number, l.thread}, traceThread{id: l.thread, process: p})
	y.machines.set(machineKey{p.number, l.number}, m)
	return m
}

func (y *lineResolver) machine(trace int, k machineNumber) *traceMachine {
	p := y.processes.get(processKey{trace, k.process})
	if p == nil {
		return nil
	}
	return y.machines.get(machineKey{p.number, k.number})
}

// text returns a name as a string that is safe to show.
func (y *lineResolver) text(b []byte) string {
	if s, ok := y.texts[string(b)]; ok {
		return s
	}
	s := cmp.Or(human.Clean(string(b)), "?")
	if len(y.texts) < textsMax {
		y.texts[string(b)] = s
	}
	return s
}

// recentMap is a map that forgets its oldest keys when it is full.
type recentMap[K comparable, V any] struct {
	values map[K]*V
	keys   []K // a ring once it is full
	oldest int
	max    int
}

func newRecent[K comparable, V any](max int) recentMap[K, V] {
	return recentMap[K, V]{values: make(map[K]*V), max: max}
}

// get returns the value of a key, or nil.
func (r *recentMap[K, V]) get(k K) *V { return r.values[k] }

// getOr returns the value of a key. A new key gets a copy of fresh.
func (r *recentMap[K, V]) getOr(k K, fresh V) *V {
	v := r.get(k)
	if v == nil {
		v = new(fresh)
		r.set(k, v)
	}
	return v
}

// set sets the value of a key.
func (r *recentMap[K, V]) set(k K, v *V) {
	if _, known := r.values[k]; !known {
		if len(r.keys) < r.max {
			r.keys = append(r.keys, k)
		} else {
			delete(r.values, r.keys[r.oldest])
			r.keys[r.oldest] = k
			r.oldest = (r.oldest + 1) % r.max
		}
	}
	r.values[k] = v
}
