package grammar

import (
	"cmp"
	"regexp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
)

// PrintChoice describes a subject of print.
type PrintChoice struct {
	What    PrintSubject
	Doc     string
	Options []string // names of its options
}

// Prints lists all subjects of print.
func Prints() []PrintChoice {
	return []PrintChoice{
		{PrintTree, "OPERATION: what it caused, on all nodes", []string{"--moves", "--all", "--depth", "--kind", "--json", "--real"}},
		{PrintPages, "OPERATION: the pages and syncs of a disk operation", nil},
		{PrintView, "PAGE: a page of the cockpit, for a slide", nil},
		{PrintNode, "NODE: its vote, timers, log and followers", nil},
		{PrintData, "NODE: its keys and values", nil},
		{PrintLogs, "the logs of all nodes side by side", []string{"--views"}},
		{PrintWinners, "who can win the next election, and what each would remove", nil},
		{PrintNodes, "role, term and indexes of every node", nil},
		{PrintSettings, "the options of raft and of the simulation", nil},
		{PrintDigest, "the digest of all events", nil},
		{PrintEvents, "every event so far", []string{"--json", "--real"}},
		{PrintOutcomes, "what happened to every write, and what its client was told", []string{"failed"}},
		{PrintHistory, "what every client was told, and whether it is linearizable", []string{"--json"}},
		{PrintLog, "the lines of raft's own log", []string{"--json", "--real"}},
		{PrintHeld, "held operations, and what waits for them", nil},
		{PrintRules, "the fault rules, and their matches", nil},
		{PrintBreaks, "the breakpoints, and how often each was hit", nil},
		{PrintGoroutines, "NODE: where each goroutine is in raft, and what it waits for", nil},
		{PrintStack, "OPERATION: raft's stack at its latest move", nil},
		{PrintRaft, "NODE: raft's own fields", []string{"--field"}},
	}
}

func isPrintWord(word string) bool {
	return slices.ContainsFunc(Prints(), func(p PrintChoice) bool { return string(p.What) == word })
}

// print reads NODE, OPERATION, or WHAT with its argument and options. If a node has the name of a subject, the subject
// wins, and print node NAME prints the node. Pages, view and the subjects about the source only win if their argument follows.
func (r *Reader) print() Command {
	var known []words.Choice
	for _, p := range Prints() {
		known = append(known, words.Choice{Text: string(p.What), Doc: p.Doc})
	}
	c, w := Print{Pos: r.At}, r.Peek()
	needsArgument := PrintSubject(w.Text).AboutSource() || PrintSubject(w.Text) == PrintPages || PrintSubject(w.Text) == PrintView
	lacksArgument := needsArgument && r.PeekSecond().Text == "" // so a node of that name is the only meaning
	switch isNode := w.Is(LeaderNode) || !r.Done() && r.script.scope.HasNode(w); {
	case w.Typed() != "" && r.atMachine(words.Machine, ""): // at first, the many machines would hide the other completions
		c.What = PrintMachine
	case isNode && (!isPrintWord(w.Text) || lacksArgument):
		c.What = PrintNode
	default:
		if w.Typed() == "" {
			r.OfferFree(w, words.AnyText)
		}
		r.suggest(w, LeaderNode, "the leader at that time")
		r.Offer(w, words.Choices(cond.NodeDoc, slices.DeleteFunc(slices.Clone(r.script.scope.Nodes), isPrintWord))...)
		c.What = PrintSubject(r.Choose("a node, an operation or ", known))
		r.explainVariable(w)
	}
	switch c.What {
	case PrintView:
		r.view(&c)
		return c
	case PrintTree, PrintPages, PrintMachine, PrintStack:
		c.Machine = r.Machine()
	case PrintNode, PrintData, PrintGoroutines, PrintRaft:
		if c.What == PrintData && r.script.hasApp() && r.Done() { // that prints all nodes
			return c
		}
		c.Node = r.target()
	}
	for _, p := range Prints() {
		if p.What == c.What {
			r.printOptions(&c.Options, p.Options)
		}
	}
	return c
}

// explainVariable replaces the error for an unknown word after print. In the cockpit, that is most likely a variable of the source.
func (r *Reader) explainVariable(w words.Word) {
	e, failed := r.Err.(*Error)
	if failed && w.Text != "" && r.script.hasMore("debug") {
		e.Expected = "a node, an operation, a field like r.commitIndex, or a subject like logs. For a local variable, " + human.TypeMark + "debug"
	}
}

var fieldPath = regexp.MustCompile(`^\w[\w.\[\]-]*$`)

// raftField checks the form of a field's name. Only a running raft knows which fields there are.
func (r *Reader) raftField(v words.Word) string {
	r.OfferFree(v, words.AnyText)
	if !fieldPath.MatchString(v.Text) {
		r.Fail(v, "a field of raft, like commitIndex")
	}
	return v.Text
}

// printOptions reads the options with these names.
func (r *Reader) printOptions(o *PrintOptions, names []string) {
	flag := func(field *bool) func(words.Word) { return func(words.Word) { *field = true } }
	all := map[string]commandOption{
		"--moves": {doc: "all moves of all operations", set: flag(&o.Moves)},
		"--all":   {doc: "also other writes' entries, and the past of older ones", set: flag(&o.All)},
		"--views": {doc: "the log according to raft, the store, the FSM and the leader", set: flag(&o.Views)},
		"failed":  {doc: "only the writes that failed, by fate", set: flag(&o.Failed)},
		"--json":  {doc: "print JSON", set: flag(&o.JSON)},
		"--real":  {doc: "include real durations", set: flag(&o.Real)},
		"--depth": {doc: "N: how many levels below the root, 0 for all", next: true, set: func(v words.Word) {
			o.Depth = cmp.Or(int(r.number(v, "a number of levels", 0, DepthMax)), DepthMax) // 0 is all, also under run --depth
		}},
		"--field": {doc: "NAME: show this field first", next: true, set: func(v words.Word) { o.Field = r.raftField(v) }},
		"--kind": {doc: "A,B: only operations of these kinds", next: true, set: func(v words.Word) {
			o.Kinds, r.Err = cond.ReadKinds(r.Cursor, v, r.script.scope)
		}},
	}
	var named []commandOption
	for _, name := range names {
		option := all[name]
		option.name = name
		named = append(named, option)
	}
	r.options(named)
}
