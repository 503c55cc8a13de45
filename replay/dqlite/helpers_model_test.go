package dqlite_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"raftscope/sm/catalog"
)

// layout says where the nodes of a model run.
type layout string

const (
	inThreads layout = "threads of one process"
	inFiles   layout = "containers with a file each"
	inFixture layout = "one thread"
)

var layouts = []layout{inThreads, inFiles, inFixture}

// tick is the time between two lines of a model. So the time of an event says which line it comes from.
const tick = 100 * time.Microsecond

// model is a small raft of three nodes. It prints dqlite's lines, and knows the truth about each.
type model struct {
	layout
	lines   []modelLine
	nodes   []*modelNode
	pending [9][]func() // for each pair of nodes: the messages in flight, or the writes of a disk
	process int
	threads int
	ahead   [3]time.Duration
}

type modelLine struct {
	node, thread   int
	function, text string
	birth          int   // the first line of its machine
	causes         []int // the first lines of what caused that
	entry          catalog.Position
	answer         string // of a send: the text of its result
}

type modelNode struct {
	id, thread, role, term int
	machines               *int
	log                    []modelMachine
	stored, commit         int
	next, match            [4]int
}

type modelMachine struct {
	name                string
	number, birth, term int
}

func newModel(l layout) *model {
	m := &model{layout: l}
	m.boot()
	return m
}

func (l modelLine) format(at time.Duration) string {
	return fmt.Sprintf("LIBDQLITE[000099] %s %06d DEBUG   %-20s src/x.c:1   %s\n", start.Add(at).Format("2006-01-02T15:04:05.000000000"), l.thread, l.function, l.text)
}

// traces returns the files. damage can change each line.
func (m *model) traces(damage func(i int, line string) string) (all []string) {
	var files [3]strings.Builder
	for i, l := range m.lines {
		if l.text == "" {
			continue
		}
		file := 0
		if m.layout == inFiles {
			file = l.node - 1
		}
		text := l.format(time.Duration(i)*tick + m.ahead[file])
		if damage != nil {
			text = damage(i, text)
		}
		files[file].WriteString(text)
	}
	for i := range files {
		if files[i].Len() > 0 {
			all = append(all, files[i].String())
		}
	}
	return all
}

func (m *model) say(n *modelNode, function, format string, args ...any) *modelLine {
	m.lines = append(m.lines, modelLine{node: n.id, thread: n.thread, function: function, text: fmt.Sprintf(format, args...), birth: len(m.lines)})
	return &m.lines[len(m.lines)-1]
}

func (m *model) born(n *modelNode, name, state string, causes ...int) modelMachine {
	*n.machines++
	x := modelMachine{name: name, number: *n.machines, birth: len(m.lines)}
	m.move(n, x, state)
	m.lines[x.birth].causes = causes
	return x
}

func (m *model) move(n *modelNode, x modelMachine, states ...string) {
	for _, s := range states {
		m.say(n, "sm_obs", "%s pid: %d sm_id: %d %s |", x.name, m.process, x.number, s).birth = x.birth
	}
}

func (m *model) relate(n *modelNode, a, b modelMachine) {
	m.say(n, "sm_relate", "%s-to-%s opid: %d dpid: %[3]d id: %d id: %d |", a.name, b.name, m.process, a.number, b.number)
}

func (m *model) later(from, to *modelNode, do func()) {
	i := 3*(from.id-1) + to.id - 1
	m.pending[i] = append(m.pending[i], do)
}

func (m *model) step(i int) {
	if len(m.pending[i]) == 0 {
		return
	}
	do := m.pending[i][0]
	m.pending[i] = m.pending[i][1:]
	do()
	if m.layout == inFixture { // its copy of the leader's log
		m.born(&modelNode{thread: m.process, machines: m.nodes[0].machines}, "entry", "CREATED")
	}
}

func (m *model) settle() {
	for slices.ContainsFunc(m.pending[:], func(q []func()) bool { return len(q) > 0 }) {
		for i := range m.pending {
			m.step(i)
		}
	}
}

// boot starts a new cluster.
func (m *model) boot() {
	m.process, m.nodes = m.process+1000, nil
	machines := new(int)
	for id := 1; id <= 3; id++ {
		m.nodes = append(m.nodes, &modelNode{id: id, term: 1, machines: machines, log: []modelMachine{{term: 1}}})
		m.restart(m.nodes[id-1])
	}
}

// restart stops a thread or kills a container, and starts it again.
func (m *model) restart(n *modelNode) {
	switch m.layout {
	case inThreads:
		m.become(n, 0)
		m.threads++
		n.thread = m.process + m.threads
	case inFiles:
		n.thread, n.machines = m.process+1, new(int)
	case inFixture:
		n.thread = m.process
	}
	old := n.log
	n.log, n.role, n.stored, n.commit = nil, 0, len(old), 1
	m.say(n, "raft_start", "current_term:%d voted_for:0 start_index:1 n_entries:%d", n.term, len(old))
	for _, e := range old {
		m.create(n, e.term)
	}
	m.become(n, 1)
}

func (m *model) become(n *modelNode, role int) {
	if n.role != role {
		m.say(n, "convertSetState", "old_state:%d new_state:%d", n.role, role)
		n.role = role
	}
}

func (m *model) create(n *modelNode, term int) modelMachine {
	e := m.born(n, "entry", "CREATED")
	e.term = term
	n.log = append(n.log, e)
	m.lines[e.birth].entry = catalog.Position{Term: uint64(term), Index: uint64(len(n.log))}
	return e
}

