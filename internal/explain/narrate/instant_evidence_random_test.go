package narrate_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/logdiff"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

var evidenceSeeds = flag.Int("evidence-seeds", 120, "how many runs TestSentencesHaveEvidence checks")

// TestSentencesHaveEvidence checks the sentences that are easy to say by default. Each run sets a random variable and injects a
// random fault during a write. The checks only use the states of entries, and what happens next.
func TestSentencesHaveEvidence(t *testing.T) {
	for seed := range uint64(*evidenceSeeds) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.QuickIf(t, seed < 12)
			tier.SlowAfterFirst(t)
			story := tamperedStory(seed)
			run := scenariotest.Breaking(t, story)

			for n := run.View().ByKind(catalog.Exec)[0].BornEvent(); n < run.Events() && !t.Failed(); {
				n = run.EndOfInstant(n)
				e := evidence{t, run.At(n)}
				e.checkLogs()
				e.checkStuck()
				for _, write := range e.Unfinished(catalog.Exec) {
					e.checkHeadline(write)
				}
			}
			for _, write := range run.View().ByKind(catalog.Exec) {
				evidence{t, run.View()}.checkPath(write)
			}

			if t.Failed() {
				t.Log(story)
			}
		})
	}
}

func tamperedStory(seed uint64) string {
	random := rand.New(rand.NewPCG(seed, 0))
	pick := func(all ...string) string { return all[random.IntN(len(all))] }

	variables := []string{"n1 startIndex", "n1 commitIndex", "n2 commitIndex", "n1 nextIndex[n2]", "n1 matchIndex[n2]",
		"n1 lastLogIndex", "n2 lastLogIndex", "n2 lastLogTerm", "n2 currentTerm"}
	change := "corrupt raft " + variables[int(seed)%len(variables)] + "=" + pick("1", "2", "3", "4", "9", "200")
	fault := pick("advance 1us", "crash n3", "cut n1 for=3s", "delay disk followers by=300ms", "hold fsm n1 for=2s", "disk n3 full",
		"drop append-rpc n1>n3", "freeze n3", "disk n1 unreadable 2", "delay disk n1 by=50ms")

	return fmt.Sprintf("cluster leader=n1 seed=%d %s\nrun until leader ; advance 200ms\n"+
		"write n1 set x 1 ; advance %dus ; %s ; %s ; advance 1500ms\nwrite n1 set y 2 ; advance 4s ; note end",
		seed, pick("", "inflight=1"), 1+random.IntN(10_000), change, fault)
}

// evidence checks what is said at one moment.
type evidence struct {
	t *testing.T
	replay.View
}

func (e evidence) require(isTrue bool, sentence string) {
	e.t.Helper()
	if !isTrue {
		e.t.Errorf("at %d, the events do not support %q", e.Now(), sentence)
	}
}

func (e evidence) indexesOf(node string) (all []uint64) {
	for _, entry := range e.Log(node) {
		all = append(all, facts.IndexOf(entry))
	}
	return all
}

func (e evidence) checkLogs() {
	var logs logdiff.Logs
	logs.Read(e.View, strings.Clone)
	text := logs.Headline().Text

	for _, n := range logs.Nodes {
		if text == "All logs are the same." {
			e.require(slices.EqualFunc(e.Log(n.Name), e.Log("n1"), replay.SameEntry), text)
		}

		indexes := e.indexesOf(n.Name)
		hasHole := uint64(len(indexes)) < slices.Max(indexes)
		e.require(hasHole == (n.Hole.First > 0) && !slices.ContainsFunc(indexes, n.Hole.Has), fmt.Sprint(n.Name, " lacks ", n.Hole))
	}
}

var machineID = regexp.MustCompile(`\w#\d`)

func (e evidence) checkStuck() {
	for _, x := range stuck.At(e.View) {
		e.require(!machineID.MatchString(x.Line) && !strings.Contains(x.Line, "unknown"), x.Line)
		if x.Kind == stuck.Follower || x.Kind == stuck.StateMachine {
			e.require(uint64(x.Count) <= max(e.Node(x.Node).Last, e.Node(e.NewestLeader()).Last), x.Line)
		}
		e.checkBlockage(x.Cause.Blockage, x.Line)
	}
}

// soon returns the moment after some time, or before the next command.
func (e evidence) soon(after sm.Time) (_ replay.View, isUndisturbed bool) {
	later := e.Timeline().AtTime(e.Now() + after)
	if next := later.Commands()[len(e.Commands()):]; len(next) > 0 {
		return e.Timeline().At(int(next[0])), false
	}
	return later, true
}

// checkBlockage checks that the node does not take the step that a blockage rules out.
func (e evidence) checkBlockage(b facts.VariableBlockage, sentence string) {
	node := b.Change.Node
	later, _ := e.soon(200e6)
	isOutgrown := later.Node(node).Last >= b.Index || later.NewestLeader() != e.NewestLeader()

	switch b.Effect {
	case facts.BelowStart:
		e.require(isOutgrown || later.Node(node).Commit == e.Node(node).Commit, sentence)
	case facts.AppliesSkipped:
		e.require(isOutgrown || later.Node(node).Applied == e.Node(node).Applied, sentence)
	case facts.CommitCapped:
		e.require(later.Node(node).Commit <= e.Node(node).Commit || later.Node(node).Last > e.Node(node).Last, sentence)
	case facts.EntryMissing:
		e.require(!slices.Contains(e.indexesOf(node), b.Index), sentence)
	}
}

func (e evidence) checkHeadline(write replay.MachineView) {
	text := narrate.HeadlineOf(e.View, write.Machine).Text
	entry := e.Outcome(write.Machine).Entry
	e.require(!machineID.MatchString(text), text)

	if strings.Contains(text, "is applying it") {
		e.require(facts.IsIn(e.Of(entry), catalog.Applying), text)
	}
	if later, isUndisturbed := e.soon(1e6); isUndisturbed && strings.Contains(text, "about to commit") {
		e.require(!facts.IsIn(later.Of(entry), catalog.Stored), text)
	}
}

func (e evidence) checkPath(write *replay.Machine) {
	for _, s := range latency.Path(e.View, write) {
		if s.Took < 1e6 {
			continue
		}
		e.require(!s.Unnamed(), s.Sentence())

		then := evidence{e.t, e.Timeline().AtTime(s.From + s.Took/2)}
		isApplying := func(entry *replay.Machine) bool { return facts.IsIn(then.Of(entry), catalog.Applying) }
		if s.Cause.Resource == latency.OnApplyQueue || s.Cause.Resource == latency.OnReplay || s.Cause.Resource == latency.OnFullQueue {
			then.require(slices.ContainsFunc(then.Log(s.Cause.Node), isApplying), s.Sentence())
		}
		if b, ok := s.Root().(latency.ChangedVariable); ok {
			then.checkBlockage(facts.VariableBlockage(b), s.Sentence())
		}
	}
}
