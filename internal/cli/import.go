package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/cli/input"
	"raftscope/replay"
	"raftscope/replay/dqlite"
)

// dqliteFormat is the name of dqlite's traces as a format.
const dqliteFormat = "dqlite"

func newImport(s streams) *cobra.Command {
	var to string
	var force, asJSON bool
	formats := []string{dqliteFormat, ndjsonFormat}
	c := &cobra.Command{
		Use:   "import [flags] (dqlite TRACE... | ndjson LINES) -o FILE",
		Short: "Turn traces of dqlite or NDJSON into a recording",
		Long: "Turn traces of dqlite or NDJSON into a recording.\n\n" +
			"LINES is a file from raftscope export --to ndjson, or - for standard input. You can\n" +
			"edit or filter the lines, or write them from your own raft. If events are\n" +
			"missing or do not fit together, check does not pass the recording. See\ndocs/formats/exports.md.\n\n" +
			"dqlite is a database with a raft of its own.\n" +
			"It prints a trace to standard error if LIBDQLITE_TRACE=1 is set. For dqlite's own\n" +
			"tests, add --show-stderr. You can also look at a trace without importing it:\n" +
			"raftscope replay TRACE\n\n" +
			"TRACE is a file, or - for standard input. It can also be dqlite's crash trace. Several\n" +
			"traces, one for each process, join into one run. Their messages correct the clocks of\n" +
			"files, but not of pipes. A node whose ID is unknown is named after its thread, like t7530.\n\n" +
			"If the trace has problems, the command counts them:\n" +
			"  damaged line   cut off, for example because dqlite was killed\n" +
			"  unusable line  about an operation whose first line is missing\n" +
			"  late line      older than the lines before it, so its time was changed\n" +
			"  gap            a place where lines are missing\n" +
			"  violation      a move that dqlite does not allow. To list them, type:\n" +
			"                 raftscope events --filter type:violation FILE",
		Example: "  LIBDQLITE_TRACE=1 ./integration-test --show-stderr cluster/restart 2> restart.trace\n" +
			"  raftscope import dqlite restart.trace -o restart.rsc\n" +
			"  raftscope import ndjson run.ndjson -o run.rsc",
		Args: func(c *cobra.Command, args []string) error {
			switch {
			case len(args) > 0 && !slices.Contains(formats, args[0]):
				return misuse(human.Unknown("format", args[0], formats))
			case len(args) == 0:
				return misusef("missing argument: expected dqlite or ndjson, and a file")
			case args[0] == ndjsonFormat && len(args) != 2:
				return misusef("got %s, expected one, or - for standard input", human.Plural(len(args)-1, "file"))
			case len(args) < 2:
				return misusef("missing argument: expected dqlite and at least one TRACE")
			case to == "":
				return misusef("missing -o FILE: where to write the recording")
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error {
			return withCleanup(c, s, func() error {
				if args[0] == ndjsonFormat {
					got, err := importNDJSON(c.Context(), s, args[1], to, force)
					if err != nil {
						return err
					}
					if asJSON {
						return writeJSON(s.out, got)
					}
					return advise(s.out, "Imported %s. To look at it, type: raftscope replay %s\n", human.Plural(got.Events, "event"), human.ShellWord(to))
				}
				got, err := importTraces(c.Context(), s, args[1:], to, force)
				if err != nil {
					return err
				}
				if asJSON {
					return writeJSON(s.out, got)
				}
				return writeCounts(s.out, got.Counts, to)
			})
		},
		ValidArgsFunction: func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
			if len(args) == 0 {
				return formats, cobra.ShellCompDirectiveNoFileComp
			}
			return nil, cobra.ShellCompDirectiveDefault
		},
	}
	addOutput(c, &to, &force, "recording", "rsc")
	c.Flags().BoolVar(&asJSON, "json", false, "print the numbers as JSON")
	return c
}

// tracesJSON is the result of import dqlite.
type tracesJSON struct {
	dqlite.Counts
	Warnings []string `json:"warnings"`
}

// importTraces writes a recording with the contents of dqlite's traces. If it fails, it leaves no file.
func importTraces(ctx context.Context, s streams, paths []string, to string, force bool) (got tracesJSON, err error) {
	var traces, previews []io.Reader
	var names []string
	var all []input.Input
	for _, path := range distinctFiles(paths) {
		in, err := findImported(ctx, s, path, input.Trace, "a trace of dqlite", to)
		if err != nil {
			return got, err
		}
		for _, name := range in.Files {
			file, err := s.files.Open(in, name)
			if err != nil {
				return got, err
			}
			defer file.Close()
			preview := previewOf(file)
			if path == input.Stdin && s.files.Real(name) == name {
				preview = previewOf(s.in)
			}
			previews, traces = append(previews, input.Cancelable(ctx, preview)), append(traces, input.Cancelable(ctx, file))
		}
		all, names = append(all, in), append(names, in.Files...)
	}
	clocks, err := dqlite.CompareClocks(previews...)
	if err != nil {
		return got, err
	}
	r := clocks.NewReader(traces...)
	err = writeOutput(ctx, s.err, to, force, func(name string) error { return dqlite.Save(ctx, name, r) })
	switch unread := r.Err(); {
	case errors.Is(unread, dqlite.ErrNoMachines) && all[0].Kind == input.Log:
		return got, s.files.Refusal("a trace of dqlite", all...)
	case errors.Is(unread, dqlite.ErrNoMachines):
		return got, fmt.Errorf("%s: %w", strings.Join(names, ", "), unread)
	case unread != nil:
		return got, unread // it already names the file
	case err != nil:
		return got, outputError(to, err)
	}
	got = tracesJSON{r.Counts(), r.Warnings(names)}
	for _, text := range got.Warnings {
		say(s.err, "warning: %s", text)
	}
	return got, nil
}

// previewOf returns a second reader of a regular file. A pipe can only be read once, so its preview is empty.
func previewOf(r io.Reader) io.Reader {
	if file, ok := r.(*os.File); ok {
		if info, err := file.Stat(); err == nil && info.Mode().IsRegular() {
			return io.NewSectionReader(file, 0, math.MaxInt64)
		}
	}
	return strings.NewReader("")
}

// findImported finds the files to import. It refuses the file that the recording would overwrite.
func findImported(ctx context.Context, s streams, path string, want input.Kind, expected, to string) (input.Input, error) {
	in, err := s.files.Text(ctx, path, want, expected)
	if err == nil && fsutil.Overwrites(to, append(s.realPaths(in.Files), path)...) {
		err = fmt.Errorf("--output: %s is the %s, expected another file", to, map[input.Kind]string{input.Trace: "trace", input.NDJSON: "input"}[want])
	}
	return in, cmp.Or(err, s.checkNotOriginal("output", to))
}

// writeCounts says in sentences what was imported, and what to do with it.
func writeCounts(w io.Writer, c dqlite.Counts, to string) error {
	about := c.StateLines + c.RelateLines + c.AttrLines
	where := "on " + human.Plural(c.Nodes, "node")
	if c.Processes > 1 && c.Clusters == 0 {
		where = fmt.Sprintf("of %d separate processes", c.Processes)
	}
	text := fmt.Sprintf("Imported %s %s, with %s and %d inferred, from %d of %s.\n",
		human.Plural(c.Machines, "operation"), where, human.Plural(c.Links, "link"), c.InferredLinks,
		about+c.RaftLines, human.Plural(about+c.OtherLines+c.BadLines, "line"))
	text += messageCounts(c)
	var problems []string
	for _, p := range []struct {
		n    int
		name string
	}{
		{c.BadLines, "damaged line"}, {c.SkippedLines, "unusable line"}, {c.Gaps, "gap"}, {c.LateLines, "late line"}, {c.Violations, "violation"},
	} {
		if p.n > 0 {
			problems = append(problems, human.Plural(p.n, p.name))
		}
	}
	if len(problems) > 0 {
		text += "It has " + human.JoinAnd(problems) + ". To see what that means, type: raftscope help import\n"
	}
	if c.RepeatedLines > 0 {
		text += fmt.Sprintf("Left out %s of a crash trace, because the file is already past that time.\n", human.Plural(c.RepeatedLines, "line"))
	}
	if c.Clusters > 1 {
		text += fmt.Sprintf("The nodes are of %d separate clusters.\n", c.Clusters)
	}
	if c.OtherThreads > 0 {
		text += fmt.Sprintf("A recording has at most %d nodes, so %s share the node %s.\n", replay.NodesMax, human.Plural(c.OtherThreads, "thread"), dqlite.OtherThreads)
	}
	return advise(w, "%sTo look at it, type: raftscope replay %s\n", text, human.ShellWord(to))
}

// messageCounts says how many messages are linked, and why the others are not.
func messageCounts(c dqlite.Counts) string {
	if c.Received == 0 {
		return ""
	}
	text := fmt.Sprintf("Linked %d of %d received AppendEntries to their send.", c.Linked, c.Received)
	if n := c.Ambiguous; n > 0 {
		text += fmt.Sprintf(" %d %s ambiguous.", n, human.Pick(n, "is", "are"))
	}
	if n := c.Received - c.Linked - c.Ambiguous; n > 0 {
		text += fmt.Sprintf(" %d %s no send in the traces.", n, human.Pick(n, "has", "have"))
	}
	return text + "\n"
}
