package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/report"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/load"
	"raftscope/replay/notes"
	"raftscope/replay/window"
	"raftscope/sm"
)

// runRequirements is what a command needs of a run. The zero value takes any run.
type runRequirements struct {
	window.Options

	noServers error // why the recordings of real servers do not do, or nil
	simulated bool  // nor do traces and server logs

	// load loads all that the command will ask about. nil is loadedRun.seek. It may be called again: see window.Retry.
	load func(*loadedRun) error
}

var (
	// verified is for a command that prints as it reads on. It cannot begin again, so damage must show first.
	verified = runRequirements{Verify: true}
	// repeatable is for a command that runs the cluster again.
	repeatable = runRequirements{noServers: engine.ErrReal, simulated: true}
)

// openRun opens the run that some arguments stand for: see findInput. It skips damaged parts, and warns of them or a missing end.
func (s streams) openRun(ctx context.Context, paths []string, f readFlags, n runRequirements) (*loadedRun, error) {
	in, err := s.findInput(ctx, paths, f.cut)
	if err != nil {
		return nil, err
	}
	return in.open(ctx, f.at, n, s.err)
}

// open is openRun for an input that is already found. at is the value of --at.
func (in *runFiles) open(ctx context.Context, at string, n runRequirements, warn io.Writer) (*loadedRun, error) {
	if n.noServers != nil && in.servers != nil { // that spares the user the wait for a join
		return nil, in.unsupportedError(n.noServers)
	}

	r, err := window.Retry(n.Options, func(opt window.Options) (*loadedRun, error) {
		r, err := in.index(ctx, opt, warn, (*window.Reader).Read)
		if err != nil {
			return nil, err
		}

		r.at = at
		if n.load != nil {
			return r, n.load(r)
		}
		return r, r.seek(ctx)
	})

	switch {
	case err != nil:
		return nil, err
	case n.noServers != nil && r.timeline.Joined():
		return nil, in.unsupportedError(n.noServers)
	case n.simulated && (r.timeline.Traced() || r.timeline.Derived()):
		return withCluster(r, nil)
	}
	return r, nil
}

// heldFile returns the recording of a whole run. If the run is open, it is the same file, whatever its path leads to by now.
func (in *runFiles) heldFile() (*window.File, error) {
	if in.held != nil {
		return in.held, nil
	}

	file, err := window.OpenFile(in.file)
	if err != nil {
		return nil, err // it already names the file
	}

	in.held = file
	in.opened.add(file)
	return file, nil
}

// openFiles are the recordings that a command holds until it ends. A nil list leaves them to the garbage collector.
type openFiles []*window.File

func (all *openFiles) add(files ...*window.File) {
	if all != nil {
		*all = append(*all, files...)
	}
}

func (all *openFiles) close() {
	for _, file := range *all {
		file.Close()
	}
}

// loadedRun is a run, with one moment of it in memory.
type loadedRun struct {
	in       *runFiles
	header   recorder.Header
	run      *window.Run
	timeline *replay.Timeline // that of view. If the run is long, it is only a window
	progress load.Progress    // says what is missing
	view     replay.View      // at the event or time asked for
	from     int              // position of the first event that --from keeps
	since    sm.Time          // the time of --from, or 0
	at       string           // the value of --at
	warn     io.Writer

	isVerified bool // see window.Options.Verify
}

// notes returns the notes of the recorded branch.
func (r *loadedRun) notes() notes.List {
	_, saved := r.in.readInvestigation(r.warn)
	sayOnlyRecorded(r.warn, saved)
	return saved.Main().Notes
}

// readFlags are the flags of a command that asks about one moment of a recording.
type readFlags struct {
	at  string
	cut cutFlags
}

func (f *readFlags) add(c *cobra.Command) {
	addAt(c, &f.at)
	f.cut.add(c)
}

// index opens a run and reads it, but not at any moment yet.
func (in *runFiles) index(ctx context.Context, opt window.Options, warn io.Writer, read func(*window.Reader, context.Context) error) (*loadedRun, error) {
	l, err := in.reader(opt, warn)
	if err != nil {
		return nil, err
	}
	erase := showIndexing(warn, in, l)
	err = read(l, ctx)
	if erase(); err != nil {
		return nil, in.explainOverflow(err, l.Timeline())
	}
	p := l.Progress()
	for _, reason := range p.Damage.Reasons() {
		say(warn, "%s: %s", in, reason)
	}
	r := &loadedRun{in: in, header: l.Header(), run: l.Run(), progress: p, warn: warn, isVerified: opt.Verify}
	if r.isOnlyUnclosed() {
		say(warn, "%s: the recording was not closed. Its end may be missing, or raftscope is still writing it", in)
	}
	return r, nil
}

