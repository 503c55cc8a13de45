package narrate

import (
	"slices"
	"strconv"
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

// countOperations counts operations: "14 messages and 1 disk operation".
func countOperations(all []userIntervention) string {
	var messages, disks, applies int
	for _, iv := range all {
		switch {
		case catalog.IsMessage(iv.kind):
			messages++
		case iv.kind == catalog.Entry:
			applies++
		default:
			disks++
		}
	}
	var parts []string
	count := func(n int, one, many string) {
		if n > 0 {
			parts = append(parts, strconv.Itoa(n)+human.Pick(n, one, many))
		}
	}
	count(messages, " message", " messages")
	count(disks, " disk operation", " disk operations")
	count(applies, " apply", " applies")
	return List(parts)
}

// givenUp counts the messages whose senders no longer wait. A late request is still handled, but a
// late answer has no effect.
func givenUp(all []userIntervention) (text string) {
	var requests, late, orphans, answers, void int
	for _, iv := range all {
		switch m := iv.m; {
		case !catalog.IsMessage(iv.kind):
		case iv.answer && (!m.Open() || m.Outlives()):
			answers, void = answers+1, void+1
		case iv.answer:
			answers++
		case m.Outlives():
			requests, orphans = requests+1, orphans+1
		case !m.Open():
			requests, late = requests+1, late+1
		default:
			requests++
		}
	}
	if late > 0 {
		text = "; " + share(late, requests, "its sender has given up waiting", "the sender has given up waiting", "request") + ", but what arrives is handled anyway"
	}
	if orphans > 0 {
		text += "; " + share(orphans, requests, "its sender went down meanwhile", "the sender went down meanwhile", "request") + ", but what arrives is handled anyway"
	}
	if void > 0 {
		text += "; " + share(void, answers, "nobody waits for it now", "nobody waits now", "response")
	}
	return text
}

func share(n, all int, one, many, what string) string {
	switch {
	case all == 1:
		return one
	case n == all:
		return "for each " + what + " " + many
	}
	return "for " + strconv.Itoa(n) + " of the " + what + "s " + many
}

// ownMessage names a request in a clause about its sender: "AppendEntries 7", "its heartbeat".
func ownMessage(m replay.MachineView) string {
	return requestName(m, "its", "")
}

// isCopy reports whether the request is a duplicate.
func isCopy(m replay.MachineView) bool { return m.Number(catalog.AttrCopy) != 0 }

func messageOrCopy(m replay.MachineView) string {
	if isCopy(m) {
		return "the second copy of " + messageWords(m)
	}
	return messageWords(m)
}

// payload names the entries of an AppendEntries.
func payload(v replay.View, m replay.MachineView) string {
	if _, _, ok := requestEntries(m); ok {
		return spanOn(v, m)
	}
	return "a message without entries"
}
