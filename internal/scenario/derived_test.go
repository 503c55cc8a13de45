package scenario

import (
	"errors"
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"raftscope/engine"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/source"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

var momentsMax = flag.Int("moments", 4, "how many moments of each scenario TestDerivedState compares with raft; 0 for all")

// subtle are scenarios with short states that are hard to derive. All of their moments are compared.
var subtle = []string{"truncation.txt", "leader-overwrites.txt", "falling-term.txt", "even-cluster.txt",
	"data-on-disk.txt", "loopback-address.txt", "paused-leader.txt", "leftover-entries.txt", "wrong-commit.txt"}

// eventsPerMoment ends the samples of a long run early, because to look at a moment repeats the run up to there.
const eventsPerMoment = 400

// comparedMin is about half of what all scenarios together compare. Most comparisons have a precondition, so a change
// could turn them off unnoticed.
var comparedMin = map[string]int{
	"moments": 1000, "state": 3000, "main is busy": 3000, "main restores": 15, "a heartbeat writes the term": 15,
	"main has a blocker": 3000, "main waits for its blocker": 400,
	"matchIndexes": 1500, "nextIndex": 1000, "nextIndex of a pipeline": 500,
	"replication is backoff": 50, "replication is pipelining": 800, "replication is sequential": 400, "replication is snapshot": 20,
	"waits for append": 300, "waits for meta": 200, "waits for restore": 10, "waits for snapshot": 3, "waits for truncate": 4,
}

// TestDerivedState compares what raftscope derives from events with raft's own fields and stacks.
func TestDerivedState(t *testing.T) {
	if race.Enabled {
		t.Skip("runs cannot be repeated with the race detector")
	}
	var mu sync.Mutex
	paths, total := golden.Scenarios(t), map[string]int{}
	t.Cleanup(func() { // after the parallel subtests
		t.Log("comparisons: ", total)
		if total["scenarios"] < len(paths) {
			return
		}
		for what, least := range comparedMin {
			if total[what] < least {
				t.Errorf("%q was compared %d times, expected at least %d", what, total[what], least)
			}
		}
	})
	for i, path := range paths {
		t.Run(strings.TrimSuffix(filepath.Base(path), ".txt"), func(t *testing.T) {
			tier.SlowAfterFirst(t)
			if filepath.Base(path) != "truncation.txt" {
				tier.Slow(t)
				tier.SampleFew(t, i)
			}
			t.Parallel()
			compared := map[string]int{"scenarios": 1}
			limit := *momentsMax
			if slices.Contains(subtle, filepath.Base(path)) {
				limit = 0
			}
			compareWithRaft(t, runOnce(t, path).verdict.Kept, limit, compared)
			if compared["moments"] == 0 {
				t.Error("no moment was compared")
			}
			mu.Lock()
			defer mu.Unlock()
			for what, n := range compared {
				total[what] += n
			}
		})
	}
}

func compareWithRaft(t *testing.T, run *replay.Timeline, limit int, compared map[string]int) {
	compareNodes(t, run, limit, compared, func(c *comparison) {
		c.fields()
		c.mainGoroutine()
		c.fsmQueue()
		c.replications()
	})
}

// CompareVariables is for the test with random runs, whose package imports this one.
func CompareVariables(t *testing.T, run *replay.Timeline, compared map[string]int) {
	const moments = 40
	compareNodes(t, run, moments, compared, func(c *comparison) {
		c.fields()
		c.replications()
	})
}

// compareNodes calls compare for each running node, at up to limit moments.
func compareNodes(t *testing.T, run *replay.Timeline, limit int, compared map[string]int, compare func(*comparison)) {
	stackReader := engine.NewStackReader(engine.SessionOptions{})
	defer stackReader.Close()
	c := comparison{t: t, compared: compared, reported: map[string]bool{}}
	for _, c.v = range momentsOf(run, limit) {
		compared["moments"]++
		for _, name := range run.Scope().Nodes {
			var err error
			if c.ours = c.v.Node(name); !c.ours.Up {
				continue
			}
			write := c.v.Newest(catalog.Meta, name) // NewRaft begins with one
			starts := !write.Known() || write.Life() != c.ours.Life
			if c.raft, err = stackReader.Node(t.Context(), c.v, name); errors.Is(err, source.ErrDown) && (starts || c.ours.Stopping) {
				continue // the process runs, but before NewRaft or after Shutdown
			} else if err != nil {
				t.Fatalf("after event %d: %v", c.v.Seq(), err)
			}
			compare(&c)
		}
	}
}

// No bundled scenario reaches these states.
func TestDerivedRareStates(t *testing.T) {
	tier.SlowSweep(t)
	if race.Enabled {
		t.Skip("runs cannot be repeated with the race detector")
	}
	const heldCompaction = "run until leader ; write n1 set x 1 x3 ; advance 200ms ; hold compact n1 ; snapshot n1 ; advance 200ms ; " +
		"write n1 set x 2 ; advance 200ms ; clear 1 ; advance 200ms"
	for i, c := range []struct{ name, cluster, commands, reaches string }{
		{"full queue", "cluster nodes=1",
			"run until leader ; advance 1s ; hold fsm n1" + strings.Repeat(" ; write n1 set x 1 ; advance 20ms", 135),
			"main is in processLogs=true"},
		{"snapshot with new members", "cluster nodes=3 leader=n1 TrailingLogs=1",
			"run until leader ; advance 200ms ; crash n3 ; demote n3 ; advance 200ms ; write n1 set x 1 x3 ; advance 200ms ; snapshot n1 ; " +
				"advance 200ms ; start n3 ; run until states equal ; advance 200ms",
			"waits for compact"},
		{"compaction in the background", "cluster nodes=1 TrailingLogs=1 disk-mode=pipelined", heldCompaction, "main waits for its blocker"},
		{"write behind a compaction", "cluster nodes=1 TrailingLogs=1", heldCompaction, "main waits for its blocker"},
		{"a pipeline's response that raft does not read", "cluster nodes=2 leader=n2",
			"run until leader ; advance 200ms ; delay append n1 by=50ms count=1 ; fail append n1 wrote=1 count=1" +
				strings.Repeat(" ; write n2 set x 1 ; advance 10ms", 3) + " ; advance 100ms",
			"replication is stuck"},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.Sample(t, i-1) // the second case is much shorter
			t.Parallel()
			s, err := engine.Start(enginetest.Cluster(t, c.cluster), engine.SessionOptions{})
			if err != nil {
				t.Fatal(err)
			}
			defer s.Close()
			for _, command := range enginetest.Commands(t, c.commands) {
				if err := s.Do(command); err != nil {
					t.Fatal(err)
				}
			}
			compared := map[string]int{}
			if compareWithRaft(t, s.Timeline(), 0, compared); compared[c.reaches] == 0 {
				t.Errorf("%q was never compared: %v", c.reaches, compared)
			}
		})
	}
}

