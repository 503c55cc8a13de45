package envelope

import (
	"bufio"
	"bytes"
	"cmp"
	"unicode/utf8"

	"raftscope/internal/base/plaintext"
)

// chunkReader hands out a file in pieces. A piece is a line, or maxLine bytes of a longer one. Zeros also end a piece:
// exports pad lines with them, and after a crash, a file can have them before its next line.
type chunkReader struct {
	Counts
	src       *bufio.Reader
	err       error
	piece     []byte
	queued    []byte // the rest of a line with zeros
	at        int    // how much of the piece is taken
	continued bool   // the piece is not the first of its line
	partial   bool   // it is not the last

	lastDamaged int  // the number of that line
	ahead       int  // bytes after the piece that were checked at once
	intact      bool // they have no flaw
}

// fill reads the next piece if this one is used up. It returns false at the end.
func (in *chunkReader) fill() bool {
	for in.at == len(in.piece) {
		if len(in.queued) > 0 {
			in.piece, in.queued, _ = bytes.Cut(bytes.TrimLeft(in.queued, "\x00"), []byte{0})
			in.at, in.continued = 0, false
			continue
		}
		if in.err != nil {
			return false
		}
		in.piece, in.err = in.src.ReadSlice('\n')
		in.at, in.continued, in.partial = 0, in.partial, in.err == bufio.ErrBufferFull
		if in.partial {
			in.err = nil
		}
		if len(in.piece) > 0 && !in.continued {
			in.Lines++
		}
		if !in.isDamaged() {
			continue
		}
		if in.lastDamaged != in.Lines {
			in.Damaged++
			in.FirstDamaged, in.lastDamaged = cmp.Or(in.FirstDamaged, in.Lines), in.Lines
		}
		if zero := bytes.IndexByte(in.piece, 0); zero >= 0 {
			in.piece, in.queued = in.piece[:zero], in.piece[zero:]
		}
	}
	return true
}

// isDamaged checks a new piece. It also checks all buffered lines at once, because that is much faster than one by one.
func (in *chunkReader) isDamaged() bool {
	text := in.piece
	if in.ahead -= len(text); in.ahead < 0 {
		lines, _ := in.src.Peek(in.src.Buffered()) // it reads nothing, so the piece stays valid
		lines = lines[:bytes.LastIndexByte(lines, '\n')+1]
		in.ahead, in.intact = len(lines), plaintext.Check(lines) == nil
	} else if in.intact {
		return false
	}
	if in.partial || in.continued { // the pieces of a long line can split a character
		text = bytes.Trim(text, string(utf8.RuneError))
	}
	return plaintext.IsDamaged(text)
}

func (in *chunkReader) rest() []byte { return in.piece[in.at:] }

func (in *chunkReader) take() []byte {
	rest := in.rest()
	in.at = len(in.piece)
	return rest
}

// atStart reports whether at most the indentation of the line is taken.
func (in *chunkReader) atStart() bool { return !in.continued && len(trimLeft(in.piece[:in.at])) == 0 }

// Read never crosses the end of a line, so Lines is the line that a decoder is in.
func (in *chunkReader) Read(p []byte) (int, error) {
	if !in.fill() {
		return 0, in.err
	}
	n := copy(p, in.rest())
	in.at += n
	return n, nil
}

// unread gives back the end of what Read has returned. It returns the part that came from earlier pieces.
func (in *chunkReader) unread(text []byte) (lost []byte) {
	n := min(len(text), in.at)
	in.at -= n
	return text[:len(text)-n]
}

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
