package grammar

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar/synonym"
)

// links reads SIDE | SIDE or SIDE > SIDE.
func (r *Reader) links() Cut {
	left, right, oneWay := r.sides(func() bool { return r.Done() })
	return Cut{r.At, left, right, oneWay}
}

// heal reads nothing, or what cut reads.
func (r *Reader) heal() Command {
	if r.Done() {
		return Heal{Pos: r.At}
	}
	return Heal(r.links())
}

// sides reads two lists of nodes, separated by | or >, until ends is true. No node can occur twice.
func (r *Reader) sides(ends func() bool) (left, right []string, oneWay bool) {
	const bothWays = "|"
	r.Cursor = r.Split(bothWays, arrow)
	for r.Err == nil {
		left = append(left, r.otherNode(left...))
		if r.Word(bothWays, "both directions") {
			break
		}
		if oneWay = r.Word(arrow, "only this direction"); oneWay {
			break
		}
		if r.Done() || len(left) == len(r.script.scope.Nodes)-1 { // the other side needs a node too
			r.Fail(r.Peek(), "| or >, and the nodes on the other side")
		}
	}
	for r.Err == nil && (len(right) == 0 || !ends()) {
		right = append(right, r.otherNode(append(right, left...)...))
	}
	return left, right, oneWay
}

// stop reads NODE [abruptly].
func (r *Reader) stop() Command {
	return Stop{r.At, r.Node(), r.Word("abruptly", "only wait for the disk, and close the connections of all clients")}
}

// crash reads a node, or a disk operation and its options.
func (r *Reader) crash() Command {
	w, disk := r.Peek(), operations(CrashAt)
	r.Offer(w, words.Choices(cond.NodeDoc, r.script.scope.Nodes)...) // they are meant most often
	r.Offer(w, disk...)
	if r.atMachine(words.Operation, string(CrashAt)) || !w.Quoted && slices.Contains(words.Texts(disk), w.Text) {
		return fault(CrashAt)(r)
	}
	node := r.Node()
	r.explain("; or a disk operation like append")
	return r.crashOf(node)
}

// prefixedIndex reads a prefix and an index, like from=7.
func (r *Reader) prefixedIndex(prefix, what string) uint64 {
	v, ok := r.prefixed(prefix, "INDEX", what)
	if !ok {
		r.Fail(r.Peek(), prefix+"INDEX, "+what)
	}
	return r.number(v, what+",", 1, IndexMax)
}

// truncate reads [NODE] [from=INDEX] [entries=N [distinct]] or MACHINE, and then [acknowledged=WAY] [wait=off] [plan].
func (r *Reader) truncate() Command {
	c := Truncate{Pos: r.At}
	how := func() {
		c.Acknowledged = r.lossWay(c)
		c.NoWait = r.Word(noWaitWord, "only inject the faults, which then end by themselves")
		c.Plan = r.Word(planWord, "only show the plan")
	}

	w := r.Peek()
	mayBeMachine := w.Typed() != "" && !slices.Contains(r.script.scope.Nodes, w.Text) // at first, machines would hide the nodes
	if mayBeMachine && r.atMachine(words.Machine, "") {
		c.Machine = r.ref()
		how()
		return c
	}

	end := func() {
		const what = "the first index to truncate"
		if v, ok := r.prefixed(fromPrefix, "INDEX", what); ok {
			c.From = r.number(v, what+",", 1, IndexMax)
		}
		const many = "how many entries to truncate"
		if v, ok := r.prefixed(entriesPrefix, "N", many); ok {
			c.Entries = int(r.number(v, many+",", 1, entriesMax))
		}
		c.Distinct = c.Entries > 0 && r.Word(distinctWord, "give each write another value")
		how()
	}
	end()
	if c == (Truncate{Pos: r.At}) && !r.Done() {
		r.Also(nothingMore)
		c.Node = r.Node()
		end()
	}
	return c
}

// lossWay reads the optional acknowledged=WAY of a truncation. c has the words before it.
func (r *Reader) lossWay(c Truncate) LossWay {
	if c.Node != "" || c.From != 0 {
		if w := r.Peek(); strings.HasPrefix(w.Text, acknowledgedPrefix) {
			r.Fail(w, "no "+acknowledgedPrefix+" after a node or "+fromPrefix+", because only the leader acknowledges writes, at the end of its log")
		}
		return ""
	}

	v, ok := r.prefixed(acknowledgedPrefix, "WAY", "lose the write after its client is told ok")
	if !ok {
		return ""
	}
	way := LossWay(v.Text)
	r.suggest(v, string(ByPower), "disks that do not sync lose power")
	r.suggest(v, string(ByWipe), "nodes return with empty disks under their old names")
	if way != ByPower && way != ByWipe {
		r.Fail(v, "how nodes forget the write: power or wipe")
	}
	return way
}

