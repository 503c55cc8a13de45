package serverlog

import (
	"fmt"
	"slices"
	"time"

	"raftscope/internal/base/human"
	"raftscope/replay/election"
)

// sentencesOf words a headline, in at least one sentence.
func (s *Story) sentencesOf(h storyHeadline) []string {
	var opening []string
	switch h.kind {
	case headEpisode:
		opening = append(s.episodeSentences(h.finding), s.outageSentences()...)
	case headOutage:
		opening = s.outageSentences()
	case headCause:
		opening = []string{h.cause.text}
	case headAllClear:
		opening = []string{s.allClearSentence()}
	}

	details := slices.Concat(s.runSentences(h.runs), s.Chronology.restartSentences())
	if h.kind == headAllClear || h.kind == headUndecided { // the restarts can explain the failures
		details = slices.Concat(s.Chronology.restartSentences(), s.runSentences(h.runs))
	}

	leader := []string{sayIf(h.kind == headUndecided, h.missing.sentence()), s.leaderSentence()}
	all := slices.Concat(opening, details, leader, s.endSentences(h), s.Chronology.overrides.memberSentences())
	all = append(all, s.Chronology.firewallSentence())
	return slices.DeleteFunc(all, func(text string) bool { return text == "" })
}

// firewallSentence limits the rows without a leader, if one of them rests on refused connections.
func (ch *Chronology) firewallSentence() string {
	assumesDown := slices.ContainsFunc(ch.Rows, func(p Period) bool { return p.AssumesDown })
	return sayIf(assumesDown, "If a firewall refused the connections, there may have been a leader.")
}

func (s *Story) allClearSentence() string {
	if d := s.Chronology.LongestElection; d >= rowMin {
		return fmt.Sprintf("The logs show no leader for up to %s after a start or an orderly stop, and no other outage.", human.Lasting(d))
	}
	return "The logs show no outage."
}

func (m missingEvidence) sentence() string {
	why := "they do not always show who led"
	switch {
	case m.files:
		why = "a part of them was not read"
	case m.partly:
		why = "some of raft's levels may be missing"
	case m.levels != nil:
		why = "some of raft's levels are missing"
	case m.logs != nil:
		why = "no log is known to be from " + list(m.logs)
	}
	return "These logs cannot tell whether the cluster always worked: " + why + "."
}

func (s *Story) outageSentences() []string {
	ch := s.Chronology
	o := ch.Worst
	if o == nil {
		return nil
	}

	return []string{
		s.causeSentence(o),
		o.lengthSentence(),
		sayIf(ch.Outages > 1, "That is one of "+human.Count(ch.Outages, "outage")+"."),
		sayIf(o.Ongoing && ch.overrides.term == 0, quorumOf(ch.storedVoters)),
	}
}

func (s *Story) causeSentence(o *Outage) string {
	return fmt.Sprintf("At %s, %s.", s.timeText(o.From), o.cause.Text)
}

func (o *Outage) lengthSentence() string {
	is := "is"
	hasBeen := "has been"
	end := "."
	if o.mayHideLeader {
		is = "seems to be"
		hasBeen = "seems to have been"
		end = ", but these logs cannot rule one out."
	}

	switch length := o.rangeText(); {
	case length == "":
		return "Then no line shows a leader " + o.unshownText() + end
	case o.endsLogs:
		return "By the last line about raft, there " + hasBeen + " no leader for " + length + end
	default:
		return "There " + is + " no leader for " + length + end
	}
}

// rangeText words the length of an outage that can have begun before its first line. It returns nothing for any other.
func (o *Outage) rangeText() string {
	least := human.Lasting(o.unshown)
	most := human.Lasting(o.unshown + o.unknownBefore)
	hasLeast := o.unshown >= time.Millisecond
	hasMost := !o.EarliestFrom.IsZero()

	switch {
	case !o.mayBeLonger:
		return ""
	case hasMost && !hasLeast:
		return "up to " + most
	case hasMost && least == most:
		return "about " + most
	case hasMost:
		return "between " + least + " and " + most
	case hasLeast:
		return "at least " + least + sayIf(o.unknownBefore > resolution && least != most, " (perhaps "+most+" or more)")
	}
	return "an unknown time"
}

func (o *Outage) unshownText() string {
	switch {
	case o.endsLogs && o.unshown < resolution:
		return "until the logs end"
	case o.endsLogs:
		return "until the logs end " + human.Lasting(o.unshown) + " later"
	case o.unshown < time.Millisecond:
		return "for a moment"
	}
	return "for " + human.Lasting(o.unshown)
}

// quorumOf returns nothing for fewer than two voters.
func quorumOf(voters int) string {
	return sayIf(voters > 1, fmt.Sprintf("The newest configuration has %d voters, so a leader needs %d.", voters, election.Majority(voters)))
}

