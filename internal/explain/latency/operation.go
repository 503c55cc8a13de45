package latency

import (
	"cmp"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/sm/diskwork"
)

// OperationBlocker is a Blocker that has a machine: a disk operation, an entry in FSM.Apply, a message or another call. It can stand for
// several of the same kind and node. Its words then only say what is true of each.
type OperationBlocker struct {
	Machine *replay.Machine // the one that took longest
	Count   int
	Entries catalog.Range // that they write, remove or apply; zero if there are none, or if they vary

	took     sm.Time            // of Machine
	ends     [2]*replay.Machine // the first and the last of several
	varies   bool               // they do not all have the same entries
	later    bool               // the entries come after that of the write
	replays  bool               // of entries: their node has found them on its disk after a restart
	captures bool               // of a snapshot: it is in FSM.Snapshot, and not on the disk
}

// operationBlocker returns the blocker for a machine that blocked for some time.
func operationBlocker(m *replay.Machine, took sm.Time) OperationBlocker {
	op := OperationBlocker{Machine: m, Count: 1, took: took}
	if op.kind() == catalog.Entry {
		_, index, _ := m.Position()
		op.Entries = catalog.Range{First: index, Last: index}
	} else if op.kind() == catalog.AppendRPC {
		return replicationRequest{MachineView: m.Now()}.operation(took)
	} else if first, last, ok := m.Range(); ok {
		op.Entries = catalog.Range{First: first, Last: last}
	}
	return op
}

func (op OperationBlocker) kind() *sm.Kind { return op.Machine.Kind().Model() }

func (op OperationBlocker) earliest() *replay.Machine { return cmp.Or(op.ends[0], op.Machine) }

func (op OperationBlocker) latest() *replay.Machine { return cmp.Or(op.ends[1], op.Machine) }

func (op OperationBlocker) alike(b Blocker) bool {
	other, ok := b.(OperationBlocker)
	if !ok || op.Machine.Kind() != other.Machine.Kind() || op.Machine.Node() != other.Machine.Node() {
		return false
	}
	if op.kind() == catalog.Exec { // its noun is its command
		return op.Machine == other.Machine
	}
	return op.hasEntries() == other.hasEntries() && op.replays == other.replays && op.captures == other.captures
}

func (op OperationBlocker) hasEntries() bool { return op.varies || op.Entries.Last > 0 }

// isFollowedBy reports whether two waits for an FSM cover its entries without a gap. One range then names exactly those.
func (op OperationBlocker) isFollowedBy(next OperationBlocker) bool {
	isNext := op.Entries.First <= next.Entries.First && next.Entries.First <= op.Entries.Last+1
	return op.kind() == catalog.Entry && !op.varies && !next.varies && isNext
}

func (op OperationBlocker) merge(b Blocker) Blocker {
	other := b.(OperationBlocker)
	op.later = op.later && other.later
	op.Count += other.Count
	if other.Machine == op.Machine || other.earliest() == op.latest() { // one operation spans both stretches
		op.Count--
	}
	op.ends = [2]*replay.Machine{op.earliest(), other.latest()}

	switch {
	case op.isFollowedBy(other):
		op.Entries.Last = max(op.Entries.Last, other.Entries.Last)
	case other.varies || other.Entries != op.Entries:
		op.varies = true
		op.Entries = catalog.Range{}
	}

	if other.Machine == op.Machine {
		op.took += other.took
	} else if other.took > op.took {
		op.Machine, op.took = other.Machine, other.took
	}
	return op
}

// Noun implements Blocker.
func (op OperationBlocker) Noun() string {
	_, noun := op.words()
	return noun
}

// NounOf names an operation in a sentence that has named its node: "the write of entry 3".
func NounOf(m *replay.Machine) string {
	_, noun := operationBlocker(m, 0).wordsAfter("the ")
	return noun
}

