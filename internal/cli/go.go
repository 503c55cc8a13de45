package cli

import (
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"raftscope/internal/sidejobs/gocmd"
)

// exitStatus is returned by a subcommand that ends with this status. It has said why, or the program that it ran has.
type exitStatus int

func (s exitStatus) Error() string { return fmt.Sprint("exit status ", int(s)) }

func newGo(s streams) *cobra.Command {
	return &cobra.Command{
		Use:   "go build|run|test [ARGS]",
		Short: "Run the go command so that your raft nodes record",
		Long: "Run the go command so that each raft.NewRaft of your module records.\n\n" +
			"No file of the module changes. ARGS, the output and the exit status are the go\n" +
			"command's. After a failed test, raftscope prints what happened in its cluster,\n" +
			"and the line that opens it there.\n\n" +
			"A program only records if RAFTSCOPE_RECORD names a directory. With that variable,\n" +
			"the recordings of passed tests are kept too.\n\n" +
			"Tests record their commands and answers, unless RAFTSCOPE_PAYLOAD is off.",
		Example: "  raftscope go test ./...\n" +
			"  raftscope go build -o server ./cmd/server\n" +
			"  RAFTSCOPE_RECORD=recordings ./server",
		DisableFlagParsing: true,
		RunE: func(c *cobra.Command, args []string) error {
			if len(args) > 0 && slices.Contains([]string{"-h", "-help", "--help"}, args[0]) {
				return c.Help()
			}

			status, err := gocmd.Command{Args: args, Stdin: s.in, Stdout: s.out, Stderr: s.err}.Run(c.Context())
			if err == nil && status != statusOK {
				return exitStatus(status)
			}
			return err
		},
		ValidArgsFunction: func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
			if len(args) > 0 {
				return nil, cobra.ShellCompDirectiveDefault
			}
			return gocmd.Verbs, cobra.ShellCompDirectiveNoFileComp
		},
	}
}
