package latency

import (
	"cmp"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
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

// This file tells the time that bytes take at a rate from the delay of their link or disk.

// isRate reports whether the time for a resource is that of bytes at a rate.
func (r Resource) isRate() bool { return r == OnBandwidth || r == OnDiskRate }

// payloadOf returns the bytes of an operation, if a rate makes them take time.
func (t *pathTracer) payloadOf(op *replay.Machine) (p replay.Payload) {
	if t.v.Timeline().HasRates() {
		p = t.v.Of(op).Payload()
	}
	if p.Rate == 0 {
		return replay.Payload{}
	}
	return p
}

// withPayload names the bytes of an operation in the stretches that add adds.
func (t *pathTracer) withPayload(op *replay.Machine, p replay.Payload, add func()) {
	if t.explains && p.Known() {
		t.payload = &PayloadSize{op: op.ID(), payload: p}
	}
	add()
	t.payload = nil
}

// onWire adds the part of a time in which the bytes of a request leave. It returns where that ends, and whether it was all.
func (t *pathTracer) onWire(r replicationRequest, own bool, from, to sm.Time, via []Blocker) (rest sm.Time, all bool) {
	p := t.payloadOf(r.Machine)
	if !p.Known() || p.Wire > 0 && p.Wire < replay.NoticeablePayload {
		return from, false
	}
	left := forever
	if p.Wire > 0 {
		left = r.Born() + sm.Time(p.Wire)
	}
	if left <= from || r.IsHeld() && !p.Leaving {
		return from, false
	}
	rest = min(left, to)
	if !own {
		via = t.extendChain(via, r.operation(rest-from), NetworkTransit{Peer: r.peer})
	}
	t.withPayload(r.Machine, p, func() { t.add(OnBandwidth.at(r.peer), own, from, rest, via) })
	return rest, rest == to
}

// dueAfterWire corrects when a request arrives. That was a forecast, and its link may have been shared or slowed down since.
func (t *pathTracer) dueAfterWire(r replicationRequest, due sm.Time) sm.Time {
	switch p := t.payloadOf(r.Machine); {
	case !p.Known():
		return due
	case p.Wire == 0:
		return forever
	default:
		return max(due, r.Born()+sm.Time(p.Wire)+t.roundTrip()/2)
	}
}

// behindWrite adds the part of a time in which a pipeline with room still writes its last request. It returns like onWire.
func (t *pathTracer) behindWrite(u senderState, paced bool, from, to sm.Time) (rest sm.Time, all bool) {
	if paced && t.payloadOf(u.last).Time() < 2*t.timer(commitTimer, u.peer).Set { // that timer is the longer wait
		return from, false
	}
	return t.onWire(t.request(u.last), false, from, to, t.extendChain(nil, PipelineConnection{u.peer}))
}

// byDiskRate divides the time in which a disk runs an operation. It calls add with OnDiskRate for the time of the bytes, and with
// OnDisk for the rest.
func (t *pathTracer) byDiskRate(op *replay.Machine, from, to sm.Time, add func(c Cause, from, to sm.Time)) {
	p, delay := t.payloadOf(op), OnDisk.at(op.Node())
	began := forever
	if p.Time() >= replay.NoticeablePayload {
		began = facts.FirstEntered(t.v, op, catalog.Writing)
	}
	if began == forever {
		add(delay, from, to)
		return
	}
	ended := began + sm.Time(p.Time())
	facts.DuringOverlap(from, to, -forever, began, func(from, to sm.Time) { add(delay, from, to) })
	facts.DuringOverlap(from, to, began, ended, func(from, to sm.Time) {
		t.withPayload(op, p, func() { add(OnDiskRate.at(op.Node()), from, to) })
	})
	facts.DuringOverlap(from, to, ended, forever, func(from, to sm.Time) { add(delay, from, to) })
}

// PayloadSize are the payload of an operation. They never change, so stretches can share them.
//
// Several operations only have their rate. A sum of their sizes would count each retry in full, even one that timed out halfway.
type PayloadSize struct {
	op      sm.ID // 0 for several
	payload replay.Payload
}

// plus returns what is true of both. Either side may be nil.
func (b *PayloadSize) plus(more *PayloadSize) *PayloadSize {
	switch {
	case b == nil || more == nil:
		return cmp.Or(b, more)
	case b.op == more.op && b.op != 0:
		return b
	case b.payload.Rate != more.payload.Rate || b.payload.Began != more.payload.Began:
		return &PayloadSize{}
	}
	return &PayloadSize{payload: replay.Payload{Rate: b.payload.Rate, Began: b.payload.Began, OnDisk: b.payload.OnDisk}}
}

// String returns "20 MB at 80Mbit", or "at 80Mbit" for several operations. It is empty if these had different rates.
func (b *PayloadSize) String() string { return strings.TrimSpace(b.payload.String()) }

// bytesOf joins the bytes of the stretches that keep accepts. It returns nil if they have none.
func bytesOf(path []PathStretch, keep func(PathStretch) bool) (sum *PayloadSize) {
	for _, s := range path {
		if keep(s) {
			sum = sum.plus(s.Payload)
		}
	}
	return sum
}

// inParentheses returns " (15 MB at 100Mbit)", or "" if there is nothing to say.
func inParentheses(p *PayloadSize) string {
	if p == nil || p.String() == "" {
		return ""
	}
	return " (" + p.String() + ")"
}
