package cli

import (
	"context"
	"fmt"
	"math"
	"strings"

	"github.com/spf13/cobra"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/report"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
)

func newTree(s streams) *cobra.Command {
	var read readFlags
	var up, asJSON bool
	var options replay.Options
	var style replay.Style
	c := &cobra.Command{
		Use:   "tree [flags] FILE... [ROOT]",
		Short: "Print a write, or anything else, with everything it caused",
		Long: "Print a write, or anything else, with everything it caused on all nodes.\n\n" +
			filesHelp + "\n\n" +
			"ROOT says where to begin:\n" +
			"  exec#12    the request with ID 12\n" +
			"  exec@3     the third request\n" +
			"  append@n2  the newest append on n2\n" +
			"  n3:2/5     the entry on n3 with term 2 and index 5\n" +
			"Without ROOT, the tree begins at the newest write or, if there is none, at the\n" +
			"newest election. The last argument is ROOT, unless it is a file or ends in .rsc.",
		Example: "  raftscope tree run.rsc\n" +
			"  raftscope tree run.rsc exec@3 --moves\n" +
			"  raftscope tree n1.rsc n2.rsc n3.rsc exec@3",
		Args: someFilesAndRoot,
		RunE: func(c *cobra.Command, args []string) error {
			paths, name := splitRoot(args)
			var v, then replay.View
			var id sm.ID
			_, err := s.openRun(c.Context(), paths, read, needs{load: func(r *recording) (err error) {
				v, then, id, err = r.loadTree(c.Context(), name)
				return err
			}})
			if err != nil {
				return err
			}
			root, running := v.Machine(id).Machine, then.Machine(id).Machine
			for _, kind := range options.Kinds {
				if v.Timeline().Kind(kind) == nil {
					return fmt.Errorf("--kind: this recording has no kind %q. To list the kinds, type: raftscope kinds", kind)
				}
			}
			options.Story = !asJSON // programs rely on the rows of JSON
			options.Waits = latency.TreeWaits(then, running)
			tree := v.Tree(root, options)
			if up {
				tree = v.UpTree(root, options)
			}
			if asJSON {
				return tree.JSON(s.out, style)
			}
			if err := tree.Text(s.out, style); err != nil || facts.MissedBy(then, then.Of(running)).Writes == 0 {
				return err
			}
			// A read causes nothing, so its rows cannot show what it has missed.
			h, why := narrate.Describe(then, running, nil)
			_, err = fmt.Fprintf(s.out, "\n%s\n%s\n", strings.TrimSpace(h.Text+" "+h.More), why)
			return err
		},
		ValidArgsFunction: completeRecordings,
	}
	read.add(c)
	flags := c.Flags()
	flags.BoolVar(&up, "up", false, "print what caused it instead")
	flags.BoolVar(&options.All, "all", false, "print other writes' entries and the past of older ones too")
	flags.BoolVar(&style.Moves, "moves", false, "print every change of state")
	flags.BoolVar(&style.Real, "real", false, "print wall-clock durations too")
	addNumber(flags, &options.Depth, "depth", 0, math.MaxInt, "print only `N` levels below the root (default: all)")
	flags.StringSliceVar(&options.Kinds, "kind", nil, "print only these `KINDS` and the path to them, like exec,append")
	addJSON(c, &asJSON)
	return c
}

// loadTree finds the root of a tree. v has the tree at the moment of the flags, and during has what happened while the root ran.
// They only differ in a long run.
func (r *recording) loadTree(ctx context.Context, name string) (v, during replay.View, root sm.ID, err error) {
	if ref, err := cond.ParseRef(1, name, cond.Scope{}); err == nil && r.at == "" && !r.in.cutsLater() {
		if old, ok := r.run.FindOld(ctx, ref); ok {
			warnOfJoin(r.warn, old.End.Timeline().Join())
			return old.End, old.During, old.End.Find(ref).ID(), nil
		}
	}
	if err := r.seek(ctx); err != nil {
		return v, v, 0, err
	}
	m, err := r.root(ctx, name)
	if err != nil {
		return v, v, 0, err
	}
	during, err = report.Near(ctx, r.view, m)
	return r.view, during, m.ID(), err
}
