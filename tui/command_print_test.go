//go:build slow

package tui

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/scenario"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/pane"
)

// everyPrint returns each print command, alone and with each of its options.
func everyPrint() []string {
	operands := map[string]string{"NODE:": " n1", "OPERATION:": " apply@last"}
	values := map[string]string{"--depth": " 1", "--kind": " append", "--field": " commitIndex"}
	all := []string{"print exec@last"}
	for _, p := range grammar.Prints() {
		line := "print " + string(p.What) + operands[firstWord(p.Doc)]
		switch p.What {
		case grammar.PrintPages:
			line = "print pages append@n1"
		case grammar.PrintView: // the cockpit shows the page itself
			continue
		}
		all = append(all, line)
		for _, option := range p.Options {
			if option != "--real" { // it differs between runs
				all = append(all, line+" "+option+values[option])
			}
		}
	}
	return all
}

func TestCockpitPrintsLikeAScenario(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const cluster = "cluster leader=n1"
	story := []string{"run until leader", "hold append n3 count=1", "write leader set x 1 wait", "break kind:truncate once ignore=2"}
	file := mustParse(t, strings.Join(slices.Concat([]string{cluster}, story, everyPrint()), "\n"))
	var transcript strings.Builder
	if _, err := scenario.Run(t.Context(), file, &transcript, scenario.Options{}); err != nil {
		t.Fatal(err)
	}
	outputs := regexp.MustCompile(`(?m)^> print .*\n((?: .*\n)*)`).FindAllStringSubmatch(transcript.String(), -1)
	if len(outputs) != len(everyPrint()) {
		t.Fatalf("%d outputs in:\n%.2000s", len(outputs), &transcript)
	}
	c := liveCockpit(t, cluster, 80, 24).lookIntoRaft()
	c.command(strings.Join(story, " ; "))
	for i, line := range everyPrint() {
		if c.command(line); c.dialog() == nil {
			t.Fatalf("%s: %s", line, c.message())
		}
		got := c.dialog().Key("y", "y").Action.(pane.CopyText).Text
		if want := outputs[i][1]; !slices.Equal(strings.Fields(got), strings.Fields(want)) { // a transcript is indented
			t.Errorf("%s: got\n%.1000s\nwant\n%.1000s", line, got, want)
		}
		c.keys("esc")
	}
}
