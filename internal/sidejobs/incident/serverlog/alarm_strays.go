package serverlog

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/sidejobs/incident/serverlog/envelope"
)

// strayError is an error of the program that is no alarm. It is only ever quoted, so it stays out of the streams.
// That way, it cannot add a server, change a state or make a problem.
type strayError struct {
	file     *logFile
	wrapping envelope.Line // without the message
	line     Line
	distance int // in lines, from the last one of raft's
}

// maxStrays is how many of them stay in memory.
const maxStrays = 4096

// keepStray remembers an error. If there are too many, those remain that follow raft's lines most closely,
// because raft is quiet while all is well.
func (r *storyReader) keepStray(f *logFile, l *envelope.Line, rec *lineRecord) {
	line := rec.Line
	f.firstError = cmp.Or(f.firstError, &line)
	if l.Time.Form == envelope.NoTime {
		return
	}

	if len(r.strays) == maxStrays {
		slices.SortStableFunc(r.strays, func(a, b *strayError) int { return cmp.Or(a.distance-b.distance, b.line.Number-a.line.Number) })
		r.strays = slices.Delete(r.strays, maxStrays/2, maxStrays)
	}
	r.strays = append(r.strays, &strayError{file: f, wrapping: newSampled(l, rec).line, line: line, distance: l.Number - f.raftsLast})
}

// strayEvents returns the strays whose server is certain, by aligned time. A line that two files have counts once.
func (r *storyReader) strayEvents(logs []*serverBuilder) (all eventList) {
	type identity struct {
		writer *serverBuilder
		lineKey
	}
	firstIn := map[identity]*logFile{}

	for _, st := range r.strays {
		v, s := st.writerAmong(logs)
		if v == nil || s.form == envelope.NoTime {
			continue
		}

		calendar := *s // timeOfOther moves a stream's time
		calendar.previous = s.middle()
		at := s.date(calendar.timeOfOther(st.wrapping.Time), st.line.Number).Add(-v.Clock.Offset)

		id := identity{v, lineKey{at.UnixMilli(), st.line.Text}}
		firstIn[id] = cmp.Or(firstIn[id], st.file)
		if firstIn[id] == st.file {
			all = append(all, &Event{At: at, Until: at, Count: 1, Server: v.Name, Err: errorIn(st.line.Text), Line: st.line})
		}
	}

	slices.SortStableFunc(all, func(a, b *Event) int { return cmp.Or(a.At.Compare(b.At), a.Line.Number-b.Line.Number) })
	return all
}

// writerAmong returns the only server that can have written the line, with its stream. Otherwise, it returns nil.
func (st *strayError) writerAmong(logs []*serverBuilder) (writer *serverBuilder, in *logStream) {
	host := human.Clean(string(st.file.hostOf(&st.wrapping)))
	for _, v := range logs {
		for _, s := range v.streams {
			isOtherHost := host != "" && s.host != "" && host != s.host
			if s.file != st.file || isOtherHost || !s.runs(string(st.wrapping.Program)) {
				continue
			}
			if writer != nil && writer != v {
				return nil, nil
			}
			writer = v
			in = s
		}
	}
	return writer, in
}

// strayWords returns what the repeats of an error have in common. They can differ in values, addresses and IDs.
func strayWords(e *Event) string {
	message, _, _ := strings.Cut(e.Line.Text, "=")
	return strings.Join(slices.DeleteFunc(strings.Fields(message+" "+rootErrorOf(e)), hasDigit), " ")
}
