package cli

import (
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/inspect"
	"raftscope/internal/scenario"
	"raftscope/replay"
	"raftscope/replay/window"
)

func newLogs(s streams) *cobra.Command {
	var views bool
	var read readFlags
	c := newState(s, &read, "logs", "Print the raft logs of all nodes side by side", true,
		func(v replay.View, w io.Writer) error {
			if views && v.Timeline().Traced() {
				return fmt.Errorf("--views: %w. To see what it has, use tree, logs or events", errTraced)
			}
			return inspect.PrintLogs(w, v, views)
		})
	c.Flags().BoolVar(&views, "views", false, "also compare raft, its store, the FSM and the leader's view")
	addServerLogs(c, s, &read)
	return c
}

// addServerLogs adds the flags that write what raft logged on each node, instead of printing the entries.
func addServerLogs(c *cobra.Command, s streams, read *readFlags) {
	var dir string
	var opt scenario.LogOptions
	flags, printEntries := c.Flags(), c.RunE
	flags.StringVar(&dir, "server-logs", "", "write the lines that raft logged into `DIR`/NODE.log")
	flags.StringVar(&opt.Level, "level", "", "the lowest `LEVEL` for --server-logs, like info")
	c.Example += "\n  raftscope logs run.rsc --server-logs out --level info"
	c.RunE = func(c *cobra.Command, args []string) error {
		switch err := notBoth(flags, "server-logs", "views"); {
		case err != nil:
			return misuse(err)
		case dir == "" && opt.Level != "":
			return misusef("--level only works with --server-logs")
		case dir == "":
			return printEntries(c, args)
		}
		opt.JSON, _ = flags.GetBool("json")
		r, err := withCluster(s.openRun(c.Context(), args, *read, verified))
		if err != nil {
			return err
		}
		r.sayOmissions(r.omissions())
		opt.From = r.from
		paths, err := scenario.SaveLogs(c.Context(), dir, r.view, opt)
		for _, path := range paths {
			fmt.Fprintln(s.out, human.Clean(path))
		}
		return err
	}
}

func newNodes(s streams) *cobra.Command {
	return newState(s, &readFlags{}, "nodes", "Print the role, term and indexes of each node", false,
		replay.View.NodesText)
}

// newState returns a command that prints the state of the nodes at a moment.
func newState(s streams, read *readFlags, name, short string, logs bool, text func(replay.View, io.Writer) error) *cobra.Command {
	var asJSON bool
	c := &cobra.Command{
		Use: name + " [flags] FILE...", Short: short,
		Example: "  raftscope " + name + " run.rsc --at 1.5s",
		Args:    someFiles,
		RunE: func(c *cobra.Command, args []string) error {
			r, err := s.openRun(c.Context(), args, *read, runRequirements{})
			if err != nil {
				return err
			}
			if !r.timeline.Records().Roles {
				return r.noRoles()
			}
			if !asJSON {
				if err := text(r.view, s.out); err != nil {
					return err
				}
				return writeOmissions(s.out, r.omissions())
			}
			r.sayOmissions(r.omissions())
			end, err := r.run.End(c.Context())
			if err != nil {
				return err
			}
			return printNodesJSON(c.Context(), s.out, r.view, end.Roster(), logs)
		},
		ValidArgsFunction: completeRecordings,
	}
	read.add(c)
	addJSON(c, &asJSON)
	return c
}

// printNodesJSON prints View.NodesJSON. A window lacks the older entries of a log, but never all of them.
func printNodesJSON(ctx context.Context, w io.Writer, v replay.View, names []string, logs bool) error {
	all := v.NodesJSON(names, logs)
	withLog := slices.DeleteFunc(slices.Clone(all), func(n replay.NodeJSON) bool { return len(n.Log) == 0 })
	return writeJSONLists(w, all, func(nth int, add func(replay.EntryJSON) error) error {
		return window.EachEntry(ctx, v, withLog[nth].Node, func(m replay.MachineView) error { return add(m.EntryJSON()) })
	})
}
