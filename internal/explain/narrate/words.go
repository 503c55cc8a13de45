package narrate

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

const (
	labelMax  = 48 // bytes of a label, which holds a user's keys and values
	reasonMax = 160
	namesMax  = 5 // names in a list
)

func itoa(n uint64) string { return strconv.FormatUint(n, 10) }

// list joins names: "n1, n2 and n3". It names only the first few of many.
func list(names []string) string {
	if len(names) > namesMax {
		return strings.Join(names[:namesMax-1], ", ") + " and " + strconv.Itoa(len(names)-namesMax+1) + " more"
	}
	return human.JoinAnd(names)
}

// add appends a name unless the list has it.
func add(names []string, name string) []string {
	if slices.Contains(names, name) {
		return names
	}
	return append(names, name)
}

// entries is "entry 4" or "entries 4–6".
func entries(first, last uint64) string { return catalog.Range{First: first, Last: last}.Entries() }

// pronoun stands for the entries of a range.
func pronoun(first, last uint64) string {
	if first == last {
		return "it"
	}
	return "them"
}

// entriesAre is entries with a verb: "entry 4 is", "entries 4–6 are".
func entriesAre(first, last uint64, is, are string) string {
	if first == last {
		return entries(first, last) + " " + is
	}
	return entries(first, last) + " " + are
}

// entryList is "entry 4" or "entries 4–6 and 9".
func entryList(indexes []uint64) string {
	slices.Sort(indexes)
	indexes = slices.Compact(indexes)
	if len(indexes) == 0 {
		return "no entry"
	}
	var runs []string
	for i := 0; i < len(indexes); {
		k := i
		for k+1 < len(indexes) && indexes[k+1] == indexes[k]+1 {
			k++
		}
		runs = append(runs, catalog.Range{First: indexes[i], Last: indexes[k]}.Text())
		i = k + 1
	}
	if len(indexes) == 1 {
		return "entry " + runs[0]
	}
	return "entries " + list(runs)
}

// entriesOf names the entries in a machine's subject, such as "4..6".
func entriesOf(subject string) string {
	if r, ok := catalog.ParseRange(subject); ok {
		return entries(r.First, r.Last)
	}
	return "entries"
}

// formOf returns what a machine's label is.
func formOf(m replay.MachineView) catalog.LabelForm { return catalog.ParseLabel(m.Label()).Form }

// isSet reports whether a client's call only sets a key, so that its result says nothing.
func isSet(m replay.MachineView) bool {
	return m.App() == "" && catalog.ParseRequest(m.Label()).Verb == catalog.VerbSet
}

// byTerm names an entry that differs although raft treats it as equal. Raft compares only index
// and term.
func byTerm(v replay.View, leader string, first, last uint64, peers ...string) string {
	for _, peer := range peers {
		if theirs, own := v.SameTermDifference(leader, peer, first, last); own != nil {
			_, index, _ := own.Position()
			return " by index and term (but entry " + itoa(index) + " is " + human.Clip(own.Label(), labelMax) + " on " + peer +
				" and " + human.Clip(theirs.Label(), labelMax) + " on " + leader + ")"
		}
	}
	return ""
}

// named is "exec#30 (set x 1)".
func named(m replay.MachineView) string {
	if m.Label() == "" {
		return m.Name()
	}
	return m.Name() + " (" + human.Clip(m.Label(), labelMax) + ")"
}

// called names a client's request by its command: "set x 1".
func called(m replay.MachineView) string { return human.Clip(request(m), labelMax) }

// firstClause returns the beginning of a doc up to its first punctuation mark.
func firstClause(doc string) string {
	end := len(doc)
	for _, stop := range []string{". ", ": ", "; ", " ("} {
		if i := strings.Index(doc, stop); i > 0 {
			end = min(end, i)
		}
	}
	return human.Clip(strings.TrimSuffix(doc[:end], "."), reasonMax)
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

// content is what an entry holds, in parentheses.
func content(m replay.MachineView) string {
	switch label := m.Label(); {
	case label == "":
		return ""
	case isConfiguration(m):
		return " (" + human.Clip(configuration(label), labelMax) + ")"
	}
	return " (" + human.Clip(m.Label(), labelMax) + ")"
}

func isConfiguration(m replay.MachineView) bool {
	return m.Text(catalog.AttrType) == catalog.TypeConfiguration
}

// configuration names the content of a configuration entry.
func configuration(label string) string {
	if l := catalog.ParseLabel(label); l.Form == catalog.LabelConfiguration {
		return "the configuration " + l.Text
	}
	return "the cluster's configuration"
}

func colon(text string) string {
	if text == "" {
		return ""
	}
	return ": " + text
}

// because is the recorded reason of a failure.
func because(c *change) string {
	return colon(human.Clip(c.failure(), reasonMax))
}

// inBrackets turns ": why" into " (why)".
func inBrackets(why string) string {
	if why = strings.TrimPrefix(why, ": "); why == "" {
		return ""
	}
	return " (" + why + ")"
}
