package narrate

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// A reason tells the course of a write in the order of its events, with a sentence for each fault and each turn:
//
//	Only n2 stored entry 3.                          from the rows of its account
//	n2 was cut off.                                  a fault
//	n1 and n3 crashed while writing it.              two faults, with the setback that they caused
//	n2 stepped down.
//	n1 became leader and stored another entry 3.     the successor
//	When n2 heard from n1, it removed entry 3.
//
// Package blame has chosen the faults. This file only words them.

// ReasonText says why a write has failed, is lost, waits or was slow. Its forms are safe to print, and each one names all faults.
type ReasonText struct {
	Full  string
	Plain string // without raft's rules
	Brief string // also without the steps that follow from the others

	First string // no form, but only one clause, for a row of a list: what has failed the write, or else the first one
}

// reasonBuilder collects the statements of a reason.
type reasonBuilder struct {
	*blame.Reason
	v          replay.View
	entry      string // "entry 3"
	statements []nodeStatement
}

// ReasonOf words a reason.
func ReasonOf(v replay.View, r *blame.Reason) ReasonText {
	if r.IsZero() {
		return ReasonText{}
	}

	t := reasonBuilder{Reason: r, v: v}
	if r.Entry != nil {
		t.entry = "entry " + itoa(facts.IndexOf(r.Entry))
	}
	t.tellCauses()
	if r.Entry != nil {
		t.tellFate()
		t.tellApplies()
		t.tellRemovals()
		t.tellMiscount()
	}
	t.tellRetry()
	return t.withAdvice(formsOf(t.statements))
}

func (t *reasonBuilder) add(c ...nodeStatement) { t.statements = append(t.statements, c...) }

// tellCauses tells the faults, the step-downs and the crashes.
func (t *reasonBuilder) tellCauses() {
	run := t.v.Timeline()
	told := t.tellError()
	for _, position := range t.Faults() {
		if told.Has(position) {
			continue
		}

		var c nodeStatement
		if command := run.CommandAt(position).Done(); command == nil {
			c = t.endStatement(position)
		} else if !isToldByEffect(run.At(position), command) {
			c = faultStatement(run.At(position), command, inPast)
			c.isLatent = grammar.StopsSyncs(command)
		}
		if c.statementWords != (statementWords{}) {
			c = t.withEffect(c)
			c.event = t.FirstHit(t.v, position)
			c.isCause = true
			c.failsWrite = t.Failure.Has(position) && !c.isMinor
			t.add(c)
		}
	}
}

// tellError tells why a write has failed, unless the end of its entry's leadership says that. It returns the causes that it has told.
func (t *reasonBuilder) tellError() (told blame.Causes) {
	m := t.Attempt
	if !facts.IsIn(m, catalog.Failed) {
		return nil
	}

	o := t.v.Outcome(m.Machine)
	e := facts.ErrorOf(t.v, m)
	endsLeadership := e.Cause == facts.LostLeadership || e.Cause == facts.NodeDown
	if isFromFSM := o.Stored == catalog.StoredYes; isFromFSM || endsLeadership && t.Entry != nil {
		return nil
	}

	if t.Entry != nil && t.v.UndoneByBackup(t.Entry) { // the restore is among the faults
		return nil
	}

	cause, _ := whyError(t.v, m, o.Told)
	if cause == "" {
		return nil
	}
	c := plainStatement(facts.LastMove(m), cause)
	c.failsWrite = true
	told = blame.Causes{e.StepDown.Event}
	if e.Cause == facts.NodeDown && e.By.Known() {
		told = blame.End(t.v, e.By)
		c.event = slices.Min(append(slices.Clone(told), c.event))
	}
	t.add(c)
	return told
}

// endStatement tells a step-down, or an end of a node's life for which no command has asked.
func (t *reasonBuilder) endStatement(position int) nodeStatement {
	e := t.v.Timeline().Event(position)
	life := t.v.Machine(e.Machine)
	switch then := t.v.Timeline().At(position + 1).Of(life.Machine); {
	case !facts.IsKind(then, catalog.Node):
		return nodeStatement{}
	case facts.IsIn(then, catalog.Crashed):
		how := " crashed"
		if crash := catalog.ParseCrash(life.Text(catalog.AttrReason)); crash.Cause == catalog.CrashInjected {
			how += crashPoint(t.v, life)
		} else if crash.IsPanic() {
			how += " in a panic"
		}
		return nodeDoes(position, e.Node, how, how)
	case facts.IsIn(then, catalog.Stopped):
		return nodeDoes(position, e.Node, " shut down", " shut down")
	}

	down, _ := facts.StepDownAfter(t.v, e.Node, position)
	c := plainStatement(position, e.Node+" stepped down")
	if down.Cause == facts.ToldToCampaign {
		c.before = e.Node + " gave up its leadership"
	}
	c.rule = becauseOf(down)
	c.isMinor = true
	if isOnlyCause := len(t.Causes) == 1; isOnlyCause {
		c = plainStatement(position, c.before+c.rule)
	}
	return c
}

// crashPoint says at which point of a disk operation a rule has crashed a node.
func crashPoint(v replay.View, life replay.MachineView) string {
	then := facts.AfterInstant(v, facts.LastMove(life))
	for _, kind := range catalog.DiskKinds() {
		op := then.Newest(kind, life.Node())
		if !op.Known() || op.Life() != life.Life() || !op.CrashedAt() {
			continue
		}
		if op.DoneAnyway() {
			return " right after " + operationNouns[kind.Name()].one
		}
		return " right before " + operationNouns[kind.Name()].one
	}
	return ""
}

// withEffect adds what a cut or a crash has done to the copies. The words for the other faults name the operations themselves.
func (t *reasonBuilder) withEffect(c nodeStatement) nodeStatement {
	stopped := func(kind facts.SetbackKind) []string {
		return t.Nodes.Where(func(row *facts.EntryCopy) bool {
			return slices.ContainsFunc(t.Stops, func(s blame.BlamedSetback) bool {
				return s.Node == row.Node && s.Kind == kind && s.Causes.Has(c.event)
			})
		})
	}

	switch t.v.Timeline().CommandAt(c.event).Done().(type) {
	case grammar.Crash:
		if longer, ok := t.withForgotten(c); ok {
			return longer
		}

		run := t.v.Timeline()
		isByThisCrash := func(s facts.CopySetback) bool {
			return s.Kind == facts.CrashedWriting && run.Event(s.First.Event).At == run.Event(c.event).At
		}
		if len(stopped(facts.CrashedWriting)) > 0 || slices.ContainsFunc(t.Nodes.On(c.nodes[0]).Setbacks, isByThisCrash) {
			c.one += " while writing " + t.entry
			c.many = c.one
		}
	case grammar.Cut:
		if unheard := stopped(facts.AnswerLost); len(unheard) > 0 {
			c.effect = ", so " + possessive(unheard) + human.Pick(len(unheard), " response was lost", " responses were lost")
		}
	}
	return c
}
