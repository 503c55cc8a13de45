package grammar

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
)

// The words of faults.
const (
	arrow         = ">"
	answersWord   = "answers"
	byPrefix      = "by="
	withPrefix    = "with="
	skipPrefix    = "skip="
	countPrefix   = "count="
	chancePrefix  = "p="
	fromPrefix    = "from="
	entriesPrefix = "entries="
	planWord      = "plan"
	wrotePrefix   = "wrote="
	afterWord     = "after"
	beforeWord    = "before"
)

// fault reads the operations, and then options.
func fault(verb FaultVerb) func(*Reader) Command {
	return func(r *Reader) Command {
		f := Fault{Pos: r.At, Verb: verb}
		r.checkFitsCluster(f)
		if r.atMachine(words.Operation, string(verb)) {
			f.Machine = r.ref()
		} else {
			f.Chance = 1
			r.Cursor = r.Split(arrow)
			f.Ops = r.ops(verb)
		}
		given := r.options(r.faultOptions(&f))
		_, by := given[byPrefix]
		_, before := given[beforeWord]
		switch {
		case verb == Delay && !by:
			r.Fail(r.Peek(), "by=DURATION or by=LO..HI: how long to delay it")
		case verb == CrashAt && !before && !f.After:
			r.Fail(r.Peek(), "before or after: whether the node crashes before or after the operation")
		case verb == Fail && f.With == "":
			f.With = "EIO"
			if f.Ops.From != "" || isMessageKind(f.Machine.Kind) {
				f.With = "ECONNRESET"
			}
		}
		return f
	}
}

func isMessageKind(kind string) bool { return slices.Contains(MessageKinds(), kind) }

// operations lists the kinds of operations that a verb applies to.
func operations(verb FaultVerb) (all []words.Choice) {
	to := verb.targets()
	if to&requests != 0 {
		all = append(all, words.Choice{Text: AnyMessage, Doc: "any request between two nodes"})
		all = append(all, words.Choices("FROM>TO: a fault rule for these requests", MessageKinds())...)
	}
	if to&disks != 0 {
		all = append(all, words.Choice{Text: AnyDisk, Doc: "any disk operation"})
		all = append(all, words.Choices("NODE: a fault rule for these disk operations", append(DiskKinds(), MetaKeys()...))...)
	}
	if to&applies != 0 {
		all = append(all, words.Choice{Text: FSM, Doc: "applying entries"})
	}
	return all
}

// ops reads KIND FROM>TO [answers], or KIND NODE.
func (r *Reader) ops(verb FaultVerb) OpSelector {
	example := "append#57"
	if verb == Corrupt {
		example = "entry n2:2/5"
	}
	kinds := operations(verb)
	if verb == Fail && r.script.hasApp() && !r.Peek().Is(FSM) {
		kinds = slices.DeleteFunc(kinds, func(c words.Choice) bool { return c.Text == FSM })
	}
	o := OpSelector{Kind: r.Choose("an operation "+human.LikeMark+example+", or a kind of operation: ", kinds)}
	if o.Kind != AnyMessage && !isMessageKind(o.Kind) {
		o.Node = r.nodeOrAll()
		return o
	}
	o.From = r.nodeOrAll()
	if !r.Word(arrow, "to") {
		r.Fail(r.Peek(), "> and the receiver: a node or all")
	}
	if r.Word(cond.AllNodes, "any node") {
		o.To = cond.AllNodes
	} else {
		o.To = r.otherNode(o.From)
	}
	if verb.targets()&answers != 0 {
		o.Answers = r.Word(answersWord, "the responses instead of the requests")
	}
	return o
}

// kind returns the kind of the operation.
func (f Fault) kind() string {
	if f.Machine.Form != 0 {
		return f.Machine.Kind
	}
	return f.Ops.Kind
}

