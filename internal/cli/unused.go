package cli

import (
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// lookFlags are the names of cockpitFlags.
var lookFlags = []string{"theme", "ascii", "stats"}

// warnUnused names those of some flags that are given, but have no effect. That is no error, because scripts may have them.
func warnUnused(c *cobra.Command, when string, names ...string) {
	for _, name := range names {
		if c.Flags().Changed(name) {
			say(c.ErrOrStderr(), "warning: --%s has no effect %s", name, when)
		}
	}
}

// warnRepeated names the flags of a command line that take one value, but are given several.
func warnRepeated(root *cobra.Command, args []string) {
	last := map[string]string{}
	for _, given := range givenFlags(root, args) {
		f, value := given.flag, given.value
		_, isList := f.Value.(pflag.SliceValue)
		name := f.Name
		if _, both := f.Value.(*formatOrEnd); both && isTime(value) {
			name += " TIME"
		}
		if before, ok := last[name]; ok && before != value && !isList {
			say(root.ErrOrStderr(), "warning: --%s is given again, and only its last value counts", f.Name)
		}
		last[name] = value
	}
}
