package debugger

import (
	"cmp"
	"fmt"
	"slices"
	"sync/atomic"

	"raftscope/internal/explain/rundiff"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/notes"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/replay/window/overview"
	"raftscope/sm"
)

// Branch is one run, and where the user is in it.
type Branch struct {
	number  int              // unique, and higher than that of parent
	run     *replay.Timeline // has its end. Events are only ever added, and only by Command or by reading a recording
	unread  *unreadBranch    // not nil while run is nil
	diskRun *window.DiskRun  // has its events as of the last Unload; may be nil
	opened  bool             // the investigation began with it
	serial  int64            // see save.Branch.Serial
	report  ClusterReport    // the newest one; zero for a recording
	moment  Moment           // only moveTo changes it
	focus   save.Focus

	parent *Branch // nil for a root. Otherwise it is among Debugger.branches
	began  sm.Time // when it left its parent

	beganWith string // what firstDifference returned before it or its parent was unloaded; may be empty

	notes    notes.List // all notes on its moments, including those that it has in common with others
	refusals []int      // the positions of the commands that the cluster has refused
	given    int        // how many of its events need no saving, because the command line gives them again
	newMarks int        // how many of the last marks are in no file

	slides   notes.List     // see Walk
	progress *save.Progress // may be nil

	process    Process // nil for a recording
	unreported bool    // see HasReport
	shared     int     // its first events that are equal to those of parent. Neither has fewer
	undone     bool    // it began with an undo, so parent has an action after the shared events
	again      int     // the page of a scenario that it starts again, from 1; 0: none
	onTrial    bool    // it was started for a command that has not run yet. If that is refused, it is taken back

	detour       *detourStart // nil unless it is one, or began in one
	undoneDetour undoneDetour

	misfits        []save.Misfit   // one for each With in its ancestry that made another experiment
	unseen         eventRange      // the events whose commands ran elsewhere, so that refusals may lack some
	typed          []save.Typed    // in order, without overlaps
	marks          []Mark          // what the user expects
	savedScenarios []savedScenario // the scenarios that it was saved as
	savedRecording savedRecording
	stored         save.Branch // see storedAs
	outline        overview.Outline

	lastAction lastAction
	misses     missCache

	passive   int  // how many of its first events are known to have no action
	hasAction bool // the event after those is one
}

var serials atomic.Int64

// newBranch returns a root that stands at the end of a run. The process of a recording is nil.
func newBranch(number int, run *replay.Timeline, p Process) *Branch {
	b := &Branch{number: number, serial: serials.Add(1), run: run, process: p, moment: Moment{End: true}}
	if p != nil {
		b.report = p.State()
	}
	return b
}

// Number returns what the user calls the branch. It is unique, and higher than that of its parent.
func (b *Branch) Number() int { return b.number }

// Run returns the timeline that has its end. The caller must not add events, unless it is reading the recording.
func (b *Branch) Run() *replay.Timeline { return b.run }

// Report returns a copy of the cluster's newest report. It is zero for a recording.
func (b *Branch) Report() ClusterReport { return b.report.clone() }

// Moment returns where the user looks. To change that, call [Debugger.Travel].
func (b *Branch) Moment() Moment { return b.moment }

// Focus returns what the user had selected, from [Debugger.Remember] or from a restored file.
func (b *Branch) Focus() save.Focus { return b.focus }

// Parent returns the branch that it began in, or nil for a root.
func (b *Branch) Parent() *Branch { return b.parent }

// Began returns when it left its parent.
func (b *Branch) Began() sm.Time { return b.began }

// Shared returns how many of its first events it has from its parent.
func (b *Branch) Shared() int { return b.shared }

// Notes returns a copy of the notes on its moments, including those that it has in common with other branches.
func (b *Branch) Notes() notes.List { return slices.Clone(b.notes) }

// Refusals returns the positions of the commands that the cluster has refused. The slice is the caller's.
func (b *Branch) Refusals() []int { return slices.Clone(b.refusals) }

// MarkReproducible says that the events so far need no saving, because the scenario gives them again.
func (b *Branch) MarkReproducible() { b.given = b.run.Events() }

// moveTo is the only place that changes the moment. Unlike Debugger.Travel, it also works on a branch that is not the current one.
func (b *Branch) moveTo(to Moment) { b.moment = to }

// IsRecording reports whether the branch has no cluster.
func (b *Branch) IsRecording() bool { return b.process == nil }

// becomeRecording ends the hope for a cluster. The branch keeps everything else.
func (b *Branch) becomeRecording() {
	b.process = nil
	b.report = ClusterReport{At: b.report.At}
}

// followRun takes the newest timeline of a long run, so that the old one can leave the memory.
func (b *Branch) followRun() { b.run = cmp.Or(b.Whole().Newest(), b.run) }

