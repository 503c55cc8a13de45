package engine_test

import (
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/runtest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

var lossSeeds = flag.Int("loss-seeds", 28, "how many clusters the tests of the point of no return try")

// stepper is a cluster in which one write is stepped.
type stepper struct {
	*testing.T
	session *engine.Session
	random  *rand.Rand
	write   cond.Ref
	blocked string // a node that the user has left crashed or frozen, or empty
}

func startStepper(t *testing.T, cluster string) *stepper {
	if race.Enabled {
		t.Skip("it needs equal runs")
	}

	t.Log(cluster)
	session, err := engine.Start(enginetest.Cluster(t, cluster), engine.SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { session.Close() })
	return &stepper{T: t, session: session}
}

// randomStepper has 3 to 9 nodes, and may have nonvoters, load and faults. Its write has just been made.
func randomStepper(t *testing.T, seed int) *stepper {
	random := rand.New(rand.NewPCG(uint64(seed), 93))
	pick := func(all ...string) string { return all[random.IntN(len(all))] }
	nodes := 3 + seed%7
	s := startStepper(t, fmt.Sprintf("cluster nodes=%d nonvoters=%d seed=%d %s", nodes, random.IntN(min(3, nodes-2)), seed,
		pick("", "", "PreVoteDisabled=true", "disk-mode=pipelined", "inflight=8", "MaxAppendEntries=2", "rpc-timeout=10s retransmit=on")))
	s.random = random

	s.must("run until leader ; client rate=5 set=1 ; advance 2s")
	s.must(strings.ReplaceAll(pick("crash N ; advance 2s ; restart N", "freeze N ; advance 2s ; thaw N", "snapshot N"), "N", s.anyNode()))
	s.must("advance 3s ; client stop ; run until leader ; " + pick("advance 1ms", "client rate=80 set=1 ; advance 30ms"))

	if node := s.anyNode(); node != s.view().Leader() {
		fault := pick("advance 1ms", "crash N", "freeze N", "crash N ; restart N", "delay append N by=20ms", "cut N > "+s.view().Leader())
		s.must(strings.ReplaceAll(fault, "N", node))
		if state := s.view().Node(node); !state.Up || state.Frozen {
			s.blocked = node
		}
	}

	s.must("write leader set mine 1")
	s.write = s.view().LastExec().Ref()
	return s
}

func (s *stepper) view() replay.View { return s.session.Timeline().View() }

func (s *stepper) anyNode() string {
	all := s.view().Roster()
	return all[s.random.IntN(len(all))]
}

func (s *stepper) try(line string) error {
	s.Log(line)
	for _, c := range enginetest.Commands(s, line) {
		if err := s.session.Do(c); err != nil {
			return err
		}
	}
	return nil
}

func (s *stepper) must(line string) {
	s.Helper()
	if err := s.try(line); err != nil {
		s.Fatal(err)
	}
}

func (s *stepper) stake() (facts.EntryAtRisk, replay.View) {
	v, _, err := window.With(s.Context(), s.view(), s.write)
	if err != nil {
		s.Fatal(err)
	}

	stake, _ := facts.StakeOf(v, v.Find(s.write))
	return stake, v
}

// stepUntilSafe returns the number of steps that this took.
func (s *stepper) stepUntilSafe() (steps int) {
	for stake, v := s.stake(); !stake.IsSafe(v); stake, v = s.stake() {
		if !stake.InLogs() {
			s.Skip("the earlier faults have lost the write")
		}
		if err := s.session.Do(enginetest.Commands(s, "step")[0]); err != nil {
			s.Fatal(err)
		}
		steps++
	}
	return steps
}

// truncation names the write, or a random copy of its entry.
func (s *stepper) truncation() string {
	forms := []string{"truncate " + s.write.String()}
	if stake, v := s.stake(); stake.Entry != nil {
		term, index, _ := stake.Entry.Position()
		for _, node := range v.Roster() {
			if own := v.Entry(node, term, index); own.Known() {
				forms = append(forms, fmt.Sprintf("truncate %s:%d/%d", node, term, index), fmt.Sprintf("truncate %s from=%d", node, index))
			}
		}
	}
	return forms[s.random.IntN(2)*s.random.IntN(len(forms))]
}

func (s *stepper) mustEndAs(fate string) {
	s.Helper()
	if stake, _ := s.stake(); stake.Fate != fate {
		s.Errorf("the entry is %s, want %s", stake.Fate, fate)
	}
}

func eachLossSeed(t *testing.T, test func(t *testing.T, seed int)) {
	for seed := range *lossSeeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.Sample(t, seed)
			tier.SlowIf(t, seed > 0)
			test(t, seed)
		})
	}
}

func TestWriteIsTruncatedBeforeItsPointOfNoReturn(t *testing.T) {
	tier.Slow(t)
	eachLossSeed(t, func(t *testing.T, seed int) {
		last := randomStepper(t, seed).stepUntilSafe() - 1
		runtest.Compare(t, func(session *runtest.Session) {
			s := randomStepper(session.T, seed)
			if steps := min(last, s.random.IntN(1+last*3/2)); steps > 0 { // the last step is the hardest
				s.must(fmt.Sprint("step ", steps))
			}

			err := s.try(s.truncation())
			session.Sees(fmt.Sprint(err, s.session.Digest()))

			refusal, _ := errors.AsType[*engine.CommandError](err)
			namesFault := refusal != nil && refusal.Class == "refused" && s.blocked != "" && strings.Contains(refusal.Message, s.blocked+" is ")
			if namesFault {
				return
			}
			if err != nil {
				s.Fatal(err)
			}

			if s.blocked != "" && s.view().Node(s.blocked).Frozen { // it may hold a request with the entry
				s.try("client stop") // there may be none
				s.must("thaw " + s.blocked + " ; run until logs equal timeout=1m")
			}
			s.mustEndAs(replay.FateTruncated)
			if broken := s.view().BrokenRules(); len(broken) > 0 {
				s.Errorf("the plan has broken an invariant: %v", broken)
			}
		})
	})
}