func (op OperationBlocker) after(before Blocker, is string) string {
	doing, noun := op.words()
	switch b := before.(type) {
	case introducingBlocker:
		return b.introduce(noun)
	case OperationBlocker:
		if b.kind() == catalog.Exec || b.kind() == catalog.Apply {
			return ", which " + is + " waiting for " + noun
		}
		if b.kind() == catalog.Install || b.kind() == catalog.UserRestore {
			return ", in " + noun
		}
	case EarlierWrites:
		if b.Count == 1 {
			return ": " + noun
		}
		return ", mostly for " + noun
	case SharedDisk:
		if op.Count > 1 {
			return ", which " + is + " writing snapshots"
		}
		return ", which " + is + " writing a snapshot up to entry " + strconv.FormatUint(op.Machine.Now().Number(catalog.AttrIndex), 10)
	case MainGoroutine, StateMachine:
		if doing != "" {
			return ", which " + is + " " + doing
		}
	}
	return ", behind " + noun
}

// words returns what a goroutine does during the operation, or "", and the operation as a noun.
func (op OperationBlocker) words() (doing, noun string) {
	return op.wordsAfter(op.Machine.Node() + "'s ")
}

// workOnEntries names an operation that is about a range of entries. It returns "" for all others.
func (op OperationBlocker) workOnEntries() string {
	if op.replays {
		return "replay"
	}
	if op.kind() == catalog.Entry {
		return "FSM.Apply"
	}
	if work := diskwork.Of(op.kind()); work.Object.IsEntries() {
		return work.Noun
	}
	return ""
}

// wordsAfter is words with any text in place of "n1's ".
func (op OperationBlocker) wordsAfter(its string) (doing, noun string) {
	m := op.Machine
	work := diskwork.Of(op.kind())
	switch work.Object {
	case diskwork.NewEntries:
		return work.Doing + " " + op.entries(), its + work.NounOf(op.entries())
	case diskwork.OldEntries:
		return work.Doing + " " + op.entries(), its + work.NounOf(op.entries())
	case diskwork.TermOrVote:
		return work.Doing + " " + work.Object.String(), its + work.NounOf(work.Object.String())
	}

	switch op.kind() {
	case catalog.Entry:
		if op.replays {
			return "replaying " + op.entries() + " after a restart", its + op.workOnEntries() + " of " + op.entries()
		}
		return "applying " + op.entries(), its + op.workOnEntries() + " of " + op.entries()
	case catalog.Snapshot:
		if op.captures {
			return "in FSM.Snapshot", its + "FSM.Snapshot"
		}
		return "", "the " + work.NounOf("the snapshot")
	case catalog.Restore:
		return "in FSM.Restore", "FSM.Restore"
	case catalog.Install:
		return "installing a snapshot", its + "install of a snapshot"
	case catalog.UserRestore:
		return "restoring a backup", its + "restore of a backup"
	case catalog.AppendRPC, catalog.InstallRPC:
		return "", requestNoun(op)
	case catalog.Apply:
		return "", "its barrier"
	case catalog.Exec:
		return "", human.Clip(cmp.Or(m.Command(), "another write"), labelMax)
	}
	if _, to, ok := m.Ends(); ok && catalog.IsMessage(op.kind()) {
		return "", its + "message to " + to
	}
	return "", m.Name()
}

// entries returns "entry 7", "entries 4 to 17" or "several batches".
func (op OperationBlocker) entries() string {
	if op.varies {
		return op.severalEntries()
	}

	first, the := strconv.FormatUint(op.Entries.First, 10), ""
	if op.later {
		the = "the later "
	}
	if op.Entries.First == op.Entries.Last {
		return the + "entry " + first
	}
	return the + "entries " + first + " to " + strconv.FormatUint(op.Entries.Last, 10)
}

func (op OperationBlocker) severalEntries() string {
	what := "entries"
	if diskwork.Of(op.kind()).Object == diskwork.NewEntries {
		what = "batches"
	}
	if op.later {
		return "several later " + what
	}
	return "several " + what
}
