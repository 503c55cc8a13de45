package html

import (
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
)

// The largest numbers of characters that a page takes of a text.
const (
	nameMax = 80
	textMax = 700
)

// clean returns a text from a recording as it can be on a page.
func clean(text string) string { return human.Clean(human.Clip(text, textMax)) }

func cleanAll(texts []string) (all []string) {
	for _, text := range texts {
		all = append(all, clean(text))
	}
	return all
}

// cleanLabel cleans a name or a label.
func cleanLabel(text string) string { return human.Clean(human.Clip(text, nameMax)) }

// sentences joins the texts that are not empty.
func sentences(texts ...string) string {
	return clean(strings.Join(strings.Fields(strings.Join(texts, " ")), " "))
}

// moment returns a time in the run: "3.330 s", or a time of day if the run comes from server logs.
func (b *pageBuilder) moment(at sm.Time) string {
	if b.t.Records().TimesOfDay {
		return b.t.Calendar().Short(at)
	}
	return human.NoBreak(human.Rounded(at, 3))
}

// label says what a machine does, in one text.
func (b *pageBuilder) label(m *replay.Machine) string {
	l := narrate.LabelOf(b.v, m)
	return cleanLabel(strings.TrimSpace(l.What + " " + l.Detail))
}

// percent is a place on an axis, from 0 to 100.
type percent float64

func (p percent) String() string {
	return strings.TrimSuffix(strings.TrimRight(strconv.FormatFloat(float64(p), 'f', 2, 64), "0"), ".") + "%"
}

// share returns which part of a whole a time is. Times in a damaged recording can be anything, so it stays on the axis.
func share(part, whole sm.Time) percent {
	return percent(100 * min(max(float64(part)/float64(max(whole, 1)), 0), 1))
}

// atMost returns the first n things of a list.
func atMost[T any](n int, all []T) []T { return all[:min(len(all), n)] }

// signClass is the class of the sign before a finding or a tree, or in the overview. Most signs are those of the cockpit.
type signClass string

const (
	markNone    signClass = "plain"
	markGood    signClass = "good"
	markBad     signClass = "bad"
	markRemoved signClass = "removed"
	markFault   signClass = "fault"
	markOpen    signClass = "open"
	markWarning signClass = "odd"
)

// Sign returns the character of a mark.
func (m signClass) Sign() string {
	return signs[m]
}

var signs = map[signClass]string{
	markGood:    "✓",
	markBad:     "✗",
	markRemoved: "✂\ufe0e", // the cockpit has ×, which looks like ✗ in a browser
	markFault:   "◆",
	markWarning: "!",
	markOpen:    "…",
}
