package debugger

import (
	"cmp"
	"context"
	"errors"
	"math"

	"raftscope/internal/grammar/notes"
	"raftscope/replay"
)

// Config says what a Debugger opens.
type Config struct {
	Timeline *replay.Timeline // required. Of a long run, any that has its end so far
	Process  Process          // nil for a recording
	Pool     *Pool            // nil: the user cannot act in the past
	Saver    *Saver           // nil: nothing can be saved
	Follow   bool             // the recording grows while another process writes it

	// Resumed is the recording that the cluster continues from one of its moments, or nil. It is the first branch.
	Resumed *replay.Timeline

	// Saved is the investigation in the file, or zero. Its recorded branch is Resumed, or else Timeline.
	Saved  Restoration
	Return bool // also restore the view, the current branch and the moments
}

// Debugger is an investigation. One goroutine owns it, and runs at most one [Task] at a time.
type Debugger struct {
	Branches    []*Branch // by number. There are 1 to save.BranchesMax
	Current     *Branch   // one of Branches. No other one is empty
	Window      Window    // of Current
	Breakpoints Breakpoints
	SavedNotes  notes.List // as the last file has them
	View        int        // the client's, which is only stored
	Reading     bool       // the client still reads the recording

	pool      *Pool
	saver     *Saver
	follow    bool
	restoring *restoring // what waits for the events of the recording, or nil
}

// Task is slow work. It may run on any goroutine, because it changes nothing in the Debugger: only its Commit does.
type Task func(context.Context) Commit

// Commit takes over the result of a task, and returns what to tell the user. The owner of the Debugger must call it once, also if
// it has canceled the task. Current may be another branch afterwards.
type Commit func(canceled bool) (said string, err error)

// Failed is the Commit of a task that leaves nothing behind. err may be nil.
func Failed(err error) Commit {
	return func(bool) (string, error) { return "", err }
}

// New opens an investigation. Call [Debugger.Restore] next.
func New(c Config) *Debugger {
	d := &Debugger{pool: c.Pool, saver: c.Saver, follow: c.Follow}
	var b *Branch
	if c.Resumed != nil {
		recording := d.add(newBranch(1, c.Resumed, nil))
		recording.SavedAt = c.Resumed.Events()
		b = d.add(recording.sprout(2, c.Timeline, c.Process))
	} else {
		b = d.add(newBranch(1, c.Timeline, c.Process))
	}
	if b.unseen.to = b.Run.Events(); b.IsRecording() {
		b.unseen.to, b.Moment = math.MaxInt, Moment{End: c.Follow}
	}
	if b.Report.Dead == nil { // else the run is the evidence of a crash
		b.SavedAt = b.Run.Events()
	}
	d.Current, d.Window = b, Window{branch: b}
	d.restoreBranches(c.Saved, c.Return)
	return d
}

// Cursor returns where the user was at the last [Window.Look].
func (d *Debugger) Cursor() Cursor {
	b := d.Current
	return Cursor{
		Views: d.Window.Views, Moment: b.Moment, Part: cmp.Or(d.Window.Part, b.Run), Run: b.Run,
		Cluster: !b.IsRecording(), Live: b.Live(), Present: b.AtPresent(), Wall: b.OnWallClock(), Reading: d.Reading,
	}
}

// Travel takes a trip that moves. It changes the moment and counts hits, and nothing else.
func (d *Debugger) Travel(t Trip) {
	d.Current.Moment = t.To
	d.Breakpoints.count(t.counted)
	d.Breakpoints.spend(t.Stop)
}

// incomplete reports whether the current branch is a recording whose end is still to be read.
func (d *Debugger) incomplete() bool { return d.Reading && !d.follow && d.Current.IsRecording() }

var errLoading = errors.New("the recording is still loading. Try again when it is complete")
