package main

import (
	"context"
	"errors"
	"path/filepath"
	"sync"
	"sync/atomic"

	"github.com/spf13/cobra"

	"raftscope/engine"
	"raftscope/replay/load"
	"raftscope/tui"
)

func newReplay(s streams) *cobra.Command {
	var look cockpitFlags
	var follow bool
	c := &cobra.Command{
		Use:   "replay [flags] FILE",
		Short: "Open a recording in the cockpit",
		Long: "Open a recording in the cockpit, where you can go to any moment of it. If\n" +
			"you write or cause a fault there, the run continues live from that moment.\n\n" +
			"With --follow, the cockpit shows new events while another process records them.",
		Example: "  raftscope run --record run.rsc FILE\n" +
			"  raftscope replay run.rsc",
		Args: arguments(1, 1, "one FILE"),
		RunE: func(c *cobra.Command, args []string) error {
			if err := look.check(); err != nil {
				return &usageError{c.CommandPath(), err}
			}
			return replayFile(c, s, look, args[0], follow)
		},
		ValidArgsFunction: completeRecording,
	}
	look.add(c)
	c.Flags().BoolVar(&follow, "follow", false, "show new events while another process records them")
	return c
}

// replayFile opens a recording in the terminal.
func replayFile(c *cobra.Command, s streams, look cockpitFlags, path string, follow bool) error {
	term, err := s.terminal("raftscope events FILE")
	if err != nil {
		return err
	}
	p := &cockpit{s: s, term: term, flags: look}
	return cleanly(c, s, func() error { return p.showRecording(c.Context(), path, follow) })
}

// showRecording shows a recording until the user quits. The cockpit opens before all of it
// is read.
func (p *cockpit) showRecording(ctx context.Context, path string, follow bool) (err error) {
	l, err := load.Open(path, load.Options{Follow: follow, Kinds: engine.KindSpecs()})
	if err != nil {
		return notRecording(path, err)
	}
	r := &reading{loader: l, over: make(chan struct{})}
	all := newBranches("", l.Header().Seed, recordFlags{}, origin(l.Header()))
	defer p.closeBranches(all, &err)
	err = p.showBranches(ctx, all, tui.Source{
		Timeline: l.Timeline(), Name: filepath.Base(path), Seed: l.Header().Seed, Load: r.run, Loading: r.loading, Follow: follow,
	})
	r.end()
	// The cockpit has room for a part of this error only.
	if failed := l.Progress().Err; err == nil && !errors.Is(failed, context.Canceled) {
		err = failed
	}
	return errors.Join(err, l.Close())
}

// reading is a recording that is being loaded.
type reading struct {
	loader *load.Loader
	over   chan struct{} // closed by end

	mu   sync.Mutex // held by run
	done atomic.Bool
}

// run loads the recording until its end, until ctx ends, or until end is called.
func (r *reading) run(ctx context.Context) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		select {
		case <-r.over:
			cancel()
		case <-ctx.Done():
		}
	}()
	err := r.loader.Run(ctx)
	r.done.Store(true)
	return err
}

// end stops run and waits for it.
func (r *reading) end() {
	close(r.over)
	r.mu.Lock()
	defer r.mu.Unlock()
}

// loading returns the progress for the cockpit.
func (r *reading) loading() tui.Loading {
	done := r.done.Load() // first, so that the progress below is final if done is true
	p := r.loader.Progress()
	return tui.Loading{
		Bytes: p.Read, Size: p.Size, Done: done, Following: p.Following,
		Complete: p.Complete, Damage: p.Damage.String(), Reasons: p.Damage.Reasons(), Err: p.Err, Stale: p.Stale,
	}
}

// completeRecording completes the names of recordings.
func completeRecording(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return []string{"rsc"}, cobra.ShellCompDirectiveFilterFileExt
}