// isOnlyUnclosed reports whether a recording lacks its end, but no damage says so.
func (r *loadedRun) isOnlyUnclosed() bool { return !r.progress.Complete && !r.progress.Damage.Cut }

// seek goes to the moment of --at, or else to that of --to, or to the end.
func (r *loadedRun) seek(ctx context.Context) (err error) {
	at := r.at
	var to replay.View
	if r.from, to, err = r.part(ctx); err != nil {
		return err
	}
	if r.view = to; at != "" || to.Timeline() == nil {
		if r.view, err = r.viewAt(ctx, "at", at); err != nil {
			return err
		}
	}
	if to.Timeline() != nil && r.view.Events() > to.Events() || r.view.Events() < r.from {
		return fmt.Errorf("--at: %s is outside of the part that%s keeps", at, r.in.cut.shellFlags())
	}
	r.timeline = r.view.Timeline()
	warnOfJoin(r.warn, r.timeline.Join())
	return nil
}

// scan calls do with a run part by part, from --from up to the moment of seek. A short run has one part. scan returns the run at
// the end of the last one.
func (s streams) scan(ctx context.Context, paths []string, f readFlags, do func(window.Part) error) (*loadedRun, error) {
	in, err := s.findInput(ctx, paths, f.cut)
	if err != nil {
		return nil, err
	}
	in.streams = true
	if f.at != "" || in.cutsLater() {
		r, err := in.open(ctx, f.at, verified, s.err)
		if err != nil {
			return nil, err
		}
		end, isCut := r.view, r.isCut()
		r.view, r.timeline = replay.View{}, nil // they would take as much memory as a part
		return r, scanAhead(ctx, r.run, r.from, end.Events(), r.ending(end.Now(), func(p window.Part) error {
			p.Since, p.Cut = r.since, isCut && p.Last
			p.AsThen = f.at != ""
			return do(p)
		}))
	}
	var last window.Part
	r, err := in.index(ctx, verified.Options, s.err, func(l *window.Reader, ctx context.Context) error {
		return l.Scan(ctx, func(p window.Part) error {
			if last = p; p.Last { // the warnings come first
				return nil
			}
			last = window.Part{}
			return do(p)
		})
	})
	if err != nil {
		return nil, err
	}
	warnOfJoin(s.err, last.Timeline().Join())
	return r, r.ending(last.Now(), do)(last)
}

// ending returns do, and makes the last part the moment of r, at a time.
func (r *loadedRun) ending(at sm.Time, do func(window.Part) error) func(window.Part) error {
	return func(p window.Part) error {
		if p.Last {
			p.View = p.Later(at)
			r.view, r.timeline = p.View, p.Timeline()
		}
		return do(p)
	}
}

// errNoRoles: an imported trace cannot answer a question.
var errNoRoles = errors.New("this recording does not contain roles, terms, logs and responses to clients")

// errTraced: a trace has nodes, but a question needs more.
var errTraced = errors.New("a trace of dqlite does not have the commands, responses and internals that this needs")

// releaseMoment frees the moment of r, which takes as much memory as a part of a scan. It returns the number of events up to that moment.
func (r *loadedRun) releaseMoment() (events int) {
	events, r.view, r.timeline = r.view.Events(), replay.View{}, nil
	return events
}

// viewAt returns the state at an event ("412") or a time ("1.5s"), or at the end if at is
// empty. A time after the end gives the end, with a warning. Errors and warnings name the flag.
func (r *loadedRun) viewAt(ctx context.Context, flag, at string) (replay.View, error) {
	last := r.run.Last()
	if at == "" {
		return r.run.End(ctx)
	}
	if seq, err := strconv.ParseUint(at, 10, 64); err == nil {
		if seq > last.Seq {
			return replay.View{}, fmt.Errorf("--%s: there is no event %d, the last one is %d", flag, seq, last.Seq)
		}
		return r.run.AtSeq(ctx, seq)
	}
	if d, ok := replay.ParseDayTime(at); ok {
		end, err := r.run.End(ctx)
		if err != nil {
			return end, err
		}
		if end.Records().Dates {
			return viewAtDayTime(ctx, end.Timeline(), flag, d)
		}
	}
	if d, err := time.ParseDuration(at); err == nil && d >= 0 {
		if sm.Time(d) > last.At {
			say(r.warn, "--%s: %s is after the end, so the end counts, at %s", flag, at, human.Instant(last.At))
			return r.run.End(ctx)
		}
		return r.viewAtTime(ctx, d)
	}
	return replay.View{}, fmt.Errorf("--%s: got %q, expected the number of an event, like 412, or a time since the start, like 1.5s", flag, at)
}

