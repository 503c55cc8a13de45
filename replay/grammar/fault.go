package grammar

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
	"raftscope/sm/catalog"
)

// FaultVerb is what a Fault does to an operation.
type FaultVerb string

// The verbs.
const (
	Hold      FaultVerb = "hold"      // it waits until it is released
	Fail      FaultVerb = "fail"      // it ends with an error
	Drop      FaultVerb = "drop"      // messages: it never arrives
	Delay     FaultVerb = "delay"     // it takes longer
	Duplicate FaultVerb = "duplicate" // requests: it arrives twice
	Reorder   FaultVerb = "reorder"   // requests: a later request overtakes it
	Corrupt   FaultVerb = "corrupt"   // applies: the result is wrong
	CrashAt   FaultVerb = "crash"     // disk operations: the node crashes
)

// targetSet is the set of operations that a verb applies to.
type targetSet uint8

const (
	requests targetSet = 1 << iota
	answers
	disks
	applies

	anyOperation = requests | answers | disks | applies
)

func (v FaultVerb) targets() targetSet { return VerbIn(string(v)).hits }

// Meets reports whether the verb applies to a kind of operation: one of MessageKinds or
// DiskKinds, or FSM.
func (v FaultVerb) Meets(kind string) bool {
	return slices.ContainsFunc(operations(v), func(o words.Choice) bool { return o.Text == kind })
}

// Kinds of operations in rules, besides MessageKinds and DiskKinds.
const (
	AnyMessage = "message" // any request between two nodes
	AnyDisk    = "disk"    // any disk operation
	FSM        = "fsm"     // applying an entry to a state machine
)

// OpSelector selects the operations of a rule.
type OpSelector struct {
	Kind     string // one of MessageKinds or DiskKinds, AnyMessage, AnyDisk or FSM
	From, To string // messages: nodes, or cond.AllNodes
	Node     string // disks and state machines: a node, or cond.AllNodes
	Answers  bool   // messages: the answers instead of the requests
}

// IncludesReads reports whether the operations include the reads of snapshots.
func (o OpSelector) IncludesReads() bool {
	return o.Kind == AnyDisk || o.Kind == catalog.Restore.Name()
}

// Fault injects a fault into one pending operation. Or it sets a rule, which injects the fault
// into future operations.
type Fault struct {
	Pos
	Verb    FaultVerb
	Machine cond.Ref   // the operation; its Form is 0 for a rule
	Ops     OpSelector // rules: the operations

	By     DelayRange // Delay: extra time; Duplicate: time between both copies, perhaps 0
	With   string     // Fail: name of the error, one of Errors
	After  bool       // Fail, CrashAt on disks: complete the operation first
	Wrote  int        // Fail on appends: number of entries that are still written; 0: none, or all if After is set
	Skip   uint64     // rules: number of operations to skip first
	Count  uint64     // rules: largest number of faults; 0: no limit
	Chance float64    // rules: probability of the fault, above 0; 1 by default
}

// Release releases one held operation, or all.
type Release struct {
	Pos
	Machine cond.Ref
	All     bool
}

// Clear deletes a fault rule, or all of them, and releases what they hold.
type Clear struct {
	Pos
	Rule int
	All  bool
}

// Freeze holds a node's messages in both directions, its disk and its state machine. Raft's own
// timers keep running, unless Fully is set.
type Freeze struct {
	Pos
	Node  string
	Fully bool // pause the whole process, like SIGSTOP
}

// Thaw ends a Freeze.
type Thaw struct {
	Pos
	Node string
}

// Truncate makes a node truncate its log. It plans the necessary commands, shows the plan and
// carries it out.
type Truncate struct {
	Pos
	Machine  cond.Ref // the write or the entry to lose. With it, only Acknowledged, NoWait and Plan can be set
	Node     string   // empty: the node with the shortest plan
	From     uint64   // first index to truncate; 0: the first possible one
	Entries  int      // the fewest entries to truncate, up to entriesMax; 0: any number
	Distinct bool     // each lost write has another value
	NoWait   bool     // only inject the faults, which then end by themselves
	Plan     bool     // only show the plan

	// Acknowledged lets the client be told ok first. It excludes Node and From. Empty: the plan loses no acknowledged write.
	Acknowledged LossWay

	// AtOnce makes NoWait inject the faults now, even if a wait would spare older writes. It has no text: only the cockpit sets
	// it, for a moment that it has chosen, and a run records the commands of the plan.
	AtOnce bool
}

