package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
)

// pathValues are what the help calls the value of a flag that names a file or a directory.
var pathValues = []string{"FILE", "DIR", "PATH", "NAME=PATH", pathOrStdout}

// pathOrStdout is the only one of them that can be -.
const pathOrStdout = "OUT"

// checkPathFlags refuses a path that begins with a dash. Usually the path is missing, and pflag has taken the next flag in its place.
func checkPathFlags(root *cobra.Command, args []string) error {
	for _, given := range givenFlags(root, args) {
		value, _ := pflag.UnquoteUsage(given.flag)
		isStdout := value == pathOrStdout && given.value == input.Stdin
		if slices.Contains(pathValues, value) && strings.HasPrefix(given.value, "-") && !isStdout {
			return fmt.Errorf("--%s: got %.100q, expected %s. If that is its name, type %s",
				given.flag.Name, given.value, pathNoun(value), human.ShellWord("./"+human.Clip(given.value, 100)))
		}
	}
	return nil
}

func pathNoun(value string) string {
	switch value {
	case "FILE":
		return "a file"
	case "DIR":
		return "a directory"
	}
	return "a path"
}

// givenFlag is a flag in a command line.
type givenFlag struct {
	flag  *pflag.Flag
	value string
}

// givenFlags returns the flags of a command line, without setting them. It stops at a mistake, which the command reports.
func givenFlags(root *cobra.Command, args []string) (all []givenFlag) {
	c, args, err := root.Find(args)
	if err != nil {
		return nil
	}
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.AddFlagSet(c.Flags())
	flags.ParseAll(args, func(f *pflag.Flag, value string) error {
		all = append(all, givenFlag{f, value})
		return nil
	})
	return all
}
