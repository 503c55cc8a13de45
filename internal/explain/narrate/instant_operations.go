package narrate

import (
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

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
