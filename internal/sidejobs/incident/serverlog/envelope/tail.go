package envelope

import "bytes"

// tailSize is how many bytes at the end of a file are searched for its last line.
const tailSize = 8 << 10

// tailBuffer keeps the end of what is written to it.
type tailBuffer struct {
	text []byte
	cut  bool
}

func (t *tailBuffer) Write(p []byte) (int, error) {
	t.cut = t.cut || len(t.text)+len(p) > tailSize
	t.text = append(t.text, p[max(len(p)-tailSize, 0):]...)
	t.text = t.text[:copy(t.text, t.text[max(len(t.text)-tailSize, 0):])]
	return len(p), nil
}

// LastLine is the last line of a file that has a time, whatever it says. It tells how long a log goes on while raft is quiet.
type LastLine struct {
	Time    Stamp
	Program string // syslog's tag
}

// lastLine parses every line of the tail, which would be too slow for the whole file.
func (t *tailBuffer) lastLine(v *Vocabulary) (last LastLine) {
	text := t.text
	if t.cut {
		_, text, _ = bytes.Cut(text, []byte("\n"))
	}

	see := func(l Line) bool {
		if l.Time.Form != NoTime {
			last = LastLine{l.Time, string(l.Program)}
		}
		return true
	}
	s := Scanner{Vocabulary: v, Found: func(l Line) { see(l) }, Other: see, Missed: func(int, []byte) {}, following: true}
	_, _ = s.scan(bytes.NewReader(text)) // that reader cannot fail
	return last
}
