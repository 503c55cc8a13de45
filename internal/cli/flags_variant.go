package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftscope/engine/app"
	"raftscope/internal/base/human"
	"raftscope/internal/scenario"
	"raftscope/replay/grammar"
)

// The flags that change a scenario's cluster.
const (
	withFlag = "with"
	seedFlag = "seed"
)

// clusterVariant is how the command line changes the cluster of a scenario.
type clusterVariant struct {
	options string  // of --with
	seed    *uint64 // nil: the scenario's
}

// oneVariant returns the variant of a single run.
func oneVariant(given *pflag.FlagSet, with []string, seed uint64) (v clusterVariant, err error) {
	if len(with) > 1 {
		return v, errors.New("got several --with, but a single run takes only one. Put all its options into that one")
	}
	if v.options = strings.Join(with, ""); given.Changed(seedFlag) {
		v.seed = &seed
	}
	return v, nil
}

// addSeed adds --seed to a command whose scenario has the default.
func (f *clusterFlags) addSeed(c *cobra.Command, usage string) {
	sorted := c.Flags().SortFlags
	f.addOption(c, seedFlag)
	c.Flags().SortFlags = sorted
	flag := c.Flags().Lookup(seedFlag)
	flag.Usage, flag.DefValue = usage, ""
}

// applyTo returns the changed scenario. Its error names the options.
func (v clusterVariant) applyTo(file *grammar.File) (*grammar.File, error) {
	if v == (clusterVariant{}) {
		return file, nil
	}
	c, err := v.cluster(file.Cluster)
	if err == nil {
		file, err = file.WithCluster(c)
	}
	if err != nil {
		return nil, v.wrapError(err)
	}
	return file, nil
}

// load returns the scenario of an argument, and the changed one.
func (v clusterVariant) load(ctx context.Context, s streams, arg string) (original, changed *grammar.File, err error) {
	if original, err = s.files.Scenario(ctx, arg); err == nil {
		changed, err = v.applyTo(original)
	}
	return original, changed, err
}

// warn names the commands that make the changed scenario another experiment. It may run both, so the user must have heard of the
// files that they read.
func (v clusterVariant) warn(ctx context.Context, w io.Writer, original, changed *grammar.File) {
	if v.options == "" {
		return
	}
	for _, misfit := range scenario.Misfits(ctx, *original, changed) {
		v.warnOf(w, misfit, changed.Cluster.Seed)
	}
}

// warnOf names the seed of a misfit unless that is the first one.
func (v clusterVariant) warnOf(w io.Writer, misfit scenario.Misfit, firstSeed uint64) {
	text := misfit.String()
	if misfit.Seed != firstSeed {
		text = fmt.Sprintf("with seed %d, %s", misfit.Seed, text)
	}
	say(w, "warning: %s", human.OneLine(v.wrapError(errors.New(text))))
}

func (v clusterVariant) wrapError(err error) error {
	const shownMax = 200
	return fmt.Errorf("--with %s: %w", human.ShellWord(human.Clip(v.options, shownMax)), err)
}

func (v clusterVariant) cluster(base grammar.Cluster) (grammar.Cluster, error) {
	c, err := base.With(v.options)
	switch {
	case err != nil:
		return c, err
	case v.sets(seedFlag):
		return c, errors.New("expected no seed= here. Type --seed N for one run, or --seeds N for a table")
	case v.seed != nil:
		c.Seed = *v.seed
	}
	if c.App == "" || v.options == "" {
		return c, nil
	}
	return c, v.checkApp(c)
}

// sets reports whether the options name one.
func (v clusterVariant) sets(option string) bool {
	return slices.ContainsFunc(strings.Fields(v.options), func(word string) bool { return strings.HasPrefix(word, option+"=") })
}

// checkApp refuses options that do not fit the raft.Config of an app, or that this would silently replace.
func (v clusterVariant) checkApp(c grammar.Cluster) error {
	own, err := app.Lookup(c.App)
	if err != nil {
		return err
	}
	running, err := grammar.Configured(c, own.Config)
	if err != nil {
		return err
	}
	for _, o := range grammar.Options() {
		if v.sets(o.Name) && o.Value(running) != o.Value(c) {
			return fmt.Errorf("App.Config sets %s to %s, and only a value other than raft's default (%s) overrides that", o.Name, o.Value(running), o.Default)
		}
	}
	return nil
}

// flags returns the variant as it is typed in a shell, after a space.
func (v clusterVariant) flags() (text string) {
	if v.seed != nil {
		text += fmt.Sprintf(" --%s %d", seedFlag, *v.seed)
	}
	if v.options != "" {
		text += fmt.Sprintf(" --%s %s", withFlag, human.ShellWord(v.options))
	}
	return text
}
