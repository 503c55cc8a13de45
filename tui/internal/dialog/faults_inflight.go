package dialog

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/injected"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/sm/diskwork"
	"raftscope/tui/internal/grid"
)

// operationClass is a sort of pending operation. Each sort has its own faults.
type operationClass uint8

const (
	noOperation operationClass = iota
	diskOperation
	request
	requestCopy // the second copy of a duplicated request whose first copy was lost
	answer
	apply
)

// operationOf returns the pending operation of a machine.
func operationOf(v replay.View, m replay.MachineView) operationClass {
	if !m.Known() {
		return noOperation
	}
	kind, state := m.Kind().Model(), m.StateName()
	if late, ok := v.Late(m.Machine); ok {
		state = late.What
	} else if !m.Open() {
		return noOperation
	}
	switch {
	case catalog.IsDisk(kind):
		return diskOperation
	case kind == catalog.Entry && state == catalog.Applying:
		return apply
	case !catalog.IsMessage(kind) || m.Open() && !inFlight(v, m):
		return noOperation
	case state == catalog.Sent && wasLost(v, m): // only its copy is left
		return requestCopy
	case state == catalog.Sent && hasArrived(v, m):
		return answer
	case state == catalog.Sent:
		return request
	case state == catalog.Answered:
		return answer
	}
	return noOperation
}

// sortOfRow is operationOf, but a message and a disk operation keep their sort when nothing is pending.
func sortOfRow(v replay.View, m replay.MachineView) operationClass {
	switch op := operationOf(v, m); {
	case op != noOperation:
		return op
	case facts.IsMessage(m):
		return request
	case facts.IsDisk(m):
		return diskOperation
	}
	return noOperation
}

// isQueued reports whether a disk operation waits for an earlier one. A held one is pending too, even on a disk that is free.
func isQueued(v replay.View, m replay.MachineView) bool {
	isAhead := func(p replay.Pending) bool {
		return p.Node == m.Node() && p.Machine.ID() < m.ID() && operationOf(v, v.Of(p.Machine)) == diskOperation
	}
	return m.StateName() == catalog.Pending && (!m.IsHeld() || slices.ContainsFunc(v.Pending(), isAhead))
}

// inFlight reports whether a message that its sender waits for is held or will arrive.
func inFlight(v replay.View, m replay.MachineView) bool {
	p, ok := v.PendingOf(m.Machine)
	if !ok || p.Held {
		return ok
	}
	_, lost := v.Lost(m.Machine)
	return p.Due > v.Now() && !lost
}

// wasLost reports whether a fault has ended a request. It need not be the last one: later faults hit its copy.
func wasLost(v replay.View, m replay.MachineView) bool {
	for _, i := range m.Events() {
		if e := v.Timeline().Event(int(i)); e.Type == sm.Attributed && e.Key == catalog.AttrFault {
			if f, _ := catalog.ParseFault(e.Text); f.Over() {
				return true
			}
		}
	}
	return false
}

// hasArrived reports whether a request has reached a node that is down. No event says so, and
// the request is still in the state "sent". But it was due, so a later hold or delay is about
// the answer.
func hasArrived(v replay.View, m replay.MachineView) bool {
	var due sm.Time // 0: not known, because it is held
	for _, i := range m.Events() {
		e := v.Timeline().Event(int(i))
		next := e.Due
		switch {
		case e.Type == sm.Born || e.Type == sm.Moved:
			due = next // in the past if the request was hidden and arrived before it was held
		case e.Type != sm.Attributed || e.IsText:
			continue
		case e.Key == catalog.AttrDue:
			next = sm.Time(e.Num)
		case e.Key != catalog.AttrHeld || e.Num == 0:
			continue
		}
		if due != 0 && due <= e.At {
			return true
		}
		due = next
	}
	return false
}

// operation returns the faults of an operation, of the next one like it, and of all like it.
func (b *menuBuilder) operation(m replay.MachineView) []MenuPage {
	own := b.nodeOf(m)
	node := b.nodeColumn(m, own)
	if own != m.Node() {
		node.Items = append(node.Items, b.allFaults("", m.Node(), b.nodeMenu(m.Node(), 0)))
	}
	page := func(scope string, items []MenuItem) MenuPage {
		return b.withActive(MenuPage{
			Title: "faults on " + b.called(m), About: grid.Clean(m.Name()), Scope: scope, First: "H",
			Columns: []MenuColumn{{Items: items}, node},
		})
	}
	pages := []MenuPage{page("this one", b.onThis(m))}
	if ops, scope, ok := b.like(m); ok {
		pages = append(pages, page("the next one", b.onFuture(ops, 1)), page("every one "+scope, b.onFuture(ops, 0)))
	}
	return pages
}

