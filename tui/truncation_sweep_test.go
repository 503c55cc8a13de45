package tui

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/engine/truncation"
	"raftscope/internal/base/human"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

var (
	sweepSeed  = flag.Int("truncate-seed", 0, "the first seed of TestTruncateAnywhere")
	sweepSeeds = flag.Int("truncate-seeds", 0, "how many situations it tries (default: two for each form of fault)")
)

// A truncation is asked for at a random step of a write, beside each fault of TestMatrix. The raw events must then show:
//
//   - A plan without a warning loses the entry.
//   - No plan removes a committed entry.
//   - A plan that does not wait leaves no cut behind.
//   - After the advice of a refusal, there is a plan.
func TestTruncateAnywhere(t *testing.T) {
	if race.Enabled {
		t.Skip("it needs equal runs")
	}

	forms := slices.DeleteFunc(wayForms(t), func(form string) bool { return form == truncateByKeys })
	for i := range cmp.Or(*sweepSeeds, 2*len(forms)) {
		seed := *sweepSeed + i
		t.Run(fmt.Sprint("seed-", seed), func(t *testing.T) {
			tier.Sample(t, i)
			tier.SlowIf(t, i >= 24)
			tier.SlowAfterFirst(t)
			t.Parallel()
			newSituation(t, seed, forms[seed%len(forms)]).check()
		})
	}
}

// situation is a cluster with a write that the user wants to lose.
type situation struct {
	*testing.T
	session *engine.Session
	write   sm.ID
	line    string // that asks for the truncation
	isSound bool   // no fault breaks raft's own promises
}

// breaksRaft matches the faults after which raft itself may lose a committed entry.
var breaksRaft = regexp.MustCompile(`^corrupt|power`)

func newSituation(t *testing.T, seed int, form string) *situation {
	a := wayAuthor{chance: rand.New(rand.NewPCG(uint64(seed), 141))}
	nodes := 1 + a.chance.IntN(9)
	if nodes < 3 && a.chance.IntN(2) == 0 { // these are always refused, so fewer will do
		nodes = 3
	}
	a.made.cluster = fmt.Sprintf("cluster seed=%d nodes=%d nonvoters=%d %s %s", seed, nodes, a.chance.IntN(1+nodes/4),
		a.oneOf("", "disk-mode=pipelined"), a.oneOf("", "", "SnapshotInterval=200ms SnapshotThreshold=10 TrailingLogs=5"))
	a.cockpit = a.made.start(t)

	a.enter(a.oneOf("advance 1ms", "client rate=60 set=1", "client rate=60 set=1 retry=on"), "advance 500ms")
	if nodes > 3 && nodes < 9 {
		a.enter(a.oneOf("advance 1ms", "advance 1ms", "advance 1ms", "remove follower", "demote follower", "remove leader", "add voter n9"))
	}
	a.enter("write leader set mine 1" + a.oneOf("", "", " retry"))
	write := a.at().LastExec()

	fault := "advance 1us"
	if nodes >= 3 {
		fault = a.faultNear(form)
	}
	a.enter(fault)
	if steps := a.chance.IntN(4); steps > 0 {
		a.enter(fmt.Sprint("step ", steps))
	}

	s := &situation{T: t, write: write.ID(), isSound: !breaksRaft.MatchString(fault)}
	s.line = a.oneOf("truncate W wait=off", "truncate W wait=off", "truncate W", "truncate entries=2 wait=off", "truncate entries=1")
	s.line = strings.Replace(s.line, "W", write.Ref().String(), 1)
	t.Logf("%s\nrun until leader ; advance 200ms\n%s", a.made.cluster, strings.Join(a.lines, "\n"))
	s.session = sessionAt(t, a.at())
	return s
}

// faultNear returns a fault of a form from one of the next steps. If none of them has one, it returns any other.
func (a *wayAuthor) faultNear(form string) string {
	for range 6 {
		a.enter("step 1")
		if a.at().Leader() == "" {
			break
		}
		faults := slices.DeleteFunc(readStep(a.cockpit).faults, func(f matrixFault) bool { return formOfFault(f.line) != form })
		if len(faults) > 0 {
			return faults[a.chance.IntN(len(faults))].line
		}
	}
	return a.oneOf("hold append all", "hold message n1>all", "fail truncate n1 count=1", "freeze n2")
}