// momentsOf returns evenly spread moments. Each is a nanosecond after an instant, so that its waits have a length.
func momentsOf(run *replay.Timeline, limit int) (all []replay.View) {
	for n := run.EndOfInstant(0); n < run.Events() && (limit == 0 || n < limit*eventsPerMoment); n = run.EndOfInstant(n) {
		if v := run.At(n); run.At(n+1).Now() > v.Now()+1 {
			all = append(all, v.Later(v.Now()+1))
		}
	}
	if limit == 0 || len(all) <= limit {
		return all
	}
	for i := range limit {
		all[i] = all[(i+1)*len(all)/limit-1]
	}
	return all[:limit]
}

// comparison is one node at one moment, according to the events and to raft.
type comparison struct {
	t        *testing.T
	compared map[string]int
	reported map[string]bool // a difference lasts for many moments

	v    replay.View
	ours replay.NodeState
	raft source.Node
}

func (c *comparison) same(what string, ours, rafts any) {
	c.compared[what]++
	if fmt.Sprint(ours) == fmt.Sprint(rafts) || c.reported[what] {
		return
	}
	c.reported[what] = true
	var waits []string
	for _, g := range c.raft.Goroutines {
		if g.Wait.On != source.Work && g.Job != source.JobMetrics {
			waits = append(waits, fmt.Sprintf("%s in %s: %s", g.Name(), g.Stack[0], g.Wait.Words))
		}
	}
	c.t.Errorf("%s: derived %v, raft has %v, on %s after event %d %q", what, ours, rafts, c.ours.Name, c.v.Seq(), waits)
}

func (c *comparison) field(name string, ours any) { c.same(name, ours, c.value(name)) }

func (c *comparison) number(name string) (n uint64) {
	if _, err := fmt.Sscan(c.value(name), &n); err != nil {
		c.t.Fatalf("%s on %s after event %d: %v", name, c.ours.Name, c.v.Seq(), err)
	}
	return n
}

// list returns the sorted elements of a variable.
func (c *comparison) list(name string) []string {
	return slices.Sorted(strings.FieldsSeq(strings.Trim(c.value(name), "[]")))
}