// elect makes a follower the leader. Nothing must be pending.
func (m *model) elect(n *modelNode) {
	m.become(n, 2)
	n.term++
	m.say(n, "electionStart", "beginning of term %d", n.term)
	for _, p := range m.nodes {
		if n.next[p.id], n.match[p.id] = len(n.log), 0; p != n {
			m.say(p, "recvRequestVote", "self:%d from:%d@a candidate_id:%[2]d disrupt_leader:1 last_log_index:%d last_log_term:%d pre_vote:0 term:%d",
				p.id, n.id, len(n.log), n.log[len(n.log)-1].term, n.term)
			m.say(p, "recvBumpCurrentTerm", "remote term %d is higher than %d -> bump local term", n.term, p.term)
			p.term = n.term
			m.become(p, 1)
		}
	}
	m.say(n, "recvRequestVoteResult", "self:%d from:%d@a term:%d vote_granted:1 pre_vote:0 version:2", n.id, n.id%3+1, n.term)
	m.say(n, "convertToLeader", "become leader for term %d", n.term)
	m.become(n, 3)
	m.say(n, "raft_barrier", "barrier starting at %d", len(n.log)+1)
	m.store(n, m.create(n, n.term), func() { m.count(n, n.id, n.stored) })
	m.replicate(n)
}

func (m *model) write(n *modelNode) {
	exec := m.born(n, "exec", "START")
	m.move(n, exec, "BARRIER", "STEPPED", "POLLED")
	m.say(n, "raft_apply", "1 commands starting at %d", len(n.log)+1)
	apply := m.born(n, "apply-request", "START", exec.birth)
	e := m.create(n, n.term)
	m.relate(n, apply, e)
	m.store(n, e, func() { m.count(n, n.id, n.stored) })
	m.replicate(n)
}

func (m *model) store(n *modelNode, cause modelMachine, then func()) {
	write, last := m.born(n, "append", "START"), len(n.log)
	m.move(n, write, "PENDING", "WRITING")
	m.relate(n, cause, write)
	m.later(n, n, func() {
		m.move(n, write, "DONE")
		n.stored = last
		then()
	})
}

func (m *model) count(n *modelNode, id, last int) {
	n.match[id] = last
	if index := slices.Sorted(slices.Values(n.match[1:]))[1]; index > n.commit && n.log[index-1].term == n.term {
		m.say(n, "replicationQuorum", "new commit index %d", index)
		m.apply(n, index)
	}
}

func (m *model) apply(n *modelNode, index int) {
	for ; n.commit < index; n.commit++ {
		m.move(n, n.log[n.commit], "COMMITTED", "APPLIED")
	}
}

func (m *model) replicate(n *modelNode) {
	for _, p := range m.nodes {
		if p == n {
			continue
		}
		prev, log, commit := n.next[p.id], slices.Clone(n.log), n.commit
		n.next[p.id] = len(log)
		line := m.say(n, "sendAppendEntries", "send %d entries starting at %d to server %d (last index %d)", len(log)-prev, prev, p.id, len(log))
		for _, e := range log[prev:] {
			line.causes = append(line.causes, e.birth)
		}
		m.later(n, p, func() { m.receive(p, n, line.birth, prev, commit, log) })
	}
}

func (m *model) receive(n, from *modelNode, send, prev, commit int, log []modelMachine) {
	m.say(n, "recvAppendEntries", "self:%d from:%d@a leader_commit:%d n_entries:%d prev_log_index:%d prev_log_term:%d, term:%d",
		n.id, from.id, commit, len(log)-prev, prev, log[prev-1].term, n.term)
	request := m.born(n, "append-follower", "START", send)
	answer := func() {
		last := n.stored
		m.apply(n, min(commit, last))
		m.move(n, request, "DONE")
		m.later(n, from, func() {
			text := m.say(from, "recvAppendEntriesResult", "self:%d from:%d@a last_log_index:%d rejected:0 term:%d", from.id, n.id, last, n.term).text
			m.lines[send].answer = text
			m.count(from, n.id, last)
		})
	}
	if len(n.log) > prev {
		m.say(n, "deleteConflictingEntries", "log mismatch -> truncate (%d)", prev+1)
		m.relate(n, request, n.log[prev])
		m.move(n, n.log[prev], "TRUNCATED")
		n.log, n.stored = n.log[:prev], prev
	}
	m.say(n, "sm_attr", "append-follower-attr pid: %d sm_id: %d new_entries_nr %d |", m.process, request.number, len(log)-prev)
	if len(log) == prev {
		answer()
		return
	}
	for _, e := range log[prev:] {
		m.relate(n, request, m.create(n, e.term))
	}
	m.store(n, request, answer)
}

// depose lets a leader write an entry that no other node gets, and returns the next leader.
func (m *model) depose(n *modelNode) *modelNode {
	m.settle()
	m.write(n)
	m.step(4 * (n.id - 1))
	clear(m.pending[:])
	next := m.nodes[n.id%3]
	m.elect(next)
	return next
}

// story has a write under each of two leaders, and a truncation between them.
func (m *model) story() *model {
	m.elect(m.nodes[0])
	m.write(m.nodes[0])
	n := m.depose(m.nodes[0])
	m.write(n)
	m.settle()
	m.replicate(n)
	m.settle()
	return m
}

func (m *model) improvise(random *rand.Rand) *model {
	n := m.nodes[0]
	m.elect(n)
	for range 16 {
		switch x := random.IntN(12); {
		case x == 0:
			n = m.depose(n)
		case x == 1 && m.layout != inFixture:
			m.settle()
			m.restart(m.nodes[n.id%3])
		case x < 6:
			m.replicate(n)
		default:
			m.write(n)
		}
		for range random.IntN(50) {
			m.step(random.IntN(len(m.pending)))
		}
	}
	m.settle()
	return m
}
