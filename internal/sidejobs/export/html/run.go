package html

import (
	"cmp"
	"context"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/history"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/periods"
	"raftscope/internal/explain/report"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/notes"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// runScan has what one pass over a run has found.
type runScan struct {
	health.Survey
	table  periods.Table // with all periods
	broken []brokenRule

	census     rootCensus
	statuses   *laneStatuses // nil if the page has no overview
	printed    printedLines
	firstEvent firstEventFinder
	noted      scenarioNotes
	notes      notes.List // the scenario's and the user's
	machines   int

	pick report.PickedOperation
}

// slowestMax is how many writes count as the slowest.
const slowestMax = 10

// tableLines is how long the table of periods can be, until the reader opens all of it.
const tableLines = 20

// readRun reads the whole run. Afterwards, the builder's view has all machines that the top of the page names.
func (b *pageBuilder) readRun(ctx context.Context, src Source) (*runScan, error) {
	n := &runScan{census: rootCensus{from: b.from}, statuses: newStatuses(b.v)}
	n.Survey = health.Survey{Top: slowestMax, OnlyOK: true, WantsBugs: true}
	if err := b.scan(ctx, n, src); err != nil {
		return nil, err
	}
	if err := n.census.finish(ctx, b.v, &n.Outcome); err != nil {
		return nil, err
	}
	n.notes = n.noted.all.With(src.Notes...)
	if err := b.loadNamed(ctx, n); err != nil {
		return nil, err
	}

	n.broken = b.brokenRules(n.Violations)
	if !b.t.Records().Writes { // logs have no writes, and their times are times of day
		if found := b.v.Findings(); len(found) > 0 {
			n.pick = report.PickedOperation{Operation: rootOf(found[0]).ref(), Why: "the most important finding"}
		}
		return n, ctx.Err()
	}

	n.table = n.Table(health.PeriodsMax)
	choice, err := report.Pick(ctx, b.v, &n.Survey)
	n.pick = choice
	return n, cmp.Or(err, ctx.Err())
}

// accused returns the machines whose headline is a violation or a wrong response, however they have ended.
func (n *runScan) accused() map[sm.ID]bool {
	all := map[sm.ID]bool{}
	for _, r := range n.broken {
		for _, m := range r.involved {
			all[m.ID()] = true
		}
	}
	for _, x := range n.Outcome.Items {
		if x.Kind == outcome.NotLinearizable {
			all[sm.ID(x.Operation.ID)] = true
		}
	}
	return all
}

// scan gives n the parts of the run. The overview, raft's log and the history also cover the time before the part that the page shows.
func (b *pageBuilder) scan(ctx context.Context, n *runScan, src Source) error {
	var calls history.LongChecker
	err := window.Scan(ctx, b.leave(), func(p window.Part) error {
		calls.Take(p)
		n.statuses.read(p)
		n.printed.read(p)
		n.machines += len(p.Born(p.Machines()))
		if p.Last {
			b.lookAt(p.View)
			verdict, err := calls.Check(history.ScanOf(ctx, p.View))
			if err != nil {
				return err
			}
			n.KnownHistory = &verdict
		} else if p.Events() <= b.from {
			return nil
		}

		p.From, p.Since, p.Cut = max(p.From, b.from), src.Since, src.Cut && p.Last
		n.firstEvent.read(p)
		n.noted.read(p)
		n.census.read(p)
		return n.Add(ctx, p)
	})
	n.Outcome.Omit(src.Omissions)
	return err
}

// loadNamed adds the old machines that the findings and the notes name, and the slowest writes, to the builder's view.
func (b *pageBuilder) loadNamed(ctx context.Context, n *runScan) error {
	var named []cond.Ref
	name := func(id sm.ID) {
		if id != 0 && !facts.IsKind(b.v.Machine(id), catalog.Node) { // all that happens on a node is its effect
			named = append(named, cond.Ref{Form: cond.ByID, ID: uint64(id)})
		}
	}
	nameAll := func(refs []cond.Ref) {
		for _, r := range refs {
			name(sm.ID(r.ID))
		}
	}
	for _, note := range atMost(notedMax, n.notes) {
		nameAll(slices.Concat(operationsOf(note), namedIn(note.Text)))
	}
	for _, x := range atMost(itemsMax, n.Outcome.Items) {
		name(sm.ID(x.Operation.ID))
		nameAll(namedIn(x.Context()))
		for _, w := range atMost(examplesMax, x.Writes) {
			name(sm.ID(w.Operation.ID))
		}
	}
	for _, violation := range firstOfEachRule(n.Violations) {
		nameAll(namedIn(violation.Sentence))
		for _, id := range violation.Machines {
			name(id)
		}
	}
	for _, w := range n.Slowest {
		name(w.ID)
	}

	if !slices.ContainsFunc(named, func(r cond.Ref) bool { return !b.v.Machine(sm.ID(r.ID)).Known() }) {
		return nil
	}
	v, _, err := window.With(ctx, b.leave(), named...)
	b.lookAt(v)
	return err
}

// loadStories gives the builder a view that can explain the trees of some machines. It fails and reports like window.WithLifetime.
func (b *pageBuilder) loadStories(ctx context.Context, roots ...cond.Ref) (whole bool, err error) {
	load := func(machines []cond.Ref) {
		var v replay.View
		v, whole, err = window.WithLifetime(ctx, b.leave(), machines...)
		b.lookAt(v)
	}

	load(roots)
	if err != nil || !whole || b.t.FirstEvent() == 0 {
		return whole, err
	}
	// The rows of a truncation and of a removed entry tell the story of another write.
	if removals := b.removalsBelow(roots); len(removals) > 0 {
		load(slices.Concat(roots, removals))
	}
	return whole, err
}

// removalsBelow returns the other truncations and removed entries that have rows in the trees of some machines.
func (b *pageBuilder) removalsBelow(roots []cond.Ref) (all []cond.Ref) {
	for _, r := range roots {
		m := b.v.Find(r)
		if !m.Known() {
			continue
		}
		for _, row := range walk(m).Rows {
			if ref := rootOf(row.Machine).ref(); isOfRemoval(row.MachineView) && !slices.Contains(roots, ref) && !slices.Contains(all, ref) {
				all = append(all, ref)
			}
		}
	}
	return all
}

func isOfRemoval(m replay.MachineView) bool {
	isReplaced := facts.IsKind(m, catalog.Entry) && m.State() == catalog.EntryReplaced
	return facts.IsKind(m, catalog.Truncate) || m.Removed() || m.RemovedBy().Known() || isReplaced
}

func (b *pageBuilder) lookAt(v replay.View) { b.v, b.t = v, v.Timeline() }

// leave returns the builder's view, and lets go of it. So its memory is free while the next one is loaded.
func (b *pageBuilder) leave() replay.View {
	v := b.v
	b.lookAt(replay.View{})
	return v
}
