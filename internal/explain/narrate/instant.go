package narrate

import (
	"iter"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm"
)

const (
	lesserMax    = 220 // bytes of a sentence after which only important clauses are added
	importantMax = 420 // bytes after which none are added
	clauseMax    = 480 // bytes of a single clause
)

// eventsMax limits the events of one instant. A real run has a few hundred at most, but a
// damaged recording can claim any number.
const eventsMax = 4096

// InstantPart is a range of events, from From up to but not including To.
type InstantPart struct {
	From, To int
	Command  bool // it is a single command
}

// InstantParts splits the events of one instant at its commands. This separates what happened before a
// command from what it caused.
func InstantParts(t *replay.Timeline, from, to int) iter.Seq[InstantPart] {
	return func(yield func(InstantPart) bool) {
		for i := from; i < to; i++ {
			if t.Event(i).Type != sm.Command {
				continue
			}
			if i > from && !yield(InstantPart{from, i, false}) || !yield(InstantPart{i, i + 1, true}) {
				return
			}
			from = i + 1
		}
		if from < to {
			yield(InstantPart{from, to, false})
		}
	}
}

// TellInstant describes the events from (included) to (excluded) in one sentence. They should belong
// to one step: see StepBounds. The most important thing comes first. The result is empty if nothing
// notable happened, and it is safe to print to a terminal.
func TellInstant(t *replay.Timeline, from, to int) string {
	return tellInstant(t, from, to, WriteFocus{}, forTranscript)
}

// ExplainInstant is TellInstant for a transcript, which leaves violations to BrokenLine.
func ExplainInstant(t *replay.Timeline, from, to int) string {
	return tellInstant(t, from, to, WriteFocus{}, forRun)
}

// ShowInstant is TellInstant for the screen. It has no names like exec#44, and spells out terms and indexes.
func ShowInstant(t *replay.Timeline, from, to int) string {
	return tellInstant(t, from, to, WriteFocus{}, forScreen)
}

// TellAbout is ShowInstant for a user who follows one write.
func TellAbout(t *replay.Timeline, from, to int, focus WriteFocus) string {
	return tellInstant(t, from, to, focus, forScreen)
}

func tellInstant(t *replay.Timeline, from, to int, focus WriteFocus, reader audience) string {
	from, to = max(from, 0), min(to, t.Events())
	if from >= to {
		return ""
	}
	if t.Derived() {
		return human.Clean(derivedInstant(t, from, min(to, from+eventsMax)))
	}
	s := newStepEvents(t, from, min(to, from+eventsMax))
	s.reader = reader
	s.narrow(focus)
	all := passes[:]
	if t.Traced() {
		all = tracedPasses
	}
	for _, describe := range all {
		describe(s)
	}
	return human.Clean(s.sentence())
}

// passes run in order of importance. Each one skips the changes that earlier ones described.
var passes = [...]func(*stepEvents){
	(*stepEvents).describeCorruptions,
	(*stepEvents).describeBrokenRules,
	(*stepEvents).describeRunEvents,
	(*stepEvents).describeTestFailure,
	(*stepEvents).describeRecoveries,
	(*stepEvents).describeRetransmissions,
	(*stepEvents).describeInterventions,
	(*stepEvents).describeDiskFaults,
	(*stepEvents).describeCaches,
	(*stepEvents).describeLives,
	(*stepEvents).describeShutdowns,
	(*stepEvents).describeRoles,
	(*stepEvents).describeCatchUps,
	(*stepEvents).describeTruncations,
	(*stepEvents).describeRejections,
	(*stepEvents).describeRaftLast,
	(*stepEvents).describeTimeouts,
	(*stepEvents).describeAnswers,
	(*stepEvents).describeCommits,
	(*stepEvents).describeLoss,
	(*stepEvents).describeApplied,
	(*stepEvents).describeFSMApplies,
	(*stepEvents).describeVotes,
	(*stepEvents).describeAppendEntries,
	(*stepEvents).describeElections,
	(*stepEvents).describeSnapshots,
	(*stepEvents).describeDisk,
	(*stepEvents).describeBarriers,
	(*stepEvents).describeMessages,
	(*stepEvents).describeInstallRPCs,
	(*stepEvents).describeReplications,
	(*stepEvents).describeMembers,
	(*stepEvents).describeClients,
	(*stepEvents).describeOtherFaults,
	(*stepEvents).describeDetours,
	(*stepEvents).describeData,
	(*stepEvents).describeRest,
}

// clauseRank orders the clauses of a sentence.
type clauseRank uint8

const (
	rankPowerCut clauseRank = iota // it causes the violations of its instant
	rankViolation
	rankLife
	rankRole
	rankTruncation
	rankRejection
	rankUser
	rankAnswer
	rankSilence // why a lease expired. The errors of clients come first, or a narrow screen cuts them off.
	rankCommit
	rankApplied
	rankDiskDone
	rankArrived
	rankVote
	rankOther
	rankDiskBegun
	rankSent
	rankClient
	rankFault  // a fault that no other clause mentions
	rankDetail // used only if there is nothing else
)

type rankedClause struct {
	rank      clauseRank
	text      string
	important bool // see importantMax
}

func (s *stepEvents) say(r clauseRank, parts ...string) {
	s.clauses = append(s.clauses, rankedClause{r, strings.Join(parts, ""), s.important})
	s.important = false
}

// sentence joins the clauses that fit, the most important first.
func (s *stepEvents) sentence() string {
	slices.SortStableFunc(s.clauses, func(a, b rankedClause) int { return int(a.rank) - int(b.rank) })
	var b strings.Builder
	for i, c := range s.clauses {
		switch n := b.Len() + 2 + len(c.text); {
		case b.Len() == 0:
		case c.rank == rankViolation && s.clauses[i-1].rank == rankPowerCut: // its cause must not crowd it out
			b.WriteString("; ")
		case c.rank == rankDetail, n > importantMax, n > lesserMax && c.rank > rankAnswer && !c.important:
			continue
		default:
			b.WriteString("; ")
		}
		b.WriteString(human.Clip(c.text, clauseMax))
	}
	return b.String()
}
