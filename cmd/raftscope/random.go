package main

import (
	"cmp"
	"context"
	cryptorand "crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftscope/engine/grammar"
	"raftscope/engine/random"
	"raftscope/replay/cond/words"
	"raftscope/replay/frames"
)

// randomFlags are the flags of run --random.
type randomFlags struct {
	length    string
	faults    string
	epoch     time.Duration
	out       string
	keepGoing bool
	jobs      int
	cluster   clusterFlags
}

// randomOnly are flags that need --random, and notRandom flags that do not work with it.
// The cluster flags also need it.
var (
	randomOnly = []string{"faults", "epoch", "out", "keep-going", "jobs"}
	notRandom  = []string{"verify", "schedules", "pause", "explain", "real", "moves", "depth", "kind", "json", "start", "files"}
)

// jobsUsual limits the default of --jobs, because every cluster needs 250 MB.
const (
	jobsUsual = 4
	jobsMax   = 256
)

func (f *randomFlags) add(c *cobra.Command) {
	flags := c.Flags()
	f.epoch, f.jobs = random.EpochDefault, min(runtime.NumCPU(), jobsUsual)
	flags.StringVar(&f.length, "random", "", "run random writes and faults for `DURATION` of virtual time, like 1h")
	flags.StringVar(&f.faults, "faults", random.AllFamilies, "inject these `FAULTS`, like net,disk")
	addDuration(flags, &f.epoch, "epoch", random.EpochMin, random.EpochMax, "start a new cluster every `DURATION`")
	flags.StringVar(&f.out, "out", "", "save scenarios of violations in `DIR` (default: this folder)")
	flags.BoolVar(&f.keepGoing, "keep-going", false, "continue after a violation")
	addNumber(flags, &f.jobs, "jobs", 1, jobsMax, "run `N` clusters at once; each needs 250 MB")
	inSection(flags, randomSection, append([]string{"random"}, randomOnly...)...)
	var names []string
	for _, family := range random.Families() {
		names = append(names, family.Name)
	}
	c.RegisterFlagCompletionFunc("faults", cobra.FixedCompletions(append(names, random.AllFamilies), cobra.ShellCompDirectiveNoFileComp))
	c.RegisterFlagCompletionFunc("random", cobra.NoFileCompletions)
	f.cluster.add(c)
}

// familiesText lists the families of faults, one per line.
func familiesText() string {
	var b strings.Builder
	for _, f := range random.Families() {
		fmt.Fprintf(&b, "  %-12s%s\n", f.Name, f.Doc)
	}
	fmt.Fprintf(&b, "  %-12severything but findings", random.AllFamilies)
	return b.String()
}

// enabled reports whether this is a random run. It refuses flags that do not fit.
func (f *randomFlags) enabled(flags *pflag.FlagSet) (enabled bool, err error) {
	enabled = flags.Changed("random")
	if enabled {
		return enabled, notBoth(flags, "random", notRandom...)
	}
	for _, name := range randomOnly {
		if flags.Changed(name) {
			return enabled, fmt.Errorf("--%s needs --random DURATION", name)
		}
	}
	for _, o := range grammar.Options() {
		if flags.Changed(o.Name) && o.Name != grammar.ClockOption {
			return enabled, fmt.Errorf("--%s needs --random DURATION. In a scenario, write this in the first line: cluster %s=%s", o.Name, o.Name, words.Quote(flags.Lookup(o.Name).Value.String()))
		}
	}
	return enabled, nil
}

// options returns the options of the random run.
func (f *randomFlags) options(flags *pflag.FlagSet) (opt random.Options, err error) {
	if opt.Length, err = parseLength(f.length); err != nil {
		return opt, err
	}
	if opt.Families, err = random.ParseFamilies(f.faults); err != nil {
		return opt, fmt.Errorf("--faults: %w", err)
	}
	if opt.Cluster, err = f.cluster.value(); err != nil {
		return opt, err
	}
	for _, o := range grammar.Options() {
		if o.Name != "seed" && flags.Changed(o.Name) {
			opt.Given = append(opt.Given, o.Name)
		}
	}
	opt.Epoch, opt.Seed, opt.GoOn, opt.Dir, opt.AtOnce = f.epoch, opt.Cluster.Seed, f.keepGoing, f.out, f.jobs
	if opt.Dir != "" {
		if info, err := os.Stat(opt.Dir); err != nil || !info.IsDir() {
			return opt, fmt.Errorf("--out: there is no folder %s", frames.Clean(opt.Dir))
		}
	}
	return opt, nil
}

