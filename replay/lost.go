package replay

import (
	"raftscope/internal/grammar/recorded"
	"raftscope/sm/catalog"
)

// Lost reports whether a message under way, or its answer, was lost already
// though its sender does not know that yet: a user lost it, its link was cut when
// it left, or it left on a pipeline that one before it has broken. why says which:
// "dropped by rule 1". A message that TCP will retransmit is not lost.
func (v View) Lost(m *Machine) (why string, lost bool) {
	w := v.Of(m)
	if !w.isOpen() || !catalog.IsMessage(w.model()) || w.IsHeld() {
		return "", false
	}
	if why, lost = w.lostAlone(); lost || w.model() != catalog.AppendRPC || w.StateName() != catalog.Sent || !w.request().pipelined {
		return why, lost
	}
	for _, before := range v.Unfinished(catalog.AppendRPC) {
		if before.id >= m.id {
			break
		}
		if before.life == m.life && before.subject == m.subject && before.request().pipelined && before.breaks() {
			return "pipeline broken by " + before.Name(), true
		}
	}
	return "", false
}

// lostAlone is Lost without what happened to other messages.
func (m MachineView) lostAlone() (why string, lost bool) {
	state := m.StateName()
	if state != catalog.Sent && state != catalog.Answered {
		return "", false
	}
	if fault := m.Fault(); fault.Over() {
		return fault.String(), true
	}
	from, to, ok := m.Ends()
	if !ok || from != m.Node() {
		return "", false
	}
	if state == catalog.Answered {
		from, to = to, from
	}
	isLost := m.t().At(int(m.lastMove())+1).IsCut(from, to)
	if options, _ := recorded.Cluster(m.t()); options.Retransmits() {
		isLost = m.Fault() == catalog.Fault{Verb: catalog.FaultLost, Error: catalog.LinkIsCut}
	}
	if isLost {
		return "dropped on a cut link", true
	}
	return "", false
}

// breaks reports whether nothing arrives that was sent behind a message on the same
// pipeline: it was lost itself, or its receiver has dealt with it, or is gone, and
// no answer left.
func (m MachineView) breaks() bool {
	switch m.StateName() {
	case catalog.Sent:
		_, lost := m.lostAlone()
		return lost
	case catalog.Delivered:
		f := m.effect(catalog.AppendFollower, "")
		return f.Known() && !f.Open()
	}
	return false
}
