package evidence

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
)

// RecoveryLine is a sentence about a recovery, with a label for the margin.
type RecoveryLine struct {
	Label string
	Text  string
	Alarm bool     // clients will notice
	About EntryRun // its entries; zero if it names none
}

// Headline returns the result of the recovery in one sentence, and further sentences that may be empty.
func (r *Recovery) Headline() (text, more string) {
	if unfit := r.Keep.unfit(); len(unfit) > 0 {
		return r.unfitHeadline(unfit)
	}

	most := r.worst()
	losesNothing := len(most.Lost) == 0
	if allClear := r.Needless && losesNothing && !r.Unseen && len(r.Doubts) == 0; allClear {
		return "You need no recovery if you can start " + r.enough() + ".", r.anyway()
	}

	text = "If you keep " + list(r.Keep) + ", "
	if step := r.FirstStep(); step != "" {
		text += "and first " + step + ", "
	}
	loses := "you lose "
	if slices.ContainsFunc(r.Outcomes, func(o RecoveryOutcome) bool { return r.lost(o) < r.lost(most) }) {
		loses = "you can lose "
	}
	switch {
	case slices.ContainsFunc(most.Lost, func(s EntryRun) bool { return s.Standing == Committed }):
		text += loses + r.lostText(most) + " for which clients may have been told ok."
	case !losesNothing:
		text += loses + r.lostText(most) + " that may or may not be committed."
		if len(r.Better) == 0 && !r.cluster.forked() && len(r.leftOut().unfit()) == 0 {
			more = "No other choice loses less."
		}
	case r.Unseen:
		text += r.unseenText()
		more = "raftscope cannot count those writes."
	case r.doubtsData():
		text += "raftscope cannot rule out a loss of acknowledged writes."
		more = "It finds none in what it could use."
	default:
		text += "raft's log keeps all committed entries."
	}

	if r.Unseen && !losesNothing {
		more += " Besides, " + r.unseenText()
	}
	if r.doubtsData() && !losesNothing {
		more += " The problems with the files can change that."
	}
	if r.Risk != "" {
		more += " Do not recover these servers together."
	}
	if plain := r.withoutRecovery(); plain != "" {
		more += " " + plain
	}
	return text, strings.TrimSpace(more + r.caveats())
}

// unseenText says why the recovery can lose entries that are in no file. It ends a sentence.
func (r *Recovery) unseenText() string {
	const loss = "you can lose acknowledged writes: "
	c := r.cluster
	config := c.configurationOf(r.Keep[0])
	if !c.absentSuffice(config) {
		config = c.Configuration
	}
	if config.Voters() == 0 {
		return loss + "the members are unknown, so the files of a majority may be missing."
	}

	unknown := c.unknownVoters(config)
	share, state := "a majority", "missing"
	if unknown < config.Quorum() {
		share = "half of the voters"
	}
	if unknown > c.absentVoters(config) {
		state = "missing or incomplete"
	}
	return loss + "the files of " + share + " are " + state + "."
}

// caveats returns the sentences that limit the prediction, each after a space.
func (r *Recovery) caveats() (text string) {
	if len(r.worst().Lost) == 0 {
		text = " " + ownFiles
	}
	if len(r.skipRestore) > 0 {
		text += " With " + CleanSnapshot + " in place, a recovered rqlite loses the writes after its last snapshot."
	}
	return text + r.limits()
}

// limits returns the sentences about what raftscope has not seen or verified, each after a space.
func (r *Recovery) limits() (text string) {
	if absent := r.cluster.absentText(); absent != "" {
		text = " " + absent
	}
	if long := r.cluster.Servers.where(func(s *Server) bool { return s.Store.Skipped > 0 }); len(long) > 0 {
		text += " The oldest entries of " + list(long) + " are not compared."
	}
	return text + unverifiedText(r.Keep) + r.outrankedText()
}

// doubtsData reports whether there is a doubt about the entries. A move raises none, nor does an empty server that is no member.
// Nor does the failed snapshot of a server that is left out.
func (r *Recovery) doubtsData() bool {
	harmless := len(r.cluster.Moved) + len(r.leftOut().where((*Server).onlySnapshotFails))
	for _, w := range r.cluster.Wiped {
		if r.cluster.isRemoved(w.Server) {
			harmless++
		}
	}
	return len(r.Doubts) > harmless
}

// anyway says what a needless recovery does.
func (r *Recovery) anyway() string {
	kept := verb(r.Keep, "it", "them")
	if len(r.outranked) > 0 { // the sentence before is about other servers
		kept = list(r.Keep)
	}
	if r.Risk != "" {
		return "Do not recover " + kept + " together: their raft logs differ." + r.limits()
	}

	text := "If you recover " + kept + " anyway, "
	if step := r.FirstStep(); step != "" {
		text += "first " + step + ". Raft's log keeps all committed entries."
	} else {
		text += "raft's log keeps all committed entries."
	}
	return text + r.caveats()
}