// parseLength parses the virtual duration of a random run: a number of seconds, or a
// duration with a unit.
func parseLength(text string) (time.Duration, error) {
	d, err := time.ParseDuration(text)
	if seconds, e := strconv.ParseFloat(text, 64); e == nil && seconds < random.LengthMax.Seconds()*2 {
		d, err = time.Duration(seconds*float64(time.Second)), nil
	}
	if err != nil || d < random.LengthMin || d > random.LengthMax {
		return 0, fmt.Errorf("--random: got %q, expected seconds from %.0f to %.0f, or a duration like 24h", text, random.LengthMin.Seconds(), random.LengthMax.Seconds())
	}
	return d, nil
}

// newSeed returns a random seed.
func newSeed() uint64 {
	var b [4]byte
	cryptorand.Read(b[:]) // never fails
	return uint64(binary.LittleEndian.Uint32(b[:]))
}

// runRandom runs random writes and faults. Standard output only depends on the options.
// Measurements of real time go to standard error.
func runRandom(ctx context.Context, s streams, opt random.Options, seeded, stats bool, record recordFlags) error {
	if !seeded {
		opt.Seed = newSeed()
		fmt.Fprintf(s.err, "seed %d (to repeat this run, add --seed %[1]d)\n", opt.Seed)
	}
	var broken error // the first recording that stopped
	if record.path != "" {
		if err := checkRecordings(opt, record); err != nil {
			return err
		}
		opt.Record = func(epoch int, seed uint64) (random.Recording, error) {
			r := record
			r.path = recordingOfEpoch(opt, record.path, epoch)
			return r.create(seed, false, func(err error) {
				broken = cmp.Or(broken, err)
				fmt.Fprintf(s.err, "raftscope: %s\n", frames.Clean(err.Error()))
			})
		}
	}
	var figures randomFigures
	if stats {
		opt.Progress = figures.take
	}
	began := time.Now()
	result, err := random.Run(ctx, s.out, opt)
	if stats {
		figures.write(s.err, result.Virtual, time.Since(began))
	}
	switch {
	case err != nil:
		return err
	case !result.OK() || broken != nil:
		return errFailed
	}
	return nil
}

// recordingOfEpoch returns the file for the recording of an epoch. Each epoch is a run of
// its own.
func recordingOfEpoch(opt random.Options, path string, n int) string {
	if opt.EpochsMax() == 1 {
		return path
	}
	ext := filepath.Ext(path)
	return fmt.Sprintf("%s-%d%s", strings.TrimSuffix(path, ext), n, ext)
}

// checkRecordings fails if a recording of any epoch would overwrite a file.
func checkRecordings(opt random.Options, f recordFlags) error {
	for n := 1; !f.force && n <= opt.EpochsMax(); n++ {
		path := recordingOfEpoch(opt, f.path, n)
		if _, err := os.Lstat(path); err == nil {
			return existsError("record", path)
		}
	}
	return nil
}

// randomFigures are measurements that show leaks of memory, goroutines or files.
type randomFigures struct {
	first, last random.Stats // of this process, after the first epoch and after the last one that ended with no other running
	processor   time.Duration
	goroutines  int // largest growth in a cluster's process during an epoch
	files       int
	heap        uint64 // the largest
}

func (f *randomFigures) take(p random.Progress) {
	if p.Epoch == 1 {
		f.first = p.Stats
	}
	if p.Stats.Own > 0 {
		f.last = p.Stats
	}
	f.processor += p.Stats.Processor
	f.goroutines = max(f.goroutines, p.Stats.Goroutines[1]-p.Stats.Goroutines[0])
	f.files = max(f.files, p.Stats.Files[1]-p.Stats.Files[0])
	f.heap = max(f.heap, p.Stats.Heap)
}

func (f *randomFigures) write(w io.Writer, virtual, real time.Duration) {
	fmt.Fprintf(w, "time        %s virtual in %s real, %.0fx\n", virtual.Round(time.Millisecond), real.Round(time.Millisecond), float64(virtual)/float64(max(real, 1)))
	fmt.Fprintf(w, "clusters    %s of CPU time, %.0fx, %.1f MiB of heap; an epoch adds at most %d goroutines and %d files\n",
		f.processor.Round(time.Millisecond), float64(virtual)/float64(max(f.processor, 1)), mib(f.heap), f.goroutines, f.files)
	fmt.Fprintf(w, "raftscope   %d goroutines and %.1f MiB of heap after the first epoch, %d and %.1f MiB after the last\n",
		f.first.Own, mib(f.first.OwnHeap), f.last.Own, mib(f.last.OwnHeap))
}

func mib(bytes uint64) float64 { return float64(bytes) / (1 << 20) }

var errBoth = errors.New("--random takes no SCENARIO: use only one of them")
