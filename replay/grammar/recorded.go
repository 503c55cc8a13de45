package grammar

import (
	"errors"
	"strings"
	"time"

	"raftscope/sm/catalog"
)

// RecordedCommand is a command as the events of a run have it.
type RecordedCommand struct {
	Typed   Command // see Lenient; may be nil. Do not change its slices.
	Class   VerbClass
	Refused bool // the events show that the cluster did not run it
}

// Done returns the typed command, or nil if it was refused.
func (c RecordedCommand) Done() Command {
	if c.Refused {
		return nil
	}
	return c.Typed
}

// Plan returns the plan that a command notes. ok is false for all other commands.
func (c RecordedCommand) Plan() (plan catalog.Plan, ok bool) {
	note, _ := c.Typed.(Note)
	return catalog.ParsePlan(note.Text)
}

// unknownOptionsMax limits how often Lenient parses one line.
const unknownOptionsMax = 4

// Lenient is Recorded for readers that only describe a run. It skips for=, until=, and the options of later releases. Of a call whose payload
// was shortened, it keeps only the node. So never run the result. It is nil if the command cannot be read at all.
func Lenient(text string) Command {
	switch ClassOf(text) {
	case UnknownClass:
		return nil
	case SetupClass:
		c, _ := LenientCluster(text)
		if c == nil {
			return nil
		}
		return *c
	case WorkClass:
		call, payload := RecordedCall(text)
		if _, shortened := catalog.ParseClipped(payload); shortened {
			return call
		}
	}
	if VerbIn(text).Lasts { // a recorder may have shortened the condition
		text, _, _ = strings.Cut(text, " "+untilPrefix)
	}
	for range unknownOptionsMax + 1 {
		all, err := ParseRecorded(text)
		if len(all) == 1 {
			return Plain(all[0])
		}
		wrong, ok := errors.AsType[*Error](err)
		if !ok {
			break
		}
		if text, ok = withoutOption(text, wrong.Column); !ok {
			break
		}
	}
	return nil
}

// withoutOption removes the word NAME=VALUE that begins at a column. ok is false if there is none.
func withoutOption(line string, column int) (rest string, ok bool) {
	runes := []rune(line)
	if column < 2 || column > len(runes) || runes[column-2] != ' ' {
		return line, false
	}
	option, after, _ := strings.Cut(string(runes[column-1:]), " ")
	return string(runes[:column-1]) + after, strings.Contains(option, "=")
}

// RecordedCall returns a write or a read with only its node, and the text that a recorder may have shortened.
// call is nil for other commands.
func RecordedCall(text string) (call Command, payload string) {
	verb, rest, _ := strings.Cut(text, " ")
	switch node, payload, _ := strings.Cut(rest, " "); verb {
	case "write":
		return Write{Node: node}, payload
	case "read":
		return Read{Node: node}, payload
	}
	return nil, ""
}

// LenientCluster is Lenient for the command cluster. It returns nil if the line does not say which nodes there are.
// exact is false if another known option has a value that this release cannot read. That option keeps its default.
func LenientCluster(text string) (c *Cluster, exact bool) {
	c, exact = new(DefaultCluster()), true
	namesRetransmit := false
	for word := range strings.FieldsSeq(text) {
		name, value, _ := strings.Cut(word, "=")
		namesRetransmit = namesRetransmit || name == retransmitOption
		o, known := OptionNamed(name)
		if !known || o.set(c, value) {
			continue
		}
		if o.is(definesNodes) {
			return nil, false
		}
		exact = false
	}
	if !namesRetransmit {
		*c = c.withoutRetransmission()
	}
	if c.Nodes = len(c.NodeNames()); max(c.Voters, 1)+c.Nonvoters > c.Nodes {
		return nil, false
	}
	return c, exact
}

// defaultRPCTimeout is the default of rpc-timeout. It is too short for most of TCP's retransmissions.
const defaultRPCTimeout = 500 * time.Millisecond

// retransmitOption is the only option that a cluster's text can name with its default. It does so whenever messages wait out
// a cut, because releases up to 0.5.0 recorded the same text without it for runs in which they did not.
const retransmitOption = "retransmit"

// Retransmits reports whether a message waits out a cut, as TCP's data does. Otherwise the cut loses it.
func (c Cluster) Retransmits() bool { return c.Retransmit && c.RPCTimeout > defaultRPCTimeout }

// withoutRetransmission returns the cluster that a recorded text means if it does not name retransmitOption.
func (c Cluster) withoutRetransmission() Cluster {
	if c.Retransmits() {
		c.Retransmit = false
	}
	return c
}

// Records reports whether the text of an event is that of a command, in this release or in an earlier one.
func Records(text string, c Command) bool {
	cluster, isCluster := c.(Cluster)
	return text == EventText(c) || isCluster && text == EventText(cluster.withoutRetransmission())
}
