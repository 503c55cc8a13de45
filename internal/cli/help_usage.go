package cli

import (
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/charmbracelet/x/term"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftscope/internal/base/human"
)

// Sections of flags in the help.
const (
	flagsSection   = "Flags"
	clusterSection = "Cluster flags"
)

// mainGroup is the group of the commands that the help explains.
const mainGroup = "Main commands"

// sectionKey is the annotation with the section of a flag. The default is flagsSection.
const sectionKey = "section"

const (
	nameColumns     = 24 // after a longer flag, the text starts on the next line
	plainColumns    = 80 // if the output is no terminal
	helpColumnsLeft = 20 // smallest width of the text, even on a narrow terminal
)

// helpWidth returns the width of help texts on out.
func helpWidth(out io.Writer) int {
	if f, ok := out.(*os.File); ok {
		if width, _, err := term.GetSize(f.Fd()); err == nil && width > 0 {
			return min(width, docWidth)
		}
	}
	return plainColumns
}

// writeUsage prints the help of a command after its description.
func writeUsage(out io.Writer, c *cobra.Command, width int) error {
	var b strings.Builder
	b.WriteString("Usage:\n")
	for form := range strings.SplitSeq(c.Use, " | "+c.Name()) {
		form = strings.TrimSpace(strings.TrimPrefix(form, c.Name()))
		fmt.Fprintf(&b, "  %s\n", strings.TrimSpace(c.CommandPath()+" "+form))
	}
	if c.HasAvailableSubCommands() {
		fmt.Fprintf(&b, "  %s COMMAND [flags]\n", c.CommandPath())
	}
	if c.HasExample() {
		fmt.Fprintf(&b, "\nExamples:\n%s\n", c.Example)
	}
	if c.HasAvailableSubCommands() {
		writeCommands(&b, c, width)
	}
	writeFlags(&b, c, flagsSection, width)
	if len(flagsIn(c, clusterSection)) > 0 {
		fmt.Fprintf(&b, "\nFor --nodes, --seed and the other cluster flags, type %s help %s.\n", c.Root().CommandPath(), clusterTopic)
	}
	if c.HasAvailableSubCommands() {
		fmt.Fprintf(&b, "For a command, type %s help COMMAND. For the keys, %[1]s help %s.\n", c.CommandPath(), keysTopic)
	}
	return emit(out, b.String())
}

// writeCommands explains the main commands. It only names the others, so that the help fits one screen.
func writeCommands(b *strings.Builder, c *cobra.Command, width int) {
	fmt.Fprintf(b, "\n%s:\n", mainGroup)
	names, column := map[string][]string{}, 0
	for _, sub := range c.Commands() {
		if sub.GroupID == mainGroup {
			fmt.Fprintf(b, "  %-8s%s\n", sub.Name(), sub.Short)
			continue
		}
		names[sub.GroupID] = append(names[sub.GroupID], sub.Name())
		column = max(column, len(sub.GroupID)+2)
	}
	b.WriteString("\nMore commands:\n")
	for _, group := range c.Groups() {
		if group.ID != mainGroup {
			b.WriteString(human.Hang(fmt.Sprintf("  %-*s", column, group.Title), strings.Join(names[group.ID], ", "), max(width, column+helpColumnsLeft)))
		}
	}
}

// rareFlags are left out of the help. The man page and the completion have them.
var rareFlags = []string{"stats"}

// writeFlags prints a section of the flags, unless it is empty.
func writeFlags(b *strings.Builder, c *cobra.Command, section string, width int) {
	flags := slices.DeleteFunc(flagsIn(c, section), func(f *pflag.Flag) bool { return slices.Contains(rareFlags, f.Name) })
	if len(flags) == 0 {
		return
	}
	fmt.Fprintf(b, "\n%s:\n", section)
	column := 0
	for _, f := range flags {
		if n := len(flagName(f)); n <= nameColumns {
			column = max(column, n)
		}
	}
	for _, f := range flags {
		writeFlag(b, f, column+4, max(width, column+4+helpColumnsLeft))
	}
}

// flagsIn returns the visible flags of a section.
func flagsIn(c *cobra.Command, section string) (flags []*pflag.Flag) {
	c.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if !f.Hidden && sectionOf(f) == section {
			flags = append(flags, f)
		}
	})
	return flags
}

func sectionOf(f *pflag.Flag) string {
	if of := f.Annotations[sectionKey]; len(of) > 0 {
		return of[0]
	}
	return flagsSection
}

// flagName returns a flag with its value: "--record FILE".
func flagName(f *pflag.Flag) string {
	value, _ := pflag.UnquoteUsage(f)
	name := strings.TrimSpace("--" + f.Name + " " + value)
	if f.Shorthand != "" {
		name = "-" + f.Shorthand + ", " + name
	}
	return name
}

// flagText returns what a flag does, and its default.
func flagText(f *pflag.Flag) string {
	_, text := pflag.UnquoteUsage(f)
	switch {
	case f.Name == "help":
		text = "show this help"
	case strings.HasSuffix(text, ")") && f.DefValue != "" && f.Value.Type() != "bool":
		text = fmt.Sprintf("%s, default %s)", strings.TrimSuffix(text, ")"), f.DefValue)
	case f.DefValue != "" && f.DefValue != "[]" && f.Value.Type() != "bool":
		text += fmt.Sprintf(" (default %s)", f.DefValue)
	}
	return strings.Join(strings.Fields(text), " ")
}

// writeFlag prints a flag. Its text starts at the given column.
func writeFlag(b *strings.Builder, f *pflag.Flag, column, width int) {
	name := flagName(f)
	if len(name)+4 > column {
		b.WriteString("  " + name + "\n")
		name = ""
	}
	b.WriteString(human.Hang(fmt.Sprintf("  %-*s", column-2, name), flagText(f), width))
}
