package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"raftscope/engine/internal/protocol"
	"raftscope/engine/truncation"
	"raftscope/internal/base/human"
	"raftscope/replay/breaks"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
)

// The session plans "truncate wait=off", and not the cluster. Its timeline is up to date, so a loaded cluster does not pause, and the
// cockpit's menu has planned from the same one.

// stagesMax is how many plans an injection may take. Sparing an older write takes up to two for each follower.
const stagesMax = 32

// inject sends the commands of a truncation that does not wait. It cannot stop halfway, so it runs past breakpoints, and Stop
// returns the first one.
func (s *Session) inject(cmd grammar.Truncate) error {
	var hit *breaks.Stop
	defer func() { s.status.Stop = hit }()

	if m := s.Timeline().View().Find(cmd.Machine); m.Known() {
		cmd.Machine = m.Ref() // under load, exec@last is another write in the next stage
	}

	var plan truncation.Plan
	for range stagesMax {
		next, err := s.planAfter(plan, cmd)
		if err != nil {
			return s.undoPlan(plan, err)
		}
		plan = next
		if cmd.Plan {
			return s.Do(plan.Note(false))
		}

		stop, err := s.runPlan(plan)
		hit = cmp.Or(hit, stop)
		if err != nil {
			return s.undoPlan(plan, err)
		}
		if !plan.Incomplete {
			return nil
		}
	}
	return s.undoPlan(plan, planError(protocol.ClassTimeout, errors.New("the leader changed too often, so nothing is injected")))
}

// undoPlan ends the faults that a stage has left, and returns its failure.
func (s *Session) undoPlan(failed truncation.Plan, failure error) error {
	undo := failed.Undo(s.Timeline().View())
	if len(undo.Commands) == 0 || s.over {
		return failure
	}

	if _, err := s.runPlan(undo); err != nil {
		return errors.Join(failure, err)
	}
	return failure
}

// planAfter returns the next stage of a truncation. last is zero for the first one.
func (s *Session) planAfter(last truncation.Plan, cmd grammar.Truncate) (truncation.Plan, error) {
	if last.Rest != nil {
		rest, err := last.Rest(s.Timeline().View())
		if err != nil {
			return rest, planError(protocol.ClassRefused, err)
		}
		return s.forApp(rest)
	}

	v, err := window.ForCondition(context.Background(), s.Timeline().View(), window.NamedBy(cmd)...)
	if err != nil {
		return truncation.Plan{}, err
	}
	plan, err := truncation.PlanFor(truncation.ClusterAt(v.Later(s.Now())), cmd)
	if err != nil {
		return plan, planError(protocol.ClassRefused, err)
	}
	return s.forApp(plan)
}

// forApp replaces the writes of a plan with commands of the cluster's app, if it has one.
func (s *Session) forApp(plan truncation.Plan) (truncation.Plan, error) {
	for i, line := range plan.Commands {
		write, ok := line.(grammar.Write)
		if !ok || s.app == nil {
			continue
		}

		data, err := s.Draw(uint64(s.Now()), uint64(i))
		if err != nil {
			return plan, err
		}
		write.Op = grammar.ApplyOp
		write.Key = string(data)
		write.Args = nil
		plan.Commands[i] = write
	}
	return plan, nil
}

// runPlan sends the note of a plan and its commands. It returns the first breakpoint that they have met, or nil.
func (s *Session) runPlan(plan truncation.Plan) (hit *breaks.Stop, err error) {
	lines := slices.Concat([]grammar.Command{plan.Note(true)}, plan.Commands)
	for i := 0; i < len(lines); {
		before := s.Timeline().Events()
		err := s.Do(lines[i])

		// The faults take no time, and a part of them would be another experiment.
		if errors.Is(err, ErrInterrupted) && i > 0 && s.Timeline().Events() == before && !grammar.Waits(lines[i]) {
			continue
		}
		if refusal, ok := errors.AsType[*CommandError](err); ok {
			err = fmt.Errorf("the truncation failed at %s: %w", lines[i], err)
			if refusal.TimedOut() {
				err = truncation.WithOtherFaults(err, s.Timeline().View())
			}
			return hit, planError(refusal.Class, err)
		}
		if err != nil {
			return hit, err
		}

		atBreak := s.Stop() != nil && s.Stop().Break > 0
		if atBreak {
			hit = cmp.Or(hit, s.Stop())
		}
		if _, waits := lines[i].(grammar.RunUntil); !waits || !atBreak {
			i++
		}
	}
	return hit, nil
}

func planError(class string, err error) error {
	return &CommandError{Class: class, Message: err.Error(), reason: human.WithoutAdvice(err)}
}
