package serverlog

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/sidejobs/incident/serverlog/envelope"
)

// Alarms come from the runtime, the kernel and supervisors, so their hosts and times can differ in form from those of raft's lines.

// writerProcess is what raft's latest line in a stream tells about the process that wrote it.
type writerProcess struct {
	seen    bool
	program string         // syslog's tag
	stamp   envelope.Stamp // tells the zones of the process and of its collector
}

func (p *writerProcess) see(l *envelope.Line) {
	p.seen = true
	p.stamp = l.Time
	if p.program != string(l.Program) {
		p.program = string(l.Program)
	}
}

// readOther reads a line that is not raft's, and reports whether the next one matters.
func (r *storyReader) readOther(f *logFile, l *envelope.Line) (next bool) {
	r.dateBanner(f, l)

	rec, isAlarm := f.alarmIn(l)
	switch {
	case isAlarm && rec.Kind == StartFailed && f.banner != nil: // it ends the banner
		r.readLifecycle(f, l, &rec)
	case isAlarm:
		r.admitBanner(f, l.Time)
		r.admit(f, l, &rec)
	case l.Level == "ERROR":
		r.keepStray(f, l, &rec)
	case l.Level == "" || l.Level == "INFO":
		if parseLifecycle(l.Logger, &rec) {
			r.readLifecycle(f, l, &rec)
		}
	}
	return f.trace.crash != nil || f.banner != nil
}

// alarmIn parses a line that is not raft's, and follows the stack after a crash.
func (f *logFile) alarmIn(l *envelope.Line) (rec lineRecord, ok bool) {
	rec.Line, rec.paste = Line{File: f.Path, Number: l.Number, Level: l.Level, Text: clipped(l.Message)}, l.Paste
	ok = parseAlarm(l, &rec)
	// Go's runtime prints a stack after its own fatal errors. A logger or a supervisor does not.
	fromRuntime := rec.Kind == Died && !l.Fatal && rec.Reason != Exited && rec.Crash.Program == ""
	if rec.Kind == Panicked || fromRuntime {
		f.trace = stackReader{crash: rec.Crash}
	} else {
		f.trace.read(rec.Line.Text)
	}
	return rec, ok
}

// provesLog reports whether a line that is not raft's makes its file a log. A note or a scenario can quote an alarm, but has
// neither its date nor its stack.
func (f *logFile) provesLog(l *envelope.Line) bool {
	rec, ok := f.alarmIn(l)
	return f.trace.goroutine || ok && l.Time.Form > envelope.NoDate && (rec.Kind != AppError || l.Level != "")
}

// reclassifyAsAlarm turns a warning or an error in raft's words into an alarm, if its logger is not known to be raft's.
func (f *logFile) reclassifyAsAlarm(l *envelope.Line, rec *lineRecord) bool {
	alarm := lineRecord{Line: rec.Line, paste: rec.paste}
	if !parseAlarm(l, &alarm) {
		if len(f.streams) == 0 || l.Level != "ERROR" && l.Level != "WARN" {
			return false
		}
		alarm.Kind, alarm.Err = AppError, rec.Err
	}
	*rec = alarm
	return true
}

// keepAlarm adds an alarm to the stream of the server that it is about.
func (r *storyReader) keepAlarm(f *logFile, l *envelope.Line, rec *lineRecord) {
	program := string(l.Program)
	if slices.Contains(supervisors, program) {
		program = ""
	}
	if rec.Crash != nil {
		rec.Crash.Program, rec.Crash.untimed = cmp.Or(rec.Crash.Program, human.Clean(program)), l.Time.Form == envelope.NoTime
		program = rec.Crash.Program
	}
	near := r.streamsNear(f, l, rec)
	if near == nil {
		return
	}
	s := near[0]
	if i := slices.IndexFunc(near, func(s *logStream) bool { return s.runs(cmp.Or(program, appOf(l))) }); i >= 0 {
		s = near[i]
	} else if program != "" {
		rec.Kind, rec.Reason, rec.Crash = NeighborFailed, "", &Crash{Program: human.Clean(program)}
	}
	f.count(rec, 1)
	rec.At = s.timeOfOther(l.Time)
	rec.fingerprint()
	r.add(s, rec)
}

// supervisors are the programs that log the death of others.
var supervisors = []string{"kernel", "systemd", "systemd-coredump", "init", "kubelet", "k3s", "dockerd", "containerd", "supervisord"}

