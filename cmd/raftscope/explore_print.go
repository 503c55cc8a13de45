package main

import (
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
	"time"

	"raftscope/engine/explore"
	"raftscope/engine/grammar"
	"raftscope/replay"
	"raftscope/replay/frames"
	"raftscope/replay/search"
)

// gapsMax is how many unfinished shards the summary lists.
const gapsMax = 10

// print prints the results of a search. If it is unfinished, the text says how to continue.
func (f *exploreFlags) print(w io.Writer, sum explore.Summary, unfinished bool) error {
	if f.json {
		return writeJSON(w, sum)
	}
	var b strings.Builder
	for _, bug := range sum.New {
		fmt.Fprintf(&b, "NEW  %s\n", bug.Classes[0].Class)
		fmt.Fprintf(&b, "     %s\n", bug.Sentence)
		fmt.Fprintf(&b, "     in %s, first with seed %d; %s\n", replay.Plural(bug.Count, "cluster"), bug.Seed, stageWords(bug.Stage, bug.Original, bug.Commands))
		fmt.Fprintf(&b, "     raftscope open %s\n\n", shellWord(bug.File))
	}
	if len(sum.Known) > 0 {
		table := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
		fmt.Fprintln(table, "KNOWN\tCLUSTERS\tFIRST SEED\tCOMMANDS\tSCENARIO")
		for _, bug := range sum.Known {
			commands := fmt.Sprint(bug.Commands)
			if bug.Stage != search.Shrunk {
				commands += ", not shrunk"
			}
			fmt.Fprintf(table, "%s\t%d\t%d\t%s\t%s\n", bug.Name, bug.Count, bug.Seed, commands, frames.Clean(bug.File))
		}
		table.Flush()
		b.WriteByte('\n')
	}
	writeExplored(&b, sum)
	fmt.Fprintf(&b, "= %s\n", foundWords(len(sum.New), len(sum.Known)))
	if unfinished {
		fmt.Fprintf(&b, "To continue, type: raftscope explore --out %s\n", shellWord(sum.Dir))
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// writeExplored says what a search has explored, and what is missing.
func writeExplored(b *strings.Builder, sum explore.Summary) {
	options := sum.Flags()
	for _, path := range sum.From {
		options += " --from " + shellWord(path)
	}
	if sum.Shard != "" {
		options += " --shard " + sum.Shard
	}
	fmt.Fprintf(b, "options   %s\n", options)
	fmt.Fprintf(b, "explored  %s of virtual time: %s, %s, %d events\n", virtualWords(sum.Virtual), replay.Plural(sum.Seeds, "seed"), replay.Plural(sum.Clusters, "cluster"), sum.Events)
	fmt.Fprintf(b, "coverage  %d of %d pairs of a state or move and a fault\n", sum.Covered, sum.Coverable)
	for _, gap := range sum.Missing[:min(len(sum.Missing), gapsMax)] {
		of := ""
		if gap.Shard != "" {
			of = " of shard " + gap.Shard
		}
		fmt.Fprintf(b, "missing   %s%s, from seed %d\n", replay.Plural(gap.Seeds, "seed"), of, gap.Seed)
	}
	if more := len(sum.Missing) - gapsMax; more > 0 {
		fmt.Fprintf(b, "missing   seeds of %s. --json lists them\n", replay.Plural(more, "more shard"))
	}
}

func foundWords(fresh, known int) string {
	words := "nothing new"
	if fresh > 0 {
		words = replay.Plural(fresh, "new violation")
	}
	return words + ", " + replay.Plural(known, "known finding")
}

func stageWords(stage search.Stage, original, commands int) string {
	switch stage {
	case search.Shrunk:
		return fmt.Sprintf("shrunk from %d to %s", original, replay.Plural(commands, "command"))
	case search.Failed:
		return replay.Plural(commands, "command") + ", which did not show it a second time"
	}
	return replay.Plural(commands, "command") + ", not shrunk yet"
}

// virtualWords rounds virtual time: "45s", "12m", "24h3m".
func virtualWords(d time.Duration) string {
	if d >= 10*time.Minute {
		return grammar.FormatDuration(d.Round(time.Minute))
	}
	return grammar.FormatDuration(d.Round(time.Second))
}
