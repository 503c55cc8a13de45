package oracle

import (
	"regexp"
	"slices"
	"strings"
)

// rowChecks apply to the tree of a write.
var rowChecks = []check{
	{"resends fill the tree", resendsFillTree},
	{"held operation has no row", heldWithoutRow},
	{"truncation has no row", truncationWithoutRow},
	{"cursor is not on the selection", cursorBesideSelection},
	{"row of an unknown fault", unknownFault},
	{"wrong state of a fault", wrongFaultState},
}

var requestRow = regexp.MustCompile(`AppendEntries to (n\d(, )?)+`)

// receivers returns the nodes that the messages of a row go to.
func (r row) receivers() []string { return nodeName.FindAllString(requestRow.FindString(r.label), -1) }

// resendsFillTree allows a row for each way in which requests have failed, because a fold only says what is true of all its members.
func resendsFillTree(s *scene) string {
	const tooMany = 3
	tries := map[string]int{}
	endings := map[string]map[string]bool{}
	for _, r := range s.tree {
		if r.state != "failed" && r.state != "rejected" {
			continue
		}
		for _, peer := range r.receivers() {
			if endings[peer] == nil {
				endings[peer] = map[string]bool{}
			}
			endings[peer][r.label+r.state] = true
			tries[peer]++
			if repeats := tries[peer] > len(endings[peer]); repeats && tries[peer] >= tooMany {
				return "to " + peer
			}
		}
	}
	return ""
}

func heldWithoutRow(s *scene) string {
	for _, op := range s.operations {
		isHeldByUser := op.heldBy == "hand" || strings.HasPrefix(op.heldBy, "rule")
		if isHeldByUser && !op.isOver && s.carries(op, s.write) && !slices.ContainsFunc(s.tree, op.isShownBy) {
			return op.Machine + " on " + op.Node
		}
	}
	return ""
}

var indexRange = regexp.MustCompile(`(\d+)\.\.(\d+)`)

// carries reports whether an operation stores, sends or applies a write's entry.
func (t *truth) carries(op *operation, w *write) bool {
	if op.Kind == "entry" {
		return op.Subject == w.position
	}

	index := indexOf(w.position)
	span := indexRange.FindStringSubmatch(op.Subject + " " + op.Label)
	hasIndex := span != nil && number(span[1]) <= index && index <= number(span[2])
	hasEntry := slices.ContainsFunc(t.operations, func(o *operation) bool { return o.Node == op.Node && o.Subject == w.position })
	return (op.Kind == "append" || op.Kind == "append-rpc") && hasIndex && hasEntry && !w.hasRival
}

func (op *operation) isShownBy(r row) bool {
	isOnNode := r.node == op.Node || strings.Contains(r.label, op.Node) // several nodes can share a row
	switch op.Kind {
	case "exec":
		return strings.HasPrefix(r.label, op.Label)
	case "truncate":
		return r.node == op.Node && strings.HasPrefix(r.label, "removes")
	case "append":
		return isOnNode && strings.Contains(r.label, "write")
	case "entry":
		return isOnNode && strings.HasPrefix(r.label, "entry")
	}
	_, receiver, _ := strings.Cut(op.Subject, ">")
	return slices.Contains(r.receivers(), receiver)
}

// No other check can judge a row whose command the oracle does not find. Add new words to labels.go.
func unknownFault(s *scene) string {
	for _, r := range s.faultRows() {
		if len(s.commandsOf(r)) == 0 {
			return r.label
		}
	}
	return ""
}

func wrongFaultState(s *scene) string {
	for _, r := range s.faultRows() {
		var states []faultState // a row can stand for several commands
		for _, i := range s.commandsOf(r) {
			if r.state == "" && EndOf(s.commands[i]) != "" {
				return r.label
			}
			states = append(states, s.stateOf(s.commands[i], s.commands[i+1:]))
		}

		shown := ended
		if r.state == "active" {
			shown = active
		}
		if len(states) > 0 && !slices.Contains(states, shown) && !slices.Contains(states, debatable) {
			return r.label
		}
	}
	return ""
}

type faultState int

const (
	debatable faultState = iota
	active
	ended
)

// stateOf returns the state of a fault after some later commands.
func (t *truth) stateOf(command string, later []string) faultState {
	command, _, _ = strings.Cut(command, " for=")
	verb, object := verbAndObject(command)
	isOneShot := strings.Contains(command, "#") || strings.Contains(command, " count=1")
	isPartlyHealed := verb == "cut" && slices.ContainsFunc(later, func(c string) bool { return strings.HasPrefix(c, "heal ") })
	hasNodeGone := slices.ContainsFunc(t.roles, func(e Event) bool { return e.Node == object && isFinal(e.To) })

	switch {
	case isOneShot && len(t.hitBy(command)) > 0:
		return t.hitBy(command)[0].stateOfFault(verb)
	case verb == "elect", verb == "timeout", verb == "restart":
		return ended
	case slices.Contains(later, EndOf(command)), verb == "cut" && slices.Contains(later, "heal"):
		return ended
	case EndOf(command) == "", isPartlyHealed, verb == "freeze" && hasNodeGone:
		return debatable
	}
	return active
}

// stateOfFault returns the state of a fault that has hit only this operation.
func (op *operation) stateOfFault(verb string) faultState {
	switch {
	case verb == "crash": // its node may still be down
		return debatable
	case op.isOver && op.heldBy == "":
		return ended
	case !op.isOver && op.heldBy != "" && verb == "hold":
		return active
	}
	return debatable
}