// disk reads NODE full [only=growth], NODE unreadable INDEX, NODE nosync [flush=DURATION] or NODE heal [FAULT].
func (r *Reader) disk() Command {
	c := Disk{Pos: r.At, Node: r.Node()}
	c.State = DiskState(r.Choose("the state of the disk: ", []words.Choice{
		{Text: string(DiskFull), Doc: "all writes fail, the worst case. Add only=growth for ext4"},
		{Text: string(DiskUnreadable), Doc: "INDEX: an entry becomes unreadable"},
		{Text: string(DiskNoSync), Doc: "writes are fast, but a power cut loses them"},
		{Text: string(DiskHeal), Doc: "the disk works again"},
	}))

	switch c.State {
	case DiskFull:
		c.OnlyGrowth = r.Word(onlyGrowthWord, "only appends and snapshots fail, as on ext4")
	case DiskNoSync:
		c.Flush = r.flush()
	case DiskHeal:
		c.Only = r.healedFault()
	}

	if c.Fault() == DiskUnreadable {
		c.Index = r.Uint("the index of the unreadable entry,", 1, IndexMax)
	}
	return c
}

// healedFault reads the one fault of a disk that ends. It returns "" if none is named.
func (r *Reader) healedFault() DiskState {
	switch {
	case r.Word(string(DiskFull), "only make room"):
		return DiskFull
	case !r.meansNode(string(DiskNoSync)) && r.Word(string(DiskNoSync), "only flush the cache, and sync again"):
		return DiskNoSync
	case r.Word(string(DiskUnreadable), "INDEX: only make this entry readable"):
		return DiskUnreadable
	}
	return ""
}

// diskQueue reads NODE append N, NODE truncate from=INDEX, NODE compact to=INDEX
// or NODE close.
func (r *Reader) diskQueue() Command {
	c := DiskQueue{Pos: r.At, Node: r.Node()}
	c.Op = QueueOp(r.Choose("an operation to queue: ", []words.Choice{
		{Text: string(QueueAppend), Doc: "N: write N entries"},
		{Text: string(QueueTruncate), Doc: "from=INDEX: remove the end of the log"},
		{Text: string(QueueCompact), Doc: "to=INDEX: remove the beginning of the log"},
		{Text: string(QueueClose), Doc: "close the queue. Operations that have not begun fail"},
	}))
	switch c.Op {
	case QueueAppend:
		c.N = int(r.Uint("how many entries to write,", 1, queueEntriesMax))
	case QueueTruncate:
		c.Index = r.prefixedIndex(fromPrefix, "the first index to truncate")
	case QueueCompact:
		c.Index = r.prefixedIndex(toPrefix, "the last index to remove")
	}
	return c
}

// start reads NODE ... or all.
func (r *Reader) start() Command {
	c := Start{Pos: r.At}
	if r.Word(cond.AllNodes, "all nodes that are down") {
		return c
	}
	for r.Err == nil && (len(c.Nodes) == 0 || !r.Done()) {
		c.Nodes = append(c.Nodes, r.otherNode(c.Nodes...))
	}
	return c
}

// timeouts reads NODE xFACTOR.
func (r *Reader) timeouts() Command {
	c := Timeouts{Pos: r.At, Node: r.Node()}
	w := r.Take()
	r.suggest(w, "x0.5", "twice as fast")
	r.suggest(w, "x2", "twice as slow")
	r.OfferFree(w, timesMark+words.Decimals)
	text, ok := strings.CutPrefix(w.Text, timesMark)
	var err error
	c.Factor, err = strconv.ParseFloat(text, 64)
	const decimals = 5 // more would make no difference
	_, fraction, _ := strings.Cut(text, ".")
	if !ok || w.Quoted || err != nil || strings.Trim(text, words.Decimals) != "" || len(fraction) > decimals || c.Factor < factorMin || c.Factor > factorMax {
		r.Fail(w, fmt.Sprintf("a factor from x%v to x%v, like x0.5", factorMin, factorMax))
	}
	return c
}

// change reads NODE [wait].
func change(verb ChangeVerb) func(*Reader) Command {
	return func(r *Reader) Command {
		return Change{Pos: r.At, Verb: verb, Node: r.Node(), Anyway: r.anyway(), Wait: r.wait()}
	}
}

// transfer reads [NODE] [wait].
func (r *Reader) transfer() Command {
	c := Transfer{Pos: r.At, Wait: r.wait()}
	if !c.Wait && !r.Done() {
		c.Node, c.Wait = r.Node(), r.wait()
	}
	return c
}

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
