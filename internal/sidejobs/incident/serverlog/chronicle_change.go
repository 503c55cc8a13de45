package serverlog

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/sidejobs/incident/serverlog/overview"
)

func (s *Story) changeAt(now *claimMoment) Change {
	c := Change{
		At: now.at, Server: now.subject.Name, Kind: now.kind, Line: now.line.Line,
		weight: weightOf(now), plural: pluralAt(now), details: now.details,
	}

	switch {
	case now.kind == ChangeUnreachable:
		c.Until = now.run.last
		c.Failures = now.run.failures()
		c.Text = s.failuresText(&c)
	case now.death != nil:
		c.Until = now.death.by
		c.Undated = true
		c.Text = s.intervalText(&c) + ", " + textAt(now, c.Server)
	default:
		c.Text = textAt(now, c.Server)
	}
	return c
}

func (s *Story) intervalText(c *Change) string {
	if c.Until.IsZero() {
		return "now or later"
	}
	return "between now and " + s.timeText(c.Until)
}

func (s *Story) failuresText(c *Change) string {
	f := c.Failures
	campaigns := sayIf(f.Campaigns > 0, fmt.Sprintf(". %s campaigns %s meanwhile", c.Server, human.Times(f.Campaigns)))
	if f.Requests == 0 { // raft logs no answer after a mere delay
		length := sayIf(f.silence > 0, " for "+human.Lasting(f.silence))
		return list(f.Callers) + human.Pick(len(f.Callers), " has", " have") + " no answer from " + c.Server + length + campaigns
	}

	requests := fmt.Sprintf("%s from %s to %s %s", human.Count(f.Requests, "request"), list(f.Callers), c.Server, human.Pick(f.Requests, "fails", "fail"))
	return s.countedText(c) + requests + f.errorText() + campaigns + sayIf(f.open, ". No answer is logged")
}

// countedText says when the requests of a run fail. The first one can time out long after the warning that begins the run.
func (s *Story) countedText(c *Change) string {
	counted := c.Failures.counted
	lasts := counted.to.After(counted.from)
	switch {
	case counted.from.Equal(c.At):
		return sayIf(lasts, "until "+s.timeText(counted.to)+", ")
	case lasts:
		return fmt.Sprintf("no answer from %s. From %s to %s, ", c.Server, s.timeText(counted.from), s.timeText(counted.to))
	}
	return fmt.Sprintf("no answer from %s. At %s, ", c.Server, s.timeText(counted.from))
}

func (f *FailedRequests) errorText() string {
	return sayIf(f.Error != "", sayIf(f.differ, ", most often")+": "+f.Error)
}

// lapseAt returns the change at which the lines cease to confirm a part of the row before a piece.
func (ch *Chronology) lapseAt(before *Period, p claimInterval) Change {
	c := Change{At: p.From, Server: p.moment.subject.Name, Kind: ChangeSilence, Line: p.line, Text: "from here, the leader is unknown"}
	for i, was := range before.States {
		if was == p.States[i] {
			continue
		}

		c.Server = ch.Servers[i]
		c.Text = c.Server + " is no longer known to be " + string(was)
		if was == StateLeads {
			c.Text = c.Server + " is no longer known to lead"
			break
		}
	}
	return c
}

func (a absentVoters) text() string {
	var clauses []string
	add := func(names []string, one, several string) {
		if names != nil {
			clauses = append(clauses, list(names)+" "+human.Pick(len(names), one, several))
		}
	}

	add(a.campaigning, "campaigns", "campaign")
	add(a.refusing, "refuses connections", "refuse connections")
	add(a.idle, "does not run raft", "do not run raft")
	return sayIf(a.missed != "", "the leader "+a.missed+" is missed: ") + strings.Join(clauses, ", and ")
}

// isWorthTelling reports whether the length of a vacancy, which may be nil, says more than how long its last campaign took.
func (v *leaderVacancy) isWorthTelling() bool {
	if v.length() < time.Millisecond || !v.certain {
		return false
	}
	return v.counts || !v.beganEarlier
}

