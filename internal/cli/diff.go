package cli

import (
	"errors"
	"path/filepath"

	"github.com/spf13/cobra"

	"raftscope/internal/cli/input"
	"raftscope/internal/explain/rundiff"
)

// errRealDiff: two runs of real servers have no common beginning, and no command that makes them part.
var errRealDiff = errors.New("real servers recorded this run, and diff only compares simulated ones")

func newDiff(s streams) *cobra.Command {
	var asJSON bool
	c := &cobra.Command{
		Use:   "diff [flags] A B",
		Short: "Compare two recordings side by side",
		Long: "Compare two recordings side by side. First comes what went wrong in each, and\n" +
			"the rate, latency and errors of their writes. Then it shows where they\n" +
			"part, what clients were told, what became of the entries, and who led.\n\n" +
			"If the runs differ, the exit status is 1. Notes do not count, nor do commands\n" +
			"that only let time pass, like step and advance. If a recording is damaged or cut\n" +
			"off, and what can be read does not differ, it is \"not decided\", with status 2.",
		Example: "  raftscope diff before.rsc after.rsc\n" +
			"  raftscope diff --json before.rsc after.rsc",
		Args: argCount(2, 2, "two recordings, A and B"),
		RunE: func(c *cobra.Command, args []string) error {
			var runs [2]rundiff.NamedRun
			for i, path := range args {
				r, err := s.openRun(c.Context(), []string{path}, readFlags{}, runRequirements{Verify: true, noServers: errRealDiff})
				if err != nil {
					return sayingUndecided(err)
				}
				runs[i] = rundiff.NamedRun{Name: shortPath(input.NameOf(path), input.NameOf(args[1-i])), View: r.view, Omissions: r.omissions()}
			}
			d, err := rundiff.Of(c.Context(), runs[0], runs[1])
			if err != nil {
				return err
			}
			if asJSON {
				err = writeJSON(s.out, d.JSON())
			} else {
				err = emit(s.out, d.Text(helpWidth(s.out), "To list all differences, add --json."))
			}
			switch {
			case err != nil:
				return err
			case d.Verdict() == rundiff.Different:
				return errFailed
			case d.Verdict() == rundiff.NotDecided:
				return errUndecided
			}
			return nil
		},
		ValidArgsFunction: completeUpTo(2, completeRecordings),
	}
	addJSON(c, &asJSON)
	return c
}

// shortPath returns the shortest end of a path that tells it from the other one, like old/run.rsc.
func shortPath(path, other string) string {
	dir, name := filepath.Split(path)
	otherDir, otherName := filepath.Split(other)
	if name != otherName || dir == otherDir || dir == "" {
		return name
	}
	return filepath.Join(shortPath(filepath.Clean(dir), filepath.Clean(otherDir)), name)
}
