package table

import (
	"raftscope/internal/export"
	"raftscope/sm"
)

// eventFields returns the columns that all tables of events begin with, and more.
func eventFields(f *facts, more []field[export.Event]) []field[export.Event] {
	return append([]field[export.Event]{
		{"run", Text, func(export.Event) Value { return f.key }},
		{"seq", Int, func(e export.Event) Value { return unsigned(e.Seq) }},
		{"at_ns", Int, func(e export.Event) Value { return number(e.At) }},
	}, more...)
}

func moveFields(f *facts) []field[export.Event] {
	return eventFields(f, []field[export.Event]{
		{"at_utc", Time, func(e export.Event) Value { return f.date(e.At) }},
		{"machine", Int, machineOf},
		{"kind", Text, kindOf},
		{"node", Text, nodeOf},
		{"from_state", Text, func(e export.Event) Value { return when(e.Type != sm.Born, text(e.Of.Kind.StateName(e.From))) }},
		{"to_state", Text, func(e export.Event) Value { return text(e.Of.Kind.StateName(e.State)) }},
		{"reason", Text, func(e export.Event) Value { return when(e.Type == sm.Failed, text(e.Text)) }},
		{"error_code", Int, func(e export.Event) Value { return when(e.Type == sm.Failed && e.Num != 0, number(e.Num)) }},
	})
}

func linkFields(f *facts) []field[export.Event] {
	return eventFields(f, []field[export.Event]{
		{"cause", Int, func(e export.Event) Value { return unsigned(e.Other) }},
		{"cause_kind", Text, func(e export.Event) Value { return text(e.Cause.Kind.Name()) }},
		{"cause_node", Text, func(e export.Event) Value { return text(e.Cause.Node) }},
		{"role", Text, func(e export.Event) Value { return text(e.Key) }},
		{"effect", Int, machineOf},
		{"effect_kind", Text, kindOf},
		{"effect_node", Text, nodeOf},
	})
}

func attributeFields(f *facts) []field[export.Event] {
	return eventFields(f, []field[export.Event]{
		{"machine", Int, machineOf},
		{"kind", Text, kindOf},
		{"node", Text, nodeOf},
		{"name", Text, func(e export.Event) Value { return text(e.Key) }},
		{"int_value", Int, func(e export.Event) Value { return when(!e.IsText, number(e.Num)) }},
		{"text_value", Text, func(e export.Event) Value { return when(e.IsText, text(e.Text)) }},
	})
}

func remarkFields(f *facts) []field[export.Event] {
	return eventFields(f, []field[export.Event]{
		{"at_utc", Time, func(e export.Event) Value { return f.date(e.At) }},
		{"machine", Int, func(e export.Event) Value { return when(e.Of.Known(), machineOf(e)) }},
		{"node", Text, func(e export.Event) Value { return text(e.Node) }},
		{"category", Text, func(e export.Event) Value { return text(e.Type.Word()) }},
		{"tag", Text, func(e export.Event) Value { return text(e.Key) }},
		{"message", Text, func(e export.Event) Value { return text(e.Text) }},
	})
}

func machineOf(e export.Event) Value { return unsigned(e.Machine) }
func kindOf(e export.Event) Value    { return text(e.Of.Kind.Name()) }
func nodeOf(e export.Event) Value    { return text(e.Of.Node) }
