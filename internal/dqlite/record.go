package dqlite

import (
	"cmp"

	"raftscope/internal/human"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// process is one process of a trace. Each numbers its machines from 1.
type process struct {
	id     uint64
	number int       // among all processes, from 1
	newest int64     // time of its latest line
	shift  int64     // added to its times, see window.add
	top    uint64    // highest number of a machine
	births []*record // the first lines of its machines that are still in the window, by the number of the machine

	// Only for the writer.
	base     int64 // added to the numbers of its machines
	numbered bool  // base is set
}

// thread is a thread of a process.
type thread struct {
	id      uint64
	process *process
	exec    *machine // the newest exec that is running on it and may ask raft for something
	node    string   // empty until it creates a machine
}

// machine is a machine of a trace.
type machine struct {
	process *process
	thread  *thread // that created it
	number  uint64  // in its process
	name    string

	// Only for the writer.
	id    sm.ID // zero until it is born
	kind  *kind
	state sm.State
}

// record is a line with what the lines before it say about its machine.
type record struct {
	form
	at    int64 // nanoseconds since 1970
	m     *machine
	cause *machine // of a link, or the exec that probably caused a new apply-request
	born  bool     // it is the machine's first line
	word  string
	value string
}

// Limits on what is remembered. In real traces, nothing that happened so long ago is mentioned again.
const (
	machinesMax  = 1 << 18
	processesMax = 1 << 14
	threadsMax   = 1 << 14
	textsMax     = 1 << 12
)

type (
	processKey struct {
		trace int // traces can come from different containers, whose process IDs are the same
		id    uint64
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

// memory finds processes, threads and machines by what a trace calls them. The lines of a trace must come in the order of the
// file: dqlite prints each before it continues, so a cause is always before its effects there.
type memory struct {
	processes recent[processKey, *process]
	threads   recent[threadKey, *thread]
	machines  recent[machineKey, *machine]
	texts     map[string]string // names, so that each is in memory only once
	started   int               // number of processes
}

func newMemory() memory {
	return memory{
		processes: newRecent[processKey, *process](processesMax),
		threads:   newRecent[threadKey, *thread](threadsMax),
		machines:  newRecent[machineKey, *machine](machinesMax),
		texts:     make(map[string]string),
	}
}

// record returns the record of a line from a trace, or nil if it is about a machine that the trace does not have.
func (y *memory) record(trace int, l *line) *record {
	if l.form == state {
		return y.state(trace, l)
	}
	r := &record{form: l.form, at: l.at, m: y.machine(trace, l.key)}
	if l.form == relate {
		r.cause = y.machine(trace, l.cause)
	} else {
		r.word, r.value = y.text(l.word), human.Clean(string(l.value))
	}
	if r.m == nil || r.m == r.cause || l.form == relate && r.cause == nil {
		return nil
	}
	return r
}

func (y *memory) state(trace int, l *line) *record {
	r := &record{form: state, at: l.at, word: y.text(l.word)}
	name := y.text(l.name)
	r.m = y.machine(trace, l.key)
	if r.m == nil || r.m.isReplaced(name, r.word) {
		r.born = true
		r.m = y.newMachine(trace, l, name, r.m != nil)
	}
	t := y.thread(r.m.process, l.thread)
	if r.born {
		r.m.thread = t
	}
	switch {
	case name == catalog.DqliteExec.Name() && (r.word == catalog.DqlitePolled || r.word == catalog.DqliteRunning):
		t.exec = r.m
	case t.exec == r.m:
		t.exec = nil
	case r.born && name == catalog.DqliteApply.Name():
		r.cause = t.exec
	}
	return r
}

// isReplaced reports whether a line that seems to be about m is about a machine of a new process with the same ID. After a
// restart, a container has the same process IDs again.
func (m *machine) isReplaced(name, state string) bool {
	return m.name != name || m.number == 1 && m.process.top > 1 && isFirst(name, state)
}

func (y *memory) newMachine(trace int, l *line, name string, restarted bool) *machine {
	k := processKey{trace, l.process}
	p := y.processes.get(k)
	if p == nil || restarted {
		y.started++
		p = &process{id: l.process, number: y.started}
		y.processes.set(k, p)
	}
	p.top = max(p.top, l.number)
	m := &machine{process: p, number: l.number, name: name}
	y.machines.set(machineKey{p.number, l.number}, m)
	return m
}

func (y *memory) machine(trace int, k key) *machine {
	p := y.processes.get(processKey{trace, k.process})
	if p == nil {
		return nil
	}
	return y.machines.get(machineKey{p.number, k.number})
}

func (y *memory) thread(p *process, id uint64) *thread {
	k := threadKey{p.number, id}
	t := y.threads.get(k)
	if t == nil {
		t = &thread{id: id, process: p}
		y.threads.set(k, t)
	}
	return t
}

// text returns a name as a string that is safe to show.
func (y *memory) text(b []byte) string {
	if s, ok := y.texts[string(b)]; ok {
		return s
	}
	s := cmp.Or(human.Clean(string(b)), "?")
	if len(y.texts) < textsMax {
		y.texts[string(b)] = s
	}
	return s
}
