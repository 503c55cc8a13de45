package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/paper"
	"raftscope/tui"
)

// Topics of the help that are not commands.
const (
	keysTopic    = "KEYS"
	clusterTopic = "cluster"
)

// clusterHelp comes before the list of the cluster flags.
const clusterHelp = `These flags set up the cluster of raftscope and of raftscope explore. In a
scenario, they are the options of the first command: cluster nodes=5 seed=7.
Those with a capital letter are fields of raft.Config. LO..HI is a random delay
in this range.

Examples:
  raftscope --nodes 5 --seed 7
  raftscope --disk 10ms --net 1ms..3ms    slow disks, a fast network
  raftscope --clock=wall                  real timers and disks, with fsync
`

func newHelp(s streams) *cobra.Command {
	var man bool
	c := &cobra.Command{
		Use:   "help [flags] [COMMAND | " + clusterTopic + " | " + keysTopic + " | " + paper.Topic + "]",
		Short: "Explain a command, the cluster flags, or the keys of the cockpit",
		Example: "  raftscope help run\n  raftscope help " + clusterTopic + "\n  raftscope help " + keysTopic +
			"\n  raftscope help " + paper.Topic + "    " + paper.Title + "\n  raftscope help --man | man -l -",
		RunE: func(c *cobra.Command, args []string) error {
			root := c.Root()
			switch {
			case man:
				if len(args) > 0 {
					fmt.Fprintln(s.err, "raftscope: warning: --man prints the page of all commands, and takes no argument")
				}
				return writeMan(s.out, root)
			case len(args) == 0:
				return root.Help()
			case len(args) > 1:
				return &usageError{root.CommandPath(), fmt.Errorf("got %d arguments, expected one command or topic", len(args))}
			case args[0] == keysTopic || args[0] == "keys":
				return tui.KeysText(s.out)
			case args[0] == paper.Topic:
				return emit(s.out, paperHelp(helpWidth(s.out)))
			case args[0] == clusterTopic:
				var b strings.Builder
				writeFlags(&b, root, clusterSection, helpWidth(s.out))
				return emit(s.out, human.Advice(clusterHelp)+b.String())
			}
			for _, sub := range root.Commands() {
				if sub.Name() == args[0] {
					sub.InitDefaultHelpFlag()
					return sub.Help()
				}
			}
			return &usageError{root.CommandPath(), human.Unknown("help topic", args[0], helpTopics(root))}
		},
		ValidArgsFunction: completeUpTo(1, func(c *cobra.Command, _ []string, _ string) ([]string, cobra.ShellCompDirective) {
			return helpTopics(c.Root()), cobra.ShellCompDirectiveNoFileComp
		}),
	}
	c.Flags().BoolVar(&man, "man", false, "print the manual page, in roff")
	return c
}

func helpTopics(root *cobra.Command) []string {
	return append(commandNames(root), clusterTopic, keysTopic, paper.Topic)
}

// paperHelp lists the differences from the Raft paper, in lines of a width.
func paperHelp(width int) string {
	var b strings.Builder
	b.WriteString("This is " + paper.Title + ".\n")
	for _, d := range paper.Differences {
		fmt.Fprintf(&b, "\n%s (%s:%d)\n", d.Subject, d.Source.File, d.Source.Line)
		for _, note := range d.Notes() {
			b.WriteString(human.Hang(fmt.Sprintf("  %-11s", note.Label), note.Text, width))
		}
	}
	return b.String()
}

// shells lists the shells with a completion script.
var shells = []string{"bash", "zsh", "fish", "powershell"}

func newCompletion(s streams) *cobra.Command {
	return &cobra.Command{
		Use:   "completion SHELL",
		Short: "Print a completion script for your shell",
		Long: "Print a completion script for bash, zsh, fish or powershell. Add the line for\n" +
			"your shell to its startup file:\n\n" +
			"  bash        source <(raftscope completion bash)\n" +
			"  zsh         source <(raftscope completion zsh)\n" +
			"  fish        raftscope completion fish | source\n" +
			"  powershell  raftscope completion powershell | Out-String | Invoke-Expression\n\n" +
			"bash needs the package bash-completion. In zsh, the line goes after compinit.",
		Args:      argCount(1, 1, "a SHELL: "+human.OneOf(shells)),
		ValidArgs: shells,
		RunE: func(c *cobra.Command, args []string) error {
			root := c.Root()
			switch args[0] {
			case "bash":
				return root.GenBashCompletionV2(s.out, true)
			case "zsh":
				return root.GenZshCompletion(s.out)
			case "fish":
				return root.GenFishCompletion(s.out, true)
			case "powershell":
				return root.GenPowerShellCompletionWithDesc(s.out)
			}
			return misuse(human.Unknown("shell", args[0], shells))
		},
	}
}