// sessionAt returns a cluster of its own at a moment, because the cockpit never runs a plan that waits.
func sessionAt(t *testing.T, at replay.View) *engine.Session {
	j, err := engine.JournalOf(at)
	if err != nil {
		t.Fatal(err)
	}
	session, err := engine.Resume(t.Context(), j, engine.SessionOptions{Whole: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { session.Close() })
	return session
}

func (s *situation) view() replay.View { return s.session.Timeline().View() }

func (s *situation) try(line string) error {
	s.Log(line)
	for _, c := range enginetest.Commands(s, line) {
		if err := s.session.Do(c); err != nil {
			return err
		}
	}
	return nil
}

// isRefusal reports whether the planner has refused.
func isRefusal(err error) bool {
	failed, ok := errors.AsType[*engine.CommandError](err)
	return ok && !failed.TimedOut()
}

// ask asks for the truncation, and follows the advice of a refusal once.
func (s *situation) ask() (warning string, from int, err error) {
	warning, from = truncation.Warning(s.view()), s.view().Events()
	err = s.try(s.line)
	if !isRefusal(err) {
		return warning, from, err
	}

	_, advice, hasAdvice := strings.Cut(err.Error(), human.TypeMark)
	if s.Log("refused: ", err); !hasAdvice {
		return warning, from, err
	}
	if err := s.try(advice); err != nil {
		s.Fatalf("the advice fails: %v", err)
	}

	warning, from = truncation.Warning(s.view()), s.view().Events()
	if err = s.try(s.line); isRefusal(err) {
		s.Errorf("after the advice, it is refused again: %v", err)
	}
	return warning, from, err
}

func (s *situation) check() {
	warning, from, err := s.ask()
	if isRefusal(err) {
		s.Log("result: refused")
		return
	}
	if err != nil && warning == "" {
		s.Errorf("a plan without a warning fails: %v", err)
	}

	s.try("advance 20ms")
	goal := s.goal(from)
	s.settle()

	log := readRawLog(s.session.Timeline(), from)
	isLost := log.isLost(goal)
	s.Logf("result: accepted, warned=%t lost=%t", warning != "", isLost)
	if !isLost && warning == "" {
		s.Errorf("entry %v is not lost, and nothing has warned of that", goal)
	}
	for position := range log.truncated {
		if log.committed[position] && s.isSound {
			s.Errorf("the committed entry %v is removed", position)
		}
	}

	if s.isCut() && strings.HasSuffix(s.line, "wait=off") {
		s.Error("a cut is left")
	}
}

func (s *situation) isCut() bool {
	v := s.view()
	return slices.ContainsFunc(v.Roster(), func(from string) bool {
		return slices.ContainsFunc(v.Roster(), func(to string) bool { return v.IsCut(from, to) })
	})
}

// settle runs until the cut has healed, or is long overdue. The load ends early, because it makes that slow.
func (s *situation) settle() {
	s.try("advance 3s ; client stop") // there may be no client
	for waits := 0; s.isCut() && waits < 30; waits++ {
		s.try("advance 10s")
	}
	if err := s.try("advance 5s"); err != nil {
		s.Fatal(err)
	}
}

// goal returns the entry of the write that the line names, or else that of the plan's last write. It is zero if that has none.
// A plan for any entries needs no write if a node has some to lose. Then the goal is one that was removed since an event.
func (s *situation) goal(from int) (goal catalog.Position) {
	v := s.view()
	write := v.Machine(s.write).Machine
	if strings.Contains(s.line, "entries=") {
		write = lastWriteOfPlan(v)
	}
	if write == nil {
		for removed := range readRawLog(s.session.Timeline(), from).truncated {
			return removed
		}
		return goal
	}

	if entry := v.Outcome(write).Entry; entry != nil {
		goal.Term, goal.Index, _ = entry.Position()
	}
	return goal
}

func lastWriteOfPlan(v replay.View) (write *replay.Machine) {
	for _, call := range v.ByKind(catalog.Exec) {
		if strings.HasPrefix(call.Label(), "set demo") {
			write = call
		}
	}
	return write
}

// rawLog is what the moves of entries say, without any derived fact.
type rawLog struct {
	committed map[catalog.Position]bool
	truncated map[catalog.Position]bool // from some event on
}

func readRawLog(run *replay.Timeline, from int) rawLog {
	log := rawLog{committed: map[catalog.Position]bool{}, truncated: map[catalog.Position]bool{}}
	for i := range run.Events() {
		e := run.Event(i)
		m := run.Machine(e.Machine)
		if e.Type != sm.Moved || m == nil || m.Kind().Model() != catalog.Entry {
			continue
		}

		var at catalog.Position
		at.Term, at.Index, _ = m.Position()
		switch m.Kind().States()[e.State].Name {
		case catalog.Committed:
			log.committed[at] = true
		case catalog.Truncated:
			if i >= from {
				log.truncated[at] = true
			}
		}
	}
	return log
}

// isLost reports whether an entry was never committed, and one that conflicts with it was.
func (l rawLog) isLost(entry catalog.Position) bool {
	for other := range l.committed {
		if conflicts := other.Term > entry.Term && other.Index <= entry.Index; conflicts {
			return !l.committed[entry]
		}
	}
	return false
}
