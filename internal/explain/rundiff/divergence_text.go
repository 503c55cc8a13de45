package rundiff

import (
	"context"
	"fmt"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/sm"
)

// Parting says in one or two sentences where two runs part, and which commands made them: "Up to
// 1.564146 s both are the same. Then branch 1 runs heal, and branch 2 runs crash n3." The first
// from events must be equal. Pass 0 if you do not know.
func Parting(a, b NamedRun, from int) string {
	from = max(0, min(from, a.View.Events(), b.View.Events()))
	p, err := findDivergence(context.Background(), withSafeNames(a, b), [2]int{from, from}, isPassive)
	if err != nil {
		return "The runs cannot be compared: " + human.OneLine(err) + "."
	}
	return p.sentence()
}

func (p *divergence) sentence() string {
	for s, r := range p.runs {
		switch other := p.runs[1-s]; {
		case r.View.Events() > 0:
		case other.View.Events() == 0:
			return "Both runs are empty."
		default:
			return fmt.Sprintf("There are no events in %s, and %d in %s.", r.Name, other.View.Events(), other.Name)
		}
	}
	switch {
	case p.same() && p.passive:
		return "Both runs are the same, apart from notes and commands that only let time pass."
	case p.same():
		return "Both runs are the same."
	}
	if !p.shared {
		return p.fromStart()
	}
	return "Up to " + seconds(p.at()) + " both are the same. Then " + p.there() + "."
}

// fromStart is the sentence for runs that have no event in common.
func (p *divergence) fromStart() string {
	for s, r := range p.runs {
		if p.gap[s] {
			return "The first events of " + r.Name + " are missing."
		}
	}
	if own := optionsOf(p.runs); len(own[0]) > 0 {
		return fmt.Sprintf("The runs differ from the start: %s has %s, and %s has %s.", p.runs[0].Name, optionsText(own[0]), p.runs[1].Name, optionsText(own[1]))
	}
	if p.acts(0) && p.acts(1) {
		return "The runs differ from the start: " + p.there() + "."
	}
	return "The runs differ from the start."
}

// optionsText lists options. Some values only mean that the user did not choose, and would read as "no leader" or "no voters".
func optionsText(options []string) string {
	var set, unset []string
	for _, option := range options {
		if name, value, _ := strings.Cut(option, "="); value == "none" || option == "voters=0" {
			unset = append(unset, "no option "+name)
		} else {
			set = append(set, option)
		}
	}
	if len(set) == 0 {
		return human.JoinAnd(unset)
	}
	return human.Clean(human.JoinAnd(append([]string{strings.Join(set, " ")}, unset...)))
}

// there says what happens at the parting.
func (p *divergence) there() string {
	for s, r := range p.runs {
		switch {
		case p.gap[s]:
			return r.Name + " is damaged, and events are missing"
		case p.ended(s) && !p.isCut[s] && r.View.Now() == p.at():
			return r.Name + " ends, and " + p.does(1-s)
		}
	}
	for s := range p.runs {
		if p.acts(s) {
			return p.does(s) + ", and " + p.does(1-s)
		}
	}
	return "the events differ, and no command explains it"
}

// does says what run s does after the parting.
func (p *divergence) does(s int) string {
	r := p.runs[s]
	e, acts := p.command(s)
	if !acts {
		return r.Name + " just continues until " + seconds(r.View.Now())
	}
	if e.At > p.at() {
		return r.Name + " waits until " + seconds(e.At) + " to run " + short(e.Text)
	}
	return r.Name + " runs " + short(e.Text)
}

// seconds returns a moment of a run: "1.564146 s".
func seconds(at sm.Time) string { return human.Micros(at) + " s" }

// textMax is how many characters of a command, a value or an error are shown.
const textMax = 60

// short returns a text from a run in a form that is safe to print.
func short(text string) string { return human.Clean(human.Clip(text, textMax)) }
