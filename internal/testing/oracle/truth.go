package oracle

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"
)

// The fates of a write.
const (
	undecided   = "undecided"
	neverStored = "never stored"
	lost        = "lost"
	committed   = "committed"
	applied     = "applied"
)

const answerOK = "ok"

// Result is what has become of a write.
type Result struct {
	Fate   string        `json:"fate"`
	Answer string        `json:"answer"` // "ok", an error, or empty while the client waits
	Took   time.Duration `json:"took"`
}

// Control has the results of a run, by look and then by write.
type Control [][]Result

// Results returns what had become of the writes at each look.
func (r *Run) Results() Control {
	all := make(Control, len(r.Looks))
	for i, look := range r.Looks {
		for _, w := range truthOf(r.Events[:look.Events]).writes {
			all[i] = append(all[i], w.Result)
		}
	}
	return all
}

// nodes is a set of names.
type nodes map[string]bool

func (n nodes) sorted() []string { return slices.Sorted(maps.Keys(n)) }

// write is a client's call with its entry.
type write struct {
	Result
	number   int    // among the run's writes, from 0
	call     Event  // its birth
	position string // "term/index", or empty if it has no entry

	copies                map[string]string // the newest stored machine of each node
	carriers              map[string]bool   // the machines that its copies have caused
	holders, everStored   nodes
	committers, appliers  nodes // unless a power cut has taken their copies
	isCommitted, hasRival bool
	caches
}

// operation is any machine.
type operation struct {
	Event           // its birth
	marks  []string // what faults did to it: "dropped by rule 2"
	states []string // after its first

	index   int // of a snapshot
	err     string
	heldBy  string
	wasHeld bool
	isOver  bool
}

// truth is a naive reading of events.
type truth struct {
	events     []Event
	writes     []*write
	operations []*operation
	byName     map[string]*operation
	commands   []string
	roles      []Event // the moves of nodes
	wrongData  nodes
	skipsSyncs nodes
}

func truthOf(events []Event) *truth {
	t := &truth{events: events, byName: map[string]*operation{}, wrongData: nodes{}, skipsSyncs: nodes{}}
	for _, e := range events {
		t.takeOperation(e)
		t.takeCache(e)

		isMove := e.Type == "born" || e.Type == "moved" || e.Type == "failed"
		switch {
		case e.Type == "command":
			command, _, _ := strings.Cut(e.Text, " # ")
			t.commands = append(t.commands, command)
		case e.Type == "linked":
			t.takeLink(e)
		case !isMove:
		case e.Kind == "exec":
			t.takeCall(e)
		case e.Kind == "entry":
			t.takeEntry(e)
		case e.Kind == "node":
			t.takeRole(e)
		}
	}

	for _, w := range t.writes {
		w.Fate = w.fate()
	}
	return t
}

// isFinal reports whether a state is in capitals, like DONE and CRASHED.
func isFinal(state string) bool { return state != "" && state[0] < 'a' }

func (t *truth) takeOperation(e Event) {
	op := t.byName[e.Machine]
	if op != nil && e.To != "" {
		op.states = append(op.states, e.To)
		op.err += e.Reason
	}

	switch {
	case e.Type == "born":
		op = &operation{Event: e}
		t.byName[e.Machine] = op
		t.operations = append(t.operations, op)
	case op == nil: // it began before the first write
	case e.Key == "fault":
		op.marks = append(op.marks, e.Value)
	case e.Key == "index":
		op.index = number(e.Value)
	case e.Key == "held-by":
		op.heldBy = e.Value
	case e.Key == "held" && e.Value != "0":
		op.wasHeld = true
	case e.Key == "held" && e.Value == "0":
		op.heldBy = ""
	case isFinal(e.To), e.Type == "abandoned":
		op.isOver = true
	}
}

func (t *truth) takeCall(e Event) {
	if e.Type == "born" {
		t.writes = append(t.writes, &write{
			number: len(t.writes), call: e, copies: map[string]string{}, carriers: map[string]bool{},
			holders: nodes{}, everStored: nodes{}, committers: nodes{}, appliers: nodes{}, caches: newCaches(),
		})
		return
	}

	w, ok := t.writeOf(e.Machine)
	if !ok || !isFinal(e.To) {
		return
	}
	w.Took = e.At - w.call.At
	w.Answer = answerOK
	if e.Type == "failed" {
		w.Answer = e.Reason
	}
}

func (t *truth) takeRole(e Event) {
	t.roles = append(t.roles, e)
	if isFinal(e.To) { // its next life builds its data anew
		delete(t.wrongData, e.Node)
	}
}

func (t *truth) takeEntry(e Event) {
	entry := t.byName[e.Machine]
	if entry == nil {
		return
	}
	if e.To == "APPLIED" && slices.ContainsFunc(entry.marks, spoilsData) {
		t.wrongData[e.Node] = true
	}

	for _, w := range t.writes {
		if w.isCopy(entry) {
			w.position = entry.Subject
			w.takeCopy(e)
		} else if e.To == "committed" && excludes(entry.Subject, w.position) {
			w.hasRival = true
		}
	}
}

func (w *write) isCopy(op *operation) bool {
	return op != nil && op.Kind == "entry" && strings.Replace(op.Label, "=", " ", 1) == w.call.Label
}

func (t *truth) takeLink(e Event) {
	for _, w := range t.writes {
		if w.isCopy(t.byName[e.Cause]) {
			w.carriers[e.Machine] = true
		}
	}
}

func spoilsData(mark string) bool {
	return strings.HasPrefix(mark, "fail") || strings.HasPrefix(mark, "corrupt")
}

// excludes reports whether no log can have two different entries. Its terms never fall.
func excludes(entry, other string) bool {
	return indexOf(entry) == indexOf(other) || indexOf(entry) < indexOf(other) && termOf(entry) > termOf(other)
}

// termOf returns the term in "term/index", or 0.
func termOf(position string) int {
	term, _, _ := strings.Cut(position, "/")
	return number(term)
}

// indexOf returns the index in "term/index", or 0.
func indexOf(position string) int {
	_, index, _ := strings.Cut(position, "/")
	return number(index)
}

// number returns 0 for a text that is none.
func number(text string) int {
	n, _ := strconv.Atoi(text)
	return n
}

func (w *write) takeCopy(e Event) {
	switch e.To {
	case "stored":
		w.holders[e.Node] = true
		w.everStored[e.Node] = true
		w.copies[e.Node] = e.Machine
	case "TRUNCATED", "OVERWRITTEN":
		if w.copies[e.Node] == e.Machine { // a node can store the same entry over an older copy
			delete(w.holders, e.Node)
		}
	case "committed":
		w.isCommitted = true
		w.committers[e.Node] = true
	case "APPLIED":
		w.appliers[e.Node] = true
	}
}

func (w *write) fate() string {
	wasStored := len(w.everStored) > 0
	switch {
	case len(w.appliers) > 0:
		return applied
	case len(w.committers) > 0:
		return committed
	case !wasStored && w.Answer != "":
		return neverStored
	case w.hasRival, wasStored && len(w.holders) == 0:
		return lost
	}
	return undecided
}

// writeOf returns the write of a call. If there is none, it returns the last write and false.
func (t *truth) writeOf(call string) (*write, bool) {
	for _, w := range t.writes {
		if w.call.Machine == call {
			return w, true
		}
	}
	return t.writes[len(t.writes)-1], false
}
