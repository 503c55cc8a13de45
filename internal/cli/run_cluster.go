package cli

import (
	"cmp"
	"fmt"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftscope/internal/base/human"
	"raftscope/replay/grammar"
)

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
