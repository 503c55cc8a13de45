package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftscope/engine/app"
	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/internal/sidejobs/explore"
	"raftscope/internal/sidejobs/explore/random"
	"raftscope/replay/grammar"
)

// exploreFolder begins the name of the default folder for results.
const exploreFolder = "raftscope-explore"

// exploreFlags are the flags of explore.
type exploreFlags struct {
	out, faults, shard string
	from               []string
	jobs               int
	skipKnown          bool
	merge, json        bool
	cluster            clusterFlags
	look               cockpitFlags
}

func newExplore(s streams) *cobra.Command {
	var f exploreFlags
	c := &cobra.Command{
		Use:   "explore [DURATION] [flags] | explore --merge DIR... [flags]",
		Short: "Look for bugs with random faults, and shrink what is found",
		Long: "Run random clusters, clients and faults on all processors, for DURATION of\n" +
			"virtual time or until you stop it. Each bug is named, counted, and written as a\n" +
			"short scenario. If you stop the search, the same command continues it.\n\n" +
			"The exit status is 1 if it finds something that no known bug explains.\n" +
			"docs/your-system/explore.md says more. --faults takes any of these, joined by commas:\n" + familiesText(),
		Example: "  raftscope explore\n" +
			"  raftscope explore 24h --seed 1\n" +
			"  raftscope explore 6h --faults net,crash --nodes 5\n" +
			"  raftscope explore 1000h --seed 1 --shard 0/8 --out shard-0\n" +
			"  raftscope explore --merge shard-* --out all",
		Args: func(c *cobra.Command, args []string) error {
			if f.merge {
				return argCount(1, -1, "the directories to merge")(c, args)
			}
			if err := misplaced(args); err != nil {
				return misuse(err)
			}
			return argCount(0, 1, "at most one DURATION")(c, args)
		},
		RunE: func(c *cobra.Command, args []string) error {
			if f.merge {
				return f.mergeFolders(c, s, args)
			}
			opt, err := f.options(c.Flags(), args)
			if err := cmp.Or(err, f.look.check()); err != nil {
				return misuse(err)
			}
			if f.json {
				warnUnused(c, "with --json", "theme", "ascii")
			}
			if err := f.complete(&opt, c.Flags()); err != nil {
				return err
			}
			search, err := explore.Open(opt) // reading --from can take long, and Ctrl-C may end that at any point
			if err != nil {
				return err
			}
			defer search.Close()
			if search.SetAside != "" {
				say(s.err, "this is another build, so the search starts again. The earlier results are now in %s", human.ShellWord(search.SetAside))
			}
			return withCleanup(c, s, func() error { return f.search(c.Context(), s, search, opt.Length) })
		},
		ValidArgsFunction: func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
			if f.merge {
				return nil, cobra.ShellCompDirectiveFilterDirs
			}
			return nil, cobra.ShellCompDirectiveNoFileComp
		},
	}
	f.add(c)
	return c
}

func (f *exploreFlags) add(c *cobra.Command) {
	flags := c.Flags()
	flags.StringVarP(&f.out, "out", "o", "", "keep the results in `DIR` (default: "+exploreFolder+", plus the seed and shard if you give them)")
	flags.StringVar(&f.faults, "faults", random.AllFamilies, "inject these `FAULTS`, like net,disk")
	flags.StringArrayVar(&f.from, "from", nil, "start from a real server's files in `PATH`; repeat it for each server")
	addNumber(flags, &f.jobs, "jobs", 1, explore.JobsMax, "run `N` clusters at once (default: one per processor, if they fit into memory)")
	flags.BoolVar(&f.skipKnown, "skip-known", false, "do not shrink the scenarios of known bugs")
	flags.StringVar(&f.shard, "shard", "", "explore only shard `I/N` of the seeds, with I from 0; needs DURATION and --seed")
	flags.BoolVar(&f.merge, "merge", false, "combine the results in the directories")
	flags.BoolVar(&f.json, "json", false, "print the results as JSON")
	f.cluster.add(c)
	f.look.add(c)
	seed := flags.Lookup("seed")
	seed.Usage, seed.DefValue = "begin with seed `N` (default: a random one)", ""
	delete(seed.Annotations, sectionKey)
	flags.Lookup("stats").Usage = "print speed and memory to standard error at the end"

	families := []string{random.AllFamilies}
	for _, family := range random.Families() {
		families = append(families, family.Name)
	}
	offerValues(c, "faults", families)
	offerValues(c, "shard", nil)
	c.MarkFlagDirname("out")
}

// misplaced says what the user probably meant with an argument that is no duration.
func misplaced(args []string) error {
	for _, arg := range args {
		_, noDuration := time.ParseDuration(arg)
		switch _, noFaults := random.ParseFamilies(arg); {
		case noDuration == nil:
		case noFaults == nil:
			return fmt.Errorf("got %q, expected a DURATION. Join faults with commas and no spaces, like --faults net,crash", arg)
		case input.Of(arg).IsFolder():
			return fmt.Errorf("got the directory %q, expected a DURATION. To combine directories, add --merge. To continue a search, use --out DIR", arg)
		}
	}
	return nil
}

// notResults says that the folder of a search does not open, and names a scenario in it.
func notResults(path string) error {
	for _, pattern := range []string{"new-*.txt", "known/*.txt"} {
		if names, _ := fs.Glob(os.DirFS(path), pattern); len(names) > 0 {
			return fmt.Errorf("%s has the results of raftscope explore. Open one of its scenarios: raftscope open %s", path, human.ShellWord(filepath.Join(path, names[0])))
		}
	}
	return fmt.Errorf("%s is a directory of raftscope explore, and has no scenario to open yet", path)
}

