package calls

import (
	"encoding/binary"
	"slices"
	"time"

	"raftscope/recorder/wire"
	"raftscope/sm"
)

// Magic begins a server's recording.
const Magic = wire.ServerMagic

// Limits of a batch. A reader refuses what exceeds them.
const (
	// BatchMax is the largest batch in bytes, before compression. Finish a batch long before that.
	BatchMax = 4 << 20
	// RatioMax is how many times its size a compressed frame may unpack to, on average. Give it to wire.Packer.
	// Do not lower it: the files of busy servers reach it.
	RatioMax = 64
	// EntriesMax is the most entries in a Store. Raft stores at most 1,025 at once.
	EntriesMax = 4096
	// StoredMax is the most entries in all Stores of a batch. A recorder ends a batch at 64 KiB, and an entry takes at least 5 bytes.
	// So with the Store that fills it, a batch has at most 17,204.
	StoredMax = 20_000
	// TextMax is the longest text in bytes. An Encoder cuts longer ones.
	TextMax = 512
	// itemsMax is the largest number of entries, indexes, members and arguments in a batch. Each needs much more memory than
	// bytes in the file.
	itemsMax = 1 << 18
)

// The first byte of a record. The numbers are part of the format.
const (
	tagStore = 1 + iota
	tagDelete
	tagSet
	tagVote
	tagApplyIndexes // only read
	tagApplied
	tagSnapshot
	tagRestore
	tagPropose
	tagDone
	tagSend
	tagReceive
	tagTake
	tagAnswer
	tagCommit
	tagBecome
	tagFollow
	tagFind
	tagLine
	tagMark
	tagCapture
	tagPanic
	tagReject
	tagRefuse
	tagEndTest
	tagApply
	tagReturn
	tagFail
	tagClock
)

// The flags of an entry.
const (
	hasLabel = 1 << iota
	hasProposal
	hasMembers
	hasHash
)

// Encoder builds one batch at a time. It allocates nothing once its buffer is large enough. It is not safe for concurrent use.
type Encoder struct {
	buf        []byte
	number     uint64
	from       time.Duration
	records    int
	operations int
	extension  int // the offset in buf of the length of the head's last field
	stop       Stop
	pauses     []Pause
	deltaBase
}

// deltaBase is what numbers in a batch are relative to: the last one of their sort.
type deltaBase struct {
	at    time.Duration
	op    Op
	index uint64
	names []string
}

// Begin starts a batch in buf, which may be nil. It overwrites what buf holds.
func (e *Encoder) Begin(buf []byte, h *Head) {
	*e = Encoder{buf: append(buf[:0], make([]byte, wire.FrameHeaderLen)...), number: h.Number, from: h.At, deltaBase: deltaBase{at: h.At, names: e.names[:0]}}
	e.buf = binary.LittleEndian.AppendUint64(e.buf, uint64(h.Life))
	e.uint(uint64(h.After))
	e.int(h.Wall.UnixNano())
	e.uint(h.Operations)
	e.uint(h.Dropped)
	e.server(&h.Server)
	e.state(&h.State)
	e.extension = len(e.buf)
	e.uint(0)
}

// Stop says why no batch follows.
func (e *Encoder) Stop(why Stop) { e.stop = why }

// Pause adds a pause. It must lie within the batch, and after the one before.
func (e *Encoder) Pause(p Pause) { e.pauses = append(e.pauses, p) }

// extendHead puts the stop and the pauses into the part of the head that older readers skip.
func (e *Encoder) extendHead() {
	if e.stop == NoStop && len(e.pauses) == 0 {
		return
	}

	more := Encoder{buf: []byte{byte(e.stop)}}
	if len(e.pauses) > 0 {
		more.uint(uint64(len(e.pauses)))
	}
	at := e.from
	for _, p := range e.pauses {
		more.uint(uint64(p.From - at))
		more.uint(uint64(p.To - p.From))
		at = p.To
	}

	length := binary.AppendUvarint(nil, uint64(len(more.buf)))
	e.buf = slices.Replace(e.buf, e.extension, e.extension+1, append(length, more.buf...)...)
}

// Add adds a call to the batch. A time before that of the last record counts as that time. Add keeps no reference to the call.
func Add[C Call](e *Encoder, at time.Duration, call C) {
	e.uint(uint64(max(at-e.at, 0)))
	e.at = max(at, e.at)
	e.records++
	call.put(e)
}

// Len returns the size of the batch so far, in bytes.
func (e *Encoder) Len() int { return len(e.buf) }

// Time returns the time of the last record, or else the beginning of the batch.
func (e *Encoder) Time() time.Duration { return e.at }

// Records returns the number of records in the batch so far.
func (e *Encoder) Records() int { return e.records }

