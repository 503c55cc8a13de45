package calls

import (
	"encoding/binary"
	"math"
	"time"

	"raftscope/recorder/wire"
)

// Decode returns the batch in a frame of the kind wire.FrameCalls. payload is not compressed. The batch shares no memory with it.
// Each text passes through clean once, unless that is nil. Decode fails with a *wire.Bad.
func Decode(h wire.FrameHeader, payload []byte, clean func(string) string) (*Batch, error) {
	d, b := decodeHead(h, payload, clean)
	if d.bad == nil && (h.Count > itemsMax || int(h.Count) > len(d.b)/2) {
		d.fail("too many records", "at most 262144, of at least 2 bytes each")
	}
	if d.bad == nil {
		b.Records = make([]Record, h.Count)
	}
	for i := 0; i < len(b.Records) && d.bad == nil; i++ {
		step := d.uint()
		if step > uint64(b.Until-d.at) {
			d.fail("record after the end of its batch", "a time between from and to")
		}
		d.at += time.Duration(step)
		b.Records[i] = Record{d.at, d.call()}
	}
	if len(d.b) > 0 {
		d.fail("bytes after the last record", "none")
	}
	if d.bad != nil {
		return nil, d.bad
	}
	return b, nil
}

// DecodeHead is Decode without the records.
func DecodeHead(h wire.FrameHeader, payload []byte, clean func(string) string) (*Batch, error) {
	d, b := decodeHead(h, payload, clean)
	if d.bad != nil {
		return nil, d.bad
	}
	return b, nil
}

// lifeMax is the longest life. It keeps sums of times far from an overflow.
const lifeMax = 20 * 365 * 24 * time.Hour

func decodeHead(h wire.FrameHeader, payload []byte, clean func(string) string) (*batchDecoder, *Batch) {
	d := &batchDecoder{b: payload, size: len(payload), clean: clean, deltaBase: deltaBase{at: time.Duration(h.From)}}
	b := &Batch{Head: Head{Number: h.First, At: time.Duration(h.From)}, Until: time.Duration(h.To)}
	switch {
	case len(payload) > BatchMax:
		d.fail("batch too long", "at most 4 MiB")
	case b.At < 0 || b.Until < b.At || b.Until > lifeMax:
		d.fail("times out of range", "0 <= from <= to <= 20 years")
	}
	if life := d.bytes(8); life != nil {
		b.Life = Life(binary.LittleEndian.Uint64(life))
	}
	b.After = After(d.upTo(uint64(AfterSample)))
	b.Wall = time.Unix(0, d.int()).UTC()
	b.Operations, b.Dropped = d.uint(), d.uint()
	b.Server, b.State = d.server(), d.state()
	if more := d.bytes(d.uint()); len(more) > 0 {
		b.Stop = Stop(more[0])
		if len(more) > 1 && b.Server.NoticesPauses {
			b.Pauses = d.pauses(more[1:], b.At, b.Until)
		}
	}
	return d, b
}

// pauses reads the list at the start of some bytes that the decoder has passed.
func (d *batchDecoder) pauses(more []byte, at, until time.Duration) []Pause {
	within := batchDecoder{b: more, size: d.size - len(d.b)}
	next := func() time.Duration {
		at += time.Duration(within.upTo(uint64(until - at)))
		return at
	}
	all := list(&within, 0, func() Pause { return Pause{From: next(), To: next()} })
	if within.bad != nil {
		d.bad, d.b = within.bad, nil
	}
	return all
}

// batchDecoder reads a payload. After the first error, every read returns zero. Go evaluates the calls in a composite literal from left
// to right, so its fields are in the order of the file.
type batchDecoder struct {
	b     []byte // what is left
	size  int
	items int
	clean func(string) string
	bad   *wire.Bad
	deltaBase
}

