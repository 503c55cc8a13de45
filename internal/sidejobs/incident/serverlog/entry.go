package serverlog

import (
	"slices"
	"time"
)

// compactRecord is what is kept of a line and its repeats while the files are read. It is much smaller than their record, because it
// lacks all that can be parsed from the message again.
type compactRecord struct {
	at, until   time.Time
	silence     time.Duration
	text, level string
	alarm       *alarmDetails // nil for a line of raft's

	number, count, place, life int // as in a record
	weight                     int // of its record
	paste                      int32

	atJump   bool   // it stays in the sample, because the time jumps next to it
	sameness uint64 // as in a record
}

// alarmDetails is the meaning of a line that is not raft's. Its message alone does not tell that.
type alarmDetails struct {
	kind   Kind
	reason Reason
	err    string
	crash  *Crash

	undated bool // as in a record
}

// fill completes the record of the entry's message, except for its file. That of an alarm is replaced.
func (e *compactRecord) fill(rec *lineRecord) {
	if a := e.alarm; a != nil {
		*rec = lineRecord{Kind: a.kind, Reason: a.reason, Err: a.err, Crash: a.crash, Line: Line{Text: e.text}, undated: a.undated}
		if a.kind == Advertised || isLeaderNews(a.kind) {
			parseLifecycle(nil, rec)
		}
	}
	rec.At, rec.Until, rec.Count, rec.Silence = e.at, e.until, e.count, e.silence
	rec.Line.Number, rec.Line.Level = e.number, e.level
	rec.place, rec.life, rec.paste = e.place, e.life, e.paste
	rec.Members = slices.Clone(rec.Members) // they get names
}
