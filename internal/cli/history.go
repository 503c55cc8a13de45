package cli

import (
	"context"
	"io"

	"github.com/spf13/cobra"

	"raftscope/internal/explain/history"
	"raftscope/internal/window"
	"raftscope/replay"
)

func newHistory(s streams) *cobra.Command {
	var read readFlags
	var asJSON bool
	c := &cobra.Command{
		Use:   "history [flags] FILE...",
		Short: "Print all client calls, and check that they are linearizable",
		Long: "Print all client calls of a recording, and check that they are linearizable.\n\n" +
			"They are if each call can take effect at one moment between its start and its\n" +
			"answer, so that all answers are right. If not, the exit status is 1.\n" +
			"--from only shortens the list. The check begins at the start of the run.",
		Example: "  raftscope history run.rsc",
		Args:    arguments(1, -1, "at least one FILE"),
		RunE: func(c *cobra.Command, args []string) error {
			r, err := s.readParts(c.Context(), args, read)
			if err == nil {
				err = r.needCluster()
			}
			if err != nil {
				return err
			}
			return printHistory(c.Context(), s.out, r, asJSON)
		},
		ValidArgsFunction: completeRecordings,
	}
	read.add(c)
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	return c
}

// printHistory reads a run twice: to check its calls, and to list them. The check always begins at the start of the run, because
// only there the values of the keys are known.
func printHistory(ctx context.Context, w io.Writer, r *recording, asJSON bool) error {
	var calls history.Long
	to := r.leave()
	err := r.run.Scan(ctx, 0, to, func(p window.Part) error { return calls.TakeToList(ctx, p) })
	if err != nil {
		return err
	}
	verdict, listing := calls.Check(), calls.Listing(r.from)
	each := func(do func(replay.View) error) error { // from the start again, to get the same parts
		return r.run.Scan(ctx, 0, to, func(p window.Part) error { return do(p.View) })
	}
	if asJSON {
		err = printHistoryJSON(w, verdict, listing, each)
	} else if err = each(func(v replay.View) error { return listing.Text(w, v) }); err == nil {
		err = verdict.WriteLines(w)
	}
	if err == nil && !verdict.OK() {
		return errFailed
	}
	return err
}

// printHistoryJSON is writeJSON for a history.JSON whose calls do not fit into memory.
func printHistoryJSON(w io.Writer, verdict history.Verdict, listing *history.Listing, each func(func(replay.View) error) error) error {
	return writeJSONLists(w, verdict.JSON(), 1, "calls", func(_ int, add func(any) error) error {
		return each(func(v replay.View) error {
			for _, call := range listing.Calls(v) {
				if err := add(call.JSON()); err != nil {
					return err
				}
			}
			return nil
		})
	})
}
