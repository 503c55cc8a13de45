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

// rangeFlag is a flag that takes a value from low to high. It implements pflag.Value.
type rangeFlag[T int | time.Duration] struct {
	value          *T
	low, high      T
	parse          func(string) (T, error)
	format         func(T) string
	unit, expected string
}

// addNumber adds a flag for a whole number.
func addNumber(flags *pflag.FlagSet, n *int, name string, low, high int, usage string) {
	expected := fmt.Sprintf("a number from %d to %d", low, high)
	if high == math.MaxInt {
		expected = fmt.Sprintf("a number of %d or more", low)
	}
	rangeFlag[int]{n, low, high, strconv.Atoi, strconv.Itoa, "N", expected}.add(flags, name, usage)
}

// addDuration adds a flag for a duration.
func addDuration(flags *pflag.FlagSet, d *time.Duration, name string, low, high time.Duration, usage string) {
	expected := "a duration with a unit, from " + grammar.FormatDuration(low) + " to " + grammar.FormatDuration(high)
	rangeFlag[time.Duration]{d, low, high, time.ParseDuration, grammar.FormatDuration, "DURATION", expected}.add(flags, name, usage)
}

// add adds the flag. The current value is the default. The help omits a default of zero.
func (f rangeFlag[T]) add(flags *pflag.FlagSet, name, usage string) {
	added := flags.VarPF(f, name, "", usage)
	if *f.value == 0 {
		added.DefValue = ""
	}
}

// Set implements pflag.Value.
func (f rangeFlag[T]) Set(text string) error {
	value, err := f.parse(text)
	if err != nil || value < f.low || value > f.high {
		return fmt.Errorf("got %q, expected %s", text, f.expected)
	}
	*f.value = value
	return nil
}

// String implements pflag.Value.
func (f rangeFlag[T]) String() string { return f.format(*f.value) }

// Type implements pflag.Value. The help shows it as the name of the value.
func (f rangeFlag[T]) Type() string { return f.unit }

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