// faultOptions returns the options for a fault.
func (r *Reader) faultOptions(f *Fault) (all []commandOption) {
	kind := f.kind()
	after := func(words.Word) { f.After = true }
	//raftscope:covers faultVerb
	//raftscope:except Hold Drop Reorder Corrupt: they have no options of their own
	switch f.Verb {
	case Delay, Duplicate:
		all = append(all, commandOption{name: byPrefix, doc: "how long: 200ms, or LO..HI", set: func(v words.Word) { f.By = r.delay(v) }})
	case CrashAt:
		all = append(all,
			commandOption{name: beforeWord, doc: "before the operation", unless: []string{afterWord}, set: func(words.Word) {}},
			commandOption{name: afterWord, doc: "after the operation", set: after})
	case Fail:
		all = append(all, commandOption{name: withPrefix, doc: "the error", set: func(v words.Word) { f.With = r.errorName(v) }})
		if kind != AnyMessage && kind != FSM && !isMessageKind(kind) {
			all = append(all, commandOption{name: afterWord, doc: "complete the operation first", set: after})
		}
		if kind == "append" {
			all = append(all, commandOption{name: wrotePrefix, doc: "how many entries are still written", unless: []string{afterWord},
				set: func(v words.Word) { f.Wrote = int(r.number(v, "how many entries to write,", 1, wroteMax)) }})
		}
	}
	if f.Machine.Form != 0 {
		return all
	}
	return append(all,
		commandOption{name: skipPrefix, doc: "how many operations to skip first",
			set: func(v words.Word) { f.Skip = r.number(v, "how many operations to skip first,", 1, CountMax) }},
		commandOption{name: countPrefix, doc: "how many operations to affect at most",
			set: func(v words.Word) {
				f.Count = r.number(v, "how many operations the fault rule applies to,", 1, CountMax)
			}},
		commandOption{name: chancePrefix, doc: "probability, like 0.25", set: func(v words.Word) { f.Chance = r.chance(v) }})
}

func (r *Reader) delay(v words.Word) DelayRange {
	by, ok := parseRange(v.Text, time.Microsecond, faultTimeMax)
	if !ok {
		r.OfferFree(v, words.Times)
		r.Fail(v, "a duration from 1us to "+FormatDuration(faultTimeMax)+", like 200ms, or LO..HI")
	}
	return by
}

func (r *Reader) errorName(v words.Word) string {
	var names []string
	for _, e := range Errors() {
		if e.Name == v.Text {
			return e.Name
		}
		names = append(names, e.Name)
		r.suggest(v, e.Name, e.Text)
	}
	if r.Err == nil {
		r.Err = r.Unknown(v, "an error: "+words.OneOf(names), names)
	}
	return ""
}

func (r *Reader) chance(v words.Word) float64 {
	chance, err := strconv.ParseFloat(v.Text, 64)
	if err != nil || !(chance > 0 && chance <= 1) || strings.Trim(v.Text, words.Decimals) != "" {
		r.OfferFree(v, words.Decimals)
		r.Fail(v, "a probability above 0 and at most 1, like 0.25")
	}
	return chance
}

// release reads OPERATION or all.
func (r *Reader) release() Command {
	if r.atMachine(words.Held, string(Hold)) {
		return Release{Pos: r.At, Machine: r.ref()}
	}
	if !r.Word(cond.AllNodes, "everything that is held but not frozen") {
		r.Fail(r.Peek(), "all, or something that is held, "+human.LikeMark+"append#57. To list those, "+human.TypeMark+"print held")
	}
	return Release{Pos: r.At, All: true}
}

// clear reads the number of a rule, or all.
func (r *Reader) clear() Command {
	r.OfferName(r.Peek(), words.Rule, "")
	if r.Word(cond.AllNodes, "all fault rules") {
		return Clear{Pos: r.At, All: true}
	}
	return Clear{Pos: r.At, Rule: int(r.Uint("the number of a fault rule", 1, CountMax))}
}

const fullyWord = "fully"

func readFreeze(r *Reader) Command {
	return Freeze{r.At, r.Node(), r.Word(fullyWord, "also stop its timers, like SIGSTOP")}
}
