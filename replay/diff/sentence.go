package diff

import (
	"fmt"
	"strings"

	"raftscope/replay"
	"raftscope/replay/frames"
	"raftscope/sm"
)

// Parting says in one or two sentences where two runs part, and which commands made them: "Up to
// 1.564146 s both are the same. There branch 1 runs heal, and branch 2 runs crash n3." The first
// from events must be equal. Pass 0 if you do not know.
func Parting(a, b Run, from int) string {
	from = max(0, min(from, a.View.Events(), b.View.Events()))
	p := part(ready(a, b), [2]int{from, from}, isPassive)
	return p.sentence()
}

func (p *parting) sentence() string {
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
	first := "Up to " + seconds(p.at()) + " both are the same."
	if !p.shared {
		first = "The runs differ from the start."
	}
	for s, r := range p.runs {
		switch {
		case p.gap[s]:
			return first + " There " + r.Name + " is damaged, and events are missing."
		case p.ended(s):
			return first + " There " + r.Name + " ends, and " + p.does(1-s) + "."
		}
	}
	switch {
	case p.acts(0):
		return first + " There " + p.does(0) + ", and " + p.does(1) + "."
	case p.acts(1):
		return first + " There " + p.does(1) + ", and " + p.does(0) + "."
	case !p.shared:
		return first
	}
	return first + " There the events differ, and no command explains it."
}

// does says what run s does after the parting.
func (p *parting) does(s int) string {
	r, i := p.runs[s], p.command(s)
	if i < 0 {
		return r.Name + " continues until " + seconds(r.View.Now()) + " without acting"
	}
	e := p.event(s, i)
	if e.At > p.at() {
		return r.Name + " waits until " + seconds(e.At) + " to run " + short(e.Text)
	}
	return r.Name + " runs " + short(e.Text)
}

// seconds returns a moment of a run: "1.564146 s".
func seconds(at sm.Time) string {
	return strings.TrimSuffix(strings.TrimSpace(replay.Seconds(at)), "s") + " s"
}

// textMax is how many characters of a command, a value or an error are shown.
const textMax = 60

// short returns a text from a run in a form that is safe to print.
func short(text string) string { return frames.Clean(replay.Clip(text, textMax)) }