func (c *comparison) goroutine(job source.Job, peer string) source.Goroutine {
	for _, g := range c.raft.Goroutines {
		if g.Job == job && (peer == "" || g.Peer == peer) {
			return g
		}
	}
	return source.Goroutine{}
}

func isIn(g source.Goroutine, function string) bool {
	return slices.ContainsFunc(g.Stack, func(f source.Frame) bool { return f.Name() == function })
}

func (c *comparison) fields() {
	n := c.ours
	if isIn(c.goroutine(source.JobMain, ""), "NewRaft") {
		return // there is no raft.Raft yet
	}
	if state := strings.ToLower(c.value("state")); n.Stopping {
		c.same("state", "shutdown", state)
	} else {
		c.same("state", n.Role, state)
	}
	c.field("currentTerm", n.Term)
	c.same("leaderID", n.Leader, strings.Trim(c.value("leaderID"), `"`))
	c.field("lastSnapshotIndex", n.Snapshot)
	commit := c.number("commitIndex")
	if n.Commit > commit { // the manual defines ours to include the snapshot
		commit = max(commit, c.number("lastSnapshotIndex"))
	}
	c.same("commitIndex", n.Commit, commit)

	last := "lastLog" // as in getLastEntry
	if c.number("lastSnapshotIndex") > c.number("lastLogIndex") {
		last = "lastSnapshot"
	}
	term, index := c.v.RaftEnd(n.Name)
	write := c.v.Newest(catalog.Append, n.Name)
	failed := write.Known() && write.Failed() && index == n.Last
	if failed || n.Snapshot == c.number("lastLogIndex") {
		term = c.number(last + "Term") // inexact, see package probe
	}
	c.same("last entry", []uint64{term, index}, []uint64{c.number(last + "Term"), c.number(last + "Index")})

	latest, committed := c.v.Members(n.Name)
	c.configuration("configurations.latest", latest)
	c.configuration("configurations.committed", committed)
}

func (c *comparison) configuration(name string, m *replay.Members) {
	if m == nil {
		m = &replay.Members{}
	}
	servers := slices.Clone(m.Voters)
	for _, other := range m.Others {
		servers = append(servers, other+":Nonvoter")
	}
	slices.Sort(servers)
	c.same(name, fmt.Sprint(m.Index, servers), fmt.Sprint(c.number(name+"Index"), c.list(name)))
}

// mainGoroutine checks the blocker that all views share.
func (c *comparison) mainGoroutine() {
	main := c.goroutine(source.JobMain, "")
	if c.ours.Paused {
		return // the pause is the reason, wherever it has caught the goroutine
	}
	if w := c.goroutine(source.JobTransport, "").Wait; w.On == source.Disk {
		c.same("a heartbeat writes the term", w.Machine != 0, true)
	}
	if main.Wait.Call == "GetLog" {
		c.compared["not compared: a read of the log has no event"]++
		return
	}
	s, named := latency.BehindMain(c.v, c.ours.Name, c.v.Now()-1)
	restores := isIn(main, "installSnapshot") || isIn(main, "restoreUserSnapshot") || isIn(main, "NewRaft")
	c.same("main is busy", named && s.Cause.Resource != latency.OnFullQueue, restores || main.Wait.On == source.Disk)
	if named && s.Cause.Resource == latency.OnRestore {
		c.same("main restores", true, restores)
	}
	b := facts.MainBlockerOf(c.v, c.ours.Name)
	c.same("main has a blocker", b.Main.Known(), restores || main.Wait.On == source.Disk)
	if main.Wait.On == source.Disk && main.Wait.Machine != 0 {
		c.same("main waits for its blocker", b.Disk.Known() && b.Disk.ID() == main.Wait.Machine, true)
	}
	if m := b.Disk; m.Known() {
		awaited := slices.ContainsFunc(c.raft.Goroutines, func(g source.Goroutine) bool { return g.Wait.Machine == m.ID() })
		c.same("waits for "+m.Kind().Name(), true, awaited)
	}
}

