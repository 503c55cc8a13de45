package files

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/stores/evidence"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// recoveryChoice is the servers that the user keeps, and the prediction for them.
type recoveryChoice struct {
	keep   []string
	named  []string           // by the user; empty if raftscope has chosen
	result *evidence.Recovery // nil if none are kept, or if raft would refuse
}

// Recover shows the recovery that keeps some servers. Without any, it returns to the one that the user came from, or shows
// the one that evidence.Cluster.Recover chooses.
func (p *View) Recover(keep []string) {
	if len(keep) == 0 && len(p.pages) > 1 && p.pages[1].recovery != nil {
		p.pages = p.pages[:2]
		p.layOutAgain()
		return
	}
	r := &recoveryChoice{}
	p.pages = append(p.pages[:1:1], &viewPage{recovery: r, lay: func() []pageSection { return p.layRecovery(r) }})
	p.predict(keep)
	p.page().move(slices.IndexFunc(p.cluster.Servers, func(s *evidence.Server) bool { return slices.Contains(r.keep, s.Name) }))
}

// Kept returns the servers that the user keeps, and whether a recovery is on the screen.
func (p *View) Kept() (keep []string, recovers bool) {
	if r := p.page().recovery; r != nil {
		return slices.Clone(r.keep), true
	}
	return nil, false
}

// Named returns the servers that the user has named for the recovery on the screen. There are none if raftscope has chosen them.
func (p *View) Named() []string {
	if r := p.page().recovery; r != nil {
		return slices.Clone(r.named)
	}
	return nil
}

// Withheld returns an error if the recovery on the screen has a peers.json that must not be copied.
func (p *View) Withheld() error {
	r := p.page().recovery
	if r == nil || r.result == nil || r.result.Withheld() == "" {
		return nil
	}
	remedy := r.result.Remedy(func(keep []string) string { return ":recover " + strings.Join(keep, " ") })
	return errors.New("peers.json not copied. " + remedy)
}

// predict works out the recovery on the screen.
func (p *View) predict(keep []string) {
	result, err := p.cluster.Recover(keep)
	if err != nil {
		p.showRecovery(recoveryChoice{keep: keep, named: keep}, narrate.Headline{Text: "No recovery: " + err.Error() + "."})
		return
	}
	text, more := result.Headline()
	p.showRecovery(recoveryChoice{keep: result.Names(), named: keep, result: result}, narrate.Headline{Text: text, More: more})
}

func (p *View) showRecovery(r recoveryChoice, h narrate.Headline) {
	page := p.page()
	*page.recovery, page.headline, page.copy, page.words = r, h, func() string { return "" }, nil
	if r.result != nil {
		page.copy = r.result.PeersJSON
		page.words = []string{
			"This is a prediction: your files stay as they are.",
			"It is about raft's log, and the program's own files can differ. To recover, follow the steps at the end of this page.",
		}
	}
	p.layOutAgain()
}

// toggle keeps a server, or leaves it out.
func (p *View) toggle(r *recoveryChoice, name string) {
	keep := slices.DeleteFunc(slices.Clone(r.keep), func(other string) bool { return other == name })
	switch {
	case len(keep) == len(r.keep):
		p.predict(append(keep, name))
	case len(keep) == 0:
		p.showRecovery(recoveryChoice{}, narrate.Headline{Text: "Choose the servers to keep."})
	default:
		p.predict(keep)
	}
}

// labelW is the width of the labels of a recovery, with the sign before them.
const labelW = len("X takes effect")

func (p *View) layRecovery(r *recoveryChoice) []pageSection {
	all := []pageSection{p.choice(r)}
	if r.result == nil {
		return all
	}
	for _, o := range r.result.Outcomes {
		var items []pageItem
		for _, l := range r.result.Lines(o) {
			it := pageItem{lines: labeled(spanAt(margin+2, theme.Soft, l.Label), margin+labelW+gap, p.w, l.Text)}
			if l.Alarm {
				it.lines[0] = append(screenLine{spanAt(margin, theme.Bad, string(theme.Failed)), spanAt(margin+2, theme.Strong, l.Label)}, it.lines[0][1:]...)
			}
			if len(l.About.Servers) > 0 {
				it = p.opensEntries(it, l.About.First, l.About.Servers[0])
			}
			items = append(items, it)
		}
		all = append(all, fixedSection(title(r.result.Title(o), ""), items...))
	}
	return append(all, p.better(r.result.Better), p.peers(r.result), p.warnings(r.result.Warnings), p.steps(r.result.Steps))
}

