package serverlog

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/incident/serverlog/overview"
)

func changeAt(now *moment) Change {
	subject := now.line.Server
	if now.subject != nil {
		subject = now.subject.Name
	}
	return Change{
		At: now.at, Server: subject, Kind: now.kind, Text: textAt(now, subject), Line: now.line.Line,
		weight: weightOf(now), plural: pluralAt(now), variant: now.variant,
	}
}

// textAt words a change. Most are what their line says.
func textAt(now *moment, subject string) string {
	e := &now.line
	switch {
	case now.variant&logBegins != 0:
		return subject + " has been running since an unknown time"
	case now.variant&startedEarlier != 0:
		return subject + " has restarted by now"
	case now.variant&diesLater != 0:
		return "now or later, " + subject + " " + human.Clip(e.Sentence(), maxGist)
	case now.kind == ChangeStart:
		return subject + " starts" + sayIf(now.variant&startsSealed != 0, " sealed") + sayIf(now.variant&startsUnannounced != 0, ", and had logged no stop")
	case now.kind == ChangeSeal:
		return subject + " is sealed"
	case e.Kind == Started && now.kind != ChangeMove && now.kind != ChangeWipe:
		return subject + " starts raft"
	case now.kind == ChangeLeader && !e.is(winning):
		return subject + " logs as the leader"
	case now.kind == ChangeLeader && now.follows.isWorthTelling():
		return subject + e.fill(" wins [term $term|an election]") + ", after " + sayIf(now.follows.beganEarlier || now.follows.noticedLate, "at least ") +
			human.Lasting(now.follows.Duration()) + " without a leader"
	case now.kind == ChangeLeader:
		return subject + e.fill(" wins [term $term|an election]")
	case now.kind == ChangeTimeout && e.Reason == Vote:
		return subject + e.fill(" campaigns, and fails to reach $peer")
	case e.Kind == HeartbeatTimeout && now.kind != ChangeStepDown:
		return subject + e.fill(" hears [nothing from $leader|from no leader], and campaigns")
	case now.kind == ChangeStepDown && e.Reason == NoQuorum:
		return subject + " loses its quorum, and steps down"
	case now.kind == ChangeStall:
		return subject + " steps down only now, so it may have stalled"
	case now.kind == ChangeStepDown && e.Kind != SteppedDown && e.Kind != PeerNewerTerm:
		return subject + " no longer leads"
	case now.kind == ChangeUnreachable && e.Err != "":
		return fmt.Sprintf("%s fails to reach %s: %s", e.Server, subject, gistOf(e))
	case now.kind == ChangeUnreachable:
		return fmt.Sprintf("%s gets no answer from %s", e.Server, subject)
	case now.variant&failuresEnd != 0:
		return fmt.Sprintf("%s stops logging failures to reach %s", e.Server, subject)
	case now.kind == ChangeReachable:
		return fmt.Sprintf("%s answers %s", subject, e.Server)
	case now.variant&logEnds != 0:
		return "the last line of " + subject + " about raft"
	case now.variant&proofEnds != 0:
		return "the last line that shows " + subject + " as the leader"
	case now.variant&vacancyBegins != 0:
		return "a line of " + subject + " shows that nobody can lead"
	case now.variant&vacancyEnds != 0:
		return "from here, a server may lead without a line"
	case now.kind == ChangeSilence:
		return "from here, the state of " + subject + " is unknown"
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

func weightOf(now *moment) int {
	inOutage := now.vacancy != nil && (now.vacancy.counts || !now.vacancy.planned)
	switch {
	case now.hidden, now.kind == ChangeOther && !now.beginsVacancy():
		return weightRoutine
	case slices.Contains([]ChangeKind{ChangeDeath, ChangeWipe, ChangeMove, ChangeDisk, ChangeRecovery, ChangeRestore, ChangeStall}, now.kind):
		return weightFault
	case now.kind == ChangeTimeout && now.vacancy != nil && now.vacancy.first != now:
		return weightLifecycle
	case inOutage, now.follows != nil && now.follows.counts:
		return weightOutage
	case now.kind == ChangeUnreachable, now.kind == ChangeReachable, now.kind == ChangeSnapshot,
		now.line.Reason == Removed, now.variant&startsUnannounced != 0:
		return weightTrouble
	case now.kind == ChangeMember, now.kind == ChangeOther:
		return weightRoutine
	}
	return weightLifecycle
}

func (now *moment) beginsVacancy() bool { return now.vacancy != nil && now.vacancy.first == now }