func (r *loadedRun) viewAtTime(ctx context.Context, asked time.Duration) (replay.View, error) {
	v, err := r.run.AtTime(ctx, window.ShownUntil(sm.Time(asked)))
	return v.Later(sm.Time(asked)), err
}

// addAt adds the flag --at.
func addAt(c *cobra.Command, at *string) {
	c.Flags().StringVar(at, "at", "", "stop at this `EVENT|TIME`, like 412 or 1.5s")
}

// wrongText returns an error about a text on the command line. It leaves out the position,
// which would only help in a file.
func wrongText(what string, err error) error {
	if at, ok := errors.AsType[*cond.Error](err); ok {
		return fmt.Errorf("%s: %s", what, at.Message())
	}
	return fmt.Errorf("%s: %w", what, err)
}

// root returns the root of the tree: the machine with a name, or else report.DefaultRoot.
// In a long run, root changes the timeline of r to one that has all of the tree.
func (r *loadedRun) root(ctx context.Context, name string) (*replay.Machine, error) {
	if r.view.Events() == 0 {
		return nil, errors.New("there are no events here, so there is no ROOT")
	}
	if name == "" {
		ref, err := report.DefaultRoot(ctx, r.view)
		if err != nil {
			return nil, err
		}
		if ref != (cond.Ref{}) {
			return r.find(ctx, ref)
		}
		return nil, fmt.Errorf("there is no write or election here. Name a ROOT. To list all, type: raftscope events --filter type:born %s", r.in.shellArgs())
	}
	ref, err := cond.ParseRef(1, name, r.timeline.Scope())
	if err != nil {
		return nil, wrongText("ROOT", err)
	}
	return r.find(ctx, ref)
}

// find is root for a name that is parsed.
func (r *loadedRun) find(ctx context.Context, ref cond.Ref) (*replay.Machine, error) {
	v := r.view
	r.releaseMoment()
	v, whole, err := window.WithLifetime(ctx, v, ref)
	if err != nil {
		return nil, err
	}
	if !whole {
		say(r.warn, "%s has caused more than %s operations, so the later ones are left out", ref, human.Thousands(window.PinnedMax))
	}
	r.view, r.timeline = v, v.Timeline()
	if m := v.Find(ref); m.Known() {
		return m.Machine, nil
	}
	return nil, fmt.Errorf(`ROOT: there is no %s here. To list all, type: raftscope events --filter "kind:%s type:born" %s`, ref, ref.Kind, r.in.shellArgs())
}

// withCluster passes on the result of reading, unless the recording lacks roles, commands or answers.
func withCluster(r *loadedRun, err error) (*loadedRun, error) {
	switch {
	case err != nil:
		return nil, err
	case !r.timeline.Records().Roles:
		return nil, r.noRoles()
	case r.timeline.Traced():
		return nil, r.in.unsupportedError(errTraced)
	}
	return r, nil
}

// eventsAhead is how far a scan reads beyond --to. That is about half a second of the heaviest load.
const eventsAhead = 1 << 16

// scanAhead is Run.Scan, but the timeline of the last part also has some later events, as that of a short run does. They tell which
// follower completes the majority of a write that is still in flight.
func scanAhead(ctx context.Context, run *window.Run, from, to int, do func(window.Part) error) error {
	err := run.Scan(ctx, from, to+eventsAhead, func(p window.Part) error {
		if p.Events() < to && !p.Last {
			return do(p)
		}

		if p.Events() > to {
			p.View = p.Timeline().At(to)
		}
		p.From = min(p.From, to)
		p.Last = true
		if err := do(p); err != nil {
			return err
		}
		return window.ErrEnough
	})
	if errors.Is(err, window.ErrEnough) {
		return nil
	}
	return err
}
