package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/grammar"
	"raftscope/internal/scenario"
	"raftscope/internal/sidejobs/explore"
	"raftscope/internal/sidejobs/explore/random"
)

// randomFlags are the hidden flags of run --random, the predecessor of explore. Scripts still use it.
type randomFlags struct {
	explore   exploreFlags // its cluster also has run's --clock
	length    string
	epoch     time.Duration
	keepGoing bool
}

// knownFaults is the name in --faults that makes known bugs count as violations. Without it, unmodified raft passes.
const knownFaults = "findings"

func (f *randomFlags) add(c *cobra.Command) {
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	flags.StringVar(&f.length, "random", "", "explore for `SECONDS` of virtual time")
	flags.StringVar(&f.explore.faults, "faults", random.AllFamilies, "inject these `FAULTS`")
	flags.StringVar(&f.explore.out, "out", "", "write the scenarios of violations into `DIR`")
	flags.BoolVar(&f.keepGoing, "keep-going", false, "continue after a violation")
	addNumber(flags, &f.explore.jobs, "jobs", 1, explore.JobsMax, "run `N` clusters at once")
	f.epoch = 10 * time.Minute
	addDuration(flags, &f.epoch, "epoch", time.Minute, time.Hour, "take the next seed after `DURATION`")
	flags.VisitAll(func(flag *pflag.Flag) { flag.Hidden = true })
	c.Flags().AddFlagSet(flags)
	for _, o := range grammar.Options() {
		if o.Name != seedFlag {
			f.explore.cluster.addOption(c, o.Name)
			c.Flags().Lookup(o.Name).Hidden = o.Name != grammar.ClockOption
		}
	}
	f.explore.cluster.addSeed(c, "run once with seed `N`, and the options of one --with")
}

// checkArgs refuses what only works with --random, or only without it.
func (f *randomFlags) checkArgs(c *cobra.Command, args []string) (err error) {
	flags := c.Flags()
	asked := flags.Changed("random")
	flags.Visit(func(flag *pflag.Flag) {
		_, isOption := flag.Value.(*clusterFlag)
		switch {
		case flag.Hidden && !asked && isOption:
			err = cmp.Or(err, fmt.Errorf("--%s does not work with a scenario. To change its cluster, type --with %s", flag.Name, human.ShellWord(flag.Name+"="+flag.Value.String())))
		case flag.Hidden && !asked:
			err = cmp.Or(err, fmt.Errorf("--%s does not work with a scenario. For random faults, use raftscope explore", flag.Name))
		case asked && !flag.Hidden && !slices.Contains([]string{"stats", "record", "payload", "force", seedFlag, grammar.ClockOption}, flag.Name):
			err = cmp.Or(err, notBoth(flags, flag.Name, "random"))
		}
	})
	switch {
	case err != nil:
		return misuse(err)
	case !asked:
		return arguments(1, 1, "one SCENARIO")(c, args)
	case len(args) > 0:
		return misusef("got a SCENARIO and --random, expected only one of them")
	}
	return nil
}

// options returns the search that the flags stand for, without its folder. Each epoch is one seed.
func (f *randomFlags) options(flags *pflag.FlagSet) (opt explore.Options, err error) {
	length, err := time.ParseDuration(f.length)
	if seconds, e := strconv.ParseFloat(f.length, 64); e == nil && seconds <= explore.LengthMax.Seconds() {
		length, err = time.Duration(seconds*float64(time.Second)), nil
	}
	if err != nil || length < explore.LengthMin || length > explore.LengthMax {
		return opt, fmt.Errorf("--random: got %q, expected seconds of virtual time from 1, or a duration like 24h", f.length)
	}
	if out := cmp.Or(f.explore.out, "."); !input.Of(out).IsFolder() {
		return opt, fmt.Errorf("--out: there is no directory %s", out)
	}
	as := f.explore
	families := strings.Split(as.faults, ",")
	for i, name := range families {
		families[i] = cmp.Or(map[string]string{random.AllFamilies: "net,crash,disk,membership", knownFaults: "disk,snapshots"}[name], name)
	}
	as.faults, as.out = strings.Join(families, ","), "."
	if opt, err = as.options(flags, []string{length.String()}); err != nil {
		return opt, err
	}
	epoch := min(f.epoch, random.SeedLength)
	epochs := (length + epoch - 1) / epoch
	opt.SeedLength = (length + epochs - 1) / epochs
	return opt, nil
}

// run runs the command.
func (f *randomFlags) run(c *cobra.Command, s streams, given runFlags) error {
	opt, err := f.options(c.Flags())
	if err := cmp.Or(err, given.record.check(c.Flags())); err != nil {
		return misuse(err)
	}
	if !c.Flags().Changed("seed") {
		opt.Spec.Seed = newSeed()
		fmt.Fprintf(s.err, "no --seed was given: this run's is %d\n", opt.Spec.Seed)
	}
	r := &randomRun{flags: f, s: s, record: given.record, opt: opt}
	if err := r.checkRecordings(); err != nil {
		return err
	}
	return cleanly(c, s, func() error { return r.search(c.Context(), given.stats) })
}