// choice returns the servers, with a mark for those that are kept.
func (p *View) choice(r *recoveryChoice) pageSection {
	all := p.cluster.Servers
	kept := func(s *evidence.Server) bool { return slices.Contains(r.keep, s.Name) }
	head, rows := table(p.w,
		tableColumn{name: "keep", cells: cellPerRow(all, func(s *evidence.Server) string {
			if kept(s) {
				return " " + string(theme.Done)
			}
			return " "
		}), style: theme.Good},
		tableColumn{cells: names(all), short: shortNames(names(all)), shorten: 2, style: theme.Strong},
		tableColumn{name: "last entry", cells: cellPerRow(all, func(s *evidence.Server) string { return orNone(number(s.Last.Index)) }), numbers: true},
		tableColumn{name: "its term", cells: cellPerRow(all, func(s *evidence.Server) string { return number(s.Last.Term) }), numbers: true},
		tableColumn{name: "last append", cells: cellPerRow(all, p.lastAppend), drop: 1},
	)
	return pageSection{append(p.doubts(r), head), len(all), func(i int) pageItem {
		it := pageItem{lines: rows[i : i+1], open: func() { p.toggle(r, all[i].Name) }, opens: "keep server"}
		if kept(all[i]) {
			it.opens = "leave server out"
		}
		return it
	}}
}

// doubts returns what can make the prediction wrong. It is part of the head of the choice, so the cursor stays on its server when it changes.
func (p *View) doubts(r *recoveryChoice) (lines []screenLine) {
	const most = 3
	if r.result == nil || len(r.result.Doubts) == 0 {
		return nil
	}
	for _, doubt := range r.result.FirstDoubts(most) {
		lines = append(lines, labeled(spanAt(margin, theme.Bad, string(theme.Failed)), margin+2, p.w, doubt)...)
	}
	return append(lines, nil)
}

// better returns a section with the choices that lose less.
func (p *View) better(all []evidence.RecoveryChoice) pageSection {
	return pageSection{title("better choices", ""), len(all), func(i int) pageItem {
		keep := names(all[i].Keep)
		choose := func() {
			p.predict(keep)
			p.page().move(0)
		}
		return pageItem{lines: prose(margin+2, p.w, theme.Ink, "Keep only "+human.JoinAnd(keep)+". "+all[i].Why), open: choose, opens: "choose it"}
	}}
}

// peers returns a section with the peers.json.
func (p *View) peers(r *evidence.Recovery) pageSection {
	var items []pageItem
	if r.Risk != "" {
		items = append(items, pageItem{lines: labeled(spanAt(margin, theme.Bad, string(theme.Failed)), margin+2, p.w, r.Risk)})
	}
	for text := range strings.Lines(r.PeersJSON()) {
		var lines []screenLine
		x := margin + 2
		for _, part := range grid.Wrap(grid.CleanFor(strings.TrimRight(text, "\n"), proseLines*p.w), p.w-x-5, proseLines) {
			lines, x = append(lines, screenLine{{x, p.w - 1 - x, theme.Ink, part}}), margin+5
		}
		items = append(items, pageItem{lines: lines})
	}
	return fixedSection(title("peers.json", "the same for each kept server"), items...)
}

// warnings returns a section with what to check before a recovery.
func (p *View) warnings(all []string) pageSection {
	return pageSection{title("before you recover", ""), len(all), func(i int) pageItem {
		return pageItem{lines: labeled(spanAt(margin, theme.Soft, "-"), margin+2, p.w, all[i])}
	}}
}

// steps returns a section with what the operator does.
func (p *View) steps(all []evidence.RecoveryStep) pageSection {
	return pageSection{title("steps", ""), len(all), func(i int) pageItem {
		return pageItem{lines: labeled(spanAt(margin, theme.Soft, strconv.Itoa(i+1)+"."), margin+3, p.w, all[i].Text)}
	}}
}
