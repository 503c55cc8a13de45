package oracle

import (
	"slices"
	"strings"
)

const (
	because   = `(?:, because (?P<because>.+))?`
	newerTerm = `term (?P<term>\d+), newer than its own term (?P<own>\d+)`
)

// leadershipForms has the sentences about the end of a leadership, the error that follows, and the next leader.
var leadershipForms = []form{
	formOf(`NODE stepped down`+because, provesStepDown),
	formOf(`NODE stepped down before it answered`+because, beforeAnswer(provesStepDown)),
	formOf(`NODE gave up its leadership`+because, func(_ *scene, c claim) bool { return c.From == "leader" && c.isMove("candidate") }),
	formOf(`NODE (?P<end>crashed|shut down) before it answered(?:: (?P<how>.+))?`, beforeAnswer(provesEnd)),
	formOf(`NODE was shutting down`, beforeAnswer(byCommand(`stop $node`))),
	formOf(`NODE takes no requests while it hands over its leadership`, byError("leadership transfer in progress")),
	formOf(`NODE was not the leader(?:, and (?P<nobody>only the leader accepts requests|knew of none))?`, provesNotLeader),
	formOf(`It had stepped down TIME earlier`+because, beforeAnswer(func(s *scene, c claim) bool {
		return provesStepDown(s, c) && isAbout(c.parts["time"], s.write.call.At+s.write.Took-c.At)
	})),
	formOf(`NODE became leader(?P<again> again)? (?P<log>and committed|with|without|and stored another|and had another) ENTRY`, provesSuccessor),
}

// A leader that is told to campaign also steps down, as far as its client is concerned.
func provesStepDown(_ *scene, c claim) bool { return c.Node == c.node && c.isStepDown() }

func provesEnd(s *scene, c claim) bool {
	state := map[string]string{"crashed": "CRASHED", "shut down": "STOPPED"}[c.parts["end"]]
	how := strings.TrimSuffix(c.parts["how"], "…")
	isTold := func(e Event) bool { return e.Kind == "node" && e.Key == "reason" && strings.HasPrefix(e.Value, how) }
	return c.isMove(state) && (how == "" || s.inSameInstant(c, isTold))
}

// beforeAnswer limits a proof to the node of the write, and to the time until its client got an error.
func beforeAnswer(proves proof) proof {
	return func(s *scene, c claim) bool {
		w := s.write
		hasFailed := w.Answer != "" && w.Answer != answerOK
		return hasFailed && c.node == w.call.Node && c.At <= w.call.At+w.Took && proves(s, c)
	}
}

// byError returns the proof by the error that the client got.
func byError(text string) proof {
	return func(s *scene, c claim) bool {
		return c.Machine == s.write.call.Machine && c.Node == c.node && c.Reason == text
	}
}

func provesNotLeader(s *scene, c claim) bool {
	if !byError("node is not the leader")(s, c) {
		return false
	}

	known := "" // the leader that the node follows
	for _, e := range s.events[:c.position] {
		if e.Node == c.node && e.Key == "leader" {
			known = e.Value
		}
	}
	return c.parts["nobody"] == "" || known == ""
}

// stepDownCauses has the words after "because". The event of their claims is the step-down.
var stepDownCauses = []form{
	formOf(`its lease \(LeaderLeaseTimeout=(?P<lease>\S+)\) expired`, provesExpiredLease),
	formOf(`PEER's response showed `+newerTerm, provesNewerAnswer),
	formOf(`PEER asked for its vote in `+newerTerm, provesVoteRequest),
	formOf(`PEER asked for its vote in term (?P<term>\d+), after a leadership transfer`, func(s *scene, c claim) bool {
		return provesVoteRequest(s, c) && s.hasTimeoutNow(c.parts["peer"], c.position)
	}),
	formOf(`PEER was leading in `+newerTerm, func(s *scene, c claim) bool {
		return s.termWon(c.parts["peer"], c.position) == number(c.parts["term"])
	}),
	formOf(`(?:it could not store entries on its own disk|its own disk reported an error)`, func(s *scene, c claim) bool {
		return s.inSameInstant(c, func(e Event) bool { return e.Kind == "append" && e.Type == "failed" })
	}),
	formOf(`it got a TimeoutNow request`, func(s *scene, c claim) bool { return s.hasTimeoutNow(c.node, c.position) }),
	formOf(`it had committed a configuration in which it has no vote`, func(s *scene, c claim) bool {
		return s.hasCommand("^(demote|remove) " + c.node)
	}),
}

