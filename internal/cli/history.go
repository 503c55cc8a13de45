package cli

import (
	"cmp"
	"slices"

	"github.com/spf13/cobra"

	"raftscope/internal/explain/history"
	"raftscope/replay/window"
)

func newHistory(s streams) *cobra.Command {
	var read readFlags
	var asJSON bool
	c := &cobra.Command{
		Use:   "history [flags] FILE...",
		Short: "Print all client calls, and check that they are linearizable",
		Long: "Print all client calls of a recording, and check that they are linearizable.\n\n" +
			"They are if each call can take effect at one moment between its start and its\n" +
			"response, so that all responses are right. If not, the exit status is 1.\n" +
			"Otherwise it is 2 (\"not decided\") if the search gives up, or if the recording\n" +
			"is damaged, not closed or empty. It is 0 for what can never be checked (\"not\n" +
			"checked\"): forged logs, restores, redacted recordings and real servers.\n\n" +
			"--from only shortens the list. The check begins at the start of the run.",
		Example: "  raftscope history run.rsc",
		Args:    someFiles,
		RunE: func(c *cobra.Command, args []string) error {
			r, err := withCluster(s.openRun(c.Context(), args, read, verified))
			if err != nil {
				return sayingUndecided(err)
			}
			unread := r.omissions()
			to := r.releaseMoment()
			calls, err := history.List(c.Context(), func(do func(window.Part) error) error { return r.run.Scan(c.Context(), 0, to, do) })
			if err != nil {
				return err
			}
			calls.From = r.from
			omissions := slices.Concat(unread, calls.Verdict.Omissions())
			if doubt := unread.Doubt(); doubt != "" {
				calls.Verdict.Doubt(doubt)
			}
			if asJSON {
				j := calls.Verdict.JSON()
				j.Omissions = omissions
				err = writeJSONLists(s.out, j, func(_ int, add func(history.CallJSON) error) error {
					return calls.Each(func(call *history.Call) error { return add(call.JSON()) })
				})
			} else {
				err = cmp.Or(calls.Text(s.out), writeOmissions(s.out, unread.Besides(calls.Verdict.Undecided())))
			}
			switch {
			case err != nil:
				return err
			case calls.Verdict.Result == history.NotLinearizable:
				return errFailed
			case calls.Verdict.Result == history.NotDecided:
				return errUndecided
			}
			return nil
		},
		ValidArgsFunction: completeRecordings,
	}
	read.add(c)
	addJSON(c, &asJSON)
	return c
}
