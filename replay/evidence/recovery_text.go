package evidence

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"raftscope/replay"
	"raftscope/replay/frames"
)

// Line is a sentence about a recovery, with a label for the margin.
type Line struct {
	Label string
	Text  string
	Alarm bool // clients will notice
}

// Headline returns the result of the recovery in one sentence, and further sentences that may be empty.
func (r *Recovery) Headline() (text, more string) {
	lost := worst(r.Outcomes).lost()
	text, loses := "If you keep "+list(r.Keep)+", ", "you lose "
	if slices.ContainsFunc(r.Outcomes, func(o Outcome) bool { return o.lost() < lost }) {
		loses = "you can lose "
	}
	switch {
	case lost > 0:
		text += loses + replay.Plural(lost, "entry") + " for which clients may have been told ok."
	case r.Unseen:
		text += "you keep all committed entries that are in these files."
		more = "The other servers may have committed more."
	default:
		text += "you lose nothing that was committed."
	}
	if r.Needless {
		more = list(r.Keep) + " can elect a leader without a recovery. Try to start " + verb(r.Keep, "it as it is", "them as they are") + " first."
	}
	return text, more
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
		all = append(all, Line{"lost", upper(s.Text()) + ". " + was, true})
	}
	if r.Unseen {
		all = append(all, Line{"may be lost", "Entries that are in none of these files. The other servers can have committed them on their own.", true})
	}
	for _, s := range o.Promoted {
		text := upper(s.Entries()) + s.count() + ". "
		if s.Standing == Uncommitted {
			all = append(all, Line{"newly committed", text + pick(s.Range, "It was", "They were") + " never committed" + s.unless() + " Clients got an error or no answer.", s.Commands > 0})
		} else {
			all = append(all, Line{Label: "now committed", Text: text + "The files do not say if " + pick(s.Range, "it was", "they were") + " committed before."})
		}
	}
	for _, s := range o.Dropped {
		all = append(all, Line{Label: "dropped", Text: upper(s.Text()) + ". " + s.told()})
	}
	return all
}

// summary says why an outcome is better than one that loses some entries.
func (o Outcome) summary(others uint64) string {
	switch lost := o.lost(); {
	case lost == others:
		return "Then the result does not depend on an election."
	case lost > 0:
		return "Then you only lose " + replay.Plural(lost, "entry") + "."
	}
	return "Then you lose no committed entry."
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
	return frames.CleanJSON(quoted)
}