func (d *batchDecoder) call() Call {
	switch d.uint() {
	case tagStore:
		return Store{d.operation(), list(d, 1, d.entry)}
	case tagDelete:
		return Delete{d.operation(), d.uint(), d.uint(), d.cause()}
	case tagSet:
		return Set{d.operation(), d.text(), d.uint(), d.text(), d.count(), Op(d.uint())}
	case tagVote:
		return Vote{d.text()}
	case tagApply:
		return Apply{list(d, 1, d.entry)}
	case tagApplyIndexes:
		return Apply{list(d, 1, func() Entry { return Entry{Position: Position{Index: d.logIndex()}} })}
	case tagReturn:
		return Return{d.logIndex(), d.text(), d.hash()}
	case tagApplied:
		return Applied{}
	case tagCapture:
		return Capture{d.operation(), d.cause()}
	case tagSnapshot:
		return Snapshot{d.operation(), d.position(), d.configuration(), d.cause()}
	case tagRestore:
		return Restore{d.operation(), d.position(), d.configuration(), d.int()}
	case tagPropose:
		return Propose{d.operation(), d.count(), d.text()}
	case tagDone:
		return Done{d.operation(), d.int(), d.text()}
	case tagSend:
		c := Send{Op: d.operation(), To: ServerID(d.name())}
		c.Request, c.Pipelined = d.request()
		return c
	case tagReceive:
		c := Receive{Op: d.operation(), From: ServerID(d.name())}
		c.Request, c.Fast = d.request()
		return c
	case tagTake:
		return Take{d.operation()}
	case tagAnswer:
		op := d.operation()
		success, noBackoff, _ := d.flags()
		return Answer{op, Response{d.uint(), success, d.logIndex(), noBackoff}, d.text()}
	case tagCommit:
		return Commit{d.logIndex()}
	case tagBecome:
		return Become{d.role()}
	case tagFollow:
		return Follow{ServerID(d.name())}
	case tagFind:
		return Find{d.configuration()}
	case tagLine:
		return Line{Level(d.upTo(math.MaxUint8)), d.text(), list(d, 0, d.arg)}
	case tagMark:
		return Mark{d.text()}
	case tagPanic:
		return Panic{d.text(), d.logIndex(), d.logIndex(), d.text()}
	case tagReject:
		return Reject{d.logIndex(), d.text()}
	case tagRefuse:
		return Refuse{ServerID(d.name()), d.count()}
	case tagEndTest:
		return EndTest{}
	case tagFail:
		return Fail{How(d.upTo(uint64(Unwinding))), d.text(), d.text(), d.text(), d.duration(), d.duration()}
	case tagClock:
		return Clock{d.text(), d.duration()}
	}
	d.fail("unknown type of record", "1 to 29")
	return nil
}

func (d *batchDecoder) server() Server {
	s := Server{ID: ServerID(d.name()), Address: d.name(), Name: d.text(), Raft: d.text(),
		HeartbeatTimeout: time.Duration(d.int()), CommitTimeout: time.Duration(d.int())}
	flags := d.uint()
	s.NoPreVote, s.NoRestore, s.InTest, s.NoticesPauses = flags&1 != 0, flags&2 != 0, flags&4 != 0, flags&8 != 0
	return s
}

func (d *batchDecoder) state() State {
	return State{Role: d.role(), Term: d.uint(), Leader: ServerID(d.name()), First: d.logIndex(), Snapshot: d.position(),
		Applied: d.logIndex(), Commit: d.logIndex(), End: d.logIndex(), Last: d.entry(),
		Configuration: d.configuration(), Before: d.configuration()}
}

func (d *batchDecoder) entry() Entry {
	x := Entry{Type: EntryType(d.upTo(math.MaxUint8))}
	flags := d.uint()
	x.Position, x.Size = d.position(), d.count()
	if flags&hasLabel != 0 {
		x.Label = d.text()
	}
	if flags&hasProposal != 0 {
		x.Proposal = d.operation()
	}
	if flags&hasMembers != 0 {
		x.Members = list(d, 1, d.member)
	}
	if flags&hasHash != 0 {
		x.Hash = d.hash()
	}
	return x
}

