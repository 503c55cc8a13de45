package cli

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

type eventFlags struct {
	read         readFlags
	filter       string
	notable      bool
	real, asJSON bool
	explain      bool
}

func newEvents(s streams) *cobra.Command {
	var f eventFlags
	c := &cobra.Command{
		Use:   "events [flags] FILE...",
		Short: "Print the events of a recording",
		Long: "Print the events of a recording, one per line.\n\n" +
			"--filter prints only events that match all of its conditions:\n" +
			"  node:n2  kind:append  state:DONE  move:pending>writing  type:move\n" +
			"  slow>5ms  attr:entries = 3\n" +
			"All other words are text to search for, like \"set x\". Between conditions, you\n" +
			"can also use and, or, not and parentheses.",
		Example: "  raftscope events run.rsc --explain\n" +
			"  raftscope events run.rsc --filter \"node:n2 kind:append\"",
		Args: someFiles,
		RunE: func(c *cobra.Command, args []string) error {
			if err := notBoth(c.Flags(), "explain", "filter", "notable", "real", "json"); err != nil {
				return misuse(err)
			}
			r, err := s.openRun(c.Context(), args, f.read, verified)
			if err != nil {
				return err
			}
			filter, err := r.timeline.ParseFilter(f.filter)
			if err != nil {
				return wrongText("--filter", err)
			}
			r.sayOmissions(r.omissions())
			out, notable := bufio.NewWriter(s.out), false
			err = r.run.Scan(c.Context(), r.from, r.releaseMoment(), func(p window.Part) error {
				if f.explain {
					return writeExplained(out, p)
				}
				next := p.Timeline().NextNotable(p.From-1, 1)
				notable = notable || next >= 0 && next < p.Events()
				return writeEvents(c.Context(), out, p, filter, f)
			})
			err = cmp.Or(out.Flush(), err)
			if err == nil && f.notable && !notable {
				fmt.Fprintln(s.err, "There are no important events here.")
			}
			return err
		},
		ValidArgsFunction: completeRecordings,
	}
	f.read.add(c)
	flags := c.Flags()
	flags.StringVar(&f.filter, "filter", "", "print only events that match `CONDITIONS`")
	flags.BoolVar(&f.notable, "notable", false, "print only important events, like errors")
	flags.BoolVar(&f.real, "real", false, "print wall-clock durations too")
	flags.BoolVar(&f.asJSON, "json", false, "print a JSON object per line")
	flags.BoolVar(&f.explain, "explain", false, "say in sentences what happened and why")
	return c
}

// writeExplained prints the commands, and what happened in each step and why.
func writeExplained(out *bufio.Writer, v window.Part) error {
	t := v.Timeline()
	for i := v.From; i < v.Events(); {
		_, to := narrate.StepBounds(t, i)
		to = max(i+1, min(to, v.Events()))
		for part := range narrate.InstantParts(t, i, to) {
			at := t.Stamp(t.Event(part.From).At)
			if part.Command {
				fmt.Fprintf(out, "%s  > %s\n", at, t.Event(part.From).Text)
			} else if text := narrate.TellInstant(t, part.From, part.To); text != "" {
				fmt.Fprintf(out, "%s  %s\n", at, text)
			}
		}
		i = to
	}
	return out.Flush()
}

// writeEvents prints the events that a filter selects.
func writeEvents(ctx context.Context, w io.Writer, v window.Part, filter replay.Filter, f eventFlags) error {
	t := v.Timeline()
	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	return window.Select(ctx, v, filter, func(i int, e sm.Event) (err error) {
		isRealTime := e.Type == sm.Attributed && sm.IsReal(e.Key)
		switch {
		case isRealTime && !f.real && !f.asJSON, f.notable && !t.IsNotable(i):
		case f.asJSON:
			err = enc.Encode(t.EventJSON(i, f.real))
		case f.notable:
			_, err = fmt.Fprintf(w, "%8d  %s  %s\n", e.Seq, t.Stamp(e.At), narrate.Notable(t, i))
		default:
			_, err = fmt.Fprintf(w, "%8d  %s  %s\n", e.Seq, t.Stamp(e.At), t.Describe(i, f.real))
		}
		return err
	})
}
