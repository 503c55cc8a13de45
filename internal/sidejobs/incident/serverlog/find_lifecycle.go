package serverlog

import (
	"fmt"
	"slices"

	"raftscope/internal/base/human"
)

// marked returns the lines that have a mark.
func (all eventList) marked(m lineMark) eventList {
	return all.where(func(e *Event) bool { return e.marks&m != 0 })
}

// lostData reports a server that came back without entries that it had stored.
func (c *clusterLines) lostData(v *Server) {
	if v.LostData.IsZero() {
		return
	}

	isAbout := func(e *Event) bool { return e.Kind == AppendRejected == (e.Server != v.Name) }
	e := slices.Concat(c.by[v.Name], c.about[v.Name]).marked(showsLostData).firstWhere(isAbout)
	if e == nil {
		return
	}

	headline := v.Name + " restarted without a configuration, so it may have lost its data."
	switch e.Kind {
	case LogMismatch:
		headline = v.Name + e.fill(" has lost its data: its raft log [ends at entry $last|is empty], but had more before.")
	case AppendRejected:
		headline = fmt.Sprintf("%s has lost its data: it no longer has the entries that it had accepted from %s.", v.Name, e.Server)
	}
	start := c.linesBy(v, Started).before(e.order + 1).last()
	c.report(Problem, TopicLostData, headline,
		"If it keeps its ID, it can vote twice in a term, and it lacks entries that it had acknowledged.", e, start)
}

// moved reports a server whose address is not the one in the configuration that it started with.
func (c *clusterLines) moved(v *Server) {
	if !c.mayHave(Started) {
		return
	}

	if e := c.by[v.Name].marked(showsMove).last(); e != nil {
		start := c.linesBy(v, Started).before(e.order + 1).last()
		c.report(Problem, TopicMoved, fmt.Sprintf("%s calls itself %s, and its configuration has %s.", v.Name, e.moves.own, e.moves.listed),
			"Raft calls the address in the configuration, until a leader changes it or the application translates it.", e, start)
	}
}

// stoppedAtTheEnd reports the servers whose logs end with a seal or an orderly stop.
func (c *clusterLines) stoppedAtTheEnd() {
	if !c.mayHave(Launched, ShuttingDown, ShutDown, Sealing, Sealed) {
		return
	}

	var sealed, stopped eventList
	for _, v := range c.servers {
		m := c.chronicle.byName[v.Name]
		switch {
		case m.removed:
		case m.stage == lifeSealing, m.stage == lifeSealed:
			sealed = appendLine(sealed, c.linesBy(v, Launched, Sealing, Sealed).last())
		case m.stage == lifeStopping, m.stage == lifeStopped:
			stopped = appendLine(stopped, c.linesBy(v, ShuttingDown, ShutDown).last())
		}
	}

	if n := len(sealed); n > 0 {
		restarted := sealed.ofKind(Launched)
		c.report(Problem, TopicSealed, fmt.Sprintf("%s %s sealed, and no later line shows an unseal.", writersIn(sealed), human.Pick(n, "is", "are")),
			sentences(sayIf(restarted != nil, writersIn(restarted)+" started again, and a server starts sealed."), "A sealed server does not run raft."),
			sealed...)
	}
	if stopped != nil {
		// An orderly stop is no problem by itself, only if the others keep calling the server.
		isMissed := func(e *Event) bool {
			r := c.chronicle.byName[e.Server].run
			return r != nil && r.length() >= briefFailure
		}
		severity := problemIf(!c.chronicle.endsInShutdown() && slices.ContainsFunc(stopped, isMissed))
		c.report(severity, TopicStopped, writersIn(stopped)+" began to shut down, and no later line shows a start.", "", stopped...)
	}
}

// appendLine appends a line unless it is nil.
func appendLine(all eventList, e *Event) eventList {
	if e == nil {
		return all
	}
	return append(all, e)
}
