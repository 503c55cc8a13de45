package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"raftscope/internal/human"
	"raftscope/tui"
)

// keysTopic is the help topic about the keys of the cockpit.
const keysTopic = "KEYS"

func newHelp(s streams) *cobra.Command {
	var man bool
	c := &cobra.Command{
		Use:     "help [flags] [COMMAND | " + keysTopic + "]",
		Short:   "Explain a command, or the keys of the cockpit",
		Example: "  raftscope help run\n  raftscope help " + keysTopic + "\n  raftscope help --man | man -l -",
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
				return &usageError{root.CommandPath(), fmt.Errorf("got %d arguments, expected one command, or %s", len(args), keysTopic)}
			case args[0] == keysTopic || args[0] == "keys":
				return tui.KeysText(s.out)
			}
			for _, sub := range root.Commands() {
				if sub.Name() == args[0] {
					sub.InitDefaultHelpFlag()
					return sub.Help()
				}
			}
			return unknownTopic(root, args[0])
		},
		ValidArgsFunction: func(c *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
			if len(args) > 0 {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}
			return append(commandNames(c.Root()), keysTopic), cobra.ShellCompDirectiveNoFileComp
		},
	}
	c.Flags().BoolVar(&man, "man", false, "print the manual page, in roff")
	return c
}

func unknownTopic(root *cobra.Command, word string) error {
	return &usageError{root.CommandPath(), human.Unknown("help topic", word, append(commandNames(root), keysTopic))}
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
		Args:      arguments(1, 1, "a SHELL: "+human.OneOf(shells)),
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
			return &usageError{c.CommandPath(), human.Unknown("shell", args[0], shells)}
		},
	}
}
