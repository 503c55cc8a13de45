package narrate

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Sentence turns a clause into a sentence: with a capital letter, unless it begins with the name of
// a node or a machine, and with a period. The result is safe to print to a terminal.
func Sentence(v replay.View, clause string) string {
	clause = human.Clean(clause)
	first, _, _ := strings.Cut(clause, " ")
	name, _, _ := strings.Cut(first, "'")
	if strings.Contains(first, "#") || slices.Contains(v.Roster(), strings.TrimRight(name, ",;:")) {
		return human.Sentence(clause)
	}
	return human.Sentence(human.Capital(clause))
}

// tense picks one of two wordings.
type tense func(present, past string) string

func inPresent(present, _ string) string { return present }
func inPast(_, past string) string       { return past }

// nodeReference is how a clause refers to a node.
type nodeReference struct{ it, its string }

var byPronoun = nodeReference{it: "it", its: "its"}

func byName(node string) nodeReference { return nodeReference{it: node, its: node + "'s"} }

// newestEffect returns the newest effect of a kind, or the zero view. An empty role matches all.
func newestEffect(v replay.View, m replay.MachineView, kind *sm.Kind, role string) replay.MachineView {
	return facts.Effect(v, m, func(e replay.MachineView, is string) bool {
		return e.Kind().Model() == kind && (role == "" || is == role)
	})
}

const (
	LabelMax  = 48 // bytes of a label, which holds a user's keys and values
	ReasonMax = 160
	namesMax  = 5 // names in a list
)

// clipLabel shortens a label or a name from a recording.
func clipLabel(text string) string { return human.Clip(text, LabelMax) }

// clipReason shortens an error or a reason from a recording.
func clipReason(text string) string { return human.ClipError(text, ReasonMax) }

// colonReason is Colon for an error or a reason from a recording.
func colonReason(text string) string { return Colon(clipReason(text)) }

// outOf is "2 of 3".
func outOf(some, all int) string { return strconv.Itoa(some) + " of " + strconv.Itoa(all) }

func itoa(n uint64) string { return strconv.FormatUint(n, 10) }

// List joins names: "n1, n2 and n3". It names only the first few of many.
func List(names []string) string { return listWith(names, " and ") }

// listWith is List with any conjunction.
func listWith(names []string, conjunction string) string {
	last := len(names) - 1
	switch {
	case len(names) > namesMax:
		return strings.Join(names[:namesMax-1], ", ") + conjunction + strconv.Itoa(len(names)-namesMax+1) + " more"
	case last > 0:
		return strings.Join(names[:last], ", ") + conjunction + names[last]
	}
	return strings.Join(names, "")
}

// listDoes is List with the verb that agrees with it: "n1 is", "n1 and n2 are".
func listDoes(names []string, one, several string) string {
	return List(names) + human.Pick(len(names), one, several)
}

// addName appends a name unless the list has it.
func addName(names []string, name string) []string {
	if slices.Contains(names, name) {
		return names
	}
	return append(names, name)
}

// Entries is "entry 4" or "entries 4–6".
func Entries(first, last uint64) string { return catalog.Range{First: first, Last: last}.Entries() }

// EntriesAre is entries with a verb: "entry 4 is", "entries 4–6 are".
func EntriesAre(first, last uint64, is, are string) string {
	if first == last {
		return Entries(first, last) + " " + is
	}
	return Entries(first, last) + " " + are
}

// entriesOf names the entries in a machine's subject, such as "4..6".
func entriesOf(subject string) string {
	if r, ok := catalog.ParseRange(subject); ok {
		return r.Entries()
	}
	return "entries"
}

// formOf returns what a machine's label is.
func formOf(m replay.MachineView) catalog.LabelForm { return catalog.ParseLabel(m.Label()).Form }

// isSet reports whether a client's call only sets a key, so that its result says nothing.
func isSet(m replay.MachineView) bool {
	return m.App() == "" && catalog.ParseRequest(m.Label()).Verb == catalog.VerbSet
}

// nameWithLabel is "exec#30 (set x 1)".
func nameWithLabel(m replay.MachineView) string {
	return m.Name() + Around(" (", clipLabel(m.Label()), ")")
}

// callName names a client's request by its command: "set x 1".
func callName(m replay.MachineView) string { return clipLabel(requestWords(m)) }

// firstClause returns the beginning of a doc up to its first punctuation mark.
func firstClause(doc string) string {
	end := len(doc)
	for _, stop := range []string{". ", ": ", "; ", " ("} {
		if i := strings.Index(doc, stop); i > 0 {
			end = min(end, i)
		}
	}
	return clipReason(strings.TrimSuffix(doc[:end], "."))
}

// lower makes the first letter lower case, unless the first word is an acronym or a name in code.
func lower(s string) string {
	if len(s) < 2 || s[0] < 'A' || s[0] > 'Z' {
		return s
	}
	word, _, _ := strings.Cut(s, " ")
	if strings.ToLower(word[1:]) != word[1:] {
		return s
	}
	return string(s[0]+'a'-'A') + s[1:]
}

// Around puts words around a text. It returns "" if the text is empty.
func Around(before, text, after string) string {
	if text == "" {
		return ""
	}
	return before + text + after
}

// Colon puts a colon before a text that is not empty.
func Colon(text string) string { return Around(": ", text, "") }

// termAfter returns a word with the term of a node, like " in term 3", or "" if the term is not known.
func termAfter(word string, node replay.MachineView) string {
	if term := node.Number(catalog.AttrTerm); term > 0 {
		return word + "term " + itoa(term)
	}
	return ""
}

// timeOf says how long a machine took.
func timeOf(m replay.MachineView) string {
	_, took := m.Motion()
	return human.Duration(took)
}

// JoinSentences joins those that are not empty.
func JoinSentences(all ...string) string {
	return strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), " ")
}

// setBack says what the leader has done with a backup.
func setBack(v replay.View, call replay.MachineView) string {
	text := call.Node() + "'s data is back at entry " + itoa(call.Number(catalog.AttrBackup))
	if r := newestEffect(v, call, catalog.Restore, ""); r.Known() {
		text += ", and its log skips index " + itoa(r.Number(catalog.AttrIndex)) + ", so that every follower needs the snapshot"
	}
	return text
}

// quoted puts the result of a read in quotes, unless it has them.
func quoted(result string) string {
	if strings.HasPrefix(result, `"`) {
		return result
	}
	return `"` + result + `"`
}

// longestPart names the parts that took most of the time of a write: "half of it was n1's disk".
func longestPart(path []latency.PathStretch, took sm.Time) string {
	most, spent := latency.Most(path)
	return shareWords(most, spent, took)
}

func shareWords(most string, spent, took sm.Time) string {
	if took <= 0 || most == "" {
		return ""
	}
	if share := latency.Share(spent, took); share != "" {
		return share + " of it was " + most
	}
	return most + " took the longest"
}
