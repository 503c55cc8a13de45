package cli

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftscope/internal/base/human"
	"raftscope/internal/grammar"
)

// numberFlag is a flag that takes a whole number from low to high. It
// implements pflag.Value.
type numberFlag struct {
	n         *int
	low, high int
}

// addNumber adds a flag for a whole number. The current value is the default. The help
// omits a default of zero.
func addNumber(flags *pflag.FlagSet, n *int, name string, low, high int, usage string) {
	f := flags.VarPF(&numberFlag{n, low, high}, name, "", usage)
	if *n == 0 {
		f.DefValue = ""
	}
}

// Set implements pflag.Value.
func (f *numberFlag) Set(text string) error {
	n, err := strconv.Atoi(text)
	if err != nil || n < f.low || n > f.high {
		if f.high == math.MaxInt {
			return fmt.Errorf("got %q, expected a number of %d or more", text, f.low)
		}
		return fmt.Errorf("got %q, expected a number from %d to %d", text, f.low, f.high)
	}
	*f.n = n
	return nil
}

// String implements pflag.Value.
func (f *numberFlag) String() string {
	return strconv.Itoa(*f.n)
}

// Type implements pflag.Value. The help shows it as the name of the value.
func (f *numberFlag) Type() string { return "N" }

// durationFlag is a flag that takes a duration from low to high. It implements
// pflag.Value.
type durationFlag struct {
	d         *time.Duration
	low, high time.Duration
}

// addDuration adds a flag for a duration. The current value is the default. The help omits
// a default of zero.
func addDuration(flags *pflag.FlagSet, d *time.Duration, name string, low, high time.Duration, usage string) {
	f := flags.VarPF(&durationFlag{d, low, high}, name, "", usage)
	if *d == 0 {
		f.DefValue = ""
	}
}

// Set implements pflag.Value.
func (f *durationFlag) Set(text string) error {
	d, err := time.ParseDuration(text)
	if err != nil || d < f.low || d > f.high {
		return fmt.Errorf("got %q, expected a duration with a unit, from %s to %s", text, grammar.FormatDuration(f.low), grammar.FormatDuration(f.high))
	}
	*f.d = d
	return nil
}

// String implements pflag.Value.
func (f *durationFlag) String() string {
	return grammar.FormatDuration(*f.d)
}

// Type implements pflag.Value. The help shows it as the name of the value.
func (f *durationFlag) Type() string { return "DURATION" }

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
		err = fmt.Errorf("--%s needs a value: %s", missing.GetFlag().Name, flagName(missing.GetFlag()))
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
