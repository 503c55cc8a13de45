package scenario

import (
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/load"
	"raftscope/sm/catalog"
	"raftscope/sm/raftvar"
)

var corruptSeeds = flag.Int("corrupt-seeds", 12, "how many clusters TestRandomCorruptions runs")

// Whatever raft does with wrong values, raftscope survives it and shows raft's own state.
func TestRandomCorruptions(t *testing.T) {
	tier.Slow(t)
	needsRepeatableRuns(t)
	for seed := range uint64(tier.Size(*corruptSeeds)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			c := newCorrupter(t, seed)
			for range 12 {
				c.round()
			}
			c.do("heal ; advance 3s")

			run := c.session.Timeline()
			c.checkRecord(run)
			c.checkRepeats(run)
			c.checkRecording(run)
			c.checkWindows(run)
			c.checkTranscript()
			CompareVariables(t, run, map[string]int{})
		})
	}
}

// corrupter sets random variables of a cluster, between writes and other faults.
type corrupter struct {
	t       *testing.T
	random  *rand.Rand
	session *engine.Session

	lines []string // a scenario of the commands that have succeeded
}

func newCorrupter(t *testing.T, seed uint64) *corrupter {
	c := &corrupter{t: t, random: rand.New(rand.NewPCG(seed, 0))}
	option := pickOne(c, "", "inflight=1", "PreVoteDisabled=true", "log-store=monotonic", "log-cache=8", "disk-mode=pipelined")
	c.lines = []string{fmt.Sprintf("cluster seed=%d TrailingLogs=%d %s", seed, pickOne(c, 1, 100), option)}

	var err error
	c.session, err = engine.Start(enginetest.Cluster(t, c.lines[0]), engine.SessionOptions{Whole: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		c.session.Close()
		if t.Failed() {
			t.Log("the scenario:\n" + strings.Join(c.lines, "\n"))
		}
	})

	c.do("run until leader")
	return c
}

func pickOne[T any](c *corrupter, all ...T) T { return all[c.random.IntN(len(all))] }

// isOrdinary reports whether a command has succeeded, or has failed without harm to the run.
func isOrdinary(err error) bool {
	return err == nil || errors.As(err, new(*engine.CommandError))
}

func (c *corrupter) do(line string) {
	for _, command := range enginetest.Commands(c.t, line) {
		err := c.session.Do(command)
		if !isOrdinary(err) {
			c.t.Fatalf("%s: %v", command, err)
		}
		if err == nil {
			c.lines = append(c.lines, command.String())
		}
	}
}

func (c *corrupter) round() {
	c.do(fmt.Sprintf("write leader set x 1 x2 ; step %d", 1+c.random.IntN(20)))
	if c.random.IntN(2) == 0 {
		c.do(c.corruption().String())
	}

	other := pickOne(c, "timeout NODE", "timeout n1 ; timeout n2 ; timeout n3", "transfer NODE", "snapshot NODE", "crash NODE ; restart NODE",
		"restart NODE", "cut n1 | n2 n3 for=1s", "read leader get x", "demote NODE ; advance 50ms ; promote NODE", "restore from=NODE")
	c.do(strings.ReplaceAll(other, "NODE", pickOne(c, "n1", "n2", "n3")))
	c.do("advance " + pickOne(c, "1ms", "30ms", "300ms"))
}

func (c *corrupter) corruption() grammar.CorruptRaft {
	v := c.session.Timeline().View()
	set := grammar.CorruptRaft{Node: pickOne(c, v.Nodes()...), Variable: pickOne(c, raftvar.All()...)}
	if leader := v.NewestLeader(); leader != "" && set.Variable.Spec().OfLeader {
		set.Node = leader
	}
	for set.Variable.PerPeer() && (set.Peer == "" || set.Peer == set.Node) {
		set.Peer = pickOne(c, v.Nodes()...)
	}

	near := v.Node(set.Node).Last
	if set.Variable == raftvar.CurrentTerm || set.Variable == raftvar.LastLogTerm {
		near = v.Node(set.Node).Term
	}
	value := pickOne(c, 0, near/2, near-1, near+1, near+2, 1<<32, raftvar.Max)
	set.Value = min(max(value, set.Variable.Spec().Min), raftvar.Max)
	return set
}

// checkRecord checks that a timeline has exactly the changes that were made, and that no probe has blamed raft.
func (c *corrupter) checkRecord(run *replay.Timeline) {
	want := slices.DeleteFunc(slices.Clone(c.lines), func(line string) bool { return !strings.HasPrefix(line, "corrupt raft") })
	var got []string
	for _, change := range run.At(run.Events()).Corruptions() {
		got = append(got, fmt.Sprintf("corrupt raft %s %s=%d", change.Node, change.Field, change.New))
	}
	if !slices.Equal(got, want) {
		c.t.Errorf("the run has the changes %q, expected %q", got, want)
	}

	for i := range run.Events() {
		if e := run.Event(i); e.Key == catalog.AttrBroken {
			c.t.Errorf("event %d: %s", e.Seq, e.Text)
		}
	}
}

func (c *corrupter) checkRepeats(run *replay.Timeline) {
	journal, err := engine.JournalOf(run.View())
	if err != nil {
		c.t.Fatal(err)
	}
	again, err := engine.Resume(c.t.Context(), journal, engine.SessionOptions{})
	if err != nil {
		c.t.Fatal(err)
	}
	defer again.Close()

	if again.Tries() != 1 || again.Digest() != c.session.Digest() {
		c.t.Errorf("after %d tries, the digest is %s, expected %s", again.Tries(), again.Digest(), c.session.Digest())
	}
}

func (c *corrupter) checkRecording(run *replay.Timeline) {
	file, err := load.Open(windowtest.Save(c.t, run), load.Options{})
	if err != nil {
		c.t.Fatal(err)
	}
	defer file.Close()

	err = file.Run(c.t.Context())
	if damage := file.Timeline().Damage(); err != nil || damage.Events > 0 {
		c.t.Fatalf("the recording: %v, %v", err, damage.Reasons)
	}
	c.checkSameEnd("the recording", file.Timeline().View(), run.View())
}

func (c *corrupter) checkWindows(run *replay.Timeline) {
	long := windowtest.Roll(c.t, run, run.Events()/4, nil)
	c.checkSameEnd("the last window", long.Newest().View(), run.View())
}

func (c *corrupter) checkSameEnd(what string, got, want replay.View) {
	describe := func(v replay.View) string {
		return fmt.Sprintf("%+v", []any{v.Corruptions(), v.Node("n1"), v.Node("n2"), v.Node("n3")})
	}
	if describe(got) != describe(want) {
		c.t.Errorf("%s has\n%s, expected\n%s", what, describe(got), describe(want))
	}
}

// checkTranscript makes the readers work on the run. A loop over the indexes in a gap would never end.
func (c *corrupter) checkTranscript() {
	const prints = "\nprint logs ; print logs --views ; print nodes ; print n1 ; print n2 ; print n3 ; print outcomes ; print tree exec@last"
	if _, err := runExplained(c.t, strings.Join(c.lines, "\n")+prints); !isOrdinary(err) {
		c.t.Error(err)
	}
}
