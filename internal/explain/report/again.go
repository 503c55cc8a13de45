package report

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/source"
	"raftscope/replay"
)

// special matches what a shell may not take as a part of a file's name.
var special = regexp.MustCompile(`[^0-9A-Za-z._-]+`)

// writeHowToRepeat writes how to get the same run, and how to find the machine in it.
func writeHowToRepeat(b *strings.Builder, m *replay.Machine, src RunSource) {
	root := code(":root " + m.Name())
	if len(src.Commands) == 0 {
		recording := cmp.Or(code(src.File), "a recording of this run")
		fmt.Fprintf(b, "\nTo see more, open %s with `raftscope replay`, and type %s.\n", recording, root)
		return
	}
	with := ""
	if version := src.Versions["raftscope"]; strings.HasPrefix(version, "v") {
		with = " with raftscope " + excerpt(version)
	}
	if src.Versions[source.RaftModule] == source.LocalCopy {
		with += ", if raft has the same local changes"
	}
	if app := m.App(); app != "" {
		with += ", in a program that has the app " + code(app)
	}
	file := "again-" + special.ReplaceAllString(cmp.Or(src.File, "run.rsc"), "-")
	script := strings.Join(src.Commands, "\n")
	fence := fenceFor(script, 3)
	fmt.Fprintf(b, "\n<details>\n<summary>How to reproduce it</summary>\n\nThese commands always give the same run%s:\n\n", with)
	// With --force, a second try works too. Without it, the replay would show what an earlier run has left.
	fmt.Fprintf(b, "%ssh\n%s --force --record %s - <<'END'\n%s\nEND\n%s %s\n%s\n",
		fence, human.Advice("raftscope run"), file, script, human.Advice("raftscope replay"), file, fence)
	fmt.Fprintf(b, "\nThen type %s.\n\n</details>\n", root)
}
