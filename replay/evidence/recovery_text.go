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
	worst := slices.MaxFunc(r.Outcomes, func(a, b Outcome) int { return a.harm().compare(b.harm()) })
	text, loses := "If you keep "+list(r.Keep)+", ", "you lose "
	if worst.harm().lost > r.Outcomes[0].harm().lost {
		loses = "you can lose "
	}
	switch h := worst.harm(); {
	case h.lost > 0:
		text += loses + replay.Plural(h.lost, "entry") + " for which clients may have been told ok."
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
		all = append(all, Line{"may be lost", "Anything that the servers whose files are not here have committed without the others. They are a majority.", true})
	}
	for _, s := range o.Promoted {
		text := upper(s.Entries()) + s.count() + ". "
		if s.Standing == Uncommitted {
			all = append(all, Line{"newly committed", text + pick(s.Range, "It was", "They were") + " never committed: clients got an error or no answer.", s.Commands > 0})
		} else {
			all = append(all, Line{Label: "now committed", Text: text + "The files do not say if " + pick(s.Range, "it was", "they were") + " committed before."})
		}
	}
	for _, s := range o.Dropped {
		all = append(all, Line{Label: "dropped", Text: upper(s.Text()) + ". " + s.told()})
	}
	return all
}

// summary says in one sentence what harm an outcome does.
func (o Outcome) summary() string {
	h, text := o.harm(), "No committed entry in these files is lost"
	if h.lost > 0 {
		text = "Only " + replay.Plural(h.lost, "entry") + " that may be committed " + map[bool]string{true: "is", false: "are"}[h.lost == 1] + " lost"
	}
	if h.promoted > 0 {
		return text + ", but " + replay.Plural(h.promoted, "uncommitted entry") + " will be committed."
	}
	return text + "."
}

// PeersJSON returns the peers.json for each of the kept servers. It is safe to print.
func (r *Recovery) PeersJSON() string {
	var lines []string
	for _, m := range r.Peers {
		lines = append(lines, fmt.Sprintf(`  {"id": %s, "address": %s, "non_voter": false}`, quoteJSON(m.ID), quoteJSON(m.Address)))
	}
	return "[\n" + strings.Join(lines, ",\n") + "\n]\n"
}

// quoteJSON returns a JSON string. It escapes everything that could control a terminal, because
// removing it would change the ID.
func quoteJSON(text string) string {
	quoted, _ := json.Marshal(text) // strings cannot fail
	var b strings.Builder
	for _, r := range string(quoted) {
		if frames.Clean(string(r)) == string(r) {
			b.WriteRune(r)
		} else {
			fmt.Fprintf(&b, `\u%04x`, r)
		}
	}
	return b.String()
}
