package cli

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// takesFiles reports whether the arguments of a command can be files. Those of explore are folders with --merge.
func takesFiles(c *cobra.Command) bool {
	return c.HasParent() && !c.DisableFlagParsing && (notFiles[c.Name()] == "" || c.Name() == "explore")
}

// expandWildcards replaces each pattern for files with its matches on Windows, whose shells leave that to the program.
func expandWildcards(system string, root *cobra.Command, args []string) (expanded []string, err error) {
	if system != "windows" {
		return args, nil
	}
	for i, arg := range args {
		words := []string{arg}
		if isPattern(arg) && endsWithFile(root, args[:i+1]) {
			if words = matchingFiles(arg); len(words) == 0 {
				return nil, fmt.Errorf("no file matches %s", arg)
			}
		}
		expanded = append(expanded, words...)
	}
	return expanded, nil
}

func isPattern(arg string) bool {
	return strings.ContainsAny(arg[len(filepath.VolumeName(arg)):], "*?") && isMissing(arg) // a volume can be \\?\C:
}

func isMissing(name string) bool {
	_, err := os.Lstat(name)
	return err != nil
}

// endsWithFile reports whether the last word of a command line stands where the command takes a file. A flag's value never does.
func endsWithFile(root *cobra.Command, line []string) bool {
	c, args, err := root.Find(line)
	if err != nil || !takesFiles(c) {
		return false
	}
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.AddFlagSet(c.Flags())
	beforeLastFlag, inServers := 0, false
	err = flags.ParseAll(args, func(f *pflag.Flag, _ string) error {
		beforeLastFlag = flags.NArg()
		if _, keeps := f.Value.(*keepFlag); keeps && beforeLastFlag > 0 {
			inServers = true
		}
		return nil
	})
	return err == nil && flags.NArg() > beforeLastFlag && !inServers
}

// matchingFiles is like filepath.Glob, but by the rules of Windows: case does not matter, and brackets are ordinary characters.
func matchingFiles(pattern string) []string {
	volume := filepath.VolumeName(pattern)
	found := []string{volume}
	for part := range strings.SplitAfterSeq(filepath.FromSlash(pattern[len(volume):]), string(filepath.Separator)) {
		name := strings.TrimSuffix(part, string(filepath.Separator))
		var longer []string
		for _, dir := range found {
			for _, match := range matchingNames(dir, name) {
				longer = append(longer, dir+match+part[len(name):])
			}
		}
		found = longer
	}
	for i, name := range found {
		if strings.HasPrefix(name, "-") { // it must not become a flag
			found[i] = filepath.FromSlash("./" + name)
		}
	}
	return slices.DeleteFunc(found, isMissing)
}

func matchingNames(dir, pattern string) (names []string) {
	if !strings.ContainsAny(pattern, "*?") {
		return []string{pattern}
	}
	pattern = strings.ToLower(strings.ReplaceAll(pattern, "[", `\[`))
	entries, _ := os.ReadDir(cmp.Or(dir, "."))
	for _, e := range entries {
		hidden := e.Name()[0] == '.' && pattern[0] != '.' // like the lock next to a server's recordings
		if matches, _ := path.Match(pattern, strings.ToLower(e.Name())); matches && !hidden {
			names = append(names, e.Name())
		}
	}
	return names
}
