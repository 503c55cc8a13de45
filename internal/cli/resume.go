package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/internal/debugger"
	"raftscope/replay/save"
	"raftscope/replay/save/kept"
	"raftscope/tui"
)

func newResume(s streams) *cobra.Command {
	var look cockpitFlags
	var record recordFlags
	var at string
	c := &cobra.Command{
		Use:   "resume [flags] [FILE]",
		Short: "Continue your last run or a recording, live, from any moment",
		Long: "Continue a recording in the cockpit, with a live cluster. Its branches,\n" +
			"breakpoints and notes come back, and so do the view and the moment.\n\n" +
			fmt.Sprintf("Without FILE, continue the newest run. raftscope keeps unsaved runs for %d days,\n"+
				"within %d MiB, even if the terminal closes or the program is killed.\n\n", kept.AgeMax/(24*time.Hour), kept.BytesMax>>20) +
			"raftscope runs the recorded commands again, and checks that they give the same\n" +
			"events. With --at, the recording is branch 1 and the live cluster is branch 2, so\n" +
			"you can compare them. The FILE does not change.\n\n" +
			"If the commands give other events, as they can with another release of Go, the\n" +
			"recording opens with all its branches and notes, but without a cluster. The\n" +
			"message names the last moment from which --at continues it.",
		Example: "  raftscope resume\n" +
			"  raftscope resume run.rsc\n" +
			"  raftscope resume run.rsc --at 1.5s --record other.rsc",
		Args: cobra.ArbitraryArgs,
		RunE: func(c *cobra.Command, args []string) (err error) {
			notice := ""
			if len(args) == 0 {
				args = []string{""}
				if args[0], notice, err = newestKept(s.err); err != nil {
					return err
				}
			}
			if err := cmp.Or(look.check(), record.check(c.Flags()), record.checkReads(args[0])); err != nil {
				return misuse(err)
			}
			return withCleanup(c, s, func() error {
				return s.resume(c.Context(), args, resumeFlags{look, record, at}, notice)
			})
		},
		ValidArgsFunction: completeUpTo(1, completeRecordings),
	}
	addAt(c, &at)
	look.add(c)
	record.add(c.Flags())
	return c
}

// resumeFlags are the flags of resume.
type resumeFlags struct {
	look   cockpitFlags
	record recordFlags
	at     string
}

// resume continues a recording in the cockpit. notice is the first message.
func (s streams) resume(ctx context.Context, paths []string, f resumeFlags, notice string) error {
	var run liveRun
	r, err := s.forCockpit().openRun(ctx, paths, readFlags{at: f.at}, repeatable)
	switch {
	case err == nil:
		run, err = resumedRun(ctx, r, s.err)
	case isKept(paths[0]): // notes on a trace or on servers' files
		err = notLiveError{err}
	default:
		return err
	}

	p, noTerminal := s.newCockpit(f.look, "raftscope events "+input.Words(paths...))
	if noTerminal != nil {
		return cmp.Or(err, noTerminal)
	}
	p.resumes = true

	holdsWork := isKept(paths[0]) || r != nil && r.isDamagedInvestigation()
	if err == nil {
		err = s.askAboutOutside(ctx, p.term, run.outside)
	}
	if err == nil {
		run.record = f.record
		run.notice = sentences(run.notice, notice)
		err = p.showLive(ctx, run)
	}

	// For any other file, replay is the better command, and shows as much.
	hasWork := errors.Is(err, engine.ErrDiverged) || holdsWork
	if _, wasShown := errors.AsType[notResumedError](err); wasShown {
		if !hasWork {
			return fmt.Errorf("%s: %w", paths[0], err)
		}
		say(s.err, "%s cannot continue live: %s", paths[0], human.Advice(human.OneLine(err)))
		return nil
	}

	why, opens := errors.AsType[notLiveError](err)
	wantsOnlyItsWork := f.at == "" && f.record.Path == "" && ctx.Err() == nil
	if !opens || !wantsOnlyItsWork || !hasWork {
		return err
	}
	return p.showInstead(ctx, paths, why)
}

// isDamagedInvestigation reports whether a cockpit has saved the recording, and it has lost events since.
func (r *loadedRun) isDamagedInvestigation() bool {
	_, saved := r.in.readInvestigation(io.Discard)
	return r.view.Missing() > 0 && len(saved.Branches) > 0
}

