package readback

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/sidejobs/export/perfetto"
	"raftscope/internal/testing/exporttest"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func TestPerfetto(t *testing.T) {
	eachExport(t, "perfetto", "run.pftrace", func(t *testing.T, path string, want *replay.Timeline) {
		trace := importPerfetto(t, path)
		trace.compareMachines(want.View())
		trace.compareEvents(want)
		trace.compareNodes(want)
		trace.followWrites()
	})
}

func TestPerfettoRulesHoldForHostileRuns(t *testing.T) {
	random, data := rand.NewChaCha8([32]byte{}), make([]byte, 3000)
	for range 30 {
		random.Read(data)
		file, err := os.Create(filepath.Join(t.TempDir(), "run.pftrace"))
		if err != nil {
			t.Fatal(err)
		}
		exporttest.Export(t, exporttest.Events(data), perfetto.New(file))
		file.Close()
		importPerfetto(t, file.Name())
	}
}

// machine returns the name of the machine that a slice belongs to.
func (s *perfettoSlice) machine() any {
	for s.parent != nil {
		s = s.parent
	}
	return s.args["machine"]
}

func (p *perfettoTrace) compareMachines(v replay.View) {
	first, last := map[any]*perfettoSlice{}, map[any]*perfettoSlice{} // an entry that is applied again has two slices
	for _, s := range p.slices {
		if s.category == "machine" {
			p.require(s.parent == nil, "a machine has a lane of its own")
			if last[s.machine()] = s; first[s.machine()] == nil {
				first[s.machine()] = s
			}
		}
	}
	if len(first) != len(v.Machines()) {
		p.t.Fatalf("%d machines, want %d", len(first), len(v.Machines()))
	}
	for _, m := range v.Machines() {
		s, end := first[m.Name()], last[m.Name()]
		if s.from != m.Born() || s.track.node != m.Node() || s.track.name[2:] != m.Kind().Name() {
			p.t.Errorf("%s begins at %d on %+v, want %d on %s", m.Name(), s.from, *s.track, m.Born(), m.Node())
		}
		// A committed entry waits for the state machine, but the timeline takes it for finished.
		if motion, took := v.Of(m).Motion(); motion != replay.Running && end.to != m.Born()+took && end.args["state"] != catalog.Committed {
			p.t.Errorf("%s ends at %d, want %d", m.Name(), end.to, m.Born()+took)
		} else if (motion == replay.Running) != (end.args["outcome"] == "running") && end.args["state"] != catalog.Committed {
			p.t.Errorf("the end of %s is %s", m.Name(), end.args["outcome"])
		}
		for _, a := range v.Of(m).Attrs() {
			got, want := s.args[a.Key], any(a.Num)
			if a.IsText {
				want = a.Text
			}
			if a.At <= s.to && got != want {
				p.t.Errorf("%s has %s=%v, want %v", m.Name(), a.Key, got, want)
			}
		}
	}
}

// compareEvents compares links, failures and texts.
func (p *perfettoTrace) compareEvents(want *replay.Timeline) {
	missing := map[string]int{}
	for i := range want.Events() {
		switch e := want.Event(i); e.Type {
		case sm.Linked:
			missing[fmt.Sprintln(e.At, want.Machine(e.Other).Name(), e.Key, want.Machine(e.Machine).Name())]++
		case sm.Born, sm.Moved, sm.Failed:
			if m := want.Machine(e.Machine); m.Kind().Is(e.State, sm.Failure) {
				missing[fmt.Sprintln(e.At, "failure", m.Name())]++
			}
		case sm.Command, sm.Note, sm.Log, sm.Violation:
			missing[fmt.Sprintln(e.At, e.Type, e.Text)]++
		}
	}
	for _, a := range p.arrows {
		if from, to := a[0], a[1]; from.category == "link" && from.machine() != to.machine() {
			p.require(from.from == to.from, "a link takes no time")
			missing[fmt.Sprintln(from.from, from.machine(), from.name, to.machine())]--
		}
	}
	for _, s := range p.slices {
		switch s.category {
		case "failure":
			missing[fmt.Sprintln(s.from, s.category, s.machine())]--
		case "log":
			missing[fmt.Sprintln(s.from, s.category, s.args["line"])]--
		case "command", "note", "violation":
			missing[fmt.Sprintln(s.from, s.category, s.name)]--
		}
	}
	if maps.DeleteFunc(missing, func(_ string, n int) bool { return n == 0 }); len(missing) > 0 {
		p.t.Errorf("missing (1) or made up (-1): %v", missing)
	}
}

// compareNodes compares roles and counters.
func (p *perfettoTrace) compareNodes(want *replay.Timeline) {
	roles := 0
	for _, s := range p.slices {
		if s.category != "role" || s.track.node == "" || s.from == s.to {
			continue
		}
		roles++
		n := want.AtTime(s.from).Node(s.track.node)
		name := n.Role
		if !n.Up {
			name = "down (" + strings.ToLower(n.Role) + ")"
		} else if n.Role == catalog.Leader && s.name != catalog.Leader {
			name = fmt.Sprint("leader in term ", n.Term)
		}
		if s.name != name {
			p.t.Errorf("at %d, %s is %s, want %s", s.from, n.Name, s.name, name)
		}
	}
	type point struct {
		at         sm.Time
		node, name string
	}
	values := map[point]int64{} // the last one of an instant counts
	for _, c := range p.counts {
		values[point{c.from, c.track.node, c.track.name}] = c.count
		values[point{want.Now(), c.track.node, c.track.name}] = c.count
	}
	for c, got := range values {
		n := want.AtTime(c.at).Node(c.node)
		if value := map[string]uint64{"0 term": n.Term, "0 commit index": n.Commit}[c.name]; uint64(got) != value {
			p.t.Errorf("%+v is %d, want %d", c, got, value)
		}
	}
	p.require(roles >= 3 && len(values) >= 6, "the nodes have roles and counters")
}

// followWrites follows the arrows from each successful write, as a click does.
func (p *perfettoTrace) followWrites() {
	next := map[*perfettoSlice][]*perfettoSlice{}
	for _, a := range p.arrows {
		next[a[0]] = append(next[a[0]], a[1])
	}
	for _, write := range p.slices {
		if write.name != "exec" || write.args["state"] != catalog.Done {
			continue
		}
		var disk, back bool
		seen := map[*perfettoSlice]bool{}
		for queue := []*perfettoSlice{write}; len(queue) > 0; queue = queue[1:] {
			if s := queue[0]; !seen[s] {
				seen[s], queue = true, append(queue, next[s]...)
				disk = disk || s.name == "append" && s.track.node != write.track.node
				back = back || s.name == "answer" && s.parent == write
			}
		}
		if !disk || !back {
			p.t.Errorf("%s: arrows to a follower's disk: %t, back to the client: %t", write.machine(), disk, back)
		}
	}
}
