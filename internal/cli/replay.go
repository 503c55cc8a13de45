package cli

import (
	"cmp"
	"context"
	"errors"
	"sync"

	"github.com/spf13/cobra"

	"raftscope/internal/cli/live"
	"raftscope/tui"
)

func newReplay(s streams) *cobra.Command {
	var look cockpitFlags
	var cut cutFlags
	var follow bool
	c := &cobra.Command{
		Use:   "replay [flags] FILE...",
		Short: "Open a recording in the cockpit",
		Long: "Open a recording in the cockpit, where you can go to any moment of it. If\n" +
			"you write or cause a fault there, a simulated run continues live from that moment.\n\n" +
			filesHelp + "\n\n" +
			"With --follow, the cockpit shows new events while another process records them.",
		Example: "  raftscope run --record run.rsc FILE\n" +
			"  raftscope replay run.rsc\n" +
			"  raftscope replay n1.rsc n2.rsc n3.rsc\n" +
			"  raftscope replay --follow --from -1m recordings/",
		Args: arguments(1, -1, "at least one FILE"),
		RunE: func(c *cobra.Command, args []string) error {
			if err := cmp.Or(look.check(), notBoth(c.Flags(), "follow", "to")); err != nil {
				return &usageError{c.CommandPath(), err}
			}
			return replayFiles(c, s, look, args, cut, follow)
		},
		ValidArgsFunction: completeRecordings,
	}
	look.add(c)
	cut.add(c)
	c.Flags().BoolVar(&follow, "follow", false, "show new events while another process records them")
	return c
}

// replayFiles opens a run in the terminal: see findInput.
func replayFiles(c *cobra.Command, s streams, look cockpitFlags, paths []string, cut cutFlags, follow bool) error {
	in, err := findInput(c.Context(), paths, cut)
	if err != nil {
		return err
	}
	term, err := s.terminal("raftscope events FILE")
	if err != nil {
		return err
	}
	p := &cockpit{s: s, term: term, flags: look}
	return cleanly(c, s, func() error { return p.showRecording(c.Context(), in, follow) })
}

// showRecording shows a recording until the user quits. The cockpit opens before all of it
// is read.
func (p *cockpit) showRecording(ctx context.Context, in *runFiles, follow bool) (err error) {
	l, err := in.loader(follow, nil)
	if err != nil {
		return err
	}
	wanted, stop := context.WithCancel(ctx)
	var reading sync.Mutex // held while the loader runs
	read := func(shown context.Context) error {
		reading.Lock()
		defer reading.Unlock()
		defer context.AfterFunc(shown, stop)()
		return in.explain(l.Run(wanted), l.Timeline())
	}
	outside := &unasked{recording: l.Timeline(), reach: newReach(in.paths[0])}
	all := live.NewPool(live.Options{Seed: l.Header().Seed, Origin: live.Origin(l.Header()), Refuse: outside.refuse})
	defer p.closeBranches(all, &err)
	err = p.showBranches(ctx, all, tui.Source{
		Timeline: l.Timeline(), Name: in.title(), Seed: l.Header().Seed, Load: read, Loading: l.Progress, Follow: follow,
		QuitIfEmpty: in.servers != nil,
	})
	stop()
	reading.Lock()
	defer reading.Unlock()
	// The cockpit has room for a part of this error only.
	if failed := l.Progress().Err; err == nil && !errors.Is(failed, context.Canceled) {
		err = in.explain(failed, l.Timeline())
	}
	return errors.Join(err, l.Close())
}

// completeRecording completes the name of one recording.
func completeRecording(c *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return completeRecordings(c, args, word)
}
