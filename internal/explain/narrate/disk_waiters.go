package narrate

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// WithWaiters adds to the headline of a disk operation how many writes wait or waited for it.
func WithWaiters(v replay.View, h Headline, op replay.MachineView, d *latency.DiskOperation) Headline {
	h.Text = JoinSentences(h.Text, waitersSentence(v, op, d))
	return h
}

func waitersSentence(v replay.View, op replay.MachineView, d *latency.DiskOperation) string {
	writes := func(n int) string {
		if d.HasAllWrites() {
			return human.Count(n, "write")
		}
		return "At least " + human.Count(n, "write")
	}
	it := "it"
	if facts.IsKind(op, catalog.Truncate) { // the sentence before can be about a lost write
		it = "the removal"
	}

	switch waiting, either := d.Waiting(); {
	case waiting > 0 && either == waiting:
		return writes(waiting) + human.Pick(waiting, " waits", " wait") + " for this or another disk."
	case waiting > 0:
		return writes(waiting) + human.Pick(waiting, " waits", " wait") + " for " + it + "."
	case len(d.Writes) > 0 && !d.OnlyOpen:
		return writes(len(d.Writes)) + " waited for " + it + "."
	case facts.SlowingFault(op).Slows() && d.HasAllWrites() && v.Records().Faults:
		return "No write waits for " + it + "."
	}
	return ""
}

// DiskList is a list of the machines that have one relation to a disk operation.
type DiskList struct {
	Heading string
	Items   []DiskItem
	Missing string // what it leaves out, or empty
}

// DiskItem is a machine in a DiskList.
type DiskItem struct {
	facts.DiskWait
	Why string
}

// DiskWaits returns who waits for a disk operation, who waited, and what it waited behind. It leaves out empty lists.
func DiskWaits(d *latency.DiskOperation) (all []DiskList) {
	waiting := DiskList{Heading: "waiting for it"}
	waited := DiskList{Heading: "waited for it"}
	for _, waits := range [...][]facts.DiskWait{d.Writes, d.Others} {
		for _, w := range waits {
			list := &waited
			if w.Lasts {
				list = &waiting
			}
			list.Items = append(list.Items, DiskItem{w, waitWords[w.Reason]})
		}
	}
	if len(waiting.Items) > 0 {
		waiting.Missing = missingWaiters(d)
	} else {
		waited.Missing = missingWaiters(d)
	}

	ahead := DiskList{Heading: "it waited behind"}
	for _, w := range d.Ahead {
		if w.Lasts {
			ahead.Heading = "it waits behind"
		}
		why := "ahead on the disk"
		if w.Reason == facts.RaftBusy {
			why = "kept raft busy"
		}
		ahead.Items = append(ahead.Items, DiskItem{w, why})
	}

	for _, list := range [...]DiskList{waiting, waited, ahead} {
		if len(list.Items) > 0 || list.Missing != "" {
			all = append(all, list)
		}
	}
	return all
}

// waitWords say why a machine waits for a disk operation.
var waitWords = [...]string{
	facts.OwnEntry:    "its entry is in it",
	facts.OwnStep:     "asked for it",
	facts.DiskBusy:    "queued on the disk",
	facts.RaftBusy:    "queued behind it",
	facts.CommitBusy:  "to be committed",
	facts.NeededVoter: "needs this follower",
	facts.EitherVoter: "this or another disk",
}

func missingWaiters(d *latency.DiskOperation) string {
	switch {
	case d.Unloaded:
		return "not all of that time is loaded"
	case d.Untraced > 0:
		return human.Count(d.Untraced, "more write") + " in flight, not checked"
	case d.OnlyOpen:
		return "answered writes are not checked"
	case d.MoreOthers:
		return "later requests are not checked"
	case d.OnlyCritical:
		return "only critical paths are checked"
	}
	return ""
}

// DiskEntriesHeading says what a disk operation does with its entries: "it carries 3 entries".
func DiskEntriesHeading(op replay.MachineView, count uint64) string {
	verb := "it removes "
	switch op.Kind().Ordinary() {
	case catalog.Append:
		verb = "it carries "
	case catalog.Snapshot:
		verb = "it covers "
	case catalog.DiskBarrier:
		verb = "it guards the removal of "
	}
	return verb + human.Count(int(count), "entry")
}
