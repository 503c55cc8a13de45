package magic

import (
	"regexp"
	"slices"
	"strings"

	"raftscope/internal/base/plaintext"
)

// Output is the noun phrase for a file that passes IsOutput.
const Output = "output of raftscope, and no log (an export only opens as NDJSON, with its header first and one object on each line)"

// outputNames has, for each of raftscope's exports and JSON outputs, names that only come together there.
var outputNames = []string{
	// NDJSON, events and kinds. In a table without a header, only the types of the events remain.
	"format seed versions", "name doc states", "event seq at type", "node life text", "node machine kind", "born moved attributed",
	// CSV, OTLP and HTML.
	"run seq at_ns", "run seed digest", "raftscope.run", "raftscope.state", "--on-disk --on-compute",
	// open and recover.
	"topic severity headline", "findings topic text", "first last standing", "file number level text", "keep outcomes",
	// The other commands.
	"violations damage", "rule sentence machines", "node life last_term", "machine motion", "machine call command", "verdict keys calls",
	"average parts took", "same_until", "seeds_planned", "covered coverable", "figures leaderless", "name doc needs",
}

// logSign matches what raftscope never writes there: a key of a logger or a collector, or a time of day before a line's first value.
var logSign = regexp.MustCompile(`"(@message|@?timestamp|MESSAGE|msg|ts)" ?:|(?m)^[^"{,;\t\n]*\d:\d\d:\d\d`)

// IsOutput reports whether a file that begins with these bytes is raftscope's own output. That quotes raft, so it could pass for a log.
// Only names count, because tools like jq change the layout, the order and the format, and drop records.
func IsOutput(begin []byte) bool {
	text := string(plaintext.Decode(begin[:min(len(begin), Size)]))
	cells := map[string]bool{}
	for cell := range strings.FieldsFuncSeq(text, func(r rune) bool { return strings.ContainsRune("{}[]:,;|\t\n", r) }) {
		cells[strings.Trim(cell, ` "`)] = true
	}
	return !logSign.MatchString(text) && slices.ContainsFunc(outputNames, func(names string) bool {
		return !slices.ContainsFunc(strings.Fields(names), func(name string) bool { return !cells[name] })
	})
}
