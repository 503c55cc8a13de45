package cli

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"raftscope/engine"
	"raftscope/internal/base/awake"
	"raftscope/internal/base/datadir"
	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/scenario/lesson"
	"raftscope/internal/source"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/save"
	"raftscope/tui"
)

// cockpitFlags are the flags for the look of the cockpit.
type cockpitFlags struct {
	theme        string
	ascii, stats bool
}

func (f *cockpitFlags) add(c *cobra.Command) {
	flags := c.Flags()
	flags.StringVar(&f.theme, "theme", tui.AutoTheme, "color `THEME`: auto, dark, light or none")
	flags.BoolVar(&f.ascii, "ascii", false, "use only ASCII characters")
	flags.BoolVar(&f.stats, "stats", false, "print statistics of the cockpit to standard error at the end")
	offerValues(c, "theme", tui.Themes())
}

func (f *cockpitFlags) check() error {
	if !slices.Contains(tui.Themes(), f.theme) {
		return human.Unknown("theme", f.theme, tui.Themes())
	}
	return nil
}

// cockpit shows a live cluster or a recording.
type cockpit struct {
	resumes bool // it continues a run that the user has chosen
	s       streams
	term    *terminal
	flags   cockpitFlags
}

// newCockpit returns a cockpit on the terminal. It fails like streams.terminal.
func (s streams) newCockpit(look cockpitFlags, without string) (*cockpit, error) {
	term, err := s.terminal(without)
	return &cockpit{s: s, term: term, flags: look}, err
}

// hungAfter is how long the cockpit may take to end. It may hang if the terminal no longer
// accepts output.
const hungAfter = 5 * time.Second

// show shows a source until the user quits, ctx ends or the terminal is closed. It always
// leaves the terminal usable.
func (p *cockpit) show(ctx context.Context, src tui.Source) error {
	if src.Saver != nil {
		src.Saver.IsOriginal = p.s.files.IsOriginal
		defer src.Saver.ListSaved(p.s.out)
	}
	var stats bytes.Buffer // standard error is redirected while the cockpit is open
	defer stats.WriteTo(p.s.err)
	return p.term.showGuarded(src.Saver, func(release func()) error { return p.run(ctx, src, &stats, release) })
}

// run is show without the care for crashes.
func (p *cockpit) run(parent context.Context, src tui.Source, stats io.Writer, release func()) error {
	ctx, cancel := context.WithCancelCause(parent)
	var watching sync.WaitGroup
	defer watching.Wait() // the caller may close the terminal
	defer cancel(nil)
	watching.Go(func() { p.term.watch(ctx, cancel) })
	opt := tui.Options{Theme: p.flags.theme, ASCII: p.flags.ascii, In: p.term.in, Out: p.term.out, History: fsutil.StatePath("history"), Settings: fsutil.ConfigPath("settings")}
	if src.Process != nil {
		src.Notice = cmp.Or(src.Notice, p.s.shortfall())
	}
	if src.Lesson == nil && p.term.watched && (src.Process != nil || src.File != "") {
		if isNewRun := src.File == "" && !p.resumes; isNewRun {
			src.Notice = sentences(src.Notice, keptNotice())
		}
		warning, farewell := expiryWarnings()
		src.Notice = sentences(src.Notice, warning)
		defer fmt.Fprint(p.s.out, farewell)
	}
	if p.flags.stats {
		opt.Stats = stats
	}
	shown, pool := make(chan struct{}), src.Pool
	defer close(shown)
	stop := context.AfterFunc(ctx, func() {
		patience, cancel := awake.WithTimeout(context.Background(), hungAfter)
		defer cancel()
		select {
		case <-shown:
		case <-patience.Done():
			if pool != nil {
				pool.Close() // the recordings are complete then
			}
			release()
			os.Exit(printError(signalOr(ctx, context.Canceled), io.Discard))
		}
	})
	defer stop()
	err := p.s.cockpit(ctx, src, opt)
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx) // more useful than the cockpit's error
	case p.term.isGone():
		return hungUp
	}
	return err
}

// sentences joins the messages that are not empty.
func sentences(all ...string) (text string) {
	for _, next := range all {
		if text != "" && next != "" {
			text, next = human.Sentence(text)+" ", human.Capital(next)
		}
		text += next
	}
	return text
}

// liveRun is a cluster to show in the cockpit.
type liveRun struct {
	cluster   grammar.Cluster
	lesson    *lesson.Lesson          // the scenario to walk through, or nil
	bug       *knownbugs.GalleryEntry // see tui.Source
	course    tui.Course
	name      string            // of the scenario
	first     []grammar.Command // run before the cockpit opens
	record    recordFlags
	outside   *outsideFiles // of a resumed recording
	fromFiles bool          // see tui.Source
	notice    string        // the first message, before that of start
	warning   string        // see tui.Source
	input     string        // see debugger.PoolOptions.Resume

	// start returns a session that is not at its beginning, and the cockpit's first message. nil starts the cluster.
	start   func(context.Context, engine.SessionOptions) (s *engine.Session, notice string, err error)
	journal *engine.Journal  // what start repeats, if that is all of a file; else nil
	resumed *replay.Timeline // the recording that it continues from the middle, or nil
	saved   debugger.Restoration
	file    *save.File // that it continues, or nil
}

