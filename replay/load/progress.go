package load

import "time"

// Progress says how much of a recording has been read.
type Progress struct {
	Read     int64 // bytes
	Size     int64 // of the file, in bytes
	Damage   Damage
	Complete bool  // the recording was closed, so nothing will follow
	Err      error // why the last Run failed

	// Following: Run has read everything and waits for more.
	Following bool
	// Awaited names what holds up a source for longer than usual, see Sink.Waits. It is empty if nothing does.
	Awaited string
	// Stale is how long the file has not grown, if Run follows it and that is more than 3 s. Or else
	// it is 0. Either the writer ended without closing the file, or nothing happens in its run.
	Stale time.Duration

	grew time.Time // when the file last grew
}

// Progress returns the current progress. Any goroutine may call it, as often as it likes.
func (l *Loader) Progress() Progress {
	p := *l.shown.Load()
	if p.Stale > 0 {
		p.Stale = time.Since(p.grew)
	}
	return p
}

// show updates what Progress returns.
func (l *Loader) show() {
	p := &l.progress
	if l.file != nil {
		p.Size, p.Complete, p.Following = l.file.Size(), l.file.Complete(), l.waits()
		p.Stale = l.stale()
		l.checkFile()
	} else {
		p.Complete, p.Stale = !p.Following, l.stale()
	}
	if bad := l.Timeline().Damage(); bad.Events != p.Damage.leftOut {
		p.Damage.leftOut, p.Damage.contradiction = bad.Events, bad.Reasons[0]
	}
	l.shown.Store(new(*p))
}

// waits reports whether Run has read everything and waits for more.
func (l *Loader) waits() bool {
	return l.running && l.follows() && l.progress.Read == l.file.Size()
}

// stale returns Progress.Stale.
func (l *Loader) stale() time.Duration {
	quiet := time.Since(l.progress.grew)
	if !l.progress.Following || quiet < l.limits.staleAfter {
		return 0
	}
	return quiet
}
