package rundiff

import "slices"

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
	p := &d.parting
	for s, r := range d.runs {
		mayLackEvents := r.Omissions.MayLackEvents() || r.View.Missing() > 0
		if p.gap[s] || p.ended(s) && mayLackEvents {
			return NotDecided
		}
	}
	if p.same() {
		return Same
	}
	return Different
}

// sentence says where the runs part, and whether that is certain.
func (d *Diff) sentence() string {
	const undecided = "It is not decided whether the runs differ. "
	switch {
	case d.Verdict() != NotDecided:
		return d.parting.sentence()
	case !d.Same():
		return undecided + d.parting.sentence()
	case d.runs[0].View.Events() == 0:
		return undecided + "No event can be read."
	}
	return undecided + "The events that can be read are equal."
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