// LossWay is how nodes forget an entry that they have acknowledged.
type LossWay string

// The ways.
const (
	ByPower LossWay = "power" // disks that do not sync lose power
	ByWipe  LossWay = "wipe"  // nodes return with empty disks under their old names
)

const (
	acknowledgedPrefix = "acknowledged="

	distinctWord = "distinct"
	noWaitWord   = "wait=off"
)

// Limits of faults.
const (
	entriesMax   = 100 // of Truncate.Entries. A leader that is cut off must store them before its lease ends
	CountMax     = 1_000_000
	faultTimeMax = time.Hour
	wroteMax     = 10_000 // of Fault.Wrote
)

// String returns the command as text.
func (c Fault) String() string {
	isRule, target := c.Machine.Form == 0, c.Ops.String()
	if !isRule {
		target = c.Machine.String()
	}
	return string(c.Verb) + " " + target +
		optional(c.Verb == Delay || c.Verb == Duplicate && c.By != DelayRange{}, byPrefix+c.By.String()) +
		optional(c.Verb == Fail, withPrefix+c.With) +
		cmp.Or(optional(c.After, afterWord), optional(c.Verb == CrashAt, beforeWord), nonzero(wrotePrefix, c.Wrote)) +
		nonzero(skipPrefix, c.Skip) + nonzero(countPrefix, c.Count) +
		optional(isRule && c.Chance != 1, chancePrefix+strconv.FormatFloat(c.Chance, 'f', -1, 64))
}

// String returns the operations as text.
func (o OpSelector) String() string {
	if o.From == "" {
		return o.Kind + " " + o.Node
	}
	return o.Kind + " " + o.From + ">" + o.To + optional(o.Answers, answersWord)
}

// String returns the command as text.
func (c Release) String() string {
	if c.All {
		return "release " + cond.AllNodes
	}
	return "release " + c.Machine.String()
}

// String returns the command as text.
func (c Clear) String() string {
	if c.All {
		return "clear " + cond.AllNodes
	}
	return "clear " + strconv.Itoa(c.Rule)
}

// String returns the command as text.
func (c Truncate) String() string {
	how := nonempty(acknowledgedPrefix, string(c.Acknowledged)) + optional(c.NoWait, noWaitWord) + optional(c.Plan, planWord)
	if c.Machine.Form != 0 {
		return "truncate " + c.Machine.String() + how
	}
	return "truncate" + nonempty("", c.Node) + nonzero(fromPrefix, c.From) + nonzero(entriesPrefix, c.Entries) +
		optional(c.Distinct, distinctWord) + how
}

// String returns the command as text.
func (c Freeze) String() string { return "freeze " + c.Node + optional(c.Fully, fullyWord) }

// String returns the command as text.
func (c Thaw) String() string { return "thaw " + c.Node }

// MetaKeys returns the keys of raft's stable store. Rules can select writes of the kind "meta"
// by their key. Two of the keys hold a vote.
func MetaKeys() []string { return []string{"current-term", "last-vote-term", "last-vote-cand"} }

// Errors lists the errors of Fail.
func Errors() []struct{ Name, Text string } {
	return []struct{ Name, Text string }{
		{"EIO", "input/output error"},
		{"ENOSPC", "no space left on device"},
		{"EROFS", "read-only file system"},
		{"ECONNRESET", "connection reset by peer"},
		{"ETIMEDOUT", "connection timed out"},
	}
}

// ErrorNameIn returns the name of the one of Errors that an operation's error has, like "EIO", or "".
func ErrorNameIn(err string) string {
	for _, e := range Errors() {
		if strings.Contains(err, e.Text) {
			return e.Name
		}
	}
	return ""
}

// RuleState is the rule that a Fault has made, and what has become of it.
type RuleState struct {
	N       int    `json:"n"`     // from 1, never reused
	Text    string `json:"text"`  // the command that made it
	Fired   uint64 `json:"fired"` // operations so far
	Spent   bool   `json:"spent"` // the rule has reached its Count
	Cleared bool   `json:"-"`     // a cluster forgets such a rule, but the cockpit still lists it

	// A cluster never sets these. Without one, a match that has no event can go unnoticed.
	MayLack    bool `json:"-"` // Fired is only a lower bound
	MayBeSpent bool `json:"-"`
}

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
