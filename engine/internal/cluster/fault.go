package cluster

import (
	"errors"

	"raftscope/engine/internal/fault"
	"raftscope/internal/base/human"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// doFault runs the commands that inject and remove faults.
func (w *World) doFault(cmd grammar.Command) error {
	switch c := cmd.(type) {
	case grammar.Fault:
		if c.Machine.Form == 0 {
			_, err := w.faults.Add(ruleOf(c))
			return refused(err)
		}
		return w.withOperation(c.Machine, func(op *fault.Op) error { return op.Do(ruleOf(c)) })
	case grammar.Release:
		if !c.All {
			return w.withOperation(c.Machine, (*fault.Op).Release)
		}
		if w.faults.ReleaseAll() == 0 {
			return human.Advise(refuse("nothing is held"), "To thaw a frozen node, type: thaw NODE")
		}
	case grammar.Clear:
		if !c.All {
			return refused(w.faults.Clear(c.Rule))
		}
		if w.faults.ClearAll() == 0 {
			return refuse("there are no fault rules")
		}
	case grammar.Freeze:
		return w.freeze(c)
	case grammar.Thaw:
		if _, err := w.ableNode(c.Node, c); err != nil {
			return err
		}
		w.thaw(c.Node)
		w.nodes[c.Node].life.resume()
	}
	return nil
}

// Rules returns the fault rules.
func (w *World) Rules() []grammar.RuleState { return w.faults.Rules() }

// refused turns an error into an ErrRefused.
func refused(err error) error {
	if err == nil {
		return nil
	}
	return refuse("%w", err)
}

// ruleOf converts a command to a rule.
func ruleOf(c grammar.Fault) fault.Rule {
	return fault.Rule{
		Verb: c.Verb, For: patternOf(c.Ops), Skip: c.Skip, Count: c.Count, Chance: c.Chance,
		By: c.By, Err: errorNamed(c.With), How: fault.FailMode{After: c.After, Wrote: c.Wrote, Crash: c.Verb == grammar.CrashAt}, Text: c.String(),
	}
}

func patternOf(o grammar.OpSelector) fault.Pattern {
	p := fault.Pattern{Class: fault.Disk, Kind: o.Kind, Node: o.Node, Answers: o.Answers}
	switch {
	case o.From != "":
		p.Class, p.Node, p.Peer = fault.Message, o.From, o.To
	case o.Kind == grammar.FSM:
		p.Class = fault.FSM
	}
	if o.Kind == grammar.AnyMessage || o.Kind == grammar.AnyDisk {
		p.Kind = ""
	}
	for _, name := range []*string{&p.Node, &p.Peer} {
		if *name == cond.AllNodes {
			*name = ""
		}
	}
	return p
}

// errorNamed returns the error with this name in the grammar.
func errorNamed(name string) error {
	for _, e := range grammar.Errors() {
		if e.Name == name {
			return errors.New(e.Text)
		}
	}
	return nil
}

// withOperation acts on the operation in flight that a machine shows.
func (w *World) withOperation(ref cond.Ref, act func(*fault.Op) error) error {
	m := w.Timeline().View().Find(ref).Machine
	if m == nil {
		return refuse("there is no %s", ref)
	}
	if op := w.faults.Find(m.ID()); op != nil {
		return refused(act(op))
	}
	return refuse("%s is %s, so no message, disk operation or apply of it is in flight", m.Name(), m.Now().StateName())
}

func (w *World) freeze(c grammar.Freeze) error {
	n, err := w.ableNode(c.Node, c)
	if err != nil {
		return err
	}
	w.faults.Freeze(n.name)
	if c.Fully {
		n.life.pause()
	}
	n.life.probe.Machine().Attr(catalog.AttrFrozen, 1)
	return nil
}

// thaw thaws the node if it is frozen.
func (w *World) thaw(name string) {
	if !w.faults.Frozen(name) {
		return
	}
	w.faults.Thaw(name)
	if l := w.nodes[name].up(); l != nil {
		l.probe.Machine().Attr(catalog.AttrFrozen, 0)
	}
}