func TestWriteSurvivesAfterItsPointOfNoReturn(t *testing.T) {
	tier.Slow(t)
	eachLossSeed(t, func(t *testing.T, seed int) {
		runtest.Sized(t, seed%3 == 0, func(t *testing.T) {
			s := randomStepper(t, seed)
			s.stepUntilSafe()
			stake, v := s.stake()
			safety := facts.SafetyOf(v, stake.Entry)
			for _, word := range append(slices.Clone(safety.Blockers), "cannot win an election") {
				mustRefuse(t, s.session, "truncate "+s.write.String(), word)
			}

			// The worst case comes first: no further copy reaches a disk, and the nodes without one have time for an election.
			others := slices.DeleteFunc(slices.Clone(v.Roster()), func(n string) bool { return slices.Contains(safety.Holders, n) })
			s.try("client stop")
			s.must("heal ; cut " + strings.Join(safety.Holders, " ") + " | " + strings.Join(others, " "))
			for _, node := range v.Roster() {
				s.reboot(node)
			}
			for range 5 {
				s.must("advance 4s ; heal")
				s.reboot(s.anyNode())
				if a, b := s.anyNode(), s.anyNode(); a != b {
					s.must("cut " + a + " | " + b)
				}
			}

			s.must("heal ; advance 10s ; run until leader timeout=1m ; advance 1s")
			s.mustEndAs(replay.FateApplied)
		})
	})
}

func (s *stepper) reboot(node string) {
	if s.view().Node(node).Up {
		s.must("crash " + node)
	}
	s.must("restart " + node)
}

// figure8 ends with entry 2 of term 2 on three of five disks. n5 is down, and has an entry of term 3.
const figure8 = "forge n1 n2 terms=1,2 vote=n1@2 ; forge n3 n4 terms=1 term=3 ; forge n5 terms=1,3 vote=n5@3 ; " +
	"start n5 ; advance 50ms ; crash n5 ; timeouts n1 x0.1 ; start n1 n2 n3 n4 ; " +
	"run until state n1 leader ; cut n1 > n2 n4 ; run until entry n3:2/2 stored"

func TestThreeOfFiveCopiesAreLostInFigure8(t *testing.T) {
	s := startStepper(t, "cluster nodes=5 start=off MaxAppendEntries=1 seed=8")
	s.must(figure8)
	entry := s.view().Entry("n3", 2, 2)
	s.write = entry.Ref()
	if got := facts.SafetyOf(s.view(), entry.Machine); got.Risk != facts.AtRisk || len(got.Holders) != 3 {
		t.Fatalf("got %+v, want three copies at risk", got)
	}

	mustRefuse(t, s.session, "truncate n3:2/2", "n5 is not running")
	s.must("restart n5 ; truncate n3:2/2")
	s.mustEndAs(replay.FateTruncated)
}

func TestAnyEntryOfAStaleSuffixCanBeNamed(t *testing.T) {
	for _, wait := range []string{"advance 50ms", "run until leader n2 or leader n3", "advance 5s"} {
		s := startStepper(t, "cluster leader=n1")
		s.must("run until leader ; advance 300ms ; cut n1 | n2 n3 ; write n1 set x 1 x3 ; " + wait)
		s.write = s.view().Nth(catalog.Exec, 2).Ref()

		s.must("truncate n1 from=4")
		s.mustEndAs(replay.FateTruncated)
	}
}

func TestTakeoverCrashesAsFewAsItCan(t *testing.T) {
	for nodes, want := range map[int]int{3: 2, 5: 3} {
		s := startStepper(t, fmt.Sprint("cluster leader=n1 disk=20ms nodes=", nodes))
		s.must("run until leader ; advance 300ms ; write n1 set x 1 ; advance 30ms") // all followers are writing
		s.must("truncate exec@1")

		if got := len(s.view().ByKind(catalog.Node)) - nodes; got != want {
			t.Errorf("of %d nodes, %d have restarted, want %d", nodes, got, want)
		}
	}
}

// Two copies are safe among four voters, but not among the five that the cluster may return to.
func TestEntryIsLostAmongTheVotersThatMayReturn(t *testing.T) {
	s := startStepper(t, "cluster leader=n1 nodes=5")
	s.must("run until leader ; advance 300ms ; cut n1 n2 | n3 n4 n5 ; remove n5 ; advance 20ms ; write n1 set x 1 ; advance 20ms")

	if p, _ := facts.ProgressOf(s.view(), s.view().Nth(catalog.Exec, 1)); p.Risk != facts.AtRisk || p.Safe.Reached {
		t.Errorf("the progress claims %+v", p)
	}

	s.must("truncate exec@1")
	enginetest.Expect(t, s.session.Timeline(), "fate exec@1 truncated")
}
