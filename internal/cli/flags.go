package cli

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"strconv"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftscope/internal/base/human"
	"raftscope/replay/grammar"
)

// addNumber adds a flag for a whole number. The help names its current value as the default, unless that is zero.
func addNumber(flags *pflag.FlagSet, n *int, name string, low, high int, usage string) {
	expected := fmt.Sprintf("a number from %d to %d", low, high)
	if high == math.MaxInt {
		expected = fmt.Sprintf("a number of %d or more", low)
	}
	flags.Func(name, usage, setWithin(n, low, high, strconv.Atoi, expected))
	if *n != 0 {
		flags.Lookup(name).DefValue = strconv.Itoa(*n)
	}
}

// addDuration adds a flag for a duration.
func addDuration(flags *pflag.FlagSet, d *time.Duration, name string, low, high time.Duration, usage string) {
	expected := "a duration with a unit, from " + grammar.FormatDuration(low) + " to " + grammar.FormatDuration(high)
	flags.Func(name, usage, setWithin(d, low, high, time.ParseDuration, expected))
}

// setWithin returns the function of a flag that takes a value from low to high.
func setWithin[T cmp.Ordered](to *T, low, high T, parse func(string) (T, error), expected string) func(string) error {
	return func(text string) error {
		value, err := parse(text)
		if err != nil || value < low || value > high {
			return fmt.Errorf("got %q, expected %s", text, expected)
		}
		*to = value
		return nil
	}
}

// addOutput adds the flags of a command that writes one file.
func addOutput(c *cobra.Command, path *string, force *bool, what, extension string) {
	c.Flags().StringVarP(path, "output", "o", "", "write the "+what+" to `FILE`")
	c.MarkFlagFilename("output", extension)
	c.Flags().BoolVar(force, "force", false, "overwrite the FILE of --output")
}

// flagError explains what is wrong with a flag. For an unknown flag, it suggests a similar
// one.
func flagError(c *cobra.Command, err error) error {
	var value *pflag.InvalidValueError
	var missing *pflag.ValueRequiredError
	var unknown *pflag.NotExistError
	var about *pflag.Flag
	switch {
	case errors.As(err, &value):
		about, err = value.GetFlag(), valueError(value)
	case errors.As(err, &missing):
		about = missing.GetFlag()
		err = fmt.Errorf("--%s needs a value: %s", about.Name, flagName(about))
	case errors.As(err, &unknown) && unknown.GetSpecifiedShortnames() != "":
		err = fmt.Errorf("unknown flag -%s", unknown.GetSpecifiedShortnames())
	case errors.As(err, &unknown):
		err = fmt.Errorf("unknown flag --%s", unknown.GetSpecifiedName())
		if near := nearestFlag(c, unknown.GetSpecifiedName()); near != "" {
			about, err = c.Flags().Lookup(near), fmt.Errorf("%w. Did you mean --%s?", err, near)
		}
	}
	if about != nil && sectionOf(about) == clusterSection {
		err = clusterFlagError{err}
	}
	return misuse(err)
}

// valueError says what a flag expected. The errors of pflag's own types would show errors
// of Go's parsers.
func valueError(err *pflag.InvalidValueError) error {
	flag := err.GetFlag()
	switch flag.Value.Type() {
	case "bool":
		return fmt.Errorf("--%s: got %q, expected no value: type only --%s", flag.Name, err.GetValue(), flag.Name)
	case "stringSlice":
		return fmt.Errorf("--%s: got %q, expected names with commas between them", flag.Name, err.GetValue())
	}
	return fmt.Errorf("--%s: %w", flag.Name, err.Unwrap())
}

func nearestFlag(c *cobra.Command, name string) string {
	var names []string
	c.Flags().VisitAll(func(f *pflag.Flag) {
		if !f.Hidden {
			names = append(names, f.Name)
		}
	})
	return human.Nearest(name, names)
}

// notBoth returns an error if a flag is used together with one of others.
func notBoth(flags *pflag.FlagSet, name string, others ...string) error {
	for _, other := range others {
		if flags.Changed(name) && flags.Changed(other) {
			return fmt.Errorf("--%s and --%s do not work together: use only one of them", name, other)
		}
	}
	return nil
}

// offerValues makes the shell complete a flag with some words, and not with files.
func offerValues(c *cobra.Command, flag string, values []string) {
	c.RegisterFlagCompletionFunc(flag, cobra.FixedCompletions(values, cobra.ShellCompDirectiveNoFileComp))
}

func addJSON(c *cobra.Command, asJSON *bool) { c.Flags().BoolVar(asJSON, "json", false, "print JSON") }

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
