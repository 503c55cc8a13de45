package serverlog

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/base/majority"
)

// sentencesOf words a headline, in at least one sentence.
func (s *Story) sentencesOf(h headline) []string {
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

	all := slices.Concat(opening, s.Chronology.restartSentences(), []string{s.absenceSentence(h.absence), sayIf(h.kind == headUndecided, h.missing.sentence()), s.leaderSentence()}, s.endSentences(),
		s.Chronology.overruled.memberSentences())
	return slices.DeleteFunc(all, func(text string) bool { return text == "" })
}

func (s *Story) allClearSentence() string {
	if d := s.Chronology.LongestElection; d >= rowMin {
		return fmt.Sprintf("The logs show no leader for up to %s after a start or an orderly stop, and no other outage.", human.Lasting(d))
	}
	return "The logs show no outage."
}

func (m missing) sentence() string {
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
	if o := ch.mainLoss(); o != nil {
		return []string{s.causeSentence(o), "Then no line shows a leader for " + human.Lasting(o.Duration()) + ", but these logs cannot rule one out."}
	}

	o := ch.Worst
	if o == nil {
		return nil
	}

	next := s.Leadership.During(o.To, o.To)
	endsUnseen := len(next) > 0 && next[len(next)-1].Led == LedByUnknown

	length := "for " + sayIf(endsUnseen, "at least ") + human.Lasting(o.Duration())
	switch {
	case o.Ongoing && o.Duration() < time.Second:
		length = "until they end"
	case o.Duration() < time.Millisecond:
		length = "for " + sayIf(endsUnseen, "at least ") + "a moment"
	case o.Ongoing:
		length = "until they end " + human.Lasting(o.Duration()) + " later"
	}
	return []string{
		s.causeSentence(o),
		"Then the logs show no leader " + length + ".",
		s.earlierSentence(o),
		sayIf(ch.Outages > 1, "That is one of "+human.Count(ch.Outages, "outage")+"."),
		sayIf(o.Ongoing && ch.overruled.term == 0, quorumOf(ch.storedVoters)),
	}
}

func (s *Story) causeSentence(o *Outage) string {
	return fmt.Sprintf("At %s, %s.", s.timeText(o.From), o.cause.Text)
}

// earlierSentence says how much longer an outage can have been, if the leader before it is unknown.
func (s *Story) earlierSentence(o *Outage) string {
	before := s.Leadership.During(o.From, o.From)
	if len(before) == 0 || before[0].Led != LedByUnknown {
		return ""
	}

	unknown := o.From.Sub(before[0].From)
	return sayIf(unknown > briefSilence, "For "+human.Lasting(unknown)+" before that, they cannot tell whether a server leads.")
}

// lastVacancySentences describe a time without a leader in which the logs end too soon to call it an outage.
func (s *Story) lastVacancySentences(o *Outage) string {
	if o.Duration() < briefSilence {
		return sentences(s.causeSentence(o), "The lines about raft end there.")
	}
	return sentences(s.causeSentence(o), "The logs end "+human.Lasting(o.Duration())+" later, without a leader.")
}

// quorumOf returns nothing for fewer than two voters.
func quorumOf(voters int) string {
	return sayIf(voters > 1, fmt.Sprintf("The newest configuration has %d voters, so a leader needs %d.", voters, majority.Of(voters)))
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

func (s *Story) episodeEnd(p *episode) string {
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

	orderly, abrupt := ch.restarts()
	all := []string{count(orderly, "orderly restarts"), count(abrupt, "restarts without a logged stop")}
	if ch.newIDs != nil {
		all = append(all, list(ch.newIDs)+" may have been wiped or replaced: the ID changes.")
	}
	return all
}

// absenceSentence returns nothing for nil.
func (s *Story) absenceSentence(a *absence) string {
	if a == nil {
		return ""
	}
	return fmt.Sprintf("From %s, %s is %s for %s%s.", s.timeText(a.from), a.server, strings.Join(a.states, " or "),
		human.Lasting(a.length), sayIf(a.times > 1, fmt.Sprintf(", which is one of %d such times", a.times)))
}

// leaderSentence says who leads in the last row, unless the sentences about an outage do.
func (s *Story) leaderSentence() string {
	ch := s.Chronology
	rows := ch.beforeShutdown()
	switch last := rows[len(rows)-1]; {
	case ch.overruled.term > 0:
		return s.laterTermSentence(&ch.overruled)
	case last.Outage && ch.Worst != nil:
		return ""
	case ch.LastLeader == "":
		return "Who leads at the end is unknown."
	case last.NoLeader && ch.lastVacancy != nil && ch.Shutdown.IsZero():
		return s.lastVacancySentences(ch.lastVacancy)
	case last.Leader == "" && !last.NoLeader:
		return "The last known leader is " + ch.LastLeader + ", but who leads at the end is unknown."
	}
	return "The last leader is " + ch.LastLeader + "."
}

// endSentences name the servers that do not work in the last row.
func (s *Story) endSentences() []string {
	ch := s.Chronology
	rows := ch.beforeShutdown()
	last := rows[len(rows)-1]

	var clauses []string
	for _, state := range []State{StateDown, StateStopped, StateSealed, StateStarting, StateUnreachable, StateCutOff, StateRemoved, StateSilent} {
		names := slices.DeleteFunc(slices.Clone(ch.Servers), func(name string) bool { return ch.stateIn(&last, name) != state })
		if len(names) > 0 {
			clauses = append(clauses, list(names)+human.Pick(len(names), " is ", " are ")+state.phrase())
		}
	}

	states := strings.Join(clauses, ", and ")
	if len(rows) < len(ch.Rows) {
		return []string{"The logs end with an orderly shutdown.", sayIf(states != "", "Before it, "+states+".")}
	}
	if states != "" && !ch.laterEntry.IsZero() {
		return []string{"At the last line about raft, " + states + ".", "The data directories have later entries, until " + s.timeText(ch.laterEntry) + "."}
	}
	return []string{sayIf(states != "", "At the end, "+states+".")}
}
