package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/scenario"
	"raftscope/replay/grammar"
)

// verifyMax is the largest number of runs for --verify and --schedules.
const verifyMax = 1_000_000

// runFlags are the flags of run.
type runFlags struct {
	verify  int
	many    int // schedules
	stats   bool
	pause   time.Duration
	explain bool
	reseed  bool
	print   grammar.PrintOptions
	record  recordFlags
	files   string
	table   tableFlags
}

func newRun(s streams) *cobra.Command {
	var f runFlags
	var given clusterFlags
	c := &cobra.Command{
		Use:   "run [flags] SCENARIO",
		Short: "Run a scenario and print what happens",
		Long: "Run a scenario and print what happens: each line with its effects.\n\n" +
			"SCENARIO is a file, the name of a scenario that ships with raftscope, or - for\n" +
			"standard input. Press ? in the cockpit for a list of its commands. The source\n" +
			"code and the release archive have the reference, docs/reference/language.md.\n\n" +
			"With --seeds or --with, it prints a table instead: the rate, the latency, failed\n" +
			"writes and the time without a leader. Each --with is a row. Its options replace\n" +
			"those of the cluster command. With --seed, you get one run of a row.\n\n" +
			"The exit status is 1 after a violation or a failed expectation. It is 2 if the\n" +
			"scenario has no commands, or if linearizability is not decided.",
		Example: "  raftscope run scenario.txt\n" +
			"  raftscope run truncation\n" +
			"  raftscope run --clock=wall scenario.txt\n" +
			"  raftscope run scenario.txt --seeds 20 --with '' --with 'net=30ms..60ms'\n" +
			"  echo 'run until leader; write leader set x 1 wait' | raftscope run -",
		Args: checkRunArgs,
		RunE: func(c *cobra.Command, args []string) error {
			if f.table.asked(c.Flags()) {
				return f.table.run(c, s, args[0], f.print.JSON)
			}
			return f.runScenario(c, s, args[0], given.cluster)
		},
		ValidArgsFunction: completeUpTo(1, completeScenario),
	}
	flags := c.Flags()
	flags.BoolVar(&f.explain, "explain", false, "say in sentences what happened and why")
	addNumber(flags, &f.verify, "verify", 1, verifyMax, "run `N` times, and report differences")
	addNumber(flags, &f.many, "schedules", 1, verifyMax, "run `N` schedules, and say which expectations always hold")
	flags.BoolVar(&f.reseed, "reseed", false, fmt.Sprintf("print the scenario with a seed that passes, up to %d", reseedMax))
	flags.BoolVar(&f.stats, "stats", false, "print statistics to standard error at the end")
	addDuration(flags, &f.pause, "pause", 0, time.Minute, "make random pauses of up to `DURATION` of real time")
	flags.BoolVar(&f.print.Real, "real", false, "print wall-clock durations too, which differ between runs")
	flags.BoolVar(&f.print.Moves, "moves", false, "print every change of state in trees")
	flags.BoolVar(&f.print.All, "all", false, "print trees with other writes' entries and the past of older ones")
	addNumber(flags, &f.print.Depth, "depth", 0, grammar.DepthMax, "print only `N` levels of trees (default: all)")
	flags.StringSliceVar(&f.print.Kinds, "kind", nil, "print only these `KINDS` in trees, like exec,append")
	flags.BoolVar(&f.print.JSON, "json", false, "print trees, events and the table as JSON")
	flags.StringVar(&f.files, "files", "", "put each node's data and log into a new `DIR`")
	f.table.add(c)
	f.record.add(flags)
	given.addToRun(c)
	return c
}

// runScenario runs the command for a single scenario. given has the values of --seed and --clock.
func (f runFlags) runScenario(c *cobra.Command, s streams, arg string, given grammar.Cluster) error {
	if err := cmp.Or(checkReseed(c.Flags()), f.check(c.Flags()), f.record.check(c.Flags())); err != nil {
		return misuse(err)
	}
	if f.many > 0 {
		warnUnused(c, "with --schedules", "stats", "explain", "real", "moves", "all", "depth", "kind", "json")
	}
	if f.files == "" {
		warnUnused(c, "without a directory", "files")
	}
	changed, err := oneVariant(c.Flags(), f.table.with, given.Seed)
	if err != nil {
		return misuse(err)
	}
	original, file, err := changed.load(c.Context(), s, arg)
	if err != nil {
		return err
	}
	if c.Flags().Changed(grammar.ClockOption) {
		file.Cluster.Wall = given.Wall
		if err := file.Cluster.Check(); err != nil {
			return fmt.Errorf("%s: %w", file.Name, err)
		}
	}
	if err := cmp.Or(needCommands(original), f.record.checkInputs(file), s.checkNotOriginal("record", f.record.Path)); err != nil {
		return err
	}
	outsideFilesOf(c.Context(), file).printPaths(s.err)
	return withCleanup(c, s, func() error {
		changed.warn(c.Context(), s.err, original, file)
		if err := c.Context().Err(); err != nil {
			return err
		}
		return run(c.Context(), s, f, file)
	})
}

// check refuses flags that do not work together, and unknown kinds.
func (f *runFlags) check(given *pflag.FlagSet) error {
	if err := cmp.Or(notBoth(given, "verify", "schedules"), notBoth(given, "record", "verify", "schedules"), notBoth(given, "files", "verify", "schedules")); err != nil {
		return err
	}
	if _, err := os.Lstat(f.files); err == nil {
		return fmt.Errorf("--files: %s exists, expected a new directory", f.files)
	}
	var names []string
	for _, k := range grammar.Kinds() {
		names = append(names, k.Name)
	}
	for _, kind := range f.print.Kinds {
		if !slices.Contains(names, kind) {
			return fmt.Errorf("--kind: %w", human.Unknown("kind", kind, names))
		}
	}
	return nil
}

