package debugger

import (
	"cmp"
	"fmt"
	"slices"

	"raftscope/internal/explain/rundiff"
	"raftscope/internal/grammar/notes"
	"raftscope/internal/grammar/recorded"
	"raftscope/internal/save"
	"raftscope/internal/window"
	"raftscope/internal/window/overview"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
)

// Branch is one run, and where the user is in it. A client may set Moment, Focus and SavedAt, and only reads the other fields.
type Branch struct {
	Number int              // unique, and higher than that of Parent
	Run    *replay.Timeline // has its end. Events are only ever added, and only by Command or by reading a recording
	Report Report           // the newest one; zero for a recording
	Moment Moment
	Focus  save.Focus

	Parent *Branch // nil for a root. Otherwise it is among Debugger.Branches
	Began  sm.Time // when it left its parent

	Notes    notes.List // all notes on its moments, including those that it has in common with others
	Refusals []int      // the positions of the commands that the cluster has refused
	SavedAt  int        // how many of its events need no saving
	NewMarks int        // how many of the last marks are in no file

	process Process // nil for a recording
	shared  int     // its first events that are equal to those of Parent. Neither has fewer
	undone  bool    // it began with an undo, so Parent has an action after the shared events
	again   int     // the page of a scenario that it starts again, from 1; 0: none
	onTrial bool    // it was started for a command that has not run yet. If that is refused, it is taken back

	misfits []save.Misfit // one for each With in its ancestry that made another experiment
	unseen  stretch       // the events whose commands ran elsewhere, so that Refusals may lack some
	typed   []save.Typed  // in order, without overlaps
	marks   []Mark        // what the user expects
	outline overview.Outline
}

// newBranch returns a root that stands at the end of a run. The process of a recording is nil.
func newBranch(number int, run *replay.Timeline, p Process) *Branch {
	b := &Branch{Number: number, Run: run, process: p, Moment: Moment{End: true}}
	if p != nil {
		b.Report = p.State()
	}
	return b
}

// IsRecording reports whether the branch has no cluster.
func (b *Branch) IsRecording() bool { return b.process == nil }

// followRun takes the newest timeline of a long run, so that the old one can leave the memory.
func (b *Branch) followRun() { b.Run = cmp.Or(b.Whole().Newest(), b.Run) }

// Poll takes what a cluster on the wall clock has reported since its last command.
func (b *Branch) Poll() { b.Report = b.process.State() }

// ForkPoint returns the moment at which it left its parent. It is zero for a root.
func (b *Branch) ForkPoint() replay.View {
	if b.Parent == nil {
		return replay.View{}
	}
	return b.Run.At(b.shared).Later(b.Began)
}

// Expect remembers that a condition holds at a moment. A saved scenario then expects it.
func (b *Branch) Expect(c cond.Cond, at replay.View) {
	b.marks = append(b.marks, Mark{Events: at.Events(), At: at.Now(), Cond: c})
	b.NewMarks++
}

// Unsaved reports whether it has events of its own that the user has not saved.
func (b *Branch) Unsaved() bool { return b.Run.Events() > b.SavedAt && !b.empty() }

// sprout returns a child that begins at the end of a cluster's run, with everything that the user did in b up to there.
func (b *Branch) sprout(number int, run *replay.Timeline, p Process) *Branch {
	child, n := newBranch(number, run, p), run.Events()
	child.Parent, child.shared, child.Began = b, n, child.End().Now()
	child.SavedAt = min(b.SavedAt, n)
	child.unseen = stretch{min(b.unseen.from, n), min(b.unseen.to, n)}
	child.Notes = b.Notes.Until(notes.MomentOf(child.End()))
	child.Refusals = slices.DeleteFunc(slices.Clone(b.Refusals), func(at int) bool { return at >= n })
	child.typed = slices.DeleteFunc(slices.Clone(b.typed), func(t save.Typed) bool { return t.To > n })
	child.misfits = slices.DeleteFunc(slices.Clone(b.misfits), func(m save.Misfit) bool { return m.Event >= n })
	child.marks = slices.DeleteFunc(slices.Clone(b.marks), func(k Mark) bool { return k.Events > n || k.At > child.Began })
	child.focusOn(b.Focus)
	return child
}

// focusOn sets the focus, without what the run has never had. The number of such a machine will be given to another one.
func (b *Branch) focusOn(f save.Focus) {
	if b.Focus = f; !hasHad(b.Run, f.Subject) {
		b.Focus.Subject = 0
	}
	if !slices.Contains(b.End().Roster(), f.Node) {
		b.Focus.Node = ""
	}
}

// stretch is the events from one position up to another one, which is not included.
type stretch struct{ from, to int }

// End returns its newest moment.
func (b *Branch) End() replay.View {
	v := b.Run.View()
	return v.Later(max(v.Now(), b.Report.At))
}

// Whole returns the run, with its past on disk.
func (b *Branch) Whole() *window.Run { return window.RunOf(b.Run) }

// outlineUpTo returns the outline of a long run, or nil.
func (b *Branch) outlineUpTo(end replay.View) *overview.Outline {
	if !b.Whole().Long() {
		return nil
	}
	for _, w := range b.Whole().Windows()[b.outline.Parts():] {
		b.outline.Add(w.Overview, w.To)
	}
	b.outline.Read(end)
	return &b.outline
}

// empty reports whether a branch is only a moment of its parent, so that nothing is lost without it.
func (b *Branch) empty() bool { return b.Parent != nil && b.Run.Events() == b.shared }

// Seed returns the seed of its cluster, or else the given one.
func (b *Branch) Seed(otherwise uint64) uint64 {
	if options, ok := recorded.Cluster(b.Run); ok {
		return options.Seed
	}
	return otherwise
}

// sharedWith returns a number of events that two branches are known to have in common.
func (b *Branch) sharedWith(other *Branch) int {
	for up, n := b, b.Run.Events(); up != nil; up, n = up.Parent, min(n, up.shared) {
		for down, k := other, other.Run.Events(); down != nil; down, k = down.Parent, min(k, down.shared) {
			if up == down {
				return min(n, k)
			}
		}
	}
	return 0
}

// Live reports whether there is a running cluster.
func (b *Branch) Live() bool { return b.process != nil && b.Report.Dead == nil }

// AtPresent reports whether time commands run the cluster. Otherwise they move the cursor.
func (b *Branch) AtPresent() bool { return b.Live() && b.Moment.End }

// OnWallClock reports whether the cockpit controls a cluster on the wall clock.
func (b *Branch) OnWallClock() bool { return b.process != nil && b.Run.WallClock() }

// named returns the run for a comparison.
func (b *Branch) named() rundiff.Run {
	return rundiff.Run{Name: fmt.Sprintf("branch %d", b.Number), View: b.End()}
}
