package serverlog

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
)

// maxPaste is how many events a paste has at most. Somebody chose its lines, so each warning in it matters.
const maxPaste = 20

// rest reports the failures that fit no pattern, as what they are. It leaves out routine warnings if a long log has a problem to show.
func (c *scene) rest() {
	rules := []func(*Server){c.failedRequests, c.otherErrors, c.loneVoter, c.callsItself}
	if !c.hasProblem() || len(c.events) <= maxPaste {
		rules = append(rules, c.newerPeers, c.slowPeers, c.refusals, c.mismatches)
	}
	for _, rule := range append(rules, c.unfinished, c.appErrors, c.neighbors) {
		for _, v := range c.servers {
			rule(v)
		}
	}
}

// untold returns a server's lines of one kind, except those about a peer and an error that a finding already shows.
func (c *scene) untold(v *Server, kind Kind) events {
	type subject struct{ peer, err string }
	told := map[subject]bool{}
	for _, f := range c.findings {
		for _, e := range f.Events {
			if e.Kind == kind && (e.Peer != "" || e.Server == v.Name) {
				told[subject{e.Peer, gist(e.Err)}] = true
			}
		}
	}
	return c.by[v.Name].of(kind).where(func(e *Event) bool { return !c.explained[e] && !told[subject{e.Peer, gistOf(e)}] })
}

// allBack returns the line by which all the peers of some failures are in contact again, or nil.
func (c *scene) allBack(failures events) (last *Event) {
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
func (c *scene) reportContact(failures events, headline, detail string) {
	severity, back := Problem, c.allBack(failures)
	if back != nil {
		severity, detail = Notice, fmt.Sprintf("They are in contact again by %s.", c.timeText(back.At))
	}
	c.report(severity, TopicRequests, headline, detail, append(failures.firstOfEach(peerOf), failures.last(), back)...)
}

func (c *scene) failedRequests(v *Server) {
	for _, failed := range c.untold(v, RequestFailed).commonest(gistOf) {
		effect := ""
		if last := failed.because(Vote).last(); last != nil && last.Role == Candidate && c.events.after(last).where(endsElections) == nil {
			effect = fmt.Sprintf("So %s cannot be elected, unless it has a quorum without %s.", v.Name, human.Pick(len(failed.names(peerOf)), "that vote", "those votes"))
		}
		c.reportContact(failed, fmt.Sprintf("%s failed %s to send %s to %s%s",
			v.Name, human.Times(failed.lines()), requestsIn(failed), peersIn(failed), withError(failed[0])), sentences(diagnosis(failed), effect))
	}
}

func (c *scene) slowPeers(v *Server) {
	failing := c.by[v.Name].of(RequestFailed).names(peerOf) // their errors say more
	silent := c.untold(v, NoContact).where(func(e *Event) bool { return !slices.Contains(failing, e.Peer) })
	if silent == nil {
		return
	}
	headline := fmt.Sprintf("%s led, and got no answer from %s", v.Name, peersIn(silent))
	if longest := longestSilence(silent); longest > 0 {
		headline += human.Pick(silent.lines(), " for ", " for up to ") + human.Lasting(longest)
	}
	c.reportContact(silent, headline+".", "A leader steps down if a quorum is silent for that long.")
}

func (c *scene) newerPeers(v *Server) {
	ended := c.anyReign(func(r *reign) bool { return r.leader == v.Name && r.end != nil })
	if newer := c.untold(v, PeerNewerTerm); newer != nil && !ended {
		c.report(Problem, TopicLostLeader, fmt.Sprintf("%s had been the leader, but %s answered with a newer term.", v.Name, peersIn(newer)),
			"Such an answer ends a leadership.", newer.firstOfEach(peerOf)...)
	}
}

// refusals reports the votes that a server refused, unless they are a few in an election that has a winner.
func (c *scene) refusals(v *Server) {
	for _, refused := range c.untold(v, RefusedVote).commonest(func(e *Event) string { return string(e.Reason) }) {
		last := refused.last()
		if refused.lines() < minRounds && (c.events.after(last).of(BecameLeader) != nil || c.allBack(refused) != nil) {
			continue
		}
		why, detail := "its own log is newer", "A candidate only gets the votes of servers whose logs are not newer than its own."
		switch {
		case last.Reason == HasLeader:
			why = cmp.Or(list(refused.names(leaderOf)), "another server") + " led"
			detail = "The candidate does not hear from the leader. It may be cut off or slow, or it may have been removed."
		case last.Reason == NotMember, last.Reason == NotVoter:
			why, detail = "the candidate is not a voter in its configuration", ""
		case last.Reason == ShorterLog && last.Last > 0:
			why = fmt.Sprintf("its own log ends at %d and the candidate's at %d", last.Last, last.Index)
		}
		c.report(Problem, TopicRefusals, fmt.Sprintf("%s refused %s to vote for %s, because %s.", v.Name, human.Times(refused.lines()), peersIn(refused), why),
			detail, append(refused.firstOfEach(peerOf), last)...)
	}
}

// mismatches reports a follower that rejects entries, unless a line shows that it catches up.
func (c *scene) mismatches(v *Server) {
	rejected := c.by[v.Name].of(LogMismatch)
	if rejected == nil {
		rejected = c.about[v.Name].of(AppendRejected)
	}
	last := rejected.last()
	if last == nil || c.about[v.Name].after(last).of(Pipelining) != nil || c.by[v.Name].after(last).of(InstalledSnapshot, Truncated, SnapshotTaken, BecameLeader) != nil {
		return
	}
	leader, why := "the leader", "its log does not match"
	if last.Kind == AppendRejected {
		leader = last.Server
	} else if last.Index > 0 {
		why = fmt.Sprintf("it cannot get entry %d from its log, which ends at %d", last.Index, last.Last)
	}
	severity, detail := Notice, "That is normal while a follower catches up, but no line shows that it has."
	if last.Index > 0 && rejected.where(func(e *Event) bool { return e.Index == last.Index }).lines() >= minRounds {
		severity, detail = Problem, fmt.Sprintf("The leader keeps trying at entry %d, so the follower may be stuck.", last.Index)
	}
	c.report(severity, TopicMismatch, fmt.Sprintf("%s rejected entries from %s %s, because %s%s", v.Name, leader, human.Times(rejected.lines()), why, withError(last)),
		detail, rejected[0], last)
}

// isError reports whether a line is an error. Without a level, its words tell.
func isError(e *Event) bool {
	return e.Line.Level == "ERROR" || e.Line.Level == "" && (e.Err != "" || strings.HasPrefix(attemptOf(e), "failed"))
}

// otherErrors quotes the errors and warnings that have no Kind.
func (c *scene) otherErrors(v *Server) {
	lines := c.by[v.Name].of(Other)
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
		c.report(severity, TopicErrors, fmt.Sprintf("%s logged %s %s: %s", v.Name, what, human.Times(same.lines()), quoteOf(e)), meaning, e, same.last())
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
