package serverlog

import (
	"cmp"
	"strings"
	"time"
)

// Death is an end of a server's process, or a failed start, after which no line shows the server at work.
type Death struct {
	Cause DeathCause
	At    time.Time // zero if its log has no times
	Err   string
	Line  Line
}

// DeathCause says what a process died of.
type DeathCause uint8

// The causes.
const (
	OtherCause   DeathCause = iota // or the line does not say
	DamagedFiles                   // its snapshots, its raft log or its database
)

// Parts of fatal errors, in lower case.
var (
	damageErrors = []string{
		// raft: api.go and file_snapshot.go
		"any existing snapshots", "any of the available snapshots", "failed to restore snapshot", "crc mismatch",
		"log not found", "failed to get last log", "failed to get log at",
		// bbolt
		"invalid database", "checksum error", "file size too small", "invalid freelist page", "invalid page type",
		"already freed", "page expected to be", "failed to get all reachable pages",
		// rqlite (snapshot/store.go, snapshot/snapshot.go and store/store.go), and SQLite
		"snapshot integrity error", "loading snapshot", "no full snapshot found", "log entry at index",
		"disk image is malformed", "file is not a database",
		// raft-wal, other stores, and the disk
		"is corrupt", "corrupted", "checksum mismatch", "input/output error",
	}

	// With these, a server fails although its files are intact.
	environmentErrors = []string{"no space left", "permission denied", "read-only file system", "open files", "memory", "timeout"}
)

func deathCause(e *Event) DeathCause {
	text := strings.ToLower(e.Line.Text + " " + e.Err)
	if hasAny(text, environmentErrors) {
		return OtherCause
	}

	// bbolt trusts the pages of its mapped file, so damage often shows as an error of the runtime.
	inBolt := e.Crash != nil && strings.Contains(e.Crash.Function, "bolt.")
	if hasAny(text, damageErrors) || inBolt && hasAny(text, []string{"out of range", "fault", "sigbus"}) {
		return DamagedFiles
	}
	return OtherCause
}

// survivalMin is how long a server must run again to be past its death, if no line shows it in contact with another.
const survivalMin = time.Minute

// deathWatch follows the lines of one server, and keeps its Server.Death up to date.
type deathWatch struct {
	raftRuns   bool
	diedAt     time.Time
	atStart    bool // it died before raft ran
	restarted  bool
	restartsAt time.Time
}

func (w *deathWatch) read(v *Server, e *Event) {
	if endsProcess(e.Kind) {
		w.die(v, e)
		return
	}

	w.raftRuns = e.Kind != Launched && (w.raftRuns || !e.hasTrait(early))
	if v.Death == nil {
		return
	}

	// Other goroutines can still log while a process dies. Much later, any line of raft is of a new process.
	startIsHidden := !w.restarted && !e.hasTrait(early) && e.At.Sub(w.diedAt) > deathWindow
	if e.Kind == Launched || e.Kind == Started || startIsHidden {
		w.restarted = true
		w.restartsAt = e.At
	}

	getsFurther := w.atStart && !e.hasTrait(early)
	lasts := w.raftRuns && e.Until.Sub(w.restartsAt) > survivalMin
	if w.restarted && (getsFurther || lasts || e.hasTrait(leading|following|answered)) {
		v.Death = nil
	}
}

func (w *deathWatch) die(v *Server, e *Event) {
	if e.marks&afterStop != 0 {
		return
	}

	// Neither a supervisor's line nor another failure shows that the files were repaired.
	if cause := deathCause(e); v.Death == nil || cause == DamagedFiles {
		v.Death = &Death{Cause: cause, Err: cmp.Or(e.Err, e.Line.Text), Line: e.Line}
		if !v.untimed {
			v.Death.At = e.Until
		}
		w.atStart = e.Kind == StartFailed || !w.raftRuns
	}

	w.raftRuns = false
	w.restarted = false
	w.diedAt = e.Until
}
