package grammar

import (
	"slices"

	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar/synonym"
)

const timeoutPrefix = "timeout="

// RunBackVerb is the name of the only command with two words. Only the cockpit has it, in
// Parser.More.
const RunBackVerb = "run back"

// run reads [until CONDITION] [timeout=DURATION].
func (r *Reader) run() Command {
	for _, v := range r.script.more {
		if v.Name == RunBackVerb && r.Word("back", v.Doc) {
			return v.Read(r)
		}
	}
	if w := r.Peek(); w.Is("back") {
		r.Err = Pos{r.At.Line, w.Column}.problem("a scenario cannot go back in time. Type run back at the cockpit's prompt instead")
		return nil
	}
	timeout := DefaultTimeout
	options := []commandOption{{name: timeoutPrefix, doc: "how long it may take; 30s by default",
		set: func(v words.Word) { timeout = r.duration(v) }}}
	if r.Word("until", "run until a condition holds") {
		c := r.conditionAndOptions(options)
		return RunUntil{Pos: r.At, Cond: c, Timeout: timeout}
	}
	r.options(options)
	return Run{Pos: r.At, Timeout: timeout}
}

// step reads [N | OPERATION].
func (r *Reader) step() Command {
	switch {
	case r.Done():
		return Step{Pos: r.At, N: 1}
	case r.atMachine(words.Machine, ""):
		return Step{Pos: r.At, Machine: r.ref()}
	}
	r.Also("an operation like exec@1")
	return Step{Pos: r.At, N: int(r.Uint("a number of steps", 1, StepsMax))}
}

// breakpoint reads CONDITION [once] [ignore=N].
func (r *Reader) breakpoint() Command {
	b := Break{Pos: r.At}
	for _, e := range slices.Concat(synonym.Events, synonym.Operations) {
		if !r.script.completing || r.script.canHappen(e) {
			r.suggest(r.Peek(), e.Name, e.Doc)
		}
	}

	isNamed := func(e synonym.NamedEvent) bool { return r.Peek().Is(e.Name) && r.script.canHappen(e) }
	if r.Completes(r.PeekSecond()) && slices.ContainsFunc(synonym.Operations, isNamed) { // the short form, which is only completed here
		r.Take()
		r.nodeOrAll()
		return b
	}
	b.Cond = r.conditionAndOptions(r.breakOptions(&b))
	return b
}

// canHappen reports whether the run has the kinds of operations that an event is about.
func (s *scriptState) canHappen(e synonym.NamedEvent) bool {
	_, err := cond.Parse(1, e.Condition(), s.scope)
	return err == nil
}

// watch reads NODE FIELD [once] [ignore=N].
func (r *Reader) watch() Command {
	b := Break{Pos: r.At, Cond: cond.Changed{Node: r.Node(), Field: r.Field()}}
	r.options(r.breakOptions(&b))
	return b
}

func (r *Reader) breakOptions(b *Break) []commandOption {
	return []commandOption{
		{name: onceWord, doc: "delete the breakpoint when it stops a run", set: func(words.Word) { b.Once = true }},
		{name: ignorePrefix, doc: "how many hits to ignore first", set: func(v words.Word) {
			b.Ignore = int(r.number(v, "how many matches to ignore,", 1, IgnoreMax))
		}},
	}
}

// breakNumber reads N.
func (r *Reader) breakNumber() int {
	r.OfferName(r.Peek(), words.Breakpoint, "")
	return int(r.Uint("the number of a breakpoint", 1, BreakMax))
}

// delete reads N | all.
func (r *Reader) delete() Command {
	r.OfferName(r.Peek(), words.Breakpoint, "")
	if r.Word(allWord, "all breakpoints") {
		return Delete{Pos: r.At}
	}
	return Delete{Pos: r.At, N: r.breakNumber()}
}
