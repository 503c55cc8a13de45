package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"raftscope/replay/grammar"
)

// clusterFlags are the options of a scenario's cluster line, as flags with the same names.
type clusterFlags struct {
	cluster grammar.Cluster
	last    string // name of the last flag on the command line
}

// clusterFlag is one of these flags. It implements pflag.Value.
type clusterFlag struct {
	option grammar.Option
	all    *clusterFlags
}

// clusterFlagError is an error about one of these flags, which --help does not list.
type clusterFlagError struct{ error }

func (e clusterFlagError) Unwrap() error { return e.error }

// add adds a flag for every option.
func (f *clusterFlags) add(c *cobra.Command) {
	for _, o := range grammar.Options() {
		f.addOption(c, o.Name)
		c.Flags().SetAnnotation(o.Name, sectionKey, []string{clusterSection})
	}
}

// addOption adds the flag for one option.
func (f *clusterFlags) addOption(c *cobra.Command, name string) {
	o, _ := grammar.OptionNamed(name)
	f.cluster = grammar.DefaultCluster()
	c.Flags().VarPF(&clusterFlag{o, f}, o.Name, "", o.Doc+" ("+o.Range+")").DefValue = o.Default
	complete := cobra.FixedCompletions(o.Words, cobra.ShellCompDirectiveNoFileComp)
	if name == grammar.LeaderOption {
		complete = f.completeVoter
	}
	c.RegisterFlagCompletionFunc(name, complete)
	c.Flags().SortFlags = false // the most useful ones come first
}

// completeVoter offers the voters of the cluster that the flags so far describe.
func (f *clusterFlags) completeVoter(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	return f.cluster.Electable(), cobra.ShellCompDirectiveNoFileComp
}

// value returns the cluster after all flags are parsed.
func (f *clusterFlags) value() (grammar.Cluster, error) {
	if err := f.cluster.Check(); err != nil {
		return grammar.Cluster{}, clusterFlagError{fmt.Errorf("--%s: %w", f.last, err)}
	}
	return f.cluster, nil
}

// Set implements pflag.Value.
func (f *clusterFlag) Set(value string) error {
	f.all.last = f.option.Name
	return f.option.Set(&f.all.cluster, value)
}

// String implements pflag.Value.
func (f *clusterFlag) String() string {
	return f.option.Value(f.all.cluster)
}

// Type implements pflag.Value. The help shows it as the name of the value.
func (f *clusterFlag) Type() string { return f.option.Unit }
