package rundiff

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
)

// Verdict says whether two runs differ. The values are the words in JSON.
type Verdict string

// The verdicts.
const (
	Same       Verdict = "same"
	Different  Verdict = "different"
	NotDecided Verdict = "not decided" // the runs are the same as far as both can be read
)

// Verdict returns whether the runs differ. Only a difference between events that are there is certain whatever else is missing.
func (d *Diff) Verdict() Verdict {
	switch {
	case len(d.inDoubt()) > 0:
		return NotDecided
	case d.Same():
		return Same
	}
	return Different
}

// inDoubt returns the names of the runs that may lack events where the comparison ends.
func (d *Diff) inDoubt() (names []string) {
	for s, r := range d.runs {
		mayLackEvents := r.Omissions.MayLackEvents() || r.View.Missing() > 0
		if d.parting.gap[s] || d.parting.ended(s) && mayLackEvents {
			names = append(names, r.Name)
		}
	}
	return slices.Compact(names)
}

// doubtSentence says why the verdict is NotDecided. It is empty for the others.
func (d *Diff) doubtSentence() string {
	return narrate.Around("It is not decided whether the runs differ, because ", human.JoinAnd(d.inDoubt()), " can lack events.")
}

// partingSentence says where the runs part. It only calls them the same if that is certain.
func (d *Diff) partingSentence() string {
	switch {
	case !d.Same() || d.Verdict() == Same:
		return d.parting.sentence()
	case d.runs[0].View.Events() == 0:
		return "No event can be read."
	}
	return "The events that can be read are equal."
}

// omissionTexts words the omissions of both runs, and those that they share only once.
func (d *Diff) omissionTexts() (all []string) {
	texts := [2][]string{d.omissions[0].Texts(), d.omissions[1].Texts()}
	for s, own := range texts {
		for _, text := range own {
			switch {
			case !slices.Contains(texts[1-s], text):
				all = append(all, "In "+d.runs[s].Name+": "+text)
			case s == 0:
				all = append(all, "In both runs: "+text)
			}
		}
	}
	return all
}
