package cli

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"raftscope/engine"
)

// roff escapes text for a manual page.
var roff = strings.NewReplacer(`\`, `\e`, "-", `\-`, "\n.", "\n\\&.", "\n'", "\n\\&'")

// manExitStatus is a section of the manual page that no command's help contains.
const manExitStatus = `.SH EXIT STATUS
.TP
0
Success.
.TP
1
An expectation failed, raft broke an invariant, clients got responses that are not linearizable, or two runs differ. Or the cluster
died or got stuck, or the recording had to stop.
.TP
2
The command line or a file is wrong, or a scenario's command was refused or timed out.
.TP
128 + N
Signal N ended the program. After an interrupt the status is 130.
`

// writeMan writes the manual page, in roff. It has the help of all commands, the exit statuses and the environment.
func writeMan(w io.Writer, root *cobra.Command) error {
	var b strings.Builder
	fmt.Fprintf(&b, ".TH RAFTSCOPE 1 \"\" \"raftscope %s\"\n.ad l\n.nh\n", engine.Versions()["raftscope"])
	fmt.Fprintf(&b, ".SH NAME\nraftscope \\- %s\n", roff.Replace(root.Short))
	fmt.Fprintf(&b, ".SH SYNOPSIS\n.B raftscope\n[flags]\n.br\n.B raftscope\nCOMMAND [flags] [arguments]\n")
	fmt.Fprintf(&b, ".SH DESCRIPTION\n%s", describe(root))
	b.WriteString(".SH OPTIONS\n")
	common := flagHelp(root)
	for _, f := range common {
		f.write(&b)
	}
	b.WriteString(".SH COMMANDS\n")
	for _, c := range root.Commands() {
		fmt.Fprintf(&b, ".SS %s\n%s", roff.Replace(c.UseLine()), describe(c))
		var same []string
		for _, f := range flagHelp(c) {
			if slices.Contains(common, f) {
				same = append(same, strings.Fields(f.name)[0])
			} else {
				f.write(&b)
			}
		}
		if same != nil {
			fmt.Fprintf(&b, ".PP\nFrom OPTIONS above: %s.\n", roff.Replace(strings.Join(same, ", ")))
		}
	}
	b.WriteString(manExitStatus)
	writeManEnvironment(&b)
	return emit(w, b.String())
}

func writeManEnvironment(b *strings.Builder) {
	b.WriteString(".SH ENVIRONMENT\n")
	for _, v := range envVariables {
		text := strings.ReplaceAll(v.effect, "`", "")
		if v.page != "" {
			text += " See " + v.page + "."
		}
		fmt.Fprintf(b, ".TP\n.B %s\n%s\n", strings.Join(v.names, ", "), roff.Replace(text))
	}
}

// describe returns the description and the examples of a command, in roff.
func describe(c *cobra.Command) string {
	text := cmp.Or(c.Long, c.Short) + "\n"
	if c.Example != "" {
		text += "\nExamples:\n" + c.Example + "\n"
	}
	return roff.Replace(text)
}

// flagLine is a flag as in the help: "--record FILE", and its description.
type flagLine struct{ name, usage string }

func (f flagLine) write(b *strings.Builder) {
	fmt.Fprintf(b, ".TP\n.B %s\n%s\n", roff.Replace(f.name), roff.Replace(f.usage))
}

// flagHelp returns the flags of a command, without --help.
func flagHelp(c *cobra.Command) (flags []flagLine) {
	for _, f := range append(flagsIn(c, clusterSection), flagsIn(c, flagsSection)...) {
		if f.Name != "help" {
			flags = append(flags, flagLine{flagName(f), flagText(f)})
		}
	}
	return flags
}
