package rundiff

import (
	"context"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/omission"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// NamedRun is one of the two runs.
type NamedRun struct {
	Name string // like "branch 2" or "a.rsc"
	View replay.View

	Omissions omission.List // of its files
}

// nameMax is how many characters of a run's name are shown.
const nameMax = 60

// withSafeNames returns the runs with names that are safe to print. A zero view becomes an empty run.
func withSafeNames(a, b NamedRun) [2]NamedRun {
	runs := [2]NamedRun{a, b}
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
	runs      [2]NamedRun // at the end of the span
	span      comparedSpan
	parting   divergence // at the first command or event that differs
	effect    divergence // at the first event that differs and is no command
	sides     [2]divergingSide
	items     [2]*runItems
	figures   [2]health.RunFigures
	summaries [2]runSummary
	omissions [2]omission.List
	calls     listingComparison
	entries   listingComparison
	leaders   listingComparison
}

// divergingSide is what one run does at the parting.
type divergingSide struct {
	command, event     *replay.EventJSON // see RunJSON
	sentence, verbatim string            // about that event
	since              sm.Time           // see listedSince
}

// Of compares two whole runs. The time that it takes grows in proportion to their length. It reads a long run again, and fails like
// window.Scan.
func Of(ctx context.Context, a, b NamedRun) (*Diff, error) {
	return compare(ctx, withSafeNames(a, b), comparedSpan{})
}

// OfBranches is Of for the time from a fork to the end of the shorter branch.
func OfBranches(ctx context.Context, a, b NamedRun, fork ForkPoint) (*Diff, error) {
	runs := withSafeNames(a, b)
	return compare(ctx, runs, sharedSpan(runs, fork))
}

func compare(ctx context.Context, ends [2]NamedRun, within comparedSpan) (d *Diff, err error) {
	d = &Diff{span: within}
	if d.runs, err = within.cut(ctx, ends); err != nil {
		return nil, err
	}
	if d.parting, err = findDivergence(ctx, d.runs, [2]int{within.fork.Events, within.fork.Events}, isPassive); err != nil {
		return nil, err
	}
	d.parting.isCut = within.isCut
	if d.effect, err = findDivergence(ctx, d.runs, [2]int{d.parting.places[0].next, d.parting.places[1].next}, isRemark); err != nil {
		return nil, err
	}
	for s := range d.runs {
		if d.sides[s], err = d.sideOf(ctx, s); err != nil {
			return nil, err
		}
	}
	for s := range d.runs {
		if err := d.sumUp(ctx, s); err != nil {
			return nil, err
		}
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

	if longer := slices.Index(within.isCut[:], true); longer >= 0 && !d.isAboutLoad() && !within.isEmpty() {
		err = d.followCalls(ctx, longer, ends[longer].View)
	}
	return d, err
}

// sumUp reads the span of run s, and fills in its items, figures and summary.
func (d *Diff) sumUp(ctx context.Context, s int) error {
	end := d.runs[s].View
	atFork, err := d.span.forkIn(ctx, end)
	if err != nil {
		return err
	}

	d.items[s] = newItems(min(d.sides[0].since, d.sides[1].since), end.Timeline().FirstEvent() > 0)
	survey := &health.Survey{WantsBugs: true, OldViolations: len(atFork.BrokenRules())}
	err = d.span.scan(ctx, s, end, func(p window.Part) error {
		if err := d.items[s].add(ctx, p); err != nil {
			return err
		}
		return survey.Add(ctx, p)
	})
	if err != nil {
		return err
	}

	survey.Outcome.Omit(d.runs[s].Omissions)
	d.omissions[s] = survey.Outcome.Omissions
	d.span.clip(survey.Outcome.Items)
	d.figures[s] = health.FiguresOf(end, survey)
	d.figures[s].Seed = facts.OptionsOf(end).Seed
	d.figures[s].Installs -= atFork.Count(catalog.Install, catalog.Done)

	d.summaries[s] = summaryOf(survey)
	if atFork.Events() > 0 {
		d.summaries[s].lostEarlier, err = lostEarlier(ctx, atFork, end, &survey.Outcome)
	}
	return err
}

func (d *Diff) sideOf(ctx context.Context, s int) (x divergingSide, err error) {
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
	return d.runs[0].View.Records().Roles && d.runs[1].View.Records().Roles
}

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