func provesStepDownCause(s *scene, c claim) bool {
	text := c.parts["because"]
	for _, cause := range stepDownCauses {
		c.parts = cause.partsOf(text)
		if c.parts != nil {
			return cause.proves(s, c) && s.provesOwnTerm(c)
		}
	}
	return false
}

// The first leader has won before the events begin, so only the write's entry shows its term.
func (s *scene) provesOwnTerm(c claim) bool {
	if c.parts["own"] == "" {
		return true
	}

	own := number(c.parts["own"])
	isKnown := s.write.position != "" && !s.hasCommand("^corrupt raft .*currentTerm")
	return own < number(c.parts["term"]) && (!isKnown || own == max(s.termWon(c.node, c.position), termOf(s.write.position)))
}

func provesExpiredLease(s *scene, c claim) bool {
	const usualLease = "500ms"
	isLogged := func(e Event) bool { return strings.HasPrefix(e.Text, "failed to contact quorum") }
	return s.inSameInstant(c, isLogged) && (c.parts["lease"] == usualLease || s.hasCommand("^timeouts "))
}

func provesNewerAnswer(s *scene, c claim) bool {
	return slices.ContainsFunc(s.events, func(e Event) bool {
		request := s.byName[e.Machine]
		isToPeer := request != nil && request.Subject == c.node+">"+c.parts["peer"] && request.Node == c.node
		return isToPeer && e.At <= c.At && e.Key == "reason" && strings.Contains(e.Value, "term "+c.parts["term"])
	})
}

func provesVoteRequest(s *scene, c claim) bool {
	return s.hasSuch(c.node, "vote", func(op *operation) bool {
		return op.At <= c.At && op.Subject == c.parts["peer"]+">"+c.node && op.Label == "term "+c.parts["term"]
	})
}

// hasTimeoutNow reports whether a node had been sent a TimeoutNow request by a position.
func (s *scene) hasTimeoutNow(node string, position int) bool {
	return slices.ContainsFunc(s.events[:position], func(e Event) bool {
		return e.Kind == "timeout-now" && strings.HasSuffix(e.Subject, ">"+node) || e.Text == "elect "+node
	})
}

// termWon returns the term of the last election that a node has won before a position, or 0.
func (s *scene) termWon(node string, position int) (term int) {
	for _, e := range s.events[:position] {
		if election := s.byName[e.Machine]; election != nil && e.Node == node && e.To == "WON" {
			term = number(strings.TrimPrefix(election.Subject, "term "))
		}
	}
	return term
}

// provesSuccessor wants the last win before the write's fate was decided, and the log that the sentence describes.
func provesSuccessor(s *scene, c claim) bool {
	w := s.write
	if !c.isMove("leader") || (c.parts["again"] != "") != (c.node == w.call.Node) {
		return false
	}

	decision := s.decision()
	isWin := func(e Event) bool { return e.Kind == "node" && e.To == "leader" }
	isCommitTakenBack := decision < c.position && !w.hasRival && c.parts["log"] != "and committed"
	if isCommitTakenBack {
		decision = len(s.events)
	}
	if decision < c.position || slices.ContainsFunc(s.events[c.position+1:decision], isWin) {
		return false
	}

	then, existed := truthOf(s.events[:c.position]).writeOf(w.call.Machine)
	hadEntry := existed && then.holders[c.node]
	storesRival := func(e Event) bool {
		entry := s.byName[e.Machine]
		isAtIndex := entry != nil && entry.Kind == "entry" && indexOf(entry.Subject) == indexOf(w.position)
		return isAtIndex && e.Node == c.node && e.To == "stored" && !w.isCopy(entry)
	}

	switch c.parts["log"] {
	case "and committed":
		return hadEntry && slices.Contains(s.courseOf(c.node).states, "committed")
	case "with":
		return hadEntry
	case "and stored another": // it can overwrite a copy that its disk had reported as failed
		return slices.ContainsFunc(s.events[c.position:], storesRival)
	case "and had another":
		return !hadEntry && slices.ContainsFunc(s.events[:c.position], storesRival)
	}
	return !hadEntry
}