// textAt words a change. Most are what their line says.
func textAt(now *claimMoment, subject string) string {
	e := &now.line
	switch {
	case now.details&logBegins != 0:
		return subject + " has been running since an unknown time"
	case now.details&lacksTime != 0 && now.kind == ChangeStart:
		return subject + " has restarted by now"
	case now.details&lacksTime != 0:
		return "at an unknown time, " + subject + " " + e.Sentence()
	case now.details&showsDeath != 0:
		return subject + " is down by now"
	case now.details&showsMajority != 0:
		return now.vacancy.majority.text()
	case now.details&followsWin != 0:
		return subject + " steps down only now"
	case now.kind == ChangeStart:
		return subject + " starts" + sayIf(now.details&startsSealed != 0, " sealed") + sayIf(now.details&startsUnannounced != 0, ", and had logged no stop")
	case now.kind == ChangeSeal:
		return subject + " is sealed"
	case e.Kind == Started && now.kind != ChangeMove && now.kind != ChangeWipe:
		return subject + " starts raft"
	case now.kind == ChangeLeader && !e.hasTrait(winning):
		return subject + " logs as the leader"
	case now.kind == ChangeLeader && now.follows.isWorthTelling():
		return subject + e.fill(" wins [term $term|an election]") + ", after " + sayIf(now.follows.beganEarlier, "at least ") +
			human.Lasting(now.follows.length()) + " without a leader"
	case now.kind == ChangeLeader:
		return subject + e.fill(" wins [term $term|an election]")
	case e.Kind == HeartbeatTimeout && now.kind != ChangeStepDown:
		return subject + e.fill(" hears [nothing from $leader|from no leader], and campaigns")
	case now.kind == ChangeStepDown && e.Reason == NoQuorum:
		return subject + " loses its quorum, and steps down"
	case now.kind == ChangeStepDown && e.Kind != SteppedDown && e.Kind != PeerNewerTerm:
		return subject + " no longer leads"
	case e.IsFailure() && now.kind == ChangeOther:
		return fmt.Sprintf("%s fails to reach %s", e.Server, e.Peer)
	case now.kind == ChangeReachable:
		return fmt.Sprintf("%s answers %s", subject, e.Server)
	case now.kind == ChangeRestore:
		return subject + " restores a backup"
	case now.kind == ChangeWipe:
		return subject + " is back without its data"
	case now.kind == ChangeMove:
		return fmt.Sprintf("%s calls itself %s, not %s", subject, e.moves.own, e.moves.listed)
	case now.kind == ChangeDisk:
		return subject + " " + strings.TrimSuffix(quoteOf(e), ".")
	case now.kind == ChangeMember:
		return e.Server + e.fill(" proposes to [$reason|change] $peer")
	}
	return e.Server + " " + human.Clip(e.Sentence(), maxGist)
}

// The weights of changes. If a chronology has no room for all, the lightest go first.
const (
	weightRoutine   = int(overview.Routine)
	weightLifecycle = int(overview.Lifecycle)
	weightTrouble   = int(overview.Trouble)
	weightOutage    = int(overview.Outage)
	weightFault     = int(overview.Fault)
)

func weightOf(now *claimMoment) int {
	inOutage := now.vacancy != nil && (now.vacancy.counts || !now.vacancy.planned)
	switch {
	case !now.isNews():
		return weightRoutine
	case slices.Contains([]ChangeKind{ChangeDeath, ChangeWipe, ChangeMove, ChangeDisk, ChangeRecovery, ChangeRestore}, now.kind):
		return weightFault
	case now.run != nil && now.run.planned:
		return weightRoutine
	case now.kind == ChangeUnreachable && now.run.matters(), now.details&followsWin != 0:
		return weightOutage
	case now.kind == ChangeTimeout && !now.beginsVacancy():
		return weightLifecycle
	case now.run != nil && !now.run.matters() && !inOutage:
		return weightLifecycle
	case now.run != nil:
		return weightTrouble
	case inOutage, now.follows != nil && now.follows.counts:
		return weightOutage
	case now.kind == ChangeSnapshot, now.line.Reason == Removed, now.details&startsUnannounced != 0:
		return weightTrouble
	case now.kind == ChangeMember, now.kind == ChangeOther:
		return weightRoutine
	}
	return weightLifecycle
}
