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
	"raftscope/internal/debugger"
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
			fmt.Sprintf("Without FILE, continue the newest run. raftscope keeps up to %d unsaved runs,\n"+
				"within %d MiB, even if the terminal closes or the program is killed.\n\n", debugger.KeptMax, debugger.KeptBytesMax>>20) +
			"raftscope runs the recorded commands again, and checks that they give the same\n" +
			"events. With --at, the recording is branch 1 and the live cluster is branch 2, so\n" +
			"you can compare them. The FILE does not change.",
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
			return cleanly(c, s, func() error {
				r, err := s.readSimulated(c.Context(), args, at)
				if err != nil {
					return err
				}
				run, err := resumed(c.Context(), r, s.err)
				p, noTerminal := s.newCockpit(look, "raftscope events "+r.in.words())
				if noTerminal != nil {
					return cmp.Or(err, noTerminal)
				}
				p.resumes = true
				if err == nil {
					err = s.allow(c.Context(), p.term, run.reach)
				}
				if run.record, run.notice = record, notice; err == nil {
					err = p.showLive(c.Context(), run)
				}
				wantsItBack := isKept(args[0]) && at == "" && record.Path == "" && c.Context().Err() == nil
				if why, ok := errors.AsType[notLive](err); ok && wantsItBack {
					notice = "your run is back, but it cannot continue live: " + human.Clip(human.OneLine(why), 100)
					return p.showRecording(c.Context(), r.in, tui.Source{Config: debugger.Config{Return: true}, Notice: notice})
				}
				return err
			})
		},
		ValidArgsFunction: completeUpTo(1, completeRecordings),
	}
	addAt(c, &at)
	look.add(c)
	record.add(c.Flags())
	return c
}

// notLive is why a recording that opens cannot continue live.
type notLive struct{ error }

func (e notLive) Unwrap() error { return e.error }

// resumed returns the run that continues a recording.
func resumed(ctx context.Context, r *recording, warn io.Writer) (_ liveRun, err error) {
	path, at := r.in.String(), r.at
	file, saved := r.in.saved(warn)
	if end := saved.Main().End; at == "" && !r.progress.Complete && end.Seq == r.view.Seq() { // a killed cockpit has left no end frame
		r.view = r.view.Later(max(end.At, r.view.Now()))
	}
	from := debugger.Origin(r.header)
	j, err := from.Journal(r.view)
	if err != nil {
		return liveRun{}, fmt.Errorf("%s: %w", path, notLive{err})
	}
	run := liveRun{cluster: j.Cluster, name: r.in.title(), reach: r.in.reach()}
	end := r.timeline.View()
	if j.Past().Events() < r.run.Last().Events {
		if end, err = r.run.End(ctx); err != nil {
			return liveRun{}, fmt.Errorf("%s: %w", path, err)
		}
		run.resumed = end.Timeline()
	}
	run.reach.addRecorded(ctx, end, 0)
	switch {
	case len(saved.Branches) == 0:
	case at != "":
		run.saved.Investigation = saved.Only(saved.Recorded)
		run.saved.Branches[0].Cursor = nil
	default:
		run.saved.Investigation = saved
		for _, path := range run.saved.ReadJournals(file) {
			run.reach.addStore(ctx, ".", path)
		}
	}
	run.start = func(ctx context.Context, opt engine.SessionOptions) (s *engine.Session, notice string, err error) {
		defer sayIfSlow(warn, "running the commands of "+path+" again")()
		if s, err = engine.Resume(ctx, j, opt); err != nil {
			return nil, "", fmt.Errorf("%s: %w", path, notLive{from.Explain(err)})
		}
		if excuse := from.Excuse(); excuse != "" {
			notice = excuse + ". Its commands still give the same events"
		}
		return s, notice, nil
	}
	return run, nil
}

// slowAfter is how long a user waits without a word.
const slowAfter = time.Second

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