// withoutRecovery says what a plain start does, if the headline is no all-clear.
func (r *Recovery) withoutRecovery() string {
	c := r.cluster
	can := list(r.Start) + " can elect a leader without a recovery"
	switch {
	case len(r.Start) == 0 && len(c.Sides) > 0 && r.Keep.spansHistories():
		return "If you just start them, the cluster stays split."
	case len(r.Start) == 0:
		return ""
	case len(c.Sides) > 0:
		others := c.Servers.where(func(s *Server) bool { return s.history != r.Start[0].history })
		return can + ", but the split only ends when you stop " + list(others) + " and move " + verb(others, "its", "their") + " data away."
	case len(r.Doubts) > 0 && len(r.Doubts) == len(c.Servers.unfit()):
		return can + ". Then let " + list(c.Servers.unfit()) + " join again empty."
	case len(r.Doubts) > 0 && !r.doubtsData():
		out := slices.Concat(c.Servers, c.Absent).where(func(s *Server) bool { return s.hasMoved() || s.wiped })
		return can + ", but " + list(out) + " would not take part."
	case len(r.Doubts) > 0:
		return can + ", but that does not fix the problems that raftscope has found."
	}
	return "You need no recovery if you can start " + list(r.Start) + "."
}

// Summary returns the sentences that every form of the prediction begins with: the doubts, and the headline as one item.
func (r *Recovery) Summary() []string { return append(slices.Clone(r.Doubts), r.wholeHeadline()) }

func (r *Recovery) wholeHeadline() string {
	text, more := r.Headline()
	return strings.TrimSpace(text + " " + more)
}

// advice returns what speaks against the peers.json, and the better choices.
func (r *Recovery) advice() (all []string) {
	if r.Risk != "" {
		all = append(all, r.Risk)
	}
	for _, choice := range r.Better {
		text := "Better: keep only " + list(choice.Keep) + ". " + choice.Why
		if r.Command != nil {
			text += " Run: " + r.Command(names(choice.Keep))
		}
		all = append(all, text)
	}
	return all
}

// FirstDoubts returns at most n sentences for Doubts. The last one may count the rest.
func (r *Recovery) FirstDoubts(n int) []string {
	if len(r.Doubts) <= n {
		return r.Doubts
	}
	return append(r.Doubts[:n-1:n-1], "The files have "+human.Plural(len(r.Doubts)-n+1, "more problem")+". To see all, use recover --json.")
}

// enough names the kept servers that have to start, if they need no recovery.
func (r *Recovery) enough() string {
	if len(r.Start) > r.cluster.Configuration.Quorum() && len(r.Start) == r.cluster.Configuration.Voters() &&
		!slices.ContainsFunc(r.Start, func(s *Server) bool {
			return !s.Voter || !sameMembers(s.Latest().Members, r.cluster.Configuration.Members)
		}) {
		return fmt.Sprintf("%d of these %d servers", r.cluster.Configuration.Quorum(), len(r.Start))
	}
	return list(r.Start)
}

// Title says when the outcome happens: "n1 leads" or "If n1 or n2 leads".
func (r *Recovery) Title(o RecoveryOutcome) string {
	if len(r.Outcomes) == 1 {
		return listWithOr(o.Leaders) + " leads"
	}
	return "If " + listWithOr(o.Leaders) + " leads"
}

// Lines says what survives an outcome and what is lost.
func (r *Recovery) Lines(o RecoveryOutcome) []RecoveryLine {
	all := []RecoveryLine{{Label: "survives", Text: fmt.Sprintf("Its whole raft log, up to entry %d of term %d.", o.Survives.Index, o.Survives.Term)}}
	if o.Survives.Index == 0 {
		all[0].Text = "Nothing: it has no entries."
	} else if len(r.Keep.failing()) > 0 {
		all[0].Text += " That only holds if the recovery works."
	}
	for _, s := range o.Lost {
		was := pick(s.Range, "It is", "They are") + " committed, so clients may have been told ok."
		if s.Standing == Undecided {
			was = pick(s.Range, "It", "They") + " may be committed, so clients may have been told ok."
		}
		all = append(all, RecoveryLine{"lost", human.Capital(s.Text()) + ". " + was, true, s})
	}
	for _, s := range o.Uncompared {
		text := human.Capital(s.Entries()) + " of " + list(s.Servers) +
			". A snapshot hides whether the leader has them. Any that it lacks are lost."
		all = append(all, RecoveryLine{Label: "not compared", Text: text, About: s})
	}
	if r.Unseen {
		all = append(all, RecoveryLine{"may be lost", "Entries that are in none of these files. The other servers can have committed them on their own.", true, EntryRun{}})
	}
	for _, s := range o.Promoted {
		text := human.Capital(s.Entries()) + " of " + list(o.Leaders) + s.count() + ". "
		if s.Standing == Uncommitted {
			all = append(all, RecoveryLine{"takes effect", text + "Clients got an error or no answer for " + them(s.Range) + s.unless() + " The recovery commits " + them(s.Range) + ".", s.Commands > 0, s})
		} else {
			all = append(all, RecoveryLine{Label: "takes effect", About: s, Text: text + pick(s.Range, "It", "They") + " may be committed already. If not, the recovery commits " + them(s.Range) + "."})
		}
	}
	for _, s := range o.Dropped {
		all = append(all, RecoveryLine{Label: "dropped", About: s, Text: human.Capital(s.Text()) + ". " + s.clientKnowledge()})
	}
	return all
}

// PeersJSON returns the peers.json for each of the kept servers. It is safe to print.
func (r *Recovery) PeersJSON() string {
	var lines []string
	for _, m := range r.Peers {
		lines = append(lines, fmt.Sprintf(`  {"id": %s, "address": %s, "non_voter": false}`, quoteJSON(m.ID), quoteJSON(m.Address)))
	}
	return "[\n" + strings.Join(lines, ",\n") + "\n]\n"
}

func quoteJSON(text string) []byte {
	quoted, _ := json.Marshal(text) // strings cannot fail
	return human.CleanJSON(quoted)
}