// nodeOf returns the node that the letters of an operation's menu hit. That of a message is its receiver, if the cluster has it.
func (b *menuBuilder) nodeOf(m replay.MachineView) string {
	if _, to, _ := m.Ends(); facts.IsMessage(m) && slices.Contains(b.Roster(), to) {
		return to
	}
	return m.Node()
}

// nodeColumn returns the common faults of the selected row's node, and the way to the others. They are those of the node's own menu, so
// a letter does the same whether or not something is in flight.
func (b *menuBuilder) nodeColumn(selected replay.MachineView, node string) (c MenuColumn) {
	_, entry, _ := selected.Position()
	all := b.nodeMenu(node, entry)
	name := b.name(node)

	for _, common := range [...]struct{ key, verb string }{{"c", "crash"}, {"p", "partition"}, {"r", "restart"}, {"s", "shut down"}, {"z", "freeze"}} {
		if i := all.find(common.key); i >= 0 {
			it := all.items()[i]
			it.Label = common.verb + " " + name
			c.Items = append(c.Items, it)
		}
	}
	c.Items = append(c.Items, b.allFaults("N", node, all))
	return c
}

// allFaults returns the choice that opens the menu of a node.
func (b *menuBuilder) allFaults(key, node string, menu *Menu) MenuItem {
	return MenuItem{Key: key, Label: "all faults on " + b.name(node) + "…", Effect: "Lists the faults of the node, and lets you choose more nodes.", Menu: menu}
}

// called returns what an operation is called. That names the result of nodeOf, and no other node.
func (b *menuBuilder) called(m replay.MachineView) string {
	node, kind := b.name(b.nodeOf(m)), m.Kind().Model()
	switch op := sortOfRow(b.View, m); {
	case op == diskOperation:
		return node + "'s disk " + diskwork.Of(kind).Noun
	case op == apply:
		return node + "'s FSM, applying"
	case b.nodeOf(m) == m.Node():
		return node + "'s request"
	case op == answer:
		return node + "'s response"
	}
	return injected.NounOf(grammar.OpSelector{Kind: kind.Name()}) + " to " + node
}

// ends returns the sender and the receiver of a message, or the node of another operation.
func (b *menuBuilder) ends(m replay.MachineView) (from, to string) {
	if from, to, ok := m.Ends(); ok {
		return b.name(from), b.name(to)
	}
	return b.name(m.Node()), b.name(m.Node())
}

// like returns the part of a rule that selects future operations like this one, and says where they
// happen. ok is false if rules cannot select them.
func (b *menuBuilder) like(m replay.MachineView) (ops grammar.OpSelector, where string, ok bool) {
	ops = grammar.OpSelector{Kind: m.Kind().Name(), Node: m.Node()}
	where = "on " + b.name(m.Node())
	switch op := sortOfRow(b.View, m); op {
	case apply:
		ops.Kind = grammar.FSM
	case request, requestCopy, answer:
		from, to, ok := m.Ends()
		if !ok || from != m.Node() || to == "" {
			return ops, "", false
		}
		ops.Node, ops.From, ops.To, ops.Answers = "", from, to, op == answer
		where = "from " + b.name(from) + " to " + b.name(to)
		if ops.Answers {
			where = "from " + b.name(to) + " to " + b.name(from)
		}
	}
	return ops, where, grammar.Hold.Meets(ops.Kind)
}

// onThis returns the faults of one operation.
func (b *menuBuilder) onThis(m replay.MachineView) []MenuItem {
	op, kind := operationOf(b.View, m), m.Kind().Name()
	if op == apply {
		kind = grammar.FSM
	}
	from, to := b.ends(m)
	all := faultsOn(kind, "It", from, to, func(f grammar.Fault) grammar.Fault { f.Machine = m.Ref(); return f })
	for i := range all {
		it := &all[i]
		if op == noOperation && !(it.Key == "H" && m.IsHeld()) {
			*it = refuseIf(*it, true, b.whyOver(m))
			it.Command = "" // the cluster would refuse it, so it is nothing to edit
			continue
		}

		switch it.Key {
		case "D", "b":
			if !m.Open() {
				it.Effect = "It never arrives. " + from + " has already given up waiting for a response."
			}
		case "H":
			if m.IsHeld() {
				*it = item("H", "release", grammar.Release{Machine: m.Ref()}, b.released(m))
			}
		case "T":
			*it = refuseIf(*it, op == requestCopy, "It was dropped, and only its copy is in flight.")
			*it = refuseIf(*it, op == answer, "It has arrived already. Only a request in flight can be delivered twice.")
		case "Y":
			*it = refuseIf(*it, op == requestCopy, "It was dropped, and only its copy is in flight.")
			*it = refuseIf(*it, op == answer, "It has arrived already. Only a request in flight can be overtaken.")
			_, waits := catalog.ParseHolds(m.Text(catalog.AttrHeldBy)).Find(catalog.HoldOvertaking)
			*it = refuseIf(*it, m.IsHeld() && waits, "It is already waiting for a later request to overtake it.")
		case "f", "x":
			*it = refuseIf(*it, op == apply && m.Text(catalog.AttrType) == catalog.TypeConfiguration, "It is a configuration, and only the apply of a command has a result.")
		case "a", "J":
			*it = refuseIf(*it, isQueued(b.View, m), "It has not begun, because the disk is still busy with an earlier operation.")
		}
	}
	return b.forApp(all)
}

