package health

import (
	"cmp"
	"math"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/explain/unjoined"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// outcomeAt returns the outcome after the last part, which has this view.
func (s *Survey) outcomeAt(v replay.View, memo *latency.PathCache) outcome.Outcome {
	episodes := s.sheet.Episodes(&s.log, s.span, s.calls.Harmful())
	run := outcome.RunInput{Table: s.Table(math.MaxInt), Episodes: episodes, Summary: &s.Writes, Calls: &s.calls}
	for _, f := range s.Findings {
		if f.Kind == Bug && len(run.Wrong) > 0 { // it follows the violation that it explains
			run.Wrong[0].Remarks = append(run.Wrong[0].Remarks, f.Text)
		} else {
			run.Wrong = append(run.Wrong, s.itemOf(v, f, memo))
		}
	}

	if nodes := unjoined.Of(v); !nodes.IsZero() {
		x := outcome.Item{Kind: outcome.Unjoined, From: s.At, To: s.At, Open: true, Count: nodes.Count(), Finding: nodes.String()}
		x.Events = stuck.End(v).Events()
		run.Wrong = append(run.Wrong, x)
	}
	return outcome.Of(run)
}

// itemOf gives a finding its moment and its operation.
func (s *Survey) itemOf(v replay.View, f Finding, memo *latency.PathCache) outcome.Item {
	end := stuck.End(v)
	x := outcome.Item{Kind: outcome.Stuck, From: s.At, To: s.At, Open: true, Finding: f.Text}
	x.Events = end.Events()

	switch f.Kind {
	case Violation:
		return s.violation(v)
	case Response:
		return s.wrongResponse(x)
	case WrongData:
		x.Kind = outcome.WrongData
		if nodes := s.Split.Nodes; len(nodes) > 0 {
			x.Operation = refOf(v.Newest(catalog.Node, nodes[0]).Machine)
		}
		for _, node := range v.Roster() {
			if d, ok := v.Diverged(node); ok && x.Operation.ID == 0 {
				x.Operation = cond.Ref{Form: cond.ByID, Kind: catalog.Entry.Name(), ID: uint64(d.Entry)}
			}
		}
	case Undecided:
		x.Kind = outcome.Undecided
	case Stuck:
		x.From = f.Stuck.Since
		x.Count = f.Stuck.Count
		x.Operation = refOf(operationOf(end, f.Stuck))
		x.SparesClients = f.Stuck.Kind.SparesClients()
		x.AwaitsLeader = f.Stuck.Kind == stuck.Elections
		x.Causes = causesOf(end, f.Stuck, memo)
		if b := f.Stuck.Cause.Blockage; b.Exists() {
			x.Named = blame.Causes{facts.CommandOf(end, b.Change)}
			x.Causes = blame.Join(x.Causes, x.Named)
		}
		for _, other := range s.Stuck {
			if f.Stuck.IsLike(other) {
				x.Causes = blame.Join(x.Causes, causesOf(end, other, memo))
			}
		}
	case Overdue:
		if oldest := oldestWrite(end); oldest != nil {
			x.From = oldest.Born()
			x.Operation = oldest.Ref()
			x.Causes = blame.WriteWith(end, facts.LastAttempt(end, oldest), memo)
		}
	}
	return x
}

// causesOf returns the faults behind something that is stuck.
func causesOf(v replay.View, x stuck.Item, memo *latency.PathCache) blame.Causes {
	own := blame.Operation(v, v.Of(x.Cause.Operation))
	switch x.Kind {
	case stuck.Writes:
		for _, write := range v.Unfinished(catalog.Exec) {
			if write.Node() == x.Node && write.Born() == x.Since {
				return blame.WriteWith(v, write, memo)
			}
		}
	case stuck.Elections, stuck.Requests:
		return blame.Join(own, blame.Uncommitted(v))
	case stuck.Follower, stuck.Install, stuck.Lag:
		if found := blame.Follower(v, x.Node); len(found) > 0 {
			return found
		}
		if len(own) == 0 && x.Kind != stuck.Lag { // raft cannot repair a follower with another history
			return blame.Outages(v, facts.SplittingOutages(v))
		}
	}
	return own
}

// worstOf returns the violation that stands for all. Later ones mostly follow from the first, but two leaders in one term say more.
func worstOf(all []rules.Violation) rules.Violation {
	if i := slices.IndexFunc(all, func(b rules.Violation) bool { return b.Rule == rules.ElectionSafety }); i >= 0 {
		return all[i]
	}
	return firstOf(all)
}

// firstOf returns the first violation. A stall that the user holds sounds harmless, and so does a last entry that the user has set. So
// they must not stand for others. Nor must a forbidden move, if one of raft's own safety rules says what it has cost.
func firstOf(all []rules.Violation) rules.Violation {
	isNews := func(b rules.Violation) bool { return !isSetLastEntry(b) && !facts.IsHeldStall(b) }
	first := all[max(0, slices.IndexFunc(all, isNews))]

	isUnsafe := func(b rules.Violation) bool {
		return isNews(b) && b.Rule != rules.Catalogue && !rules.IsLiveness(b.Rule)
	}
	if i := slices.IndexFunc(all, isUnsafe); i >= 0 && first.Reason.Cause == catalog.ForbiddenMove {
		return all[i]
	}
	return first
}

func isSetLastEntry(b rules.Violation) bool { return b.Rule == rules.CachedLastEntry && b.Overridden }

// violation returns the item for the worst violation.
func (s *Survey) violation(v replay.View) outcome.Item {
	first := worstOf(s.Violations)
	x := outcome.Item{Kind: outcome.Violation, From: first.At, To: first.At, Count: len(s.Violations)}
	if s.OmitsOutages {
		first = narrate.WithoutOutages(first)
	}
	x.Finding = narrate.Violation(narrate.WithoutAssignments(narrate.SpelledOut(first)))
	x.HeldStall, _ = facts.HeldStallOf(first)
	x.ViewTarget = s.violated.ViewTarget
	x.Causes = s.violated.causes
	if isSetLastEntry(first) {
		x.Remarks = removalsAfter(v, first)
	}
	if x.Count > 1 {
		x.Remarks = append(x.Remarks, "raftscope check has the other violations.")
	}
	return x
}

// removalsAfter says which entries the node of a violation has since made others remove. If those were not committed, no invariant does.
func removalsAfter(v replay.View, b rules.Violation) (sentences []string) {
	var all []string
	for _, node := range v.Nodes() {
		removal := v.Newest(catalog.Truncate, node)
		if !facts.IsIn(removal, catalog.Done) || removal.Born() < b.At {
			continue
		}
		if request := facts.CauseAs(v, removal, catalog.TruncatesBy); request.Known() {
			if leader, _, _ := request.Ends(); slices.Contains(b.Nodes, leader) {
				all = append(all, narrate.Removal(removal))
			}
		}
	}

	if len(all) == 0 {
		return nil
	}
	return []string{"Under the leader " + b.Nodes[0] + ", " + human.JoinAnd(all) + "."}
}

// unlinkedChanges returns the commands that have changed variables before a violation, unless the events link one of them to it.
// After any such change, the violation shows no bug, so the reader must learn of one.
func unlinkedChanges(then replay.View, b rules.Violation) (all blame.Causes) {
	if len(b.Reason.Tampering.Assignments) == 0 {
		return nil
	}

	for _, c := range then.Corruptions() {
		all = append(all, facts.CommandOf(then, c))
	}
	if slices.ContainsFunc(all, blame.Violation(then, b).Has) {
		return nil
	}
	return all
}

// violationPlace is the place of a violation.
type violationPlace struct {
	outcome.ViewTarget
	rule   string
	causes blame.Causes
}

// locateViolation notes the place of the worst violation, in the first part that knows it. A later part may lack its machines.
func (s *Survey) locateViolation(v replay.View) {
	broken := s.newViolations(v.BrokenRules())
	if len(broken) == 0 || worstOf(broken).Rule == s.violated.rule {
		return
	}

	t := v.Timeline()
	worst := worstOf(broken)
	s.violated = violationPlace{rule: worst.Rule}
	s.violated.Events = min(max(t.AtSeq(worst.Seq).Events(), t.AtTime(worst.At).Events()), v.Events())
	if rules.IsLiveness(worst.Rule) { // time breaks it, so the event of the table can come later
		s.violated.causes = blame.Violation(t.At(s.violated.Events).Later(worst.At), worst)
	}
	s.violated.causes = blame.Join(s.violated.causes, unlinkedChanges(t.At(s.violated.Events).Later(worst.At), worst))
	if len(worst.Machines) > 0 {
		s.violated.Operation = refOf(t.Machine(worst.Machines[0]))
	}
}

// operationOf returns the machine that shows what is stuck, or nil.
func operationOf(v replay.View, x stuck.Item) *replay.Machine {
	switch {
	case x.Cause.Operation != nil:
		return x.Cause.Operation
	case x.Kind == stuck.Writes:
		return oldestWrite(v)
	case x.Kind == stuck.Elections:
		return v.Newest(catalog.Election, "").Machine
	}
	return v.Newest(catalog.Node, x.Node).Machine
}

// oldestWrite returns the oldest write without a final answer, or nil.
func oldestWrite(v replay.View) *replay.Machine {
	open := latency.OpenCalls(v)
	if len(open) == 0 {
		return nil
	}
	return slices.MinFunc(open, func(a, b *replay.Machine) int { return cmp.Compare(a.ID(), b.ID()) })
}

func refOf(m *replay.Machine) cond.Ref {
	if m == nil {
		return cond.Ref{}
	}
	return m.Ref()
}
