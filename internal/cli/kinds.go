package cli

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"raftscope/internal/base/human"
	"raftscope/internal/scenario"
	"raftscope/sm/catalog"
)

func newKinds(s streams) *cobra.Command {
	var asJSON, coverage bool
	c := &cobra.Command{
		Use:   "kinds [--json] | kinds --coverage SCENARIO...",
		Short: "List the kinds of state machines, and what their states mean",
		Long: "List the kinds of state machines, and what their states mean.\n\n" +
			"With --coverage, run scenarios instead, and count which states and moves they\n" +
			"reach.",
		Example: "  raftscope kinds",
		Args:    argCount(0, -1, "SCENARIOs"),
		RunE: func(c *cobra.Command, args []string) error {
			switch {
			case coverage && asJSON:
				return misusef("--coverage and --json do not work together: use only one of them")
			case coverage && len(args) == 0:
				return misusef("--coverage needs at least one SCENARIO")
			case coverage:
				return withCleanup(c, s, func() error { return writeCoverage(c, s, args) })
			case len(args) > 0:
				err := fmt.Errorf("unexpected argument %q: only --coverage takes a SCENARIO", args[0])
				return s.wrongCommandError(c.Context(), args, "no argument without --coverage", misuse(err))
			case asJSON:
				return writeJSON(s.out, catalog.Specs())
			}
			return writeKinds(s.out)
		},
	}
	addJSON(c, &asJSON)
	c.Flags().BoolVar(&coverage, "coverage", false, "run scenarios, and count the states and moves that they reach")
	return c
}

const (
	docWidth   = 116 // columns of text
	docIndent  = "      "
	stateWidth = 16
)

// writeKinds prints the catalog for people.
func writeKinds(w io.Writer) error {
	var b strings.Builder
	for i, k := range catalog.All() {
		if i > 0 {
			b.WriteByte('\n')
		}
		b.WriteString(k.Name() + "\n")
		wrap(&b, "  ", k.Doc())
		for _, s := range k.States() {
			fmt.Fprintf(&b, "    %-*s%s", stateWidth, s.Name, s.Flags)
			if len(s.Next) > 0 {
				if s.Flags != 0 {
					b.WriteString("  ")
				}
				b.WriteString("> " + strings.Join(s.Next, ", "))
			}
			b.WriteByte('\n')
			wrap(&b, docIndent, s.Doc)
			if s.Unreached != "" {
				wrap(&b, docIndent, "No scenario reaches it: "+s.Unreached)
			}
			for _, to := range s.Next {
				if why := s.UnreachedNext[to]; why != "" {
					wrap(&b, docIndent, "No scenario moves to "+to+": "+why)
				}
			}
		}
	}
	return emit(w, b.String())
}

// wrap writes text in lines of at most docWidth columns.
func wrap(b *strings.Builder, indent, text string) {
	b.WriteString(human.Indent(indent, strings.Join(strings.Fields(text), " "), docWidth))
}

// writeCoverage runs scenarios and prints which states and moves they reach together.
func writeCoverage(c *cobra.Command, s streams, names []string) error {
	coverage := scenario.Coverage{}
	failed := false
	for _, name := range names {
		file, err := s.files.Scenario(c.Context(), name)
		if err != nil {
			return err
		}
		outsideFilesOf(c.Context(), file).printPaths(s.err)
		verdict, err := scenario.Judge(c.Context(), file, scenario.Options{Whole: true})
		if err != nil {
			return err
		}
		if !verdict.OK() {
			failed = true
			say(s.err, "%s: %s", name, verdict.Failure())
		}
		coverage.Add(verdict.Kept)
	}
	missing, err := coverage.Write(s.out)
	if err != nil {
		return err
	}
	if missing > 0 {
		say(s.err, "no scenario reaches %d states and moves, and the catalog does not say why", missing)
	}
	if missing > 0 || failed {
		return errFailed
	}
	return nil
}
