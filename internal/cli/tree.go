package cli

import (
	"cmp"
	"context"
	"fmt"
	"math"

	"github.com/spf13/cobra"

	"raftscope/internal/explain/inspect"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
)

func newTree(s streams) *cobra.Command {
	var read readFlags
	var tree inspect.TreePrinter
	var options grammar.PrintOptions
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
			r, err := s.openRun(c.Context(), paths, read, runRequirements{load: func(r *loadedRun) error {
				return r.loadTree(c.Context(), name, &tree)
			}})
			if err != nil {
				return err
			}
			for _, kind := range options.Kinds {
				if tree.View.Timeline().Kind(kind) == nil {
					return fmt.Errorf("--kind: this recording has no kind %q. To list the kinds, type: raftscope kinds", kind)
				}
			}
			if options.JSON {
				r.sayOmissions(r.omissions())
				return tree.Print(s.out, options)
			}
			return cmp.Or(tree.Print(s.out, options), writeOmissions(s.out, r.omissions()))
		},
		ValidArgsFunction: completeRecordings,
	}
	read.add(c)
	flags := c.Flags()
	flags.BoolVar(&tree.Up, "up", false, "print what caused it instead")
	flags.BoolVar(&options.All, "all", false, "add other writes' entries, reloaded copies and older entries' past")
	flags.BoolVar(&options.Moves, "moves", false, "print every change of state")
	flags.BoolVar(&options.Real, "real", false, "print wall-clock durations too")
	addNumber(flags, &options.Depth, "depth", 0, math.MaxInt, "print only `N` levels below the root (default: all)")
	flags.StringSliceVar(&options.Kinds, "kind", nil, "print only these `KINDS` and the path to them, like exec,append")
	addJSON(c, &options.JSON)
	return c
}

// loadTree sets the root and the view of a tree.
func (r *loadedRun) loadTree(ctx context.Context, name string, tree *inspect.TreePrinter) error {
	if err := r.seek(ctx); err != nil {
		return err
	}
	root, entry, err := r.rootOrInstall(ctx, name)
	if err != nil {
		return err
	}

	tree.View = r.view
	tree.Root = root.ID()
	tree.Entry = entry
	return nil
}

// rootOrInstall is root. But for an entry that its node only got in a snapshot, it returns the install, and another node's copy.
func (r *loadedRun) rootOrInstall(ctx context.Context, name string) (root *replay.Machine, entry sm.ID, err error) {
	root, notFound := r.root(ctx, name)
	if r.timeline == nil { // loading has failed
		return nil, 0, notFound
	}

	ref, err := cond.ParseRef(1, name, r.timeline.Scope())
	if notFound == nil || err != nil || ref.Form != cond.EntryAt {
		return root, 0, notFound
	}

	d, err := window.FindDelivery(ctx, r.view, ref)
	if err != nil || d.Install == 0 {
		return nil, 0, cmp.Or(err, notFound)
	}
	r.view = d.View
	r.timeline = d.View.Timeline()
	return d.View.Machine(d.Install).Machine, d.Entry, nil
}
