package cli

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/internal/debugger"
	"raftscope/internal/scenario"
	"raftscope/recorder"
	"raftscope/replay/window"
)

func newDebug(s streams) *cobra.Command {
	var at string
	c := &cobra.Command{
		Use:   "debug [flags] FILE",
		Short: "Open Delve, stopped in raft's code at an event",
		Long: "Open Delve, Go's debugger, stopped in raft's code at the event of --at.\n\n" +
			"FILE is a recording or a scenario. raftscope runs it again up to the event, and\n" +
			"selects raft's frame on the goroutine that caused it. dlv must be on the PATH.\n" +
			"raftscope events lists the events of a recording.\n\n" +
			"While raft waits for a disk, next, step and stepout let the other nodes run.\n" +
			"continue runs the remaining commands, and then the cluster for another 10 s.\n" +
			"Nothing that you do in Delve changes the original run.\n\n" +
			"Delve needs debug information, so do not start raftscope with go run. To see\n" +
			"variables that were optimized away, build it with\n" +
			"-gcflags='github.com/hashicorp/raft=-N -l'. Your recordings still work.",
		Example: "  raftscope debug run.rsc --at 412\n" +
			"  echo bt | raftscope debug run.rsc --at 412",
		Args: argCount(1, -1, "one FILE"),
		RunE: func(c *cobra.Command, args []string) error {
			if at == "" {
				return misusef("missing flag: expected --at EVENT, like --at 412")
			}
			return withCleanup(c, s, func() error { return debugAt(c.Context(), s, args, at) })
		},
		ValidArgsFunction: completeUpTo(1, completeScenario),
	}
	addAt(c, &at)
	return c
}

func debugAt(ctx context.Context, s streams, paths []string, at string) error {
	r, base, err := debugged(ctx, s, paths)
	if err != nil {
		return err
	}
	v, err := r.viewAt(ctx, "at", at)
	if err != nil {
		return err
	}
	if v.Events() == 0 {
		return fmt.Errorf("--at: there is no event at %s or before it", at)
	}
	all := debugger.NewPool(debugger.PoolOptions{Base: base, Origin: debugger.RunOrigin(r.header)})
	delve, err := all.Debug(ctx, v.Timeline(), v.Events()-1)
	if err := cmp.Or(err, all.Close()); err != nil {
		return fmt.Errorf("%s: %w", input.NameOf(paths[0]), err)
	}
	return delve(ctx, s.keyInput(), s.out)
}

// debugged returns the run of a recording or a scenario, and the folder for the relative paths in its commands.
func debugged(ctx context.Context, s streams, paths []string) (r *loadedRun, base string, err error) {
	all, err := s.files.All(ctx, paths, append(slices.Clip(input.Runs), input.Scenario)...)
	if err != nil {
		return nil, "", err
	}
	term, _ := s.terminal("") // Delve also works without one
	if len(all) == 1 && mayBeScenario(all[0]) {
		r, err = runSilently(ctx, s, term, paths[0])
		return r, filepath.Dir(paths[0]), err
	}
	if r, err = s.openRun(ctx, paths, readFlags{}, repeatable); err != nil {
		return nil, "", err
	}
	reach := r.in.outsideFiles()
	reach.addRecorded(ctx, r.view, 0)
	return r, "", s.askAboutOutside(ctx, term, reach)
}

// runSilently returns the run of a scenario, even if that fails: the failure may be what the user is debugging.
func runSilently(ctx context.Context, s streams, term *terminal, name string) (*loadedRun, error) {
	file, err := s.files.Scenario(ctx, name)
	if err != nil {
		return nil, err
	}
	if file.Cluster.Wall {
		return nil, fmt.Errorf("%s: %w", name, engine.ErrWallClock)
	}
	if err := s.askAboutOutside(ctx, term, outsideFilesOf(ctx, file)); err != nil {
		return nil, err
	}
	verdict, err := scenario.Judge(ctx, file, scenario.Options{})
	if verdict.Kept == nil || ctx.Err() != nil {
		return nil, cmp.Or(ctx.Err(), err)
	}
	if err != nil {
		say(s.err, "warning: the run ends early: %s", human.OneLine(err))
	}
	return &loadedRun{header: recorder.Header{Versions: engine.Versions()}, run: window.RunOf(verdict.Kept), timeline: verdict.Kept, warn: s.err}, nil
}