// Poll takes what a cluster on the wall clock has reported since its last command.
func (b *Branch) Poll() { b.report = b.process.State() }

// ForkPoint returns the moment at which it left its parent. It is zero for a root.
func (b *Branch) ForkPoint() replay.View {
	if b.parent == nil {
		return replay.View{}
	}
	return b.run.At(b.shared).Later(b.began)
}

// Expect remembers that a condition holds at a moment. A saved scenario then expects it.
func (b *Branch) Expect(c cond.Cond, at replay.View) {
	b.marks = append(b.marks, Mark{Events: at.Events(), At: at.Now(), Cond: c})
	b.newMarks++
}

// newChild returns a child that begins at the end of a cluster's run, with everything that the user did in b up to there.
func (b *Branch) newChild(number int, run *replay.Timeline, p Process) *Branch {
	child, n := newBranch(number, run, p), run.Events()
	child.parent, child.shared, child.began = b, n, child.End().Now()
	child.given = min(b.given, n)
	child.unseen = eventRange{min(b.unseen.from, n), min(b.unseen.to, n)}
	child.notes = b.notes.Until(notes.MomentOf(child.End()))
	child.refusals = slices.DeleteFunc(slices.Clone(b.refusals), func(at int) bool { return at >= n })
	child.typed = slices.DeleteFunc(slices.Clone(b.typed), func(t save.Typed) bool { return t.To > n })
	child.misfits = slices.DeleteFunc(slices.Clone(b.misfits), func(m save.Misfit) bool { return m.Event >= n })
	child.marks = slices.DeleteFunc(slices.Clone(b.marks), func(k Mark) bool { return k.Events > n || k.At > child.began })
	if b.detour != nil && n > b.detour.from {
		child.detour = b.detour
	}
	child.focusOn(b.focus)
	return child
}

// focusOn sets the focus, without what the run has never had. The number of such a machine will be given to another one.
func (b *Branch) focusOn(f save.Focus) {
	if b.focus = f; !hasHad(b.run, f.Subject) {
		b.focus.Subject = 0
	}
	if !slices.Contains(b.End().Roster(), f.Node) {
		b.focus.Node = ""
	}
}

// eventRange is the events from one position up to another one, which is not included.
type eventRange struct{ from, to int }

// End returns its newest moment.
func (b *Branch) End() replay.View {
	v := b.run.View()
	return v.Later(max(v.Now(), b.report.At))
}

// Whole returns the run, with its past on disk.
func (b *Branch) Whole() *window.Run { return window.RunOf(b.run) }

// outlineUpTo returns the outline of a long run, or nil.
func (b *Branch) outlineUpTo(end replay.View) *overview.Outline {
	if !b.Whole().Long() {
		return nil
	}

	windows := b.Whole().Windows()
	if len(windows) < b.outline.Parts() { // the index of its file had more
		b.outline = overview.Outline{}
	}
	for _, w := range windows[b.outline.Parts():] {
		b.outline.Add(w.Overview, w.To)
	}
	b.outline.Read(end)
	return &b.outline
}

// empty reports whether a branch is only a moment of its parent, so that nothing is lost without it.
func (b *Branch) empty() bool { return b.parent != nil && b.Events() == b.shared }

// Seed returns the seed of its cluster, or else the given one.
func (b *Branch) Seed(otherwise uint64) uint64 {
	if options, ok := b.run.Options(); ok {
		return options.Seed
	}
	return otherwise
}

// sharedWith returns a number of events that two branches are known to have in common.
func (b *Branch) sharedWith(other *Branch) int {
	events, _ := b.partingWith(other)
	return events
}

// partingWith is sharedWith, and also returns the time of the first fork between them.
func (b *Branch) partingWith(other *Branch) (events int, at sm.Time) {
	events = min(b.Events(), other.Events())
	at = min(b.Until(), other.Until())
	for b != other {
		if b.number < other.number { // a parent has a lower number than its children
			b, other = other, b
		}
		if b.parent == nil {
			return 0, 0
		}

		events = min(events, b.shared)
		at = min(at, b.began)
		b = b.parent
	}
	return events, at
}

// Live reports whether there is a running cluster.
func (b *Branch) Live() bool { return b.process != nil && b.report.Dead == nil }

// AtPresent reports whether time commands run the cluster. Otherwise they move the cursor.
func (b *Branch) AtPresent() bool { return b.Live() && b.moment.End }

// OnWallClock reports whether the cockpit controls a cluster on the wall clock.
func (b *Branch) OnWallClock() bool { return b.process != nil && b.run.WallClock() }

// comparedRun returns the run for a comparison.
func (b *Branch) comparedRun() rundiff.NamedRun {
	return rundiff.NamedRun{Name: b.name(), View: b.End()}
}

func (b *Branch) name() string { return fmt.Sprintf("branch %d", b.number) }