// fsmQueue checks the inference that fsmMutateCh is full. It needs a request that waits.
func (c *comparison) fsmQueue() {
	name := c.ours.Name
	blocked := slices.ContainsFunc(c.goroutine(source.JobMain, "").Stack, func(f source.Frame) bool { return strings.HasPrefix(f.Name(), "processLogs") })
	for _, kind := range []*sm.Kind{catalog.AppendFollower, catalog.Apply} {
		for m := range c.v.Recent(kind, name, 4) {
			if m.Open() && !m.IsHeld() && !c.ours.Paused && (kind != catalog.Apply || m.StateName() == catalog.Queued) {
				s, named := latency.BehindMain(c.v, name, m.Since())
				c.same("an apply blocks main", facts.BlockingApply(c.v, name).Known(), blocked)
				c.same(fmt.Sprint("main is in processLogs=", blocked), named && s.Cause.Resource == latency.OnFullQueue, blocked)
			}
		}
	}
	if c.ours.Commit <= c.ours.Applied+1 {
		return
	}
	for _, x := range stuck.At(c.v) {
		if strings.HasPrefix(x.Line, name) && strings.Contains(x.Line, "the queue of its FSM is full") {
			c.field("fsmMutateCh", "len 128, cap 128")
		}
	}
}

func (c *comparison) replications() {
	if c.ours.Role != catalog.Leader || c.ours.Stopping {
		return
	}
	for _, peer := range c.v.Timeline().Scope().Nodes {
		state := "replState[" + peer + "]."
		if c.value(state+"nextIndex") == "" {
			continue
		}
		p, g := c.v.Progress(c.ours.Name, peer), c.goroutine(source.JobReplicate, peer)
		// A pipeline counts in a local variable, which is ahead of the field by the entries in flight.
		next := c.number(state + "nextIndex")
		pipelines := slices.ContainsFunc(c.raft.Goroutines, func(g source.Goroutine) bool { // one may be left from an earlier term
			return g.Peer == peer && isIn(g, "pipelineReplicate")
		})
		switch {
		case pipelines && c.hasCorruptedNext(peer):
			c.compared["not compared: a pipeline ignores a corrupted nextIndex"]++
		case !pipelines || len(p.Requests) == 0:
			c.same("nextIndex", fmt.Sprint(peer, ":", p.Next), fmt.Sprint(peer, ":", next))
		default:
			c.same("nextIndex of a pipeline", p.Next, max(p.Next, next))
		}
		for _, match := range c.list("commitment.matchIndexes") { // only voters have one
			if strings.HasPrefix(match, peer+":") {
				c.same("matchIndexes", fmt.Sprint(peer, ":", p.Match), match)
			}
		}
		c.replicationState(peer, g)
	}
}

func (c *comparison) hasCorruptedNext(peer string) bool {
	return slices.ContainsFunc(c.v.Corruptions(), func(change replay.Corruption) bool {
		return change.Node == c.ours.Name && change.Field.Peer == peer && change.Pipelined
	})
}

// replicationState checks the state of a replication's machine against its goroutine.
func (c *comparison) replicationState(peer string, g source.Goroutine) {
	var all []replay.MachineView
	for _, m := range c.v.Unfinished(catalog.Replication) {
		if from, to, _ := m.Ends(); from == c.ours.Name && to == peer {
			all = append(all, m)
		}
	}
	goroutines := 0
	for _, other := range c.raft.Goroutines {
		if other.Job == source.JobReplicate && other.Peer == peer {
			goroutines += other.Count
		}
	}
	if len(all) != 1 || goroutines > 1 || c.ours.Paused {
		return // stacks do not say which goroutine is left from an earlier term, or what a pause has cut short
	}
	if g.Wait.On == source.Network {
		c.compared["not compared: a request has no event until it is on the wire"]++
		return
	}
	for old := range c.v.Recent(catalog.Replication, c.ours.Name, 64) {
		if old.Subject() == all[0].Subject() && !old.Open() && old.Since() > all[0].Born() {
			return // inexact, see package probe
		}
	}
	var fits bool
	switch all[0].State() {
	case catalog.ReplicationSequential:
		fits = !isIn(g, "pipelineReplicate") && !isIn(g, "sendLatestSnapshot") && g.Wait.On != source.Timer
	case catalog.ReplicationPipelining:
		fits = isIn(g, "pipelineReplicate")
	case catalog.ReplicationBackoff: // it begins with the wait for the next trigger
		fits = c.number("replState["+peer+"].failures") > 0 && (g.Wait.On == source.Timer || g.Wait.On == source.Work)
	case catalog.ReplicationSnapshot:
		fits = isIn(g, "sendLatestSnapshot")
	case catalog.ReplicationStuck:
		fits = isIn(g, "pipelineSend") && g.Wait.On == source.Receiver
	}
	c.same("replication is "+all[0].StateName(), peer+" true", fmt.Sprint(peer, " ", fits))
}

// value returns one of raft's variables, or "".
func (c *comparison) value(name string) string {
	for _, v := range c.raft.Variables {
		if v.Name == name {
			return v.Value
		}
	}
	return ""
}
