package serverlog

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Sentence says what the line means, and no more than it does. The server's name goes before it.
func (e *Event) Sentence() string { return e.fill(kindMeaningOf(e).sentence) }

// fill puts the values of a line into a template like "hears [nothing from $leader|from no leader][ in term $term]".
// Brackets divide it into parts. Each part becomes its first alternative whose values the line has, or else nothing.
func (e *Event) fill(template string) (text string) {
	for part := range strings.FieldsFuncSeq(template, func(c rune) bool { return c == '[' || c == ']' }) {
		for alternative := range strings.SplitSeq(part, "|") {
			complete := true
			filled := os.Expand(alternative, func(name string) string {
				value := e.value(name)
				complete = complete && value != ""
				return value
			})
			if complete {
				text += filled
				break
			}
		}
	}
	return text
}

// value returns the text for a name in a template, or nothing if the line lacks it.
func (e *Event) value(name string) string {
	voters := len(slices.DeleteFunc(slices.Clone(e.Members), func(m Member) bool { return m.Nonvoter }))
	switch name {
	case "peer":
		return cmp.Or(e.Peer, "a server")
	case "knownPeer":
		return e.Peer
	case "leader":
		return e.Leader
	case "error":
		return e.Err
	case "text":
		return e.Line.Text
	case "program":
		return e.Crash.Program
	case "reason":
		return e.fill(reasons[e.Kind][e.Reason])
	case "vote":
		return sayIf(e.PreVote, "pre-") + "vote"
	case "term":
		return sayIf(e.Term > 0, fmt.Sprint(e.Term))
	case "index":
		return sayIf(e.Index > 0, fmt.Sprint(e.Index))
	case "last":
		return sayIf(e.Last > 0, fmt.Sprint(e.Last))
	case "tally":
		return sayIf(e.Tally > 0, fmt.Sprint(e.Tally))
	case "votes":
		return sayIf(e.Tally > 0, human.Plural(e.Tally, "vote"))
	case "voters":
		return sayIf(e.Members != nil, human.Plural(voters, "voter"))
	case "nonvoters":
		return sayIf(len(e.Members) > voters, human.Plural(len(e.Members)-voters, "non-voter"))
	case "entries":
		return sayIf(e.Index > 0 && e.Last >= e.Index, catalog.Range{First: e.Index, Last: e.Last}.Entries())
	case "silence":
		return sayIf(e.Silence > 0, human.Duration(sm.Time(e.Silence)))
	case "percent":
		return sayIf(e.Percent > 0, fmt.Sprintf("%.3g", e.Percent))
	}
	panic("a sentence has the unknown value " + name)
}
