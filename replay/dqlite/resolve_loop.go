package dqlite

import "slices"

// nodeLife is one life of a node: the time from one start to the next stop. Few lines say which node prints them, so a life often gets its ID
// while its first records are waiting in the window.
type nodeLife struct {
	id      uint64    // zero if no line has said it
	runs    bool      // a line shows that this is a node, and not just any thread
	start   *raftStep // nil if the trace lacks it
	role    serverRole
	ready   bool // its start is over
	trace   int
	thread  uint64
	process *traceProcess // nil until it has a machine
	fixture *testFixture  // nil if it has its own thread
	newest  *resolvedLine // nil once the writer has had it

	node *node // only for the writer
}

// eventLoop is the event loop of a thread. It finds out which node each line of the thread is about.
type eventLoop struct {
	processTime // until its process is known

	trace   int
	thread  uint64
	process *traceProcess
	at      int64           // time of its latest record
	number  uint64          // of the newest machine that it has created
	life    *nodeLife       // unless it is a fixture
	fixture *testFixture    // if several nodes share the thread
	steps   []*resolvedLine // since the last line about a machine
	voters  []uint64        // the first two of the newest configuration that it has printed
}

// stepsMax limits eventLoop.steps.
const stepsMax = 64

func (o *eventLoop) newLife() *nodeLife {
	return &nodeLife{trace: o.trace, thread: o.thread, fixture: o.fixture}
}

// hasSeen reports whether there was a step with a verb since the last line about a machine.
func (o *eventLoop) hasSeen(v stepVerb) bool {
	return slices.ContainsFunc(o.steps, func(r *resolvedLine) bool { return r.step.verb == v })
}

// hasRestarted reports whether a line is from a new process with the ID of an earlier one, as after the restart of a container.
// m is the machine with the same key, or nil.
func (o *eventLoop) hasRestarted(m *traceMachine, k machineNumber, name, state string) bool {
	if m != nil && (m.name != name || o.fixture == nil && m.life != nil && m.life.thread == o.thread && m.life != o.life && o.life != nil && o.life.start != nil) {
		return true
	}
	if m == nil && (o.process == nil || o.process.id != k.process || k.number > o.number) {
		return false
	}
	first, _ := stageOf(name, state)
	return first && (m == nil || m.number < m.process.top || o.life != nil && o.life.runs)
}

func isStart(r *resolvedLine) bool { return r.step.verb == starts }

// take sets the life of a record.
func (o *eventLoop) take(r *resolvedLine) {
	r.loop = o
	if r.m != nil {
		if r.m.process != o.process {
			o.enter(r.m)
		}
		if r.born && !r.m.late {
			o.number = r.m.number
		}
		clear(o.steps)
		o.steps = o.steps[:0]
	} else if len(o.steps) < stepsMax {
		o.steps = append(o.steps, r)
	}
	if o.fixture != nil {
		o.fixture.take(r)
	} else {
		o.own(r)
	}
	if r.step != nil && r.life != nil {
		o.identify(r.life, r.step)
	}
}

// enter handles the first machine of a process. Only such a line has the true process ID. dqlite never runs a node in the main
// thread, so that is the fixture of its tests.
func (o *eventLoop) enter(m *traceMachine) {
	if o.process != nil { // the thread's ID is used again
		for len(o.steps) > 0 && !isStart(o.steps[0]) {
			o.steps = o.steps[1:]
		}
		if len(o.steps) == 0 {
			o.life = nil
		}
	}
	o.process, o.fixture, o.number = m.process, nil, 0
	if o.thread == m.process.id {
		o.fixture = &testFixture{loop: o, counted: true}
		for _, r := range o.steps {
			o.fixture.take(r)
		}
	}
}

// own takes a record of a thread that has at most one node at a time.
func (o *eventLoop) own(r *resolvedLine) {
	if o.life == nil || r.step != nil && o.life.isOver(r.step) {
		o.life = o.newLife()
	}
	l := o.life
	r.life, l.newest = l, r
	if r.step == nil {
		l.process = o.process
		if r.born {
			r.m.life = l
		}
		return
	}
	switch r.step.verb {
	case starts:
		l.runs, l.start = true, r.step
	case changesRole, leads, proposes, proposesBarrier, sendsAppend:
		l.runs, l.ready = true, true
	}
	if r.step.self != 0 {
		l.runs, l.ready, l.id = true, true, r.step.self
	}
}

// isOver reports whether a step must be of another life.
func (l *nodeLife) isOver(s *raftStep) bool {
	return s.verb == starts || l.ready && s.verb == changesRole && s.from == unavailable || l.id != 0 && s.self != 0 && s.self != l.id
}

// identify finds the ID of a node that elects itself: it is the only voter.
func (o *eventLoop) identify(l *nodeLife, s *raftStep) {
	switch {
	case s.verb == starts, s.verb == configBegins:
		o.voters = o.voters[:0]
	case s.verb == configMember && s.standing == voterStanding && len(o.voters) < 2:
		o.voters = append(o.voters, s.peer)
	case s.verb == electsItself && l.id == 0 && len(o.voters) == 1:
		l.id = o.voters[0]
	}
}