// Operations returns how many operations begin in the batch so far. An Apply counts too.
func (e *Encoder) Operations() int { return e.operations }

// Finish ends the batch at a time. It returns a frame without compression, in the buffer from Begin. Call Begin before the next Add.
func (e *Encoder) Finish(until time.Duration) (frame []byte) {
	e.extendHead()
	frame, e.buf = e.buf, nil
	wire.Seal(frame, wire.FrameHeader{Kind: wire.FrameCalls, Count: uint32(e.records), Unpacked: uint32(len(frame) - wire.FrameHeaderLen),
		First: e.number, From: sm.Time(e.from), To: sm.Time(max(until, e.at))})
	return frame
}

func (c Store) put(e *Encoder) {
	e.begin(tagStore, c.Op)
	e.entries(c.Entries)
}

func (c Delete) put(e *Encoder) {
	e.begin(tagDelete, c.Op)
	e.uint(c.First)
	e.uint(c.Last)
	e.uint(uint64(c.Cause))
}

func (c Set) put(e *Encoder) {
	e.begin(tagSet, c.Op)
	e.text(c.Key)
	e.uint(c.Number)
	e.text(c.Value)
	e.int(int64(c.Size))
	e.uint(uint64(c.Heartbeat))
}

func (c Vote) put(e *Encoder) {
	e.uint(tagVote)
	e.text(c.Address)
}

func (c Apply) put(e *Encoder) {
	e.operations++
	e.uint(tagApply)
	e.entries(c.Entries)
}

func (c Return) put(e *Encoder) {
	e.uint(tagReturn)
	e.logIndex(c.Index)
	e.text(c.Text)
	e.uint(uint64(c.Hash))
}

func (Applied) put(e *Encoder) { e.uint(tagApplied) }

func (c Capture) put(e *Encoder) {
	e.begin(tagCapture, c.Op)
	e.uint(uint64(c.Cause))
}

func (c Snapshot) put(e *Encoder) {
	e.begin(tagSnapshot, c.Op)
	e.position(c.Position)
	e.configuration(c.Configuration)
	e.uint(uint64(c.Cause))
}

func (c Restore) put(e *Encoder) {
	e.begin(tagRestore, c.Op)
	e.position(c.Position)
	e.configuration(c.Configuration)
	e.int(c.Size)
}

func (c Propose) put(e *Encoder) {
	e.begin(tagPropose, c.Op)
	e.int(int64(c.Size))
	e.text(c.Label)
}

func (c Done) put(e *Encoder) {
	e.uint(tagDone)
	e.operation(c.Op)
	e.int(c.Size)
	e.text(c.Err)
}

func (c Send) put(e *Encoder) {
	e.begin(tagSend, c.Op)
	e.name(string(c.To))
	e.request(&c.Request, c.Pipelined)
}

func (c Receive) put(e *Encoder) {
	e.begin(tagReceive, c.Op)
	e.name(string(c.From))
	e.request(&c.Request, c.Fast)
}

func (c Take) put(e *Encoder) {
	e.uint(tagTake)
	e.operation(c.Op)
}

func (c Answer) put(e *Encoder) {
	e.uint(tagAnswer)
	e.operation(c.Op)
	e.flags(c.Response.Success, c.Response.NoBackoff, false)
	e.uint(c.Response.Term)
	e.logIndex(c.Response.LastIndex)
	e.text(c.Err)
}

func (c Commit) put(e *Encoder) {
	e.uint(tagCommit)
	e.logIndex(c.Index)
}

func (c Become) put(e *Encoder) {
	e.uint(tagBecome)
	e.uint(uint64(c.Role))
}

func (c Follow) put(e *Encoder) {
	e.uint(tagFollow)
	e.name(string(c.Leader))
}

func (c Find) put(e *Encoder) {
	e.uint(tagFind)
	e.configuration(c.Configuration)
}

func (c Line) put(e *Encoder) {
	e.uint(tagLine)
	e.uint(uint64(c.Level))
	e.text(c.Message)
	e.uint(uint64(len(c.Args)))
	for _, a := range c.Args {
		e.text(a.Key)
		e.text(a.Value)
		e.flags(a.Server, false, false)
	}
}

func (c Mark) put(e *Encoder) {
	e.uint(tagMark)
	e.text(c.Text)
}

func (c Panic) put(e *Encoder) {
	e.uint(tagPanic)
	e.text(c.Method)
	e.logIndex(c.First)
	e.logIndex(c.Last)
	e.text(c.Text)
}

func (c Reject) put(e *Encoder) {
	e.uint(tagReject)
	e.logIndex(c.Index)
	e.text(c.Err)
}

