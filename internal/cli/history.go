package cli

import (
	"github.com/spf13/cobra"

	"raftscope/internal/explain/history"
)

func newHistory(s streams) *cobra.Command {
	var read readFlags
	var asJSON bool
	c := &cobra.Command{
		Use:   "history [flags] FILE...",
		Short: "Print all client calls, and check that they are linearizable",
		Long: "Print all client calls of a recording, and check that they are linearizable.\n\n" +
			"They are if each call can take effect at one moment between its start and its\n" +
			"answer, so that all answers are right. If not, the exit status is 1.",
		Example: "  raftscope history run.rsc",
		Args:    arguments(1, -1, "at least one FILE"),
		RunE: func(c *cobra.Command, args []string) error {
			r, err := readCluster(c.Context(), args, read, s.err)
			if err != nil {
				return err
			}
			h := history.Of(r.view)
			v := h.Check()
			if asJSON {
				err = writeJSON(s.out, h.JSON(v))
			} else if err = h.Text(s.out); err == nil {
				err = v.WriteLines(s.out)
			}
			if err == nil && !v.OK() {
				err = errFailed
			}
			return err
		},
		ValidArgsFunction: completeRecordings,
	}
	read.add(c)
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	return c
}
