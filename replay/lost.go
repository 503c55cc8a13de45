package replay

import "raftscope/sm/catalog"

// Lost reports whether a message under way, or its answer, was lost already
// though its sender does not know that yet: a user lost it, its link was cut when
// it left, or it left on a pipeline that one before it has broken. why says which:
// "dropped by rule 1". A message that TCP will retransmit is not lost.
func (v View) Lost(m *Machine) (why string, lost bool) {
	loss := v.loss(m)
	return loss.String(), loss.Cause != NotLost
}

// Loss returns why a message in flight, or its answer, will not arrive. It is the typed form of Lost.
func (v View) Loss(message *Machine) MessageLoss { return v.loss(v.own(message).Machine) }

func (v View) loss(m *Machine) MessageLoss {
	w := v.Of(m)
	if !w.isOpen() || !catalog.IsMessage(w.model()) || w.IsHeld() {
		return MessageLoss{}
	}
	if own := w.ownLoss(); own.Cause != NotLost || w.model() != catalog.AppendRPC || w.StateName() != catalog.Sent || !w.request().pipelined {
		return own
	}
	for _, before := range v.Unfinished(catalog.AppendRPC) {
		if before.id >= m.id {
			break
		}
		if before.life == m.life && before.subject == m.subject && before.request().pipelined && before.breaks() {
			return MessageLoss{Cause: BrokenPipeline, Behind: before.Name()}
		}
	}
	return MessageLoss{}
}

// ownLoss is loss without what happened to other messages.
func (m MachineView) ownLoss() MessageLoss {
	state := m.StateName()
	if state != catalog.Sent && state != catalog.Answered {
		return MessageLoss{}
	}
	if fault := m.Fault(); fault.Over() {
		return MessageLoss{Cause: InjectedFault, Fault: fault}
	}
	from, to, ok := m.Ends()
	if !ok || from != m.Node() {
		return MessageLoss{}
	}
	if state == catalog.Answered {
		from, to = to, from
	}
	isLost := m.t().At(int(m.lastMove())+1).IsCut(from, to)
	if options, _ := m.t().Options(); options.Retransmits() {
		isLost = m.Fault() == catalog.Fault{Verb: catalog.FaultLost, Error: catalog.LinkIsCut}
	}
	if isLost {
		return MessageLoss{Cause: CutLink}
	}
	return MessageLoss{}
}

// breaks reports whether nothing arrives that was sent behind a message on the same
// pipeline: it was lost itself, or its receiver has dealt with it, or is gone, and
// no answer left.
func (m MachineView) breaks() bool {
	switch m.StateName() {
	case catalog.Sent:
		return m.ownLoss().Cause != NotLost
	case catalog.Delivered:
		f := m.effect(catalog.AppendFollower, "")
		return f.Known() && !f.Open()
	}
	return false
}
