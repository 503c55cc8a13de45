package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strings"

	"github.com/spf13/cobra"

	"raftscope"
	"raftscope/engine/share"
	"raftscope/lesson"
)

func newOpen(s streams) *cobra.Command {
	var look cockpitFlags
	var record recordFlags
	c := &cobra.Command{
		Use:   "open [flags] [SCENARIO | RECORDING | LINE]",
		Short: "Step through a scenario in the cockpit, or list all scenarios",
		Long: "Open a scenario in the cockpit. Each page says what will happen. Press space to\n" +
			"see it happen, and to continue to the next page. Between pages, you can look\n" +
			"around and try other things.\n\n" +
			"SCENARIO is the name of a scenario that ships with raftscope, or a file. Without\n" +
			"it, the command lists the scenarios by topic.\n\n" +
			"A RECORDING opens as with raftscope replay.\n\n" +
			"LINE begins with " + share.Prefix + " and comes from raftscope share. It opens the sender's\n" +
			"run, live, at the moment that was shared.",
		Example: "  raftscope open\n  raftscope open election",
		Args: func(c *cobra.Command, args []string) error {
			if len(args) > 0 && share.IsLine(args[0]) { // it may have been broken into several words
				return nil
			}
			return arguments(0, 1, "the name of a SCENARIO, or none")(c, args)
		},
		RunE: func(c *cobra.Command, args []string) error {
			if err := cmp.Or(look.check(), record.check(c.Flags())); err != nil {
				return &usageError{c.CommandPath(), err}
			}
			if len(args) == 0 {
				return listScenarios(s.out, columns(s.out))
			}
			if args[0] == stdinName {
				return errors.New("open cannot read a scenario from standard input, which is the keyboard: expected a file")
			}
			run, err := opened(strings.Join(args, ""), record, s.err)
			if errors.Is(err, errRecording) && !c.Flags().Changed("record") {
				return replayFile(c, s, look, args[0], false)
			}
			if err != nil {
				return err
			}
			run.record = record
			term, err := s.terminal("raftscope run SCENARIO")
			if err != nil {
				return err
			}
			p := &cockpit{s: s, term: term, flags: look}
			return cleanly(c, s, func() error { return p.showLive(c.Context(), run) })
		},
		ValidArgsFunction: completeScenario,
	}
	look.add(c)
	record.add(c.Flags())
	return c
}

// opened returns the run of a scenario or of a shared line.
func opened(what string, record recordFlags, w io.Writer) (liveRun, error) {
	if share.IsLine(what) {
		return shared(what, w)
	}
	file, err := readScenario(what, nil)
	if err != nil {
		return liveRun{}, err
	}
	return liveRun{cluster: file.Cluster, lesson: lesson.Of(file), name: file.Name}, record.checkInputs(file)
}

// scenarioNames returns the names of the scenarios that ship with the program.
func scenarioNames() []string { return namesIn(raftscope.Scenarios) }

func namesIn(shipped fs.FS) (names []string) {
	files, _ := fs.ReadDir(shipped, ".") // it is in memory
	for _, f := range files {
		names = append(names, strings.TrimSuffix(f.Name(), scenarioEnd))
	}
	return names
}

// listScenarios prints the scenarios by topic, each with the question that it answers.
// width is the largest length of a line.
func listScenarios(w io.Writer, width int) error {
	column := 0
	for _, name := range scenarioNames() {
		column = max(column, len(name))
	}
	column += 4 // spaces before and after the name
	var b strings.Builder
	for _, topic := range raftscope.Topics {
		b.WriteString(topic.Title + "\n")
		for _, name := range topic.Scenarios {
			var question strings.Builder
			wrapTo(&question, max(width, 2*column), strings.Repeat(" ", column), raftscope.Question(name))
			fmt.Fprintf(&b, "  %-*s%s", column-2, name, question.String()[column:])
		}
		b.WriteByte('\n')
	}
	fmt.Fprintf(&b, "To begin, type:  raftscope open %s\nThen press space to continue from page to page.\n", raftscope.Topics[0].Scenarios[0])
	_, err := io.WriteString(w, b.String())
	return err
}

// completeScenario completes the names of scenarios, or else of files.
func completeScenario(_ *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	var found []string
	for _, name := range scenarioNames() {
		if strings.HasPrefix(name, word) {
			found = append(found, cobra.CompletionWithDesc(name, raftscope.Question(name)))
		}
	}
	return found, cobra.ShellCompDirectiveDefault
}