func (c Refuse) put(e *Encoder) {
	e.uint(tagRefuse)
	e.name(string(c.Server))
	e.int(int64(c.Size))
}

func (EndTest) put(e *Encoder) { e.uint(tagEndTest) }

func (c Fail) put(e *Encoder) {
	e.uint(tagFail)
	e.uint(uint64(c.How))
	e.text(c.Test)
	e.text(c.Line)
	e.text(c.Message)
	e.duration(c.Delay)
	e.duration(c.SincePass)
}

func (c Clock) put(e *Encoder) {
	e.uint(tagClock)
	e.text(c.Name)
	e.duration(c.Start)
}

func (e *Encoder) duration(d time.Duration) { e.uint(uint64(min(max(d, 0), lifeMax))) }

func (e *Encoder) server(s *Server) {
	e.name(string(s.ID))
	e.name(s.Address)
	e.text(s.Name)
	e.text(s.Raft)
	e.int(int64(s.HeartbeatTimeout))
	e.int(int64(s.CommitTimeout))
	e.uint(bit(s.NoPreVote) | bit(s.NoRestore)<<1 | bit(s.InTest)<<2 | bit(s.NoticesPauses)<<3)
}

func (e *Encoder) state(s *State) {
	e.uint(uint64(s.Role))
	e.uint(s.Term)
	e.name(string(s.Leader))
	e.logIndex(s.First)
	e.position(s.Snapshot)
	e.logIndex(s.Applied)
	e.logIndex(s.Commit)
	e.logIndex(s.End)
	e.entry(&s.Last)
	e.configuration(s.Configuration)
	e.configuration(s.Before)
}

func (e *Encoder) entries(all []Entry) {
	e.uint(uint64(len(all)))
	for i := range all {
		e.entry(&all[i])
	}
}

func (e *Encoder) entry(x *Entry) {
	e.uint(uint64(x.Type))
	e.uint(bit(x.Label != "")*hasLabel | bit(x.Proposal != 0)*hasProposal | bit(len(x.Members) > 0)*hasMembers | bit(x.Hash != 0)*hasHash)
	e.position(x.Position)
	e.int(int64(x.Size))
	if x.Label != "" {
		e.text(x.Label)
	}
	if x.Proposal != 0 {
		e.operation(x.Proposal)
	}
	if len(x.Members) > 0 {
		e.members(x.Members)
	}
	if x.Hash != 0 {
		e.uint(uint64(x.Hash))
	}
}

func (e *Encoder) request(r *Request, flag bool) {
	e.uint(uint64(r.RPC))
	e.flags(flag, r.Transfer, false)
	e.uint(r.Term)
	e.position(r.Position)
	e.int(int64(r.Entries))
	e.logIndex(r.Commit)
	e.int(r.Size)
}

func (e *Encoder) configuration(c Configuration) {
	e.uint(c.Index)
	e.members(c.Members)
}

func (e *Encoder) members(members []Member) {
	e.uint(uint64(len(members)))
	for _, m := range members {
		e.name(string(m.ID))
		e.name(m.Address)
		e.uint(uint64(m.Suffrage))
	}
}

func (e *Encoder) position(p Position) {
	e.uint(p.Term)
	e.logIndex(p.Index)
}

func (e *Encoder) begin(tag uint64, op Op) {
	e.operations++
	e.uint(tag)
	e.operation(op)
}

func (e *Encoder) operation(op Op) {
	e.int(int64(op - e.op))
	e.op = op
}

// logIndex writes zero as 0, because heartbeats have many. Any other index is its distance from the last one, plus 1.
func (e *Encoder) logIndex(index uint64) {
	if index == 0 {
		e.uint(0)
		return
	}
	d := int64(index - e.index)
	e.uint(uint64(d<<1^d>>63) + 1)
	e.index = index
}

// name writes a text that the batch probably repeats. The first time, it is 0 and the text. Later, it is its number, from 1.
func (e *Encoder) name(s string) {
	i := slices.Index(e.names, s)
	e.uint(uint64(i + 1))
	if i < 0 {
		e.text(s)
		e.names = append(e.names, s)
	}
}

func (e *Encoder) text(s string) {
	s = s[:min(len(s), TextMax)]
	e.uint(uint64(len(s)))
	e.buf = append(e.buf, s...)
}

func (e *Encoder) flags(a, b, c bool) { e.uint(bit(a) | bit(b)<<1 | bit(c)<<2) }

func bit(b bool) uint64 {
	if b {
		return 1
	}
	return 0
}

func (e *Encoder) uint(n uint64) { e.buf = binary.AppendUvarint(e.buf, n) }
func (e *Encoder) int(n int64)   { e.buf = binary.AppendVarint(e.buf, n) }
