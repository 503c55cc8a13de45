package serverlog

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
)

// allBack returns the line by which all the peers of some failures are in contact again, or nil.
func (c *clusterLines) allBack(failures eventList) (last *Event) {
	for _, same := range failures.groups(peerOf) {
		back := c.contactAfter(same[0].Peer, same)
		if back == nil {
			return nil
		}
		if last == nil || back.order > last.order {
			last = back
		}
	}
	return last
}

// reportContact adds a finding about peers that did not answer. It is only a problem if one of them is not seen again.
func (c *clusterLines) reportContact(failures eventList, headline, detail string) {
	severity, back := Problem, c.allBack(failures)
	if back != nil || areDelays(failures) {
		severity = Notice
	}
	c.report(severity, TopicRequests, headline, sentences(detail, c.answerAt(back)),
		append(failures.firstOfEach(peerOf), failures.last(), back)...).cover(failures)
}

// areDelays reports whether a leader has only warned once of each peer. It warns again if a silence lasts for another lease.
func areDelays(failures eventList) bool {
	return !slices.ContainsFunc(failures.groups(peerOf), func(own eventList) bool { return len(own) > 1 || !isDelay(own[0]) })
}

// isDelay reports whether a line is a single warning of a silence.
func isDelay(e *Event) bool {
	return e.Kind == NoContact && e.hasTrait(complaint) && e.Count == 1
}

// failedRequests reports the failures that fit no pattern, as what they are.
func (c *clusterLines) failedRequests(v *Server) {
	for _, same := range c.surveys[v].failures {
		failed := same.uncovered().where(func(e *Event) bool { return e.marks&whileForming == 0 })
		if failed == nil || same.partlyTold() && c.allBack(failed) != nil { // the edges of a time that has a finding
			continue
		}
		if !c.history.isLastRun() {
			c.reportContact(failed, "", "")
			continue
		}

		peers := failed.names(peerOf)
		more := slices.ContainsFunc(same, func(e *Event) bool { return e.told && slices.Contains(peers, e.Peer) })
		c.reportContact(failed, fmt.Sprintf("%s failed %s%s to send %s to %s%s",
			v.Name, human.Times(failed.lines()), sayIf(more, " more"), requestsIn(failed), peersIn(failed), withError(failed[0])), diagnosis(failed))
	}
}

func (c *clusterLines) slowPeers(v *Server) {
	if !c.mayHave(NoContact) {
		return
	}
	failing := c.linesBy(v, RequestFailed).names(peerOf) // their errors say more
	silent := c.linesBy(v, NoContact).where(func(e *Event) bool { return !slices.Contains(failing, e.Peer) })
	if silent != nil && !silent.partlyTold() {
		c.reportContact(silent, noAnswer(silent), "A leader steps down if too few voters answer it for that long.")
	}
}

// refusals reports the votes that were refused, unless a line shows that a winner followed.
func (c *clusterLines) refusals() {
	for _, same := range c.ofKind(c.events, RefusedVote).groups(func(e *Event) string { return string(e.Reason) }) {
		refused := same.uncovered()
		last := refused.last()
		if last == nil || c.events.after(last).withTrait(winning) != nil || c.allBack(refused) != nil {
			continue
		}
		why, detail := "the voter's log was newer", last.fill("In the last case, the voter's log ends at $last and the candidate's at $index.")
		switch last.Reason {
		case HasLeader:
			why = "of the leader " + cmp.Or(list(refused.names(leaderOf)), "that the voter knew")
		case NotMember, NotVoter:
			why = "the candidate had no vote in the voter's configuration"
		}
		mayHideWinner := !c.chronicle.covered && refused.lines() < minRounds
		c.report(problemIf(!mayHideWinner), TopicRefusals, fmt.Sprintf("%s refused %s%s to vote for %s, because %s.",
			writersIn(refused), human.Times(refused.lines()), sayIf(same.partlyTold(), " more"), peersIn(refused), why),
			detail, append(refused.firstOfEach(writerOf), last)...).cover(refused)
	}
}

// mismatches reports a follower that rejects entries, unless a line shows that it catches up.
func (c *clusterLines) mismatches(v *Server) {
	rejected := c.linesBy(v, LogMismatch)
	if rejected == nil {
		rejected = c.linesAbout(v, AppendRejected)
	}
	last := rejected.last()
	if last == nil || c.about[v.Name].after(last).ofKind(Pipelining) != nil || c.by[v.Name].after(last).ofKind(InstalledSnapshot, Truncated, SnapshotTaken, BecameLeader) != nil {
		return
	}
	if c.linesBy(v, DiskFailed).during(rejected[0].At.Add(-maxError), rejected.end()) != nil { // that says more
		return
	}

	leader, why := "a leader", last.fill("The last time, it cannot get entry $index from its log[, which ends at $last]")
	if last.Kind == AppendRejected {
		leader, why = writersIn(rejected), ""
	}
	severity, detail := Notice, "That is normal while a follower catches up, but no line shows that it has."
	if last.Index > 0 && rejected.where(func(e *Event) bool { return e.Index == last.Index }).lines() >= minRounds {
		severity, detail = Problem, last.fill("Entry $index is tried again and again, so the follower may be stuck.")
	}
	c.report(severity, TopicMismatch, fmt.Sprintf("%s rejected entries from %s %s.", v.Name, leader, human.Times(rejected.lines())),
		sentences(sayIf(why != "", why+withError(last)), detail), rejected[0], last).cover(rejected)
}

// isError reports whether a line is an error. Without a level, its words tell.
func isError(e *Event) bool {
	return e.Line.Level == "ERROR" || e.Line.Level == "" && (e.Err != "" || strings.HasPrefix(attemptOf(e), "failed"))
}

// otherErrors quotes the errors and warnings that have no Kind.
func (c *clusterLines) otherErrors(v *Server) {
	lines := c.linesBy(v, Other)
	warnings := lines.where(func(e *Event) bool { return e.Line.Level == "WARN" })
	for _, same := range append(lines.where(isError).commonest(subjectOf), warnings.commonest(subjectOf)...) {
		e := same[0]
		severity, what := Notice, "a warning"
		meaning, routine := meaningOf(e)
		if isError(e) {
			if what = "an error"; !routine {
				severity = Problem
			}
		}
		if len(textOfLine(e)) > maxGist {
			meaning = sentences(meaning, "The full line is “"+e.Line.Text+"”.")
		}
		c.report(severity, TopicErrors, fmt.Sprintf("%s logged %s %s: %s", v.Name, what+likeThis(same), human.Times(same.lines()), quoteOf(e)), meaning, e, same.last()).cover(same)
	}
}

// meaningOf explains a line that has no Kind, and reports whether a healthy server logs it too.
func meaningOf(e *Event) (meaning string, routine bool) {
	if isPostponed(e.Err) {
		return "It was too early for a snapshot. Raft tries again later.", true
	}
	message := strings.ToLower(attemptOf(e)) // older versions capitalize it, and can have values in it
	for _, w := range wordings {
		begins := func(text string) bool {
			first, _, _ := strings.Cut(strings.ToLower(text), " server,")
			return strings.HasPrefix(message, first)
		}
		if w.kind == Other && slices.ContainsFunc(w.texts, begins) {
			compacted := strings.HasPrefix(message, "failed to get log") && strings.Contains(e.Line.Text, "log not found")
			return w.meaning, compacted && e.Role == Leader
		}
	}
	return "", false
}
