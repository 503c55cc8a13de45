package cli

import (
	"strings"

	"github.com/spf13/cobra"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/replay/rules"
)

// slowestMax is the largest number of slow writes that raftscope lists.
const slowestMax = 10_000

// slowestInText is how many of them the text has without --top. The next ones mostly repeat these.
const slowestInText = 3

// slowJSON is the output of `slow --json`.
type slowJSON struct {
	latency.JSON
	Stuck []stuck.Item `json:"stuck,omitempty"` // the worst first

	StuckUndecided bool `json:"stuck_undecided,omitempty"` // events are lost, so an empty Stuck says nothing

	Violations []rules.Violation `json:"violations,omitempty"`
	Diverged   []string          `json:"diverged,omitempty"`

	Incidents     []health.IncidentJSON `json:"incidents,omitempty"`
	LeaderChanges []health.LeaderChange `json:"leader_changes,omitempty"`
	Downtimes     []health.Downtime     `json:"downtimes,omitempty"`
}

func newSlow(s streams) *cobra.Command {
	var read readFlags
	var asJSON bool
	top := 10
	c := &cobra.Command{
		Use:   "slow [flags] FILE...",
		Short: "Print where the time of writes went, and the slowest ones",
		Long: "Print where the time of writes went: what an average write waited for, how many\n" +
			"writes took how long, and what blocked the slowest ones.\n\n" +
			filesHelp,
		Example: "  raftscope slow run.rsc\n" +
			"  raftscope slow --top 50 run.rsc\n" +
			"  raftscope slow --from -5m n1.rsc n2.rsc n3.rsc",
		Args: someFiles,
		RunE: func(c *cobra.Command, args []string) error {
			run := health.Survey{Wants: latency.Wants{Figures: true, Calls: true, Top: top}, WantsBugs: true}
			if !asJSON && !c.Flags().Changed("top") {
				run.Top = slowestInText
			}
			r, err := s.scan(c.Context(), args, read, func(p window.Part) error {
				if p.Timeline().Derived() {
					return nil
				}
				return run.Add(c.Context(), p)
			})
			if err != nil {
				return err
			}
			if r.timeline.Derived() {
				return r.noRoles()
			}
			if asJSON {
				return writeJSON(s.out, slowJSONOf(r.view, &run))
			}
			text := run.Text()
			if legend := latency.Legend(r.view, text); len(legend) > 0 {
				text += "\n" + strings.Join(legend, "\n") + "\n"
			}
			if run.Writes.Pending > 0 { // they may be the slowest
				lacks := "an answer yet"
				if run.Undecided {
					lacks = "an answer in the recording"
				}
				text += "\nNot counted: " + human.Plural(run.Writes.Pending, "write") + " without " + lacks + ".\n"
			}
			return emit(s.out, text)
		},
		ValidArgsFunction: completeRecordings,
	}
	read.add(c)
	addNumber(c.Flags(), &top, "top", 1, slowestMax, "list the `N` slowest writes; without this flag, the text has only 3")
	addJSON(c, &asJSON)
	return c
}

func slowJSONOf(v replay.View, run *health.Survey) slowJSON {
	j := slowJSON{JSON: latency.ToJSON(run.Writes, run.Slowest), Stuck: run.Stuck, Violations: run.Violations, Diverged: run.Diverged}
	j.StuckUndecided = run.Undecided
	j.Incidents = health.IncidentsJSON(v, run.Incidents.Where(func(x health.Incident) bool { return health.IsListed(v, x) }))
	if !v.Timeline().Traced() {
		j.LeaderChanges, j.Downtimes = run.LeaderChanges, run.Downtimes
	}
	return j
}