// streamsNear returns the streams of the host that an alarm is about, the likeliest first. It adds one if that host has none.
func (r *storyReader) streamsNear(f *logFile, l *envelope.Line, rec *lineRecord) []*logStream {
	where := func(test func(*logStream) bool) (some []*logStream) {
		for _, s := range r.streams {
			if s.file == f && test(s) {
				if some = append(some, s); s == f.latest {
					some[0], some[len(some)-1] = s, some[0]
				}
			}
		}
		return some
	}
	host := string(f.hostOf(l))
	if host == "" && f.latest != nil { // only raft's lines can show that loggers are named after servers
		host = string(hostOfLogger(l.Logger))
	}
	near := where(func(s *logStream) bool { return s.host == human.Clean(host) })
	if near == nil && rec.Crash != nil { // a supervisor names the container in its message
		words := strings.FieldsFunc(rec.Line.Text, func(c rune) bool { return strings.ContainsRune(" \t\"'/_=:,()[]", c) })
		near = where(func(s *logStream) bool { return slices.Contains(words, s.host) })
	}
	if near == nil && f.places.host(l.Names).Place.Source == envelope.Spare { // it may be any logger
		host = ""
	}
	if rec.Crash != nil && rec.Crash.host != "" && (near == nil || f.latest == nil) {
		host, near = rec.Crash.host, nil
	}
	switch {
	case near != nil:
		return near
	case f.latest != nil && (host == "" || where(func(s *logStream) bool { return s.host != "" }) == nil):
		if rec.Crash != nil {
			rec.Crash.unnamed = where(func(s *logStream) bool { return s.host != f.latest.host }) != nil
		}
		return []*logStream{f.latest}
	}
	if s := r.streamAt(f, []byte(host), ""); s != nil {
		return []*logStream{s}
	}
	f.skip(UnreadLimit, 1, rec.Line)
	return nil
}

// raftPrograms are known to run raft.
var raftPrograms = []string{"raft", "consul", "nomad", "vault", "bao", "rqlite", "weaviate", "weed", "nats"}

// runs reports whether a program can be the one that wrote a stream. A script or a container can give it another tag.
func (s *logStream) runs(program string) bool {
	program = strings.ToLower(program)
	if program == "" || s.app == "" && (s.process.program == "" || hasAny(program, raftPrograms)) {
		return true
	}
	return slices.ContainsFunc([]string{strings.ToLower(s.process.program), s.app}, func(own string) bool {
		return own != "" && (strings.Contains(program, own) || strings.Contains(own, program))
	})
}

// timeOfOther returns the time of a line that is not raft's in the form of raft's times. It does not change that form.
func (s *logStream) timeOfOther(stamp envelope.Stamp) time.Time {
	if !s.process.seen {
		return s.timeOf(stamp)
	}
	if stamp.Form == envelope.NoTime || s.form == envelope.NoTime {
		return s.previous
	}
	t := stamp.Time
	switch rafts := s.process.stamp; {
	case stamp.Outer == envelope.NoTime && stamp.Form == rafts.Outer: // only the collector has dated it
		t = t.Add(-rafts.Ahead)
		if newestFirst := s.back > s.forward; newestFirst && lags(t, s.previous) {
			t = s.previous
		}
	case stamp.Form != s.form:
		t = t.Add(stamp.East - rafts.East)
	}
	t = s.continuing(t, min(stamp.Form, s.form))
	if sameSecond := stamp.Whole && s.previous.Truncate(time.Second).Equal(t); !sameSecond {
		s.previous = t
	}
	return s.previous
}

// lags reports whether a collector's time is only after a program's because lines take a while to reach the collector.
func lags(collected, own time.Time) bool {
	return collected.After(own) && collected.Sub(own) <= maxError
}

// backdateBanner keeps a banner before the line of raft's that follows it. Otherwise, the server would seem to start twice.
func (s *logStream) backdateBanner(next envelope.Stamp) {
	if next.Outer == envelope.NoTime || s.back > s.forward {
		return
	}

	for _, e := range slices.Backward(s.unsaved) {
		if e.alarm == nil {
			return
		}
		if isBanner := e.alarm.kind == Launched || e.alarm.kind == Advertised; isBanner && lags(e.at, next.Time) {
			e.at = next.Time
			e.until = next.Time
			s.previous = next.Time
		}
	}
}
