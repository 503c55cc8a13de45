package narrate

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// pronoun stands for the entries of a range.
func pronoun(first, last uint64) string {
	if first == last {
		return "it"
	}
	return "them"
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
	return human.Pick(len(indexes), "entry ", "entries ") + List(runs)
}

// entryListDoes is entryList with the verb that agrees with it.
func entryListDoes(indexes []uint64, one, several string) string {
	return entryList(indexes) + human.Pick(len(indexes), one, several)
}

// byTerm names an entry that differs although raft treats it as equal. Raft compares only index
// and term.
func byTerm(v replay.View, leader string, first, last uint64, peers ...string) string {
	for _, peer := range peers {
		if theirs, own := v.SameTermDifference(leader, peer, first, last); own != nil {
			return " by index and term (but entry " + itoa(facts.IndexOf(own)) + " is " + clipLabel(own.Label()) + " on " + peer +
				" and " + clipLabel(theirs.Label()) + " on " + leader + ")"
		}
	}
	return ""
}

// content is what an entry holds, in parentheses.
func content(m replay.MachineView) string {
	label := m.Label()
	if label != "" && isConfiguration(m) {
		label = configuration(label)
	}
	return Around(" (", clipLabel(label), ")")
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

// failureReason is the recorded reason of a failure.
func failureReason(c *machineChange) string {
	return colonReason(c.failure())
}

// inBrackets turns ": why" into " (why)".
func inBrackets(why string) string {
	return Around(" (", strings.TrimPrefix(why, ": "), ")")
}
