package prompt

import (
	"os"
	"strings"

	"raftscope/replay/grammar"
)

// ExpandHome replaces a leading ~ in the path that a command for the cluster reads. So a recording of the command means the same
// file for every user.
func ExpandHome(c grammar.Command) grammar.Command {
	if forge, ok := c.(grammar.Forge); ok {
		forge.From = expandHome(forge.From)
		return forge
	}
	return c
}

// expandHome replaces ~ with the home directory, if it is the first element of a path. Unlike in a shell, quotes make no
// difference, because a name with spaces needs them.
func expandHome(path string) string {
	rest, hasTilde := strings.CutPrefix(path, "~")
	isElement := rest == "" || os.IsPathSeparator(rest[0])
	home, err := os.UserHomeDir()
	if !hasTilde || !isElement || err != nil {
		return path
	}
	return home + rest
}
