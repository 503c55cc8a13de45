package narrate

import (
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// tally counts operations: "14 messages and 1 disk operation".
func tally(all []intervention) string {
	var messages, disks, applies int
	for _, iv := range all {
		switch {
		case catalog.IsMessage(iv.c.kind):
			messages++
		case iv.c.kind == catalog.Entry:
			applies++
		default:
			disks++
		}
	}
	var parts []string
	for _, p := range []struct {
		n         int
		one, many string
	}{{messages, " message", " messages"}, {disks, " disk operation", " disk operations"}, {applies, " apply", " applies"}} {
		if p.n > 0 {
			parts = append(parts, strconv.Itoa(p.n)+human.Pick(p.n, p.one, p.many))
		}
	}
	return list(parts)
}

// givenUp counts the messages whose senders no longer wait. A late request is still handled, but a
// late answer has no effect.
func givenUp(all []intervention) (text string) {
	var requests, late, orphans, answers, void int
	for _, iv := range all {
		given := 0
		if catalog.IsMessage(iv.c.kind) && (!iv.c.m.Open() || iv.c.m.Outlives()) {
			given = 1
		}
		switch {
		case !catalog.IsMessage(iv.c.kind):
		case iv.answer:
			answers, void = answers+1, void+given
		case iv.c.m.Outlives():
			requests, orphans = requests+1, orphans+1
		default:
			requests, late = requests+1, late+given
		}
	}
	if late > 0 {
		text = "; " + share(late, requests, "its sender has given up waiting", "the sender has given up waiting", "request") + ", but what arrives is handled anyway"
	}
	if orphans > 0 {
		text += "; " + share(orphans, requests, "its sender went down meanwhile", "the sender went down meanwhile", "request") + ", but what arrives is handled anyway"
	}
	if void > 0 {
		text += "; " + share(void, answers, "nobody waits for it now", "nobody waits now", "answer")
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

// operationWords names an operation, or the answer to a message.
func operationWords(v replay.View, m replay.MachineView, answer bool) string {
	from, to := ends(m)
	what := ""
	switch m.Kind().Model() {
	case catalog.AppendRPC, catalog.Heartbeat:
		what = message(m)
	case catalog.VoteRPC:
		what = from + "'s vote request"
	case catalog.PreVoteRPC:
		what = from + "'s pre-vote request"
	case catalog.InstallRPC:
		what = from + "'s " + covering(m)
	case catalog.TimeoutNow:
		what = from + "'s TimeoutNow"
	case catalog.Entry:
		_, index, _ := m.Position()
		return m.Node() + "'s apply of entry " + itoa(index)
	default:
		if work, ok := catalog.DiskWorkOf(m.Kind().Model()); ok {
			return m.Node() + "'s " + work.Noun + " " + diskObject(v, m)
		}
		if from == "" || to == "" {
			return m.Name()
		}
		what = m.Name() + " from " + from
	}
	if answer {
		return to + "'s answer to " + what
	}
	return what + " to " + to
}

// message names an AppendEntries request: "AppendEntries 7–9 from n1".
func message(m replay.MachineView) string {
	from, _ := ends(m)
	if first, last, ok := carried(m); ok {
		return "AppendEntries " + catalog.Range{First: first, Last: last}.Text() + " from " + from
	}
	if m.Label() == catalog.LabelHeartbeat {
		return "the heartbeat from " + from
	}
	return "the AppendEntries without entries from " + from
}

// ownMessage is message without the sender.
func ownMessage(m replay.MachineView) string {
	from, _ := ends(m)
	return strings.TrimSuffix(message(m), " from "+from)
}

// isCopy reports whether the request is a duplicate.
func isCopy(m replay.MachineView) bool { return m.Number(catalog.AttrCopy) != 0 }

func messageOrCopy(m replay.MachineView) string {
	if isCopy(m) {
		return "the second copy of " + message(m)
	}
	return message(m)
}

// carried returns the range of entries in a request.
func carried(m replay.MachineView) (first, last uint64, ok bool) {
	if l := catalog.ParseLabel(m.Label()); l.Form == catalog.LabelEntries && l.Entries.First <= l.Entries.Last {
		return l.Entries.First, l.Entries.Last, true
	}
	if n := m.Number(catalog.AttrEntries); n > 0 {
		first = m.Number(catalog.AttrPrevIndex) + 1
		return first, first + n - 1, true
	}
	return 0, 0, false
}

// withoutArticle rewrites a message's name for the beginning of a clause.
func withoutArticle(message, from string) string {
	switch rest, _ := strings.CutPrefix(message, "the "); {
	case strings.HasPrefix(rest, "heartbeat"):
		return from + "'s heartbeat"
	case strings.HasPrefix(rest, "AppendEntries without"):
		return from + "'s AppendEntries without entries"
	}
	return message
}

// payload names the entries of an AppendEntries.
func payload(m replay.MachineView) string {
	if first, last, ok := carried(m); ok {
		return entries(first, last)
	}
	return "a message without entries"
}
