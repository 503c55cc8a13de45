package table

import (
	"raftscope/internal/sidejobs/export"
	"raftscope/sm"
)

// beginEvent adds the cells that all tables of events begin with.
func (s *rowWriter) beginEvent(e export.Event) {
	s.cell("seq", Int, unsigned(e.Seq))
	s.cell("at_ns", Int, number(e.At))
}

// subject adds the cells about the machine of an event.
func (s *rowWriter) subject(e export.Event) {
	s.cell("machine", Int, unsigned(e.Machine))
	s.text("kind", e.Of.Kind.Name())
	s.text("node", e.Of.Node)
}

func (s *rowWriter) addMove(e export.Event) error {
	s.beginEvent(e)
	s.cell("at_utc", Time, s.run.date(e.At))
	s.subject(e)
	s.cell("from_state", Text, nullUnless(e.Type != sm.Born, text(e.Of.Kind.StateName(e.From))))
	s.text("to_state", e.Of.Kind.StateName(e.State))
	s.cell("reason", Text, nullUnless(e.Type == sm.Failed, text(e.Text)))
	s.cell("error_code", Int, nullUnless(e.Type == sm.Failed && e.Num != 0, number(e.Num)))
	return s.endRow()
}

func (s *rowWriter) addLink(e export.Event) error {
	s.beginEvent(e)
	s.cell("cause", Int, unsigned(e.Other))
	s.text("cause_kind", e.Cause.Kind.Name())
	s.text("cause_node", e.Cause.Node)
	s.text("role", e.Key)
	s.cell("effect", Int, unsigned(e.Machine))
	s.text("effect_kind", e.Of.Kind.Name())
	s.text("effect_node", e.Of.Node)
	return s.endRow()
}

func (s *rowWriter) addAttribute(e export.Event) error {
	s.beginEvent(e)
	s.subject(e)
	s.text("name", e.Key)
	s.cell("int_value", Int, nullUnless(!e.IsText, number(e.Num)))
	s.cell("text_value", Text, nullUnless(e.IsText, text(e.Text)))
	return s.endRow()
}

func (s *rowWriter) addRemark(e export.Event) error {
	s.beginEvent(e)
	s.cell("at_utc", Time, s.run.date(e.At))
	s.cell("machine", Int, nullUnless(e.Of.Known(), unsigned(e.Machine)))
	s.text("node", e.Node)
	s.text("category", e.Type.Word())
	s.text("tag", e.Key)
	s.text("message", e.Text)
	return s.endRow()
}
