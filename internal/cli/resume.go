package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/cli/live"
)

func newResume(s streams) *cobra.Command {
	var look cockpitFlags
	var record recordFlags
	var at string
	c := &cobra.Command{
		Use:   "resume [flags] FILE",
		Short: "Continue a recording live, from its end or from any moment",
		Long: "Continue a recording in the cockpit, with a live cluster.\n\n" +
			"raftscope runs the recorded commands again, and checks that they give the same\n" +
			"events. With --at, the recording is branch 1 and the live cluster is branch 2, so\n" +
			"you can compare them. The FILE does not change.",
		Example: "  raftscope resume run.rsc\n" +
			"  raftscope resume run.rsc --at 1.5s --record other.rsc",
		Args: arguments(1, -1, "one FILE"),
		RunE: func(c *cobra.Command, args []string) error {
			if err := cmp.Or(look.check(), record.check(c.Flags()), record.checkReads(args[0])); err != nil {
				return &usageError{c.CommandPath(), err}
			}
			return cleanly(c, s, func() error {
				if err := refuseServers(c.Context(), args); err != nil {
					return err
				}
				run, err := resumed(c.Context(), args[0], at, s.err)
				if err != nil {
					return err
				}
				term, err := s.terminal("raftscope events FILE")
				if err != nil {
					return err
				}
				if err := s.allow(c.Context(), term, run.reach); err != nil {
					return err
				}
				run.record = record
				return (&cockpit{s: s, term: term, flags: look}).showLive(c.Context(), run)
			})
		},
		ValidArgsFunction: completeRecording,
	}
	addAt(c, &at)
	look.add(c)
	record.add(c.Flags())
	return c
}

// resumed returns the run that continues a recording.
func resumed(ctx context.Context, path, at string, warn io.Writer) (liveRun, error) {
	r, err := readRecording(ctx, []string{path}, readFlags{at: at}, warn)
	if err != nil {
		return liveRun{}, err
	}
	from := live.Origin(r.header)
	j, err := from.Journal(r.view)
	if err != nil {
		return liveRun{}, fmt.Errorf("%s: %w", path, err)
	}
	run := liveRun{cluster: j.Cluster, name: filepath.Base(path), reach: newReach(path)}
	run.reach.addRecorded(ctx, r.timeline.View(), 0)
	if j.Past().Events() < r.timeline.Events() {
		run.resumed = r.timeline
	}
	run.start = func(ctx context.Context, opt engine.SessionOptions) (s *engine.Session, notice string, err error) {
		defer sayIfSlow(warn, "running the commands of "+human.Clean(path)+" again")()
		if s, err = engine.Resume(ctx, j, opt); err != nil {
			return nil, "", fmt.Errorf("%s: %w", path, from.Explain(err))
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
		fmt.Fprintf(w, "raftscope: %s. Ctrl-C stops\n", doing)
	})
	return func() {
		if !timer.Stop() {
			<-said
		}
	}
}