// base is the folder for relative paths in its commands.
func (r liveRun) base() string {
	if r.lesson == nil {
		return ""
	}
	return filepath.Dir(r.lesson.File.Name)
}

// showLive starts a cluster and shows it until the user quits. Then it stops all clusters
// and closes their recordings.
func (p *cockpit) showLive(ctx context.Context, run liveRun) (err error) {
	if err := p.s.checkNotOriginal("record", run.record.Path); err != nil {
		return err
	}

	all := debugger.NewPool(debugger.PoolOptions{Base: run.base(), Seed: run.cluster.Seed, Record: run.record.RecordTarget, Origin: debugger.RunOrigin{Versions: engine.Versions()}, Resume: run.input})
	defer p.closeBranches(all, &err)
	all.Opened.File = run.file
	defer all.SecureOpened()()
	if run.journal != nil {
		if process := run.saved.Unstarted(all, run.journal); process != nil {
			return p.showUnstarted(ctx, all, process, run)
		}
	}

	session, notice, err := run.begin(ctx, all.SessionOptions())
	if isOtherRun := session != nil && errors.Is(err, engine.ErrDiverged); isOtherRun { // see sharedRun
		if err = p.s.forCockpit().allowOtherRun(ctx); err != nil {
			return errors.Join(err, session.Close())
		}
		run.markAsOtherRun()
		run.saved.Branches[0].Notes, notice = otherRunNotes, ""
	}
	if err != nil {
		return err
	}
	shown, done := showStages(ctx, p.s.err, "running the commands of the other branches again")
	run.saved.Continue(shown, all) // first, so that they do not end the session's process
	done()

	shown, done = showStages(ctx, p.s.err, "starting the recording")
	l, err := all.Adopt(shown, session)
	done()
	if err != nil {
		return err
	}
	if err := cmp.Or(p.prepare(ctx, l, run.first), ctx.Err()); err != nil {
		return err
	}
	return p.showBranches(ctx, all, tui.Source{
		Timeline: session.Timeline(), Process: l, Resumed: run.resumed, Saved: run.saved, Return: run.resumed == nil,
		Notice: sentences(append(run.saved.Problems(), run.notice, notice, all.TakeWarning())...), Warning: run.warning, FromFiles: run.fromFiles,
		Name: run.name, Seed: run.cluster.Seed, Lesson: run.lesson, Bug: run.bug, Course: run.course, Diff: source.RaftChanges(),
	})
}

// showUnstarted shows a resumed run while its cluster resumes. If that fails, the cockpit stays open, and the error is a notResumedError.
func (p *cockpit) showUnstarted(ctx context.Context, all *debugger.Pool, process debugger.Process, run liveRun) error {
	shown, done := showStages(ctx, p.s.err, "running the commands of the other branches again")
	run.saved.Continue(shown, all)
	done()
	if err := ctx.Err(); err != nil {
		return err
	}

	err := p.showBranches(ctx, all, tui.Source{
		Timeline: run.journal.Past().Timeline(), Process: process, Saved: run.saved, Return: true,
		Notice: sentences(append(run.saved.Problems(), run.notice)...),
		Name:   run.name, Warning: run.warning, Seed: run.cluster.Seed, Diff: source.RaftChanges(),
	})
	if why := all.ResumeError(); err == nil && why != nil {
		return notResumedError{why}
	}
	return err
}

// prepare runs the commands before the cockpit opens. If one fails, the cockpit shows that.
func (p *cockpit) prepare(ctx context.Context, l debugger.Process, first []grammar.Command) error {
	for _, cmd := range first {
		done := func() {}
		if forge, ok := cmd.(grammar.Forge); ok {
			done = sayIfSlow(p.s.err, "copying the files of "+human.JoinAnd(forge.Nodes))
		}
		r := l.Do(ctx, cmd)
		if done(); r.Err != nil || ctx.Err() != nil {
			return ctx.Err()
		}
	}
	return nil
}

// begin returns the run's first session.
func (r liveRun) begin(ctx context.Context, opt engine.SessionOptions) (s *engine.Session, notice string, err error) {
	opt.Reads = grammar.FilesRead(r.first)
	if r.start != nil {
		return r.start(ctx, opt)
	}
	s, err = engine.Start(r.cluster, opt)
	if err == nil && r.cluster.Wall {
		return s, datadir.Describe(filepath.Dir(s.Status().Dir)), nil
	}
	return s, "", err
}

// showBranches shows a source in which the user can start branches and save them.
func (p *cockpit) showBranches(ctx context.Context, all *debugger.Pool, src tui.Source) error {
	src.Pool, src.Saver, src.Target = all, &all.Saver, all
	err := p.show(ctx, src)
	if dead := all.Death(); dead != nil && err == nil {
		err = fmt.Errorf("%w: %s", engine.ErrDied, dead.Reason) // the message in the cockpit is gone
	}
	return err
}

// closeBranches stops all clusters, and names the files of the later ones. If a recording is incomplete, it says why, and the command fails.
func (p *cockpit) closeBranches(all *debugger.Pool, err *error) {
	broken := all.Close()
	all.ListBranches(p.s.out)
	if broken != nil {
		say(p.s.err, "%s", human.OneLine(broken))
		*err = cmp.Or(*err, errFailed)
	}
	*err = cmp.Or(*err, all.Settle(p.s.err, *err != nil))
}
