package cli

import (
	"github.com/spf13/cobra"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/omission"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/periods"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/replay/window"
	"raftscope/sm"
)

// slowestMax is the largest number of slow writes that raftscope lists.
const slowestMax = 10_000

// slowestInText is how many of them the text has without --top. The next ones mostly repeat these.
const slowestInText = 3

// slowJSON is the output of `slow --json`.
type slowJSON struct {
	Outcome   outcome.OutcomeJSON `json:"outcome"`
	Omissions omission.List       `json:"omissions,omitempty"`
	latency.SummaryJSON
	periodsJSON
	Phases []phaseJSON  `json:"phases,omitempty"`
	Stuck  []stuck.Item `json:"stuck,omitempty"` // the worst first

	StuckUndecided bool `json:"stuck_undecided,omitempty"` // events are lost, so an empty Stuck says nothing

	Violations []rules.Violation `json:"violations,omitempty"`
	Diverged   []string          `json:"diverged,omitempty"`

	Incidents     []health.IncidentJSON `json:"incidents,omitempty"`
	LeaderChanges []health.LeaderChange `json:"leader_changes,omitempty"`
	Downtimes     []health.Downtime     `json:"downtimes,omitempty"`
}

type periodsJSON = periods.TableJSON

// phaseJSON is a period with successful writes. Only a slow one has a text.
type phaseJSON struct {
	latency.TimeSpan
	Median sm.Time `json:"median"`
	Text   string  `json:"text,omitempty"`
}

func newSlow(s streams) *cobra.Command {
	var read readFlags
	var asJSON, all bool
	top := 10
	c := &cobra.Command{
		Use:   "slow [flags] FILE...",
		Short: "Print a run as a table of periods, and its slowest writes",
		Long: "Print what happened in a run, the worst first. A table of periods follows: how\n" +
			"many writes succeeded and failed in each, and what they waited for.\n\n" +
			filesHelp,
		Example: "  raftscope slow run.rsc\n" +
			"  raftscope slow --all --top 50 run.rsc\n" +
			"  raftscope slow --from -5m n1.rsc n2.rsc n3.rsc",
		Args: someFiles,
		RunE: func(c *cobra.Command, args []string) error {
			run := health.Survey{Calls: true, Top: top, WantsBugs: true}
			if !asJSON && !c.Flags().Changed("top") {
				run.Top = slowestInText
			}
			r, err := s.scan(c.Context(), args, read, func(p window.Part) error {
				if !p.Records().Writes {
					return nil
				}
				return run.Add(c.Context(), p)
			})
			if err != nil {
				return err
			}
			if !r.timeline.Records().Writes {
				return r.noRoles()
			}
			run.Outcome.Omit(r.omissions())
			if asJSON {
				return writeJSON(s.out, slowJSONOf(r.view, &run))
			}

			legend := func(explained []latency.ListedWrite) []string { return legendOf(r.view, &run, explained) }
			if !all {
				return emit(s.out, run.Text(health.ScreenOptions{Width: helpWidth(s.out), KeepsSlowest: c.Flags().Changed("top"), Legend: legend}))
			}
			text := run.FullText()
			for _, line := range legend(run.Writes.WithPending(run.Slowest)) {
				text += line + "\n"
			}
			return emit(s.out, text)
		},
		ValidArgsFunction: completeRecordings,
	}
	read.add(c)
	addNumber(c.Flags(), &top, "top", 1, slowestMax, "list the `N` slowest writes; without this flag, the text has up to 3")
	c.Flags().BoolVar(&all, "all", false, "print all periods and events, the errors, an average write, each disk and a histogram")
	addJSON(c, &asJSON)
	return c
}

func slowJSONOf(v replay.View, run *health.Survey) slowJSON {
	j := slowJSON{SummaryJSON: latency.ToJSON(run.Writes, run.Slowest), Stuck: run.Stuck, Violations: run.Violations, Diverged: run.Diverged}
	j.Outcome = run.Outcome.JSON()
	j.Omissions = run.Outcome.Omissions
	j.StuckUndecided = run.Undecided

	table := run.Table(health.PeriodsMax)
	j.periodsJSON = table.JSON()
	for i := range table.Periods {
		p := &table.Periods[i]
		if p.OK == 0 {
			continue
		}
		j.Phases = append(j.Phases, phaseJSON{TimeSpan: p.TimeSpan, Median: p.Median()})
		if p.Slow {
			j.Phases[len(j.Phases)-1].Text = table.Sentence(p)
		}
	}

	if v.Records().Raft { // a trace can mix several clusters
		j.Incidents = health.IncidentsJSON(v, run.AllIncidents(&table))
	}
	if !v.Timeline().Traced() {
		j.LeaderChanges, j.Downtimes = run.LeaderChanges, run.Downtimes
	}
	return j
}

// legendOf names the fault rules that the text cites, for the slowest writes and for what is wrong at the end.
func legendOf(end replay.View, run *health.Survey, slowest []latency.ListedWrite) []string {
	legend := run.Findings.Rules(end)
	for _, write := range slowest[:min(len(slowest), slowestInText)] {
		legend.Add(write.Rules...)
	}
	return legend.Lines(end)
}
