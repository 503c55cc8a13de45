package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/internal/explain/health"
	"raftscope/internal/scenario"
	"raftscope/replay/grammar"
)

const (
	seedsDefault = 6 // the ranges of two equal rows then fail to overlap once in 462 times
	seedsMax     = 1000
)

// tableFlags are the flags of run that ask for a table.
type tableFlags struct {
	seeds int
	with  []string
}

func (f *tableFlags) add(c *cobra.Command) {
	addNumber(c.Flags(), &f.seeds, "seeds", 1, seedsMax, "run `N` seeds, and print a table of their metrics")
	c.Flags().StringArrayVar(&f.with, withFlag, nil, "add a row with these `OPTIONS` of the cluster to the table")
	offerValues(c, withFlag, nil)
}

// asked reports whether run prints a table. With --seed, it prints one run of a row.
func (f *tableFlags) asked(given *pflag.FlagSet) bool {
	return given.Changed("seeds") || given.Changed(withFlag) && !given.Changed(seedFlag)
}

// check refuses the flags that are about a single run.
func (f *tableFlags) check(given *pflag.FlagSet) error {
	single := []string{"verify", "schedules", "reseed", "record", "payload", "force", "files", "explain", "stats", "pause",
		"real", "moves", "all", "depth", "kind", grammar.ClockOption}
	if i := slices.IndexFunc(single, given.Changed); i >= 0 {
		return fmt.Errorf("--%s is for a single run, not for a table. For one run of a row, type --seed N --with OPTIONS", single[i])
	}
	return notBoth(given, seedFlag, "seeds")
}

// tableJSON is the output of `run --seeds --json`.
type tableJSON struct {
	Scenario string `json:"scenario"`
	Seeds    int    `json:"seeds"`    // for each row
	Complete bool   `json:"complete"` // each row has that many runs
	health.TableJSON
}

// tableRun runs a scenario with each variant and seed.
type tableRun struct {
	arg      string // names the scenario on the command line
	file     *grammar.File
	variants []clusterVariant
	files    []*grammar.File // of each variant
	seeds    int
	implied  bool // the user has not chosen seeds
}

// run runs the command. It checks all rows before it runs any.
func (f *tableFlags) run(c *cobra.Command, s streams, arg string, asJSON bool) (err error) {
	if err := f.check(c.Flags()); err != nil {
		return misuse(err)
	}
	t := tableRun{arg: arg, seeds: cmp.Or(f.seeds, seedsDefault), implied: f.seeds == 0}
	if t.file, err = s.files.Scenario(c.Context(), arg); err != nil {
		return err
	}
	if err := needCommands(t.file); err != nil {
		return err
	}
	rows := f.with
	if len(rows) == 0 {
		rows = []string{""}
	}
	for _, options := range rows {
		if err := t.addRow(clusterVariant{options: strings.TrimSpace(options)}); err != nil {
			return err
		}
	}
	outsideFilesOf(c.Context(), t.file).printPaths(s.err)
	return withCleanup(c, s, func() error { return t.run(c.Context(), s, asJSON) })
}

var errTableOnWallClock = errors.New("a table needs virtual time, because a run on the wall clock cannot be opened again")

func (t *tableRun) addRow(v clusterVariant) error {
	file, err := v.applyTo(t.file)
	switch {
	case err != nil:
		return err
	case file.Cluster.Wall && v.sets(grammar.ClockOption):
		return v.wrapError(errTableOnWallClock)
	case file.Cluster.Wall:
		return fmt.Errorf("%s: %w", file.Name, errTableOnWallClock)
	}
	t.variants, t.files = append(t.variants, v), append(t.files, file)
	return nil
}

// run prints the runs that have ended, even if others have not.
func (t *tableRun) run(ctx context.Context, s streams, asJSON bool) error {
	var done atomic.Int64
	erase := showStatus(s.err, func() string { return fmt.Sprintf("%d of %d runs", done.Load(), len(t.files)*t.seeds) })
	measured, stopped := scenario.Measure(ctx, t.file, t.files, t.seeds, func() { done.Add(1) })
	erase()
	var table health.FiguresTable
	for i, v := range t.variants {
		for _, misfit := range measured[i].Misfits {
			v.warnOf(s.err, misfit, t.file.Cluster.Seed)
		}
		row := health.FiguresRow{Name: cmp.Or(v.options, "as written"), Runs: measured[i].Runs}
		if worst, ok := row.Worst(); ok {
			v.seed = &worst.Seed
			row.Open = t.openCommand(v)
		}
		table = append(table, row)
	}
	var err error
	if asJSON {
		err = writeJSON(s.out, tableJSON{t.file.Name, t.seeds, stopped == nil, table.JSON()})
	} else if done.Load() > 0 {
		err = emit(s.out, t.text(table, int(done.Load()), helpWidth(s.out)))
	}
	if err = cmp.Or(stopped, err); err == nil && !table.Passed() {
		return errFailed
	}
	return cmp.Or(err, scenario.UndecidedError(table.Undecided()))
}

func (t *tableRun) text(table health.FiguresTable, done, width int) string {
	first, all := t.file.Cluster.Seed, len(t.files)*t.seeds
	title := fmt.Sprintf("%s, seed %d.", t.file.Name, first)
	if t.seeds > 1 {
		title = fmt.Sprintf("%s, seeds %d to %d: the median, and below it the range.", t.file.Name, first, first+uint64(t.seeds)-1)
	}
	if t.implied {
		title += fmt.Sprintf(" For more or fewer than %d seeds, add --seeds N.", t.seeds)
	}
	if done < all {
		var counts []int
		for _, row := range table {
			counts = append(counts, len(row.Runs))
		}
		title += fmt.Sprintf(" Incomplete: only %d of %d runs have ended. Runs of each row: %s.", done, all, human.JoinNumbers(counts))
	}
	const caveat = "The tail latency (p99) has not been compared with real raft, except in a few short runs. There, it was mostly too low."
	return human.Indent("", human.Clean(title), width) + "\n" + table.Text(width) + "\n" + human.Indent("", caveat, width)
}

// pastedMax is the length of the longest scenario that a command includes.
const pastedMax = 2000

// openCommand returns the command that opens a run. A pipe cannot be read again, so the command then includes the scenario.
func (t *tableRun) openCommand(v clusterVariant) string {
	open := human.Advice("raftscope open ")
	if !input.IsStream(t.arg) {
		return open + input.Words(t.arg) + v.flags()
	}
	var lines []string
	for _, c := range t.file.Commands() {
		lines = append(lines, grammar.Typed(c))
	}
	if pasted := input.Words(lines...); len(pasted) <= pastedMax {
		return `printf '%s\n' ` + pasted + " | " + open + input.Stdin + v.flags()
	}
	return open + "FILE" + v.flags() + "  # first save the scenario as FILE"
}