func run(ctx context.Context, s streams, f runFlags, file *grammar.File) (err error) {
	if f.reseed {
		return reseed(ctx, s, file, reseedMax)
	}
	opt := scenario.Options{Print: f.print, Pause: f.pause, Explain: f.explain, Files: f.files}
	if f.many > 0 || f.verify > 0 {
		if file.Cluster.Wall {
			return errors.New("--verify and --schedules need virtual time, because each run on the wall clock is different")
		}
		if err := engine.Reproducible(); err != nil {
			return err
		}
	}
	if f.many > 0 {
		passed, err := scenario.Schedules(ctx, file, f.many, s.out, opt)
		if err == nil && !passed {
			err = errFailed
		}
		return err
	}
	verdict, err := runOnce(ctx, file, s, f.record, opt)
	equal := true
	if err == nil && f.verify > 0 {
		equal, err = scenario.Verify(ctx, file, verdict, f.verify, s.out, opt)
	}
	blameFirstElection(ctx, s.err, file, verdict, err)
	if ctx.Err() == nil {
		blameOtherRaft(s.err, file, verdict)
	}
	if f.stats {
		writeStats(s.err, verdict, file.Cluster.Wall)
	}
	if err != nil {
		return err
	}
	if f.files != "" {
		f.record.warnOfValues(s.err, f.files)
		advise(s.out, "= the files are saved. To look at them, type: raftscope open %s\n", human.ShellWord(f.files))
	}
	if !verdict.OK() || !equal {
		return errFailed
	}
	return verdict.Undecided()
}

// runOnce runs a scenario and records it if requested. If the recording stops early, the
// error is printed immediately, and the run fails at its end.
func runOnce(ctx context.Context, file *grammar.File, s streams, f recordFlags, opt scenario.Options) (scenario.Verdict, error) {
	if f.Path == "" {
		return scenario.Run(ctx, file, s.out, opt)
	}
	if err := scenario.CheckClock(file, opt); err != nil { // before there is an empty recording
		return scenario.Verdict{}, err
	}
	rec, err := f.Create(file.Cluster.Seed, file.Cluster.Wall, func(err error) {
		say(s.err, "%s", err)
	})
	if err != nil {
		return scenario.Verdict{}, err
	}
	putBack := rec.Hold()
	opt.Out = rec
	verdict, err := scenario.Run(ctx, file, s.out, opt)
	if verdict.Kept != nil {
		rec.Index(verdict.Kept.View())
	}
	rec.SetEnd(verdict.Status.At)
	err = cmp.Or(err, rec.Close())
	if lost := putBack(s.err); lost != nil {
		if err != nil {
			say(s.err, "%s", lost)
		}
		return verdict, cmp.Or(err, lost)
	}
	if err == nil && rec.Err() != nil {
		err = errFailed
	}
	return verdict, cmp.Or(err, rec.Settle(s.err, err != nil || !verdict.OK()))
}

// writeStats prints the statistics of a run.
func writeStats(w io.Writer, v scenario.Verdict, wall bool) {
	stats := v.Status.Stats
	virtual, speed := time.Duration(v.Status.At), 0.0
	if stats.Real > 0 {
		speed = float64(virtual) / float64(stats.Real)
	}
	fmt.Fprintf(w, "instants    %d\nevents      %d\noperations  %d\nviolations  %d\nquiet       %d messages, only counted\n",
		stats.Instants, stats.Events, stats.Machines, stats.Violations, stats.Quiet)
	if wall {
		fmt.Fprintf(w, "time        %s on the wall clock\n", virtual.Round(time.Millisecond))
	} else {
		fmt.Fprintf(w, "time        %s virtual in %s real, %.0fx\n", virtual, stats.Real.Round(time.Millisecond), speed)
	}
	fmt.Fprintf(w, "goroutines  %d\nfiles       %d open\nmemory      %.1f MiB of heap\n",
		stats.Goroutines, stats.Files, float64(stats.Heap)/(1<<20))
}

// addToRun adds --seed and --clock. People also try the cockpit's other cluster flags with run. Those are hidden, and only exist
// so that checkRunArgs can say what to type instead.
func (f *clusterFlags) addToRun(c *cobra.Command) {
	for _, o := range grammar.Options() {
		if o.Name != seedFlag {
			f.addOption(c, o.Name)
			c.Flags().Lookup(o.Name).Hidden = o.Name != grammar.ClockOption
		}
	}
	f.addSeed(c, "run once with seed `N`, and the options of one --with")
}

// checkRunArgs refuses the hidden cluster flags, and expects one scenario.
func checkRunArgs(c *cobra.Command, args []string) (err error) {
	c.Flags().Visit(func(flag *pflag.Flag) {
		if _, isOption := flag.Value.(*clusterFlag); isOption && flag.Hidden {
			option := human.ShellWord(flag.Name + "=" + flag.Value.String())
			err = cmp.Or(err, fmt.Errorf("--%s does not work with a scenario. To change its cluster, type --with %s", flag.Name, option))
		}
	})
	if err != nil {
		return misuse(err)
	}
	return argCount(1, 1, "one SCENARIO")(c, args)
}