// familiesText lists the families of faults, one per line.
func familiesText() string {
	var b strings.Builder
	for _, f := range random.Families() {
		fmt.Fprintf(&b, "  %-12s%s\n", f.Name, f.Doc)
	}
	fmt.Fprintf(&b, "  %-12sall of them", random.AllFamilies)
	return b.String()
}

// options returns what the command line says. Without --seed, the seed is still to be chosen.
func (f *exploreFlags) options(flags *pflag.FlagSet, args []string) (opt explore.Options, err error) {
	opt = explore.Options{Dir: f.out, Jobs: f.jobs, SkipKnown: f.skipKnown, Spec: explore.Spec{From: f.from, Cluster: map[string]string{}}}
	if len(args) > 0 {
		if opt.Length, err = time.ParseDuration(args[0]); err != nil {
			return opt, fmt.Errorf("DURATION: got %q, expected virtual time like 30m or 24h. The units are s, m and h", args[0])
		}
		if opt.Length < explore.LengthMin || opt.Length > explore.LengthMax {
			return opt, fmt.Errorf("DURATION: got %q, expected virtual time from %s to %s", args[0], explore.LengthMin, grammar.FormatDuration(explore.LengthMax))
		}
	}
	if opt.Spec.Faults, err = random.ParseFamilies(f.faults); err != nil {
		return opt, fmt.Errorf("--faults: %w", err)
	}
	cluster, err := f.cluster.value()
	if err != nil {
		return opt, err
	}
	for _, o := range grammar.Options() {
		if o.Name != "seed" && flags.Changed(o.Name) {
			opt.Spec.Cluster[o.Name] = o.Value(cluster)
		}
	}
	if own := app.Default(); own != nil && !flags.Changed(grammar.AppOption) {
		opt.Spec.Cluster[grammar.AppOption] = own.Name
	}
	folder := exploreFolder
	if flags.Changed("seed") {
		opt.Spec.Seed = cluster.Seed
		folder += fmt.Sprintf("-seed%d", cluster.Seed)
	}
	if flags.Changed("shard") {
		if opt.Shard, err = explore.ParseShard(f.shard); err != nil {
			return opt, fmt.Errorf("--shard: %w", err)
		}
		if opt.Length == 0 || !flags.Changed("seed") {
			return opt, errors.New("--shard needs DURATION and --seed, so that all shards split the same seeds")
		}
		folder += fmt.Sprintf("-shard%d", opt.Shard.Index)
	}
	if !flags.Changed("out") {
		opt.Dir = folder
	} else if f.out == "" {
		return opt, errors.New("--out: got an empty name, expected a directory")
	}
	return opt, opt.Spec.Check()
}

// complete fills in what the command line leaves to the folder, or to chance. If --out is the only
// flag that says what to explore, the folder has all the others.
func (f *exploreFlags) complete(opt *explore.Options, flags *pflag.FlagSet) error {
	saved, ok, err := explore.Saved(opt.Dir)
	switch {
	case err != nil:
		return err
	case ok && flags.Changed("out") && f.cluster.last == "" && !slices.ContainsFunc([]string{"seed", "faults", "from", "shard"}, flags.Changed):
		opt.Spec, opt.Shard, opt.Length = saved.Spec, saved.Shard, cmp.Or(opt.Length, saved.Length)
	case flags.Changed("seed"):
	case ok:
		opt.Spec.Seed = saved.Spec.Seed
	default:
		opt.Spec.Seed = newSeed()
	}
	return nil
}

// newSeed returns a random seed that is short enough to type.
func newSeed() uint64 { return uint64(rand.Uint32()) }

// search runs a search until it ends or is stopped, and prints its results.
func (f *exploreFlags) search(ctx context.Context, s streams, search *explore.Search, length time.Duration) error {
	running, stop := context.WithCancel(ctx)
	defer stop()
	done := make(chan struct{})
	var ended error
	go func() {
		defer close(done)
		ended = search.Run(running)
	}()
	stats := func() {}
	if f.look.stats {
		stats = measureSearch(s.err, search.Progress, done)
	}
	var watched error
	if term, err := s.terminal(""); err == nil && !f.json {
		watched = s.watchSearch(ctx, term, f.look, search.Progress, done)
	} else {
		logSearch(s.err, search.Progress, done)
	}
	stop()
	<-done
	stats()
	sum := search.Summary()
	stopped := errors.Is(ended, context.Canceled)
	if err := f.print(s.out, sum, ended != nil); err != nil {
		return err
	}
	switch {
	case ended != nil && !stopped:
		return ended
	case watched != nil && ctx.Err() == nil:
		return watched
	case stopped && length > 0: // a job runner must not take it for complete
		return ended
	case len(sum.New) > 0:
		return errFailed
	}
	return nil
}

// mergeFolders combines the results in folders, and prints them.
func (f *exploreFlags) mergeFolders(c *cobra.Command, s streams, dirs []string) (err error) {
	c.Flags().Visit(func(flag *pflag.Flag) {
		if !slices.Contains([]string{"merge", "out", "json"}, flag.Name) {
			err = cmp.Or(err, notBoth(c.Flags(), "merge", flag.Name))
		}
	})
	if err != nil {
		return misuse(err)
	}
	sum, err := explore.Merge(cmp.Or(f.out, exploreFolder+"-merged"), dirs...)
	if err != nil {
		return err
	}
	if err := f.print(s.out, sum, len(sum.Missing) > 0); err != nil {
		return err
	}
	switch {
	case len(sum.New) > 0:
		return errFailed
	case len(sum.Missing) > 0:
		return fmt.Errorf("the directories have only %d of %d seeds. The results so far are in %s", sum.Seeds, sum.SeedsPlanned, sum.Dir)
	}
	return nil
}
