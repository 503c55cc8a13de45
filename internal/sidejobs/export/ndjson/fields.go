package ndjson

import "raftscope/sm"

// format is the version of the lines.
const format = 1

// The types of the lines that are no events.
const (
	typeHeader = "header"
	typeKind   = "kind"
	typeEnd    = "end"
)

// exactMax is the largest number that jq and JavaScript tell from its neighbors. Larger ones are written as strings.
const exactMax = 1<<53 - 1

// payloadWhole stands for the empty Payload of a header.
const payloadWhole = "whole"

// fieldNames says what the general fields of an event are called in its line.
type fieldNames struct{ key, text, num string }

func namesOf(e *sm.Event) fieldNames {
	n := fieldNames{"key", "text", "value"}
	switch e.Type {
	case sm.Born:
		n.key, n.text = "subject", "label"
	case sm.Failed:
		n.text, n.num = "reason", "code"
	case sm.Linked:
		n.key = "role"
	case sm.Log:
		n.key = "level"
	}
	if e.IsText {
		n.text, n.num = "value", "code"
	}
	return n
}

// These say which fields a type of event always has. Other events only have them if they are not zero.

func hasMachine(t sm.EventType) bool { return hasTo(t) || t == sm.Linked || t == sm.Attributed }
func hasFrom(t sm.EventType) bool    { return t == sm.Moved || t == sm.Failed }
func hasTo(t sm.EventType) bool {
	return hasFrom(t) || t == sm.Born || t == sm.Closed || t == sm.Abandoned
}
