package plainraft

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftscope/engine/internal/cluster"
	"raftscope/internal/testing/enginetest"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// incident is a random run that ended with a crash of all nodes.
type incident struct {
	dir    string // has a folder for each node
	nodes  []string
	script []string

	writes    []write
	committed map[uint64]uint64 // the term of each entry that a node knew to be committed, by index
}

// write is a write that became an entry. No other write has its key.
type write struct {
	catalog.Position
	key    string
	toldOK bool
}

// maker makes an incident.
type maker struct {
	*incident
	t     *testing.T
	rnd   *rand.Rand
	world *cluster.World
	keys  int
}

// newIncident must be called in a bubble.
func newIncident(t *testing.T, rnd *rand.Rand, dir string) *incident {
	shape := pick(rnd, "nodes=3", "nodes=3", "nodes=5", "nodes=4 voters=3", "nodes=5 voters=3 nonvoters=1")
	line := fmt.Sprintf("cluster %s seed=%d TrailingLogs=%d MaxAppendEntries=%d PreVoteDisabled=%t", shape,
		rnd.Uint32(), pick(rnd, 0, 2, 100), pick(rnd, 1, 2, 64), rnd.IntN(4) == 0)
	c := enginetest.Cluster(t, line)
	m := &maker{incident: &incident{dir: dir, nodes: c.NodeNames(), script: []string{c.String()}}, t: t, rnd: rnd}
	m.world = cluster.New(c, cluster.Options{Dir: dir, Strict: true, GC: true})
	m.do("run until leader")
	for range 2 + rnd.IntN(8) {
		m.round()
	}
	m.trouble() // so that the last entries are in flight
	m.world.Close()
	m.read(m.world.Timeline().View())
	return m.incident
}

func pick[T any](rnd *rand.Rand, all ...T) T { return all[rnd.IntN(len(all))] }

// do runs a command. In a random state, many commands are refused or time out.
func (m *maker) do(format string, args ...any) {
	line := fmt.Sprintf(format, args...)
	m.script = append(m.script, line)
	err := m.world.Do(enginetest.Commands(m.t, line)[0])
	if err != nil && !errors.Is(err, cluster.ErrRefused) && !errors.Is(err, cluster.ErrTimeout) {
		m.t.Errorf("%s: %v", line, err)
	}
}

func (m *maker) node() string { return pick(m.rnd, m.nodes...) }

// round makes trouble, lets the cluster react, and perhaps repairs something.
func (m *maker) round() {
	m.trouble()
	if m.rnd.IntN(3) == 0 {
		m.do("crash %s", cmp.Or(m.world.Timeline().View().NewestLeader(), m.node()))
	}
	m.do("advance %s", pick(m.rnd, "20ms", "1s", "3s"))
	if m.rnd.IntN(2) == 0 {
		m.do("heal")
	}
	if m.rnd.IntN(2) == 0 {
		m.do("start all")
	}
	m.do("run until leader timeout=5s")
	m.do("advance %s", pick(m.rnd, "1us", "5ms", "100ms"))
}

// trouble sends writes and other requests, cuts the network, and sends more.
func (m *maker) trouble() {
	m.requests()
	if m.rnd.IntN(4) > 0 {
		nodes := slices.Clone(m.nodes)
		m.rnd.Shuffle(len(nodes), func(i, j int) { nodes[i], nodes[j] = nodes[j], nodes[i] })
		at := 1 + m.rnd.IntN(len(nodes)-1)
		m.do("cut %s %s %s", strings.Join(nodes[:at], " "), pick(m.rnd, "|", "|", ">"), strings.Join(nodes[at:], " "))
	}
	m.requests()
}

func (m *maker) requests() {
	for range m.rnd.IntN(6) {
		switch m.rnd.IntN(8) {
		case 0:
			m.do("snapshot %s", m.node())
		case 1:
			m.do("%s %s", pick(m.rnd, "add voter", "add voter", "add nonvoter", "promote", "demote", "remove"), m.node())
		default:
			m.keys++
			m.do("write leader set k%d 1", m.keys)
		}
		m.do("advance %s", pick(m.rnd, "1ms", "4ms", "8ms", "60ms"))
	}
}

// read takes the truth from the recording.
func (in *incident) read(v replay.View) {
	in.committed = map[uint64]uint64{}
	for _, e := range v.ByKind(catalog.Entry) {
		if _, _, ok := v.Of(e).Entered(catalog.EntryCommitted); ok {
			term, index, _ := e.Position()
			in.committed[index] = term
		}
	}
	for _, exec := range v.ByKind(catalog.Exec) {
		if o := v.Outcome(exec); o.Entry != nil {
			w := write{key: strings.Fields(exec.Label())[1], toldOK: o.Told == "ok"}
			w.Term, w.Index, _ = o.Entry.Position()
			in.writes = append(in.writes, w)
		}
	}
}
