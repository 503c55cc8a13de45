package debugger

import (
	"context"
	"errors"
	"math"
	"slices"

	"raftscope/replay"
	"raftscope/replay/breaks"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/replay/save"
)

// Config says what a Debugger opens.
type Config struct {
	Timeline *replay.Timeline // required. Of a long run, any that has its end so far
	Process  Process          // nil for a recording
	Pool     *Pool            // nil: the user cannot act in the past
	Saver    *Saver           // nil: nothing can be saved
	Follow   bool             // the recording grows while another process writes it

	Breakpoints []breaks.Break // those of the run that this one replaces

	Scenario *grammar.File // that the run comes from, or nil

	// Resumed is the recording that the cluster continues from one of its moments, or nil. It is the first branch.
	Resumed *replay.Timeline

	// Saved is the investigation in the file, or zero. Its recorded branch is Resumed, or else Timeline.
	Saved  Restoration
	Return bool // also restore the view, the current branch and the moments
}

// Debugger is an investigation. One goroutine owns it, and runs at most one [Task] at a time, besides those of Read, Unload and ResumeCluster.
type Debugger struct {
	branches    []*Branch // by number. There are 1 to save.BranchesMax
	current     *Branch   // one of branches. No other one is empty
	window      Window    // of current
	breakpoints Breakpoints
	missing     []missingBranch // by number
	givenNotes  notes.List      // that need no saving
	view        int             // the client's, which is only stored
	reading     bool            // the client still reads the recording

	scenario openedScenario

	recent       []*Branch // see RecentMax. The last one is current
	cannotUnload bool      // the disk has failed since the last switch

	pool           *Pool
	saver          *Saver
	follow         bool
	tail           tailSearch
	pendingRestore *pendingRestore // what waits for the events of the recording, or nil
}

// Task is slow work. It may run on any goroutine, because it changes nothing in the Debugger: only its TaskCommit does.
type Task func(context.Context) TaskCommit

// TaskCommit takes over the result of a task, and returns what to tell the user. The owner of the Debugger must call it once, also if
// it has canceled the task. Another branch may be the current one afterwards.
type TaskCommit func(canceled bool) (said string, err error)

// Failed is the TaskCommit of a task that leaves nothing behind. err may be nil.
func Failed(err error) TaskCommit {
	return func(bool) (string, error) { return "", err }
}

// New opens an investigation. Call [Debugger.Restore] next.
func New(c Config) *Debugger {
	d := &Debugger{pool: c.Pool, saver: c.Saver, follow: c.Follow}
	d.breakpoints.Replace(c.Breakpoints)
	var b *Branch
	if c.Resumed != nil {
		recording := d.add(newBranch(1, c.Resumed, nil))
		b = d.add(recording.newChild(2, c.Timeline, c.Process))
	} else {
		b = d.add(newBranch(1, c.Timeline, c.Process))
	}
	b.unseen.to = b.run.Events()
	_, b.unreported = c.Process.(*unstartedProcess)
	if b.IsRecording() {
		b.unseen.to = math.MaxInt
		b.moveTo(Moment{End: c.Follow})
	}
	isFromFile := c.Saver != nil && c.Saver.Opened.File != nil
	if b.report.Dead == nil && !isFromFile { // a dead one is the evidence of a crash
		b.MarkReproducible()
	}
	d.current, d.window = b, newWindow(b)
	d.branches[0].opened = true
	d.surviveAccident(b, 0)
	d.openScenario(c.Scenario, c.Saved.Scenario)
	d.restoreBranches(c.Saved, c.Return)

	for _, read := range d.BranchesWhere(func(b *Branch) bool { return !b.Unread() }) {
		d.noteShown(read)
	}
	d.noteShown(b)
	return d
}

// Current returns the branch that the user is on.
func (d *Debugger) Current() *Branch { return d.current }

// Branches returns all branches, by number. The slice is the caller's.
func (d *Debugger) Branches() []*Branch { return slices.Clone(d.branches) }

// Window returns the loaded part of the current branch. The pointer stays valid after a switch.
func (d *Debugger) Window() *Window { return &d.window }

// Remember stores what the client shows, for saved files and for a return to the current branch. Only the client knows what the
// number of a view means.
func (d *Debugger) Remember(view int, focus save.Focus) {
	d.view = view
	d.current.focus = focus
}

// View returns the client's view, from [Debugger.Remember] or from a restored file.
func (d *Debugger) View() int { return d.view }

// StartReading says that the client reads the recording, so more events will come. Call it before [Debugger.Restore].
func (d *Debugger) StartReading() { d.reading = true }

// FinishReading says that no more events of the recording will come.
func (d *Debugger) FinishReading() { d.reading = false }

// Reading reports whether the client still reads the recording.
func (d *Debugger) Reading() bool { return d.reading }

// Cursor returns where the user was at the last [Window.Look].
func (d *Debugger) Cursor() Cursor {
	b := d.current
	return Cursor{
		WindowViews: d.window.views, Moment: b.moment, Part: d.window.part, Run: b.run,
		Cluster: !b.IsRecording(), Live: b.Live(), Present: b.AtPresent(), Wall: b.OnWallClock(), Reading: d.reading,
		Follows: d.follow && d.reading && b.IsRecording(), breakpoints: &d.breakpoints,
	}
}

// Travel takes a seek that moves. It changes the moment, counts hits, and begins or ends a wait. A client has no other way to set
// the moment.
func (d *Debugger) Travel(t Seek) {
	d.moveTail(t)
	d.current.moveTo(t.To)
	d.breakpoints.addHits(t.counted)
	d.breakpoints.countStop(t.Stop)
}

// incomplete reports whether the current branch is a recording whose end is still to be read.
func (d *Debugger) incomplete() bool { return d.reading && !d.follow && d.current.IsRecording() }

// CheckLoaded fails until the current branch is read to its end.
func (d *Debugger) CheckLoaded() error {
	if d.incomplete() {
		return errLoading
	}
	return nil
}

var errLoading = errors.New("the recording is still loading. Try again when it is complete")
