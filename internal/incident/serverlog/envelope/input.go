package envelope

import (
	"bufio"
	"bytes"
)

// input hands out a file in pieces. A piece is a line, or maxLine bytes of a longer one.
type input struct {
	Counts
	src       *bufio.Reader
	err       error
	piece     []byte
	at        int  // how much of the piece is taken
	continued bool // the piece is not the first of its line
	partial   bool // it is not the last
}

// fill reads the next piece if this one is used up. It returns false at the end.
func (in *input) fill() bool {
	for in.at == len(in.piece) {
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
		if bytes.IndexByte(in.piece, 0) >= 0 { // after a crash, a file can have zeros before its next line
			if !in.continued {
				in.Binary++
			}
			in.piece, in.continued = in.piece[bytes.LastIndexByte(in.piece, 0)+1:], false
		}
	}
	return true
}

func (in *input) rest() []byte { return in.piece[in.at:] }

func (in *input) take() []byte {
	rest := in.rest()
	in.at = len(in.piece)
	return rest
}

// atStart reports whether at most the indentation of the line is taken.
func (in *input) atStart() bool { return !in.continued && len(trimLeft(in.piece[:in.at])) == 0 }

// Read never crosses the end of a line, so Lines is the line that a decoder is in.
func (in *input) Read(p []byte) (int, error) {
	if !in.fill() {
		return 0, in.err
	}
	n := copy(p, in.rest())
	in.at += n
	return n, nil
}

// unread gives back the end of what Read has returned. It returns the part that came from earlier pieces.
func (in *input) unread(text []byte) (lost []byte) {
	n := min(len(text), in.at)
	in.at -= n
	return text[:len(text)-n]
}
