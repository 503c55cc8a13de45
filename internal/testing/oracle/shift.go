package oracle

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
)

// Any fault can change the order of random draws. With "delay disk n1 by=1us", another node may win the next election, and so a
// write is lost instead of applied. No event connects the two, and a screen that blamed the delay would mislead.

// negligible is a delay far below the time of any message or disk write.
const negligible = 50 * time.Microsecond

// onlyShifts reports whether a fault touched nothing that could decide about a write.
func (t *truth) onlyShifts(line string, w *write) bool {
	for command := range strings.SplitSeq(line, " ; ") {
		if t.couldDecide(command, w) {
			return false
		}
	}
	return true
}

func (t *truth) couldDecide(command string, w *write) bool {
	verb, _ := verbAndObject(command)
	switch {
	case verb == "timeout":
		return t.ledToVotes(command)
	case stopsSyncs.MatchString(command):
		return w.hasLost(nodeName.FindString(command))
	case verb == "snapshot":
		return slices.ContainsFunc(t.operations, func(op *operation) bool { return op.Kind == "compact" })
	case !hitsOperations.MatchString(command):
		return true
	case verb == "delay" && delayOf(command) <= negligible:
		return false
	}

	return slices.ContainsFunc(t.hitBy(command), func(op *operation) bool {
		isOthersApply := op.Kind == "entry" && op.Node != w.call.Node // neither raft nor the client waits for it
		return !isOthersApply
	})
}

// ledToVotes reports whether the node of a command asked for real votes before it followed a leader again. A refused pre-vote changes nobody's state.
func (t *truth) ledToVotes(command string) bool {
	_, node := verbAndObject(command)
	given := slices.IndexFunc(t.events, func(e Event) bool { return e.Text == command })
	for _, e := range t.events[given+1:] {
		switch {
		case e.Node != node:
		case e.Kind == "vote-rpc":
			return true
		case e.Kind == "node" && e.From == "candidate":
			return false
		}
	}
	return false
}

func delayOf(command string) time.Duration {
	_, rest, _ := strings.Cut(command, " by=")
	text, _, _ := strings.Cut(rest, " ")
	delay, err := time.ParseDuration(text)
	if err != nil {
		panic(fmt.Sprintf("%s: %v", command, err))
	}
	return delay
}

var (
	hitsOperations = regexp.MustCompile(`^(hold|fail|drop|delay|duplicate|reorder) |^corrupt (fsm|entry)|^crash .* (before|after)`)
	ruleNumber     = regexp.MustCompile(`by rule (\d+)`)
)

// hitBy returns the operations that a rule has hit, or the one that a command names.
func (t *truth) hitBy(command string) (hit []*operation) {
	_, object := verbAndObject(command)
	if op, ok := t.byName[object]; ok {
		return []*operation{op}
	}

	rules := slices.DeleteFunc(slices.Clone(t.commands), func(c string) bool { return !hitsOperations.MatchString(c) || strings.Contains(c, "#") })
	isByCommand := func(mark string) bool {
		rule := ruleNumber.FindStringSubmatch(mark)
		return rule != nil && rules[number(rule[1])-1] == command
	}
	for _, op := range t.operations {
		if slices.ContainsFunc(op.marks, isByCommand) {
			hit = append(hit, op)
		}
	}
	return hit
}
