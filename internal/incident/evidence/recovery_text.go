package evidence

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
)

// Line is a sentence about a recovery, with a label for the margin.
type Line struct {
	Label string
	Text  string
	Alarm bool    // clients will notice
	About Stretch // its entries; zero if it names none
}

// Headline returns the result of the recovery in one sentence, and further sentences that may be empty.
func (r *Recovery) Headline() (text, more string) {
	most := worst(r.Outcomes)
	text, loses := "If you keep "+list(r.Keep)+", ", "you lose "
	if slices.ContainsFunc(r.Outcomes, func(o Outcome) bool { return o.lost() < most.lost() }) {
		loses = "you can lose "
	}
	switch {
	case most.lost() > 0 && !slices.ContainsFunc(most.Lost, func(s Stretch) bool { return s.Standing == Committed }):
		text += loses + most.lostText() + " that may or may not be committed."
		if len(r.Better) == 0 {
			more = "No other choice loses less."
		}
	case most.lost() > 0:
		text += loses + most.lostText() + " for which clients may have been told ok."
	case len(r.Doubts) > 0:
		text += "raftscope cannot rule out a loss."
		more = "It finds none in what it could use."
	case r.Unseen:
		text += "you keep all committed entries that are in these files."
	default:
		text += "you lose nothing that was committed."
	}
	if r.Unseen && most.lost() == 0 {
		more += " Servers whose logs are not here may have committed more."
	}
	switch {
	case r.Needless && most.lost() == 0 && !r.Unseen && len(r.Doubts) == 0:
		text, more = "You need no recovery if you can start "+r.enough()+".", "If you recover "+verb(r.Keep, "it", "them")+" anyway, you lose nothing that was committed."
	case r.Needless:
		more += " You need no recovery if you can start " + verb(r.Keep, "it", "them") + "."
	}
	if len(r.Doubts) > 0 && most.lost() > 0 {
		more += " The problems with the files can change that."
	}
	return text, strings.TrimSpace(more)
}

// FirstDoubts returns at most n sentences for Doubts. The last one may count the rest.
func (r *Recovery) FirstDoubts(n int) []string {
	if len(r.Doubts) <= n {
		return r.Doubts
	}
	return append(r.Doubts[:n-1:n-1], "The files have "+human.Plural(len(r.Doubts)-n+1, "more problem")+". To see all, use recover --json.")
}

// peersPlace says where programs look for a peers.json.
const peersPlace = "Consul, Nomad and Vault read it next to raft.db. rqlite reads raft/peers.json in its data directory."

// enough names the kept servers that have to start, if they need no recovery.
func (r *Recovery) enough() string {
	if len(r.Keep) > r.cluster.Configuration.Quorum() && len(r.Keep) == r.cluster.Configuration.Voters() &&
		!slices.ContainsFunc(r.Keep, func(s *Server) bool {
			return !s.Voter || !sameMembers(s.Latest().Members, r.cluster.Configuration.Members)
		}) {
		return fmt.Sprintf("%d of these %d servers", r.cluster.Configuration.Quorum(), len(r.Keep))
	}
	return list(r.Keep)
}

// lostText counts what is lost: the commands, unless only a snapshot has some of them.
func (o Outcome) lostText() string {
	commands := 0
	for _, s := range o.Lost {
		if commands += s.Commands; s.Partial {
			return human.Plural(o.lost(), "entry")
		}
	}
	if commands == 0 {
		return human.Plural(o.lost(), "entry")
	}
	return human.Plural(commands, "command")
}

// Title says when the outcome happens: "n1 leads" or "If n1 or n2 leads".
func (r *Recovery) Title(o Outcome) string {
	if len(r.Outcomes) == 1 {
		return either(o.Leaders) + " leads"
	}
	return "If " + either(o.Leaders) + " leads"
}

// Lines says what survives an outcome and what is lost.
func (r *Recovery) Lines(o Outcome) []Line {
	all := []Line{{Label: "survives", Text: fmt.Sprintf("Its whole log, up to entry %d of term %d.", o.Survives.Index, o.Survives.Term)}}
	if o.Survives.Index == 0 {
		all[0].Text = "Nothing: it has no entries."
	}
	for _, s := range o.Lost {
		was := pick(s.Range, "It is", "They are") + " committed, so clients may have been told ok."
		if s.Standing == Undecided {
			was = pick(s.Range, "It", "They") + " may be committed, so clients may have been told ok."
		}
		all = append(all, Line{"lost", human.Capital(s.Text()) + ". " + was, true, s})
	}
	if r.Unseen {
		all = append(all, Line{"may be lost", "Entries that are in none of these files. The other servers can have committed them on their own.", true, Stretch{}})
	}
	for _, s := range o.Promoted {
		text := human.Capital(s.Entries()) + " of " + list(o.Leaders) + s.count() + ". "
		if s.Standing == Uncommitted {
			all = append(all, Line{"takes effect", text + "Clients got an error or no answer for " + them(s.Range) + s.unless() + " The recovery commits " + them(s.Range) + ".", s.Commands > 0, s})
		} else {
			all = append(all, Line{Label: "takes effect", About: s, Text: text + pick(s.Range, "It", "They") + " may be committed already. If not, the recovery commits " + them(s.Range) + "."})
		}
	}
	for _, s := range o.Dropped {
		all = append(all, Line{Label: "dropped", About: s, Text: human.Capital(s.Text()) + ". " + s.told()})
	}
	return all
}

// summary says why an outcome is better than one that loses some entries.
func (o Outcome) summary(others uint64, partial bool) string {
	text := "Then you lose no committed entry."
	if partial {
		text = "Then you lose no committed entry that raftscope could read."
	}
	switch lost := o.lost(); {
	case lost == others:
		text = "If you recover at all, that is safer: no election decides the result."
	case lost > 0:
		text = "Then you only lose " + o.lostText() + "."
	}
	if canElect(o.Leaders) {
		text += verb(o.Leaders, " Just start it: it needs", " Just start them: they need") + " no recovery."
	}
	return text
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