func (d *batchDecoder) request() (r Request, flag bool) {
	r.RPC = RPC(d.upTo(uint64(TimeoutNow)))
	flag, r.Transfer, _ = d.flags()
	r.Term, r.Position, r.Entries, r.Commit, r.Size = d.uint(), d.position(), d.count(), d.logIndex(), d.int()
	return r, flag
}

func (d *batchDecoder) configuration() Configuration {
	return Configuration{d.uint(), list(d, 0, d.member)}
}

func (d *batchDecoder) member() Member {
	return Member{ServerID(d.name()), d.name(), uint8(d.upTo(math.MaxUint8))}
}

func (d *batchDecoder) arg() Arg {
	a := Arg{Key: d.text(), Value: d.text()}
	a.Server, _, _ = d.flags()
	return a
}

func (d *batchDecoder) position() Position { return Position{d.uint(), d.logIndex()} }
func (d *batchDecoder) hash() uint32       { return uint32(d.upTo(math.MaxUint32)) }
func (d *batchDecoder) role() Role         { return Role(d.upTo(uint64(Shutdown))) }
func (d *batchDecoder) cause() Cause       { return Cause(d.upTo(uint64(Backup))) }

func (d *batchDecoder) duration() time.Duration { return time.Duration(d.upTo(uint64(lifeMax))) }

// list reads a number, and that many items.
func list[T any](d *batchDecoder, least uint64, item func() T) (items []T) {
	n := d.uint()
	if n < least || n > uint64(min(len(d.b), itemsMax-d.items)) {
		d.fail("length of a list out of range", "at most 262144 items in a batch")
		return nil
	}
	if d.items += int(n); n > 0 {
		items = make([]T, n)
	}
	for i := range items {
		items[i] = item()
	}
	return items
}

func (d *batchDecoder) operation() Op {
	d.op += Op(d.int())
	return d.op
}

func (d *batchDecoder) logIndex() uint64 {
	n := d.uint()
	if n == 0 {
		return 0
	}
	n--
	d.index += uint64(int64(n>>1) ^ -int64(n&1))
	return d.index
}

func (d *batchDecoder) name() string {
	n := d.upTo(uint64(len(d.names)))
	if n > 0 {
		return d.names[n-1]
	}
	s := d.text()
	d.names = append(d.names, s)
	return s
}

func (d *batchDecoder) text() string {
	s := string(d.bytes(d.upTo(TextMax)))
	if d.clean == nil {
		return s
	}
	return d.clean(s)
}

func (d *batchDecoder) flags() (a, b, c bool) {
	n := d.uint()
	return n&1 != 0, n&2 != 0, n&4 != 0
}

// count reads a size or a number of things.
func (d *batchDecoder) count() int {
	n := d.int()
	if n < 0 || n > math.MaxInt32 {
		d.fail("size out of range", "0 to 2^31")
		return 0
	}
	return int(n)
}

func (d *batchDecoder) upTo(limit uint64) uint64 {
	n := d.uint()
	if n > limit {
		d.fail("number out of range", "a smaller one")
		return 0
	}
	return n
}

func (d *batchDecoder) int() int64 {
	n := d.uint()
	return int64(n>>1) ^ -int64(n&1)
}

func (d *batchDecoder) uint() uint64 {
	n, size := binary.Uvarint(d.b)
	if size <= 0 {
		d.fail("number cut short or above 2^64", "a varint")
		return 0
	}
	d.b = d.b[size:]
	return n
}

func (d *batchDecoder) bytes(n uint64) (b []byte) {
	if n > uint64(len(d.b)) {
		d.fail("length beyond the end", "at most what is left")
		return nil
	}
	b, d.b = d.b[:n], d.b[n:]
	return b
}

func (d *batchDecoder) fail(what, want string) {
	if d.bad == nil {
		d.bad = &wire.Bad{Offset: d.size - len(d.b), What: what, Want: want}
	}
	d.b = nil
}
