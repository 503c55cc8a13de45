package cli

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/incidents"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/explain/summary"
	"raftscope/internal/window"
)

// slowestMax is the largest number of slow writes that raftscope lists.
const slowestMax = 10_000

// slowJSON is the output of `slow --json`.
type slowJSON struct {
	latency.JSON
	Stuck []stuck.Item `json:"stuck,omitempty"` // the worst first

	Incidents     []summary.JSON           `json:"incidents,omitempty"`
	LeaderChanges []incidents.LeaderChange `json:"leader_changes,omitempty"`
	Downtimes     []incidents.Downtime     `json:"downtimes,omitempty"`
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
		Args: arguments(1, -1, "at least one FILE"),
		RunE: func(c *cobra.Command, args []string) error {
			survey, tracker := latency.Survey{Top: top}, incidents.Tracker{}
			in, err := s.findInput(c.Context(), args, read.cut)
			if err != nil {
				return err
			}
			r, err := in.scan(c.Context(), read.at, window.Options{}, s.err, func(p window.Part) error {
				if p.Timeline().Derived() {
					return nil
				}
				tracker.Add(p)
				return survey.Add(c.Context(), p)
			})
			if err != nil {
				return err
			}
			if r.timeline.Derived() {
				return r.noRoles()
			}
			figures, slowest := survey.Summary, survey.Slowest
			hanging := stuck.At(stuck.End(r.view))
			all := tracker.At(r.view)
			if asJSON {
				all = append(all, incidents.FullBatches(figures.Phases)...)
				j := slowJSON{JSON: latency.ToJSON(figures, slowest), Stuck: hanging, Incidents: summary.ToJSON(r.view, summary.Besides(r.view, all, nil))}
				if !r.timeline.Traced() {
					j.LeaderChanges, j.Downtimes = tracker.LeaderChanges(r.view), tracker.Downtimes(r.view)
				}
				return writeJSON(s.out, j)
			}
			var b strings.Builder
			writeStuck(&b, hanging)
			happened := summary.WithLatency(r.view, summary.Besides(r.view, all, hanging), &figures)
			latency.WriteText(&b, figures, slowest, happened...) // a Builder never fails
			if rules := latency.Legend(r.view, b.String()); len(rules) > 0 {
				fmt.Fprintf(&b, "\n%s\n", strings.Join(rules, "\n"))
			}
			if figures.Pending > 0 { // they may be the slowest
				fmt.Fprintf(&b, "\nNot counted: %s without an answer yet.\n", human.Plural(figures.Pending, "write"))
			}
			_, err = io.WriteString(s.out, b.String())
			return err
		},
		ValidArgsFunction: completeRecordings,
	}
	read.add(c)
	addNumber(c.Flags(), &top, "top", 1, slowestMax, "list the `N` slowest writes")
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	return c
}

// writeStuck prints what is stuck as a paragraph. It comes first, because the figures only count what has finished.
func writeStuck(b *strings.Builder, all []stuck.Item) {
	for _, x := range all {
		b.WriteString(human.Sentence(x.Line) + "\n")
	}
	if len(all) > 0 {
		b.WriteByte('\n')
	}
}
