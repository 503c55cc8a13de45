package rundiff

import (
	"context"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/sm"
)

// Run is one of the two runs.
type Run struct {
	Name string // like "branch 2" or "a.rsc"
	View replay.View
}

// nameMax is how many characters of a run's name are shown.
const nameMax = 60

// ready returns the runs with names that are safe to print. A zero view becomes an empty run.
func ready(a, b Run) [2]Run {
	runs := [2]Run{a, b}
	for s, r := range runs {
		runs[s].Name = human.Clip(human.Clean(r.Name), nameMax)
		if r.View.Timeline() == nil {
			runs[s].View = replay.NewTimeline().View()
		}
	}
	return runs
}

// Diff is the comparison of two runs. It never changes, even if their timelines grow.
type Diff struct {
	runs      [2]Run
	parting   parting // at the first command or event that differs
	effect    parting // at the first event that differs and is no command
	sides     [2]side
	items     [2]*items
	figures   [2]health.RunFigures
	summaries [2]summary
	calls     pairing
	entries   pairing
	leaders   pairing
}

// side is what one run does at the parting.
type side struct {
	command, event     *replay.EventJSON // see RunJSON
	sentence, verbatim string            // about that event
	since              sm.Time           // see listedSince
}

// Of compares two runs. The time that it takes grows in proportion to their length. It reads a long run again, and fails like
// window.Scan.
func Of(ctx context.Context, a, b Run) (d *Diff, err error) {
	d = &Diff{runs: ready(a, b)}
	if d.parting, err = part(ctx, d.runs, [2]int{}, isPassive); err != nil {
		return nil, err
	}
	if d.effect, err = part(ctx, d.runs, [2]int{d.parting.places[0].next, d.parting.places[1].next}, isRemark); err != nil {
		return nil, err
	}
	for s := range d.runs {
		if d.sides[s], err = d.sideOf(ctx, s); err != nil {
			return nil, err
		}
	}
	for s, r := range d.runs {
		d.items[s] = newItems(min(d.sides[0].since, d.sides[1].since), r.View.Timeline().FirstEvent() > 0)
		tally := &health.Survey{WantsBugs: true}
		add := func(p window.Part) error {
			d.items[s].add(p)
			return tally.Add(ctx, p)
		}
		if err := window.Scan(ctx, r.View, add); err != nil {
			return nil, err
		}
		d.figures[s] = health.FiguresOf(r.View, tally)
		d.figures[s].Seed = facts.OptionsOf(r.View).Seed
		d.summaries[s] = summaryOf(tally)
	}
	x, y := d.items[0], d.items[1]
	kept := min(x.kept, y.kept)
	if d.Same() && x.kept != y.kept { // one outcome stands for both, and it must not tell what a copy has left out
		stripped := 0
		if y.kept == kept {
			stripped = 1
		}
		d.summaries[1-stripped] = d.summaries[stripped]
	}

	d.calls = pairingOf(&x.calls, &y.calls, kept)
	if d.haveRoles() {
		d.entries, d.leaders = pairingOf(&x.entries, &y.entries, kept), pairingOf(&x.leaders, &y.leaders, whole)
	}
	return d, nil
}

func (d *Diff) sideOf(ctx context.Context, s int) (x side, err error) {
	end, i := d.runs[s].View, d.effect.places[s].next
	v, err := window.LoadBetween(ctx, end, i, i+1)
	if err != nil {
		return x, err
	}
	if x.since = listedSince(v.Timeline().At(i)); !d.effect.ended(s) {
		x.event = new(v.Timeline().EventJSON(i, false))
		x.sentence, x.verbatim = firstSentence(v, i), v.Timeline().Describe(i, false)
	}
	if c, acts := d.parting.command(s); acts {
		if v, err = window.LoadBetween(ctx, end, c.Event, c.Event+1); err == nil {
			x.command = new(v.Timeline().EventJSON(c.Event, false))
		}
	}
	return x, err
}

// Same reports whether both runs have the same events. Notes do not count, nor do the commands that
// only let time pass: three times step is the same as one advance.
func (d *Diff) Same() bool { return d.parting.same() }

// haveRoles reports whether both runs say who led and what the logs held.
func (d *Diff) haveRoles() bool {
	return d.runs[0].View.Timeline().HasRoles() && d.runs[1].View.Timeline().HasRoles()
}