// showInstead opens a recording that cannot continue live, as the user has left it.
func (p *cockpit) showInstead(ctx context.Context, paths []string, why error) error {
	in, err := p.s.findInput(ctx, paths, cutFlags{})
	if err != nil {
		return err
	}

	reason := human.OneLine(why)
	say(p.s.err, "%s cannot continue live: %s", in, human.Advice(reason)) // the user can copy the advice from there after quitting
	notice := "your run is back, but it cannot continue live: " + reason
	return p.showRecording(ctx, in, tui.Source{Return: true, Notice: notice})
}

// notLiveError is why a recording that opens cannot continue live.
type notLiveError struct{ error }

func (e notLiveError) Unwrap() error { return e.error }

// notResumedError is notLiveError for a recording that the cockpit has shown already.
type notResumedError struct{ error }

func (e notResumedError) Unwrap() error { return e.error }

// resumedRun returns the run that continues a recording.
func resumedRun(ctx context.Context, r *loadedRun, warn io.Writer) (_ liveRun, err error) {
	path, at := r.in.String(), r.at
	file, saved := r.in.readInvestigation(warn)
	if end := saved.Main().End; at == "" && !r.progress.Complete && end.Seq == r.view.Seq() { // a killed cockpit has left no end frame
		r.view = r.view.Later(max(end.At, r.view.Now()))
	}
	from := debugger.RunOrigin(r.header)
	j, err := from.Journal(r.view)
	if err != nil {
		return liveRun{}, fmt.Errorf("%s: %w", path, notLiveError{err})
	}
	run := liveRun{cluster: j.Cluster, name: r.in.title(), outside: r.in.outsideFiles(), file: file, notice: r.damageNotice(file)}
	run.input = r.in.shellArgs()
	if r.in.isOtherRun {
		run.markAsOtherRun()
	}
	end := r.timeline.View()
	lacks := r.run.Last().Events - j.Past().Events()
	lacksOnlyKill := at == "" && lacks == 1 && engine.EndsWithKill(r.view)
	if lacks > 0 && !lacksOnlyKill {
		if end, err = r.run.End(ctx); err != nil {
			return liveRun{}, fmt.Errorf("%s: %w", path, err)
		}
		run.resumed = end.Timeline()
	}
	run.outside.addRecorded(ctx, end, 0)
	switch {
	case file == nil:
	case at == "":
		run.journal = j
		if err := run.readBranches(ctx, warn); err != nil {
			return liveRun{}, err
		}
	case len(saved.Branches) > 0:
		run.saved.Investigation = saved.Only(saved.Recorded)
		run.saved.Branches[0].Cursor = nil
		if lacks := saved.Beyond(saved.Main().Notes); !lacks.Empty() {
			run.notice = sentences(run.notice, fmt.Sprintf("--at leaves out %s. For all branches, resume without it", lacks.Brief()))
		}
	}
	run.start = func(ctx context.Context, opt engine.SessionOptions) (s *engine.Session, notice string, err error) {
		ctx, done := showStages(ctx, warn, "running the commands of "+path+" again")
		defer done()

		if s, err = engine.Resume(ctx, j, opt); err != nil {
			return nil, "", fmt.Errorf("%s: %w", path, notLiveError{from.ExplainResume(err, run.input)})
		}
		return s, from.Repeated(), nil
	}
	return run, nil
}

// damageNotice says what is unreadable in a recording. Standard error has that too, but the cockpit covers it. file may be nil.
func (r *loadedRun) damageNotice(file *save.File) string {
	var all []string
	if file != nil && file.Unreadable != nil {
		all = append(all, r.in.title()+": "+human.OneLine(file.Unreadable))
	}
	if reasons := r.progress.Damage.Reasons(); len(reasons) > 0 {
		all = append(all, reasons[0])
	}
	return sentences(all...)
}

// readBranches opens the other branches of the run's file, and adds the files that they need to its reach.
func (run *liveRun) readBranches(ctx context.Context, warn io.Writer) error {
	ctx, done := showStages(ctx, warn, "reading the other branches")
	defer done()

	if err := run.saved.Read(ctx, run.file); err != nil {
		return err
	}
	run.saved.Require(ctx, run.saved.Current)

	for _, end := range run.saved.Runs() {
		run.outside.addRecorded(ctx, end, 0)
	}
	for _, path := range run.saved.JournalFiles() {
		run.outside.addStore(ctx, ".", path)
	}
	return nil
}

// slowAfter is how long a user waits without a word. Tests raise it.
var slowAfter = time.Second

// sayIfSlow says what the program is doing, unless done is called soon.
func sayIfSlow(w io.Writer, doing string) (done func()) {
	said := make(chan struct{})
	timer := time.AfterFunc(slowAfter, func() {
		defer close(said)
		say(w, "%s. Ctrl-C stops", doing)
	})
	return func() {
		if !timer.Stop() {
			<-said
		}
	}
}
