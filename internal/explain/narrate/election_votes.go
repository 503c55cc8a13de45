package narrate

import (
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// NobodyCanWin is the headline of a stalemate: "Nobody can win: n2 is down, and you hold n1's disk."
func NobodyCanWin(s facts.ElectionStalemate) string {
	nodes := map[facts.VoteCause][]string{}
	for _, r := range s.Out {
		nodes[r.Cause] = append(nodes[r.Cause], clipLabel(r.Node))
	}

	var all []string
	if down := nodes[facts.VoterDown]; len(down) > 0 {
		all = append(all, listDoes(down, " is down", " are down"))
	}
	if frozen := nodes[facts.NodeFrozen]; len(frozen) > 0 {
		all = append(all, listDoes(frozen, " is frozen", " are frozen"))
	}
	if held := nodes[facts.MainBlocked]; len(held) == 1 {
		all = append(all, "you hold "+held[0]+"'s disk")
	} else if len(held) > 1 {
		all = append(all, "you hold the disks of "+List(held))
	}
	if s.Cuts {
		all = append(all, "cut links keep a majority apart")
	}

	if last := len(all) - 1; last > 0 {
		all[last] = "and " + all[last]
	}
	return human.Clean("Nobody can win: " + strings.Join(all, ", ") + ".")
}

// WhyVote words the reason of a voter, whom it calls "it". It returns "" if there is none. now is the moment on the screen: what
// held at an earlier one is in the past tense.
func WhyVote(now replay.View, candidate string, r facts.VoteReason) string {
	tense := func(present, past string) string {
		if r.At.Events() < now.Events() {
			return past
		}
		return present
	}
	return human.Clean(voteReasonWords(r, clipLabel(candidate), tense))
}

func voteReasonWords(r facts.VoteReason, candidate string, tense tense) string {
	is, message := tense(" is ", " was "), "the request"
	if r.Response {
		message = "its response"
	}

	switch r.Cause {
	case facts.OwnVote:
		return "it" + is + "the candidate"
	case facts.OwnVoteTold:
		if facts.InLesson(r.At) { // no lesson explains that message
			return "it" + is + "the candidate"
		}
		return "it" + is + "the candidate, told to campaign by TimeoutNow"
	case facts.SameLog:
		return candidate + "'s log" + is + "as up to date as its own"
	case facts.OlderLog:
		return candidate + "'s log" + is + "newer than its own"
	case facts.SameVote:
		return "its disk already had a vote for " + candidate + " in this term"
	case facts.Refusal:
		return refusalWords(r.At, r.Op)
	case facts.NotAsked:
		return candidate + tense(" has not asked it yet", " had not asked it yet")
	case facts.VoterDown:
		return downWords(r)
	case facts.NodeFrozen:
		return clipLabel(r.Node) + is + "frozen"
	case facts.LinkCut:
		return cutWords(r, message, is)
	case facts.WrongAddress:
		detour, _ := r.Op.Detour()
		return detour.String()
	case facts.MessageFault:
		return messageFaultWords(r.At, r.Fault, message, tense)
	case facts.InFlight:
		return message + is + "still in flight"
	case facts.StoringVote, facts.MainBlocked:
		return diskWaitWords(r, tense)
	case facts.StoreFailed:
		return "it could not write " + savedWords(r.Op) + " to its disk" + colonReason(r.Op.Reason())
	case facts.FSMBlocked:
		return "its main goroutine " + tense("waits", "waited") + " for its FSM"
	case facts.RequestFailed:
		return "the request failed" + colonReason(r.Op.Reason())
	case facts.VoterUnseen:
		return "it" + is + NotRecorded
	}
	return ""
}

// refusalWords says why a voter said no, or returns "" if raft gave no reason.
func refusalWords(v replay.View, handler replay.MachineView) string {
	candidate, _ := endsOf(handler)
	candidate = clipLabel(candidate)
	if who, ok := diskVote(handler); ok {
		return "its disk already had a vote for " + who + " in this term"
	}

	switch r := facts.RejectionOf(handler); r.Cause {
	case catalog.RejectUnexplained:
		return ""
	case catalog.RejectHasLeader:
		switch leader := nameOfID(v.Timeline(), r.Text); leader {
		case "":
			return "it still knew a leader"
		case handler.Node():
			return "it was the leader itself"
		default:
			return "it still followed " + clipLabel(leader) + unlikePaper(v, handler)
		}
	case catalog.RejectLastTerm:
		return "its log ended with a newer term than " + candidate + "'s"
	case catalog.RejectLastIndex:
		return "its log was longer than " + candidate + "'s"
	case catalog.RejectOlderTerm:
		return "it was already in term " + itoa(r.Term) + ", and " + candidate + " asked for term " + itoa(r.Asked)
	case catalog.RejectStoreFailed:
		return "its disk reported an error" + colonReason(r.Text)
	case catalog.RejectNotMember:
		return candidate + " was not in its configuration"
	case catalog.RejectNotVoter:
		return candidate + " had no vote in its configuration"
	}
	return clipReason(handler.Text(catalog.AttrReason))
}

// unlikePaper continues "it still followed n1" if the paper's voter would not. The paper has no pre-votes.
func unlikePaper(v replay.View, vote replay.MachineView) string {
	if facts.IsPreVote(vote) || !facts.RefusesAfterSilence(v.Timeline(), vote) {
		return ""
	}
	return " after a HeartbeatTimeout of silence, unlike in the Raft paper"
}

func downWords(r facts.VoteReason) string {
	switch {
	case !r.Op.Known():
		return "it has never started"
	case r.Op.StateName() == catalog.Crashed:
		if cause, _ := whyNoStart(r.At, r.Op); cause != "" {
			return "it failed to start: " + cause
		}
		return "it crashed at " + human.Rounded(r.Since, 3)
	case r.Op.IsRecovery():
		return "it has not started since its recovery"
	}
	return "it shut down at " + human.Rounded(r.Since, 3)
}

// cutWords says which link is cut. A message stays lost after its link has healed.
func cutWords(r facts.VoteReason, message, is string) string {
	from, to := clipLabel(r.Node), clipLabel(r.Peer)
	switch {
	case !r.At.IsCut(r.Node, r.Peer):
		return message + " was dropped while the link from " + from + " to " + to + " was cut"
	case r.At.IsCut(r.Peer, r.Node):
		return "the link between " + from + " and " + to + is + "cut"
	}
	return "the link from " + from + " to " + to + is + "cut"
}

func messageFaultWords(v replay.View, f facts.OperationFault, message string, tense tense) string {
	rule := ""
	if facts.CitesRule(facts.CitableCause(v, f.By)) {
		rule = " (" + f.By.String() + ")"
	}
	switch {
	case f.By.Cause == catalog.HoldOvertaking:
		return message + tense(" waits", " waited") + " for a later one to overtake it"
	case f.Held():
		return tense("you hold ", "you held ") + message + rule
	case f.Slows():
		return tense("you delay ", "you delayed ") + message + rule
	case f.Verb == catalog.FaultDropped:
		return "you dropped " + message + rule
	}
	return "you broke the connection of " + message + rule
}

// diskWaitWords says which disk operation a voter waits for, and for how long.
func diskWaitWords(r facts.VoteReason, tense tense) string {
	kind := ""
	if r.Fault.Held() {
		kind = "held "
	} else if r.Fault.Slows() {
		kind = "delayed "
	}

	what := workOf(r.Op).NounOf(heldObject(r.At, r.Op))

	who := "it "
	if r.Cause == facts.MainBlocked {
		who = "its main goroutine "
	}
	text := who + tense("waits", "waited") + " for the " + kind + what
	if took := r.At.Now() - r.Since; took > 0 {
		text += ", for " + human.Duration(took)
	}
	return text
}
