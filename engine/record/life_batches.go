package record

import (
	"time"

	"raftscope/engine/record/calls"
)

// When a batch is cut. What is not cut is lost if the process is killed.
const (
	batchTime  = 200 * time.Millisecond
	idleTicks  = 5        // a batch with only heartbeats and empty AppendEntries lasts this many batchTimes
	batchBytes = 64 << 10 // without its head
)

// batchState is the part of a life that encodes records.
type batchState struct {
	recording  bool // a batch is open: the life is on, and sampling wants this time
	encoder    calls.Encoder
	full       int  // the length at which the batch is cut
	urgent     bool // it has more than heartbeats and empty AppendEntries
	ticks      int  // since it began
	spare      []byte
	timer      *time.Timer
	tickDue    time.Duration // when the timer expires
	noCutUntil time.Duration // for an error

	number     uint64      // of the last batch
	after      calls.After // for the next batch
	operations uint64      // in all finished batches
	lastOp     calls.Op
	earlierOp  calls.Op // the last one before this stretch
	unfinished int      // operations of raft in this stretch that have not ended
}

// add records a call, if the life is recording.
func add[C calls.Call](l *life, call C) {
	addRoutine(l, call)
	l.urgent = true
}

// addRoutine is add for the calls that an idle cluster makes too.
func addRoutine[C calls.Call](l *life, call C) {
	if l.recording && !l.down {
		calls.Add(&l.encoder, l.now, call)
	}
}

// newOp numbers an operation. It returns zero if the life is not recording.
func (l *life) newOp() calls.Op {
	if !l.recording || l.down {
		return 0
	}
	l.unfinished++
	l.lastOp++
	return l.lastOp
}

// beganInStretch reports whether an operation began in this stretch. Only then is its end recorded.
func (l *life) beganInStretch(op calls.Op) bool { return l.recording && op > l.earlierOp }

// done records the end of an operation. failure is from errorText.
func (l *life) done(op calls.Op, size int64, failure string) {
	if l.beganInStretch(op) {
		l.unfinished--
		add(l, calls.Done{Op: op, Size: size, Err: failure})
	}
}

// resume begins a stretch.
func (l *life) resume() {
	l.recording, l.earlierOp, l.unfinished, l.applying = true, l.lastOp, 0, false
	l.beginBatch()
	l.restateSnapshots()
}

// pause ends the stretch, if there is one.
func (l *life) pause(why calls.After) {
	if l.hasBatch() {
		l.finishBatch()
	}
	l.recording, l.after = false, why
}

// hasBatch reports whether a batch is worth writing. An empty one says that raft still runs.
func (l *life) hasBatch() bool { return l.recording && (!l.down || l.encoder.Records() > 0) }

func (l *life) cut() {
	if l.hasBatch() {
		l.finishBatch()
		l.beginBatch()
	}
}

func (l *life) beginBatch() {
	l.number++
	now := time.Now()
	l.encoder.Begin(l.spare, &calls.Head{
		Server: l.server, Life: l.id, Number: l.number, After: l.after,
		At: l.now, Wall: now.Add(l.now - now.Sub(l.start)),
		Operations: l.operations, Dropped: l.recorder.spool.Dropped(), State: restate(l.state),
	})
	l.urgent, l.ticks, l.full = l.after != calls.AfterBatch, 0, l.encoder.Len()+batchBytes
	l.spare, l.after = nil, calls.AfterBatch
}

func (l *life) finishBatch() {
	operations := l.encoder.Operations()
	l.operations += uint64(operations)
	l.spare = l.recorder.spool.Put(l.encoder.Finish(l.now), operations)
}

func (l *life) flush() {
	if l.stopping.Load() {
		l.settle()
	}
	l.lock()
	defer l.unlock()
	l.recordShutdown()
	l.cut()
}

func (l *life) tickLater() {
	wait := batchTime
	if l.server.InTest && !l.stopping.Load() {
		wait = testBatchTime
	}

	l.tickDue = l.now + wait
	if l.timer == nil {
		l.timer = time.AfterFunc(wait, l.tick)
	} else {
		l.timer.Reset(wait)
	}
}

// tick does what depends on time alone.
func (l *life) tick() {
	if l.stopping.Load() {
		l.linger()
		return
	}
	l.lock()
	if !l.on.Load() {
		l.unlock()
		return
	}
	slow := l.overdue()
	l.skipUnlessWanted()
	if l.ticks++; l.recording && (l.urgent || l.ticks >= idleTicks) {
		l.cut()
	} else if l.recording && l.recorder.spool.IsFollowed() {
		l.recorder.spool.IfRequested(l.flush)
	}
	l.tickLater()
	l.unlock()
	l.report(slow)
}