func (s *Story) episodeSentences(f *Finding) []string {
	p := f.episode
	from := s.timeText(p.from)
	switch f.Topic {
	case TopicRestore:
		return []string{f.Headline, restoreEffect}
	case TopicReplication:
		return []string{
			fmt.Sprintf("From %s, the leader %s fails to replicate to %s%s", from, list(p.servers), list(p.peers), withReplicationError(p.failure)),
			p.quorumSentence(),
			s.episodeEnd(p),
		}
	}
	return []string{
		fmt.Sprintf("From %s, a partition may separate %s from %s.", from, list(p.servers), list(p.peers)),
		"Requests fail in both directions.",
		s.episodeEnd(p),
	}
}

func (s *Story) episodeEnd(p *incidentEpisode) string {
	length := human.Lasting(p.to.Sub(p.from))
	if e := p.answer; e != nil {
		return fmt.Sprintf("%s reaches %s again %s later, at %s.", e.Server, e.Peer, length, s.timeText(e.At))
	}
	return fmt.Sprintf("The last of these failures is %s later.", length)
}

// restartSentences sum up repeated restarts, and name the servers with a new ID.
func (ch *Chronology) restartSentences() []string {
	count := func(servers []string, what string) string {
		if len(servers) < 2 {
			return ""
		}

		names := slices.Compact(slices.Sorted(slices.Values(servers)))
		return fmt.Sprintf("The logs show %s%d %s, of %s.", sayIf(ch.Omitted > 0, "at least "), len(servers), what, list(names))
	}

	r := ch.restarts()
	all := []string{count(r.orderly, "orderly restarts"), count(r.abrupt, "restarts without a logged stop"), count(r.others, "restarts")}
	if ch.newIDs != nil {
		all = append(all, list(ch.newIDs)+" may have been wiped or replaced: the ID changes.")
	}
	return all
}

func (s *Story) runSentences(groups []runGroup) (all []string) {
	for _, g := range groups {
		longest := *g[0].Failures
		var servers, campaigning []string
		for _, c := range g {
			servers = append(servers, c.Server)
			longest.differ = longest.differ || c.Failures.differ
			if c.Failures.Campaigns > 1 { // one that was paused campaigns once when it wakes
				campaigning = append(campaigning, c.Server)
			}
		}
		slices.Sort(servers)
		slices.Sort(campaigning)

		verb := "fail"
		switch {
		case longest.Requests == 0:
			verb = "get no answer"
		case longest.counted.from.Sub(g[0].At) > resolution:
			verb = "get no answer, and then fail"
		}
		all = append(all,
			fmt.Sprintf("From %s to %s, requests from %s to %s %s%s.",
				s.timeText(g[0].At), s.timeText(g[0].Until), list(longest.Callers), list(servers), verb, longest.errorText()),
			sayIf(campaigning != nil, list(campaigning)+human.Pick(len(campaigning), " runs and campaigns", " run and campaign")+" meanwhile."))
	}
	return all
}

// leaderSentence says who leads in the last row, unless the sentences about an outage do.
func (s *Story) leaderSentence() string {
	ch := s.Chronology
	switch last := ch.lastRow(); {
	case ch.overrides.term > 0:
		return s.laterTermSentence(&ch.overrides)
	case ch.Worst != nil && ch.Worst.endsLogs:
		return ""
	case ch.LastLeader == "":
		return "Who leads at the end is unknown."
	case ch.lastVacancy != nil && ch.Shutdown.IsZero():
		return sentences(s.causeSentence(ch.lastVacancy), ch.lastVacancy.lengthSentence())
	case !last.NoLeader && !s.Leadership.During(last.To.Add(-resolution), last.To).Has(ch.LastLeader):
		return ch.LastLeader + " is the last to log as the leader, but who leads at the end is unknown."
	}
	return "The last leader is " + ch.LastLeader + "."
}

// endSentences name the servers whose own last lines say that they do not work.
func (s *Story) endSentences(h storyHeadline) (all []string) {
	ch := s.Chronology
	if ch.removed != nil {
		all = append(all, "A leader has proposed to remove "+list(ch.removed)+".")
	}
	if !ch.Shutdown.IsZero() {
		return append(all, "The logs end with an orderly shutdown.")
	}

	for _, state := range []State{StateDown, StateStopped, StateSealed, StateStarting} {
		if names := ch.lastStates[state]; names != nil {
			all = append(all, fmt.Sprintf(human.Pick(len(names), "When its log ends, %s is %s.", "When their logs end, %s are %s."), list(names), state))
		}
	}

	showsTrouble := all != nil || h.runs != nil
	if showsTrouble && !ch.laterEntry.IsZero() {
		all = append(all, "The data directories have later entries, until "+s.timeText(ch.laterEntry)+".")
	}
	return all
}