// randomRun prints the clusters of a search in order, and keeps their violations and recordings.
type randomRun struct {
	flags  *randomFlags
	s      streams
	record recordFlags
	opt    explore.Options

	clusters, violations int
	excused              int // violations by known bugs, which do not fail the run
}

// errFound ends a search at its first violation.
var errFound = errors.New("an invariant is broken")

// search explores in a temporary folder, so that a run without violations leaves nothing behind.
func (r *randomRun) search(ctx context.Context, stats bool) (err error) {
	if r.opt.Dir, err = os.MkdirTemp("", exploreFolder); err != nil {
		return err
	}
	defer os.RemoveAll(r.opt.Dir)
	r.opt.Counted = func(seed uint64, trials []random.Trial) error { return r.epoch(ctx, seed, trials) }
	search, err := explore.Open(r.opt)
	if err != nil {
		return err
	}
	defer search.Close()
	fmt.Fprintf(r.s.out, "random faults (%s) for %s of virtual time, seed %d, in epochs of %s\n",
		r.flags.explore.faults, r.opt.Length, r.opt.Spec.Seed, r.opt.SeedLength.Round(time.Second))
	done := make(chan struct{})
	if stats {
		defer measureSearch(r.s.err, search.Progress, done)()
	}
	err = search.Run(ctx)
	close(done)
	switch {
	case err != nil && !errors.Is(err, errFound):
		return err
	case r.violations > 0:
		fmt.Fprintf(r.s.out, "= %s\n", human.Plural(r.violations, "violation"))
		return errFailed
	case r.excused > 0:
		_, err = fmt.Fprintf(r.s.out, "= nothing new, but %s by known bugs\n", human.Plural(r.excused, "violation"))
		return err
	}
	_, err = fmt.Fprintln(r.s.out, "= no violation")
	return err
}

// epoch reports the clusters of one seed.
func (r *randomRun) epoch(ctx context.Context, seed uint64, trials []random.Trial) error {
	number := seed - r.opt.Spec.Seed + 1
	if _, err := fmt.Fprintf(r.s.out, "epoch %d: seed %d, %s\n", number, seed, human.Plural(len(trials), "cluster")); err != nil {
		return err
	}
	known := slices.Contains(strings.Split(r.flags.explore.faults, ","), knownFaults)
	for _, t := range trials {
		r.clusters++
		if err := r.recordCluster(ctx, t); err != nil {
			return err
		}
		i := slices.IndexFunc(t.Found, func(d knownbugs.Diagnosis) bool { return known || d.Class.New() })
		if i < 0 {
			r.excused += len(t.Found)
			for _, d := range t.Found {
				fmt.Fprintf(r.s.out, "  cluster %d met a known bug: %s. It only counts with --faults %s\n", r.clusters, d.Class, knownFaults)
			}
			continue
		}
		r.violations++
		broken := t.Found[i].Violation
		path := filepath.Join(r.flags.explore.out, fmt.Sprintf("violation-%s-seed%d-epoch%d-%d.txt", broken.Rule, r.opt.Spec.Seed, number, t.Number))
		if err := writeText(path, true, t.Scenario); err != nil {
			return err
		}
		r.record.warnOfValues(r.s.err, path)
		advise(r.s.out, "! %s is broken in epoch %d, cluster %d: %s\n! to see it: raftscope run %s\n",
			broken.Rule, number, r.clusters, human.Clean(broken.Sentence), human.ShellWord(path))
		if !r.flags.keepGoing {
			return errFound
		}
	}
	return nil
}

// recordCluster runs a cluster again to record it, if --record is set. The files are run-1.rsc, run-2.rsc and so on. With only one
// epoch, the first one is run.rsc.
func (r *randomRun) recordCluster(ctx context.Context, t random.Trial) error {
	record := r.record
	if record.Path == "" {
		return nil
	}
	if ext := filepath.Ext(record.Path); r.clusters > 1 || r.opt.Length > r.opt.SeedLength {
		record.Path = fmt.Sprintf("%s-%d%s", strings.TrimSuffix(record.Path, ext), r.clusters, ext)
	}
	file, err := grammar.ParseFile(record.Path, strings.NewReader(t.Scenario))
	if err == nil {
		_, err = runOnce(ctx, file, streams{out: io.Discard, err: r.s.err}, record, scenario.Options{})
	}
	return err
}

// checkRecordings refuses to start if a later cluster would find its file taken.
func (r *randomRun) checkRecordings() error {
	if r.record.Path == "" || r.record.Force {
		return nil
	}
	folder, name := filepath.Split(r.record.Path)
	ext := filepath.Ext(name)
	entries, _ := os.ReadDir(cmp.Or(folder, ".")) // the first recording reports what is wrong with the folder
	for _, e := range entries {
		rest, ours := strings.CutPrefix(e.Name(), strings.TrimSuffix(name, ext)+"-")
		if ours && rest != ext && strings.TrimLeft(rest, "0123456789") == ext {
			return fsutil.ExistsError("record", folder+e.Name())
		}
	}
	return nil
}