// whyOver says why no fault can hit a message or a disk operation now.
func (b *menuBuilder) whyOver(m replay.MachineView) string {
	why := "It has ended."
	if facts.IsMessage(m) {
		switch trip := facts.TripOf(b.View, m); {
		case trip.IsLost():
			why = "It is lost."
		case m.Open() && trip.Request.Fate == facts.LegArrived:
			why = "It has arrived, and there is no response yet."
		}
	}

	if _, _, hasRules := b.like(m); hasRules {
		return why + " Press tab for the next one."
	}
	return why
}

// onFuture returns the faults of future operations: of the next one, or of all if count is 0.
func (b *menuBuilder) onFuture(ops grammar.OpSelector, count uint64) (all []MenuItem) {
	it, from, to := "The next one", b.name(ops.From), b.name(ops.To)
	if count == 0 {
		it = "Each one"
	}
	if ops.Node != "" {
		from = b.name(ops.Node)
	}
	for _, item := range faultsOn(ops.Kind, it, from, to, func(f grammar.Fault) grammar.Fault {
		f.Ops, f.Count, f.Chance = ops, count, 1
		return f
	}) {
		if !ops.Answers || item.Key != "T" && item.Key != "Y" { // only requests can be resent
			all = append(all, item)
		}
	}
	return b.forApp(all)
}

// faultsOn returns the faults that apply to a kind of operation. it is the subject of the
// sentences, and on adds to a command what it acts on.
//
//raftscope:covers faultVerb
func faultsOn(kind, it, from, to string, on func(grammar.Fault) grammar.Fault) (all []MenuItem) {
	add := func(key, label string, f grammar.Fault, effect string) {
		if f.Verb.Meets(kind) {
			all = append(all, item(key, label, on(f), effect))
		}
	}
	meanwhile := ". Everything else continues."
	switch kind {
	case catalog.Append.Name(), catalog.Truncate.Name(): // raft's main goroutine waits for them
		meanwhile = ", and so does raft on " + from + "."
	case catalog.Meta.Name(): // usually it waits for these too
		meanwhile = "."
	}
	add("H", "hold", grammar.Fault{Verb: grammar.Hold}, it+" waits until you release it"+meanwhile)
	add("D", "drop", grammar.Fault{Verb: grammar.Drop}, it+" never arrives. "+from+" only notices after its RPC timeout.")
	all = append(all, editItem("d", "delay", on(grammar.Fault{Verb: grammar.Delay, By: slower}), it+" takes 20 ms longer."))
	add("T", "deliver twice", grammar.Fault{Verb: grammar.Duplicate}, it+" reaches "+to+" twice.")
	add("Y", "let the next one overtake it", grammar.Fault{Verb: grammar.Reorder}, it+" waits until a later one has overtaken it.")
	switch {
	case kind == grammar.FSM:
		add("f", "fail", grammar.Fault{Verb: grammar.Fail, With: "EIO"}, it+" returns an error and changes nothing. Raft on "+from+" continues.")
		add("x", "give it a wrong result", grammar.Fault{Verb: grammar.Corrupt}, it+" stores a wrong value on "+from+". Raft does not notice.")
	case grammar.CrashAt.Meets(kind):
		add("f", "fail", grammar.Fault{Verb: grammar.Fail, With: "EIO"}, it+" is not done, and raft on "+from+" gets an I/O error.")
		add("a", "crash after it", grammar.Fault{Verb: grammar.CrashAt, After: true}, it+" is done. Then "+from+" crashes, before it can tell anybody.")
		add("J", "do it, but report an error", grammar.Fault{Verb: grammar.Fail, With: "EIO", After: true}, it+" is done, but raft on "+from+" gets an I/O error.")
	default:
		add("b", "break its connection", grammar.Fault{Verb: grammar.Fail, With: "ECONNRESET"}, from+` gets the error "connection reset by peer".`)
	}
	return all
}
