package report

import (
	"fmt"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/incidents"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/explain/summary"
	"raftscope/replay"
)

// summarize writes the incidents of a run, and what is stuck where the page ends, whichever machine it is about.
func summarize(b *strings.Builder, v replay.View) {
	end := stuck.End(v)
	hanging := stuck.At(end)
	var lines []string
	for _, x := range hanging {
		lines = append(lines, human.Sentence(x.Line))
	}
	list(b, "Stuck at "+human.Roughly(end.Now()), lines)
	list(b, "In this run", summary.Sentences(v, summary.Besides(v, incidents.Of(v), hanging)))
}

func list(b *strings.Builder, title string, lines []string) {
	if len(lines) > 0 {
		fmt.Fprintf(b, "\n**%s:**\n\n", title)
	}
	for _, line := range lines {
		fmt.Fprintf(b, "- %s\n", prose(line))
	}
}
