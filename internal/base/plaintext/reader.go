package plaintext

import (
	"bufio"
	"bytes"
	"io"
)

// NewReader returns the text of r in UTF-8, without a BOM, and with "\n" for each line end: LF, CR LF, CR, or the CR CR LF of a
// file that was converted twice. Zeros and bytes that are not UTF-8 pass through.
func NewReader(r io.Reader) io.Reader { return &reader{in: bufio.NewReader(&sticky{r: r})} }

// Decode is NewReader for a file in memory, or for its beginning.
func Decode(data []byte) []byte {
	text, _ := io.ReadAll(NewReader(bytes.NewReader(data))) // the decoders replace what is invalid
	return text
}

type reader struct {
	in      *bufio.Reader // large reads bypass its buffer
	sniffed bool
}

func (r *reader) Read(p []byte) (n int, err error) {
	if !r.sniffed {
		r.sniff()
	}
	for n == 0 && err == nil && len(p) > 0 {
		n, err = r.in.Read(p)
		n = len(r.unixEnds(p[:n]))
	}
	return n, err
}

func (r *reader) sniff() {
	r.sniffed = true
	begin, _ := r.in.Peek(sniffSize)
	if w := wideOf(begin); w != nil {
		r.in = bufio.NewReader(w.codec.NewDecoder().Reader(r.in))
	} else if bytes.HasPrefix(begin, []byte(BOM)) {
		r.in.Discard(len(BOM))
	}
}

// unixEnds replaces the line ends of what was just read, in place.
func (r *reader) unixEnds(text []byte) []byte {
	out, rest, found := bytes.Cut(text, []byte("\r"))
	for found {
		if next := r.ahead(rest); next[0] != '\n' && next != [2]byte{'\r', '\n'} {
			out = append(out, '\n')
		}
		var line []byte
		line, rest, found = bytes.Cut(rest, []byte("\r"))
		out = append(out, line...)
	}
	return out
}

// ahead returns the first bytes of rest, and then those that are not read yet.
func (r *reader) ahead(rest []byte) (next [2]byte) {
	if n := copy(next[:], rest); n < len(next) && next[0] != '\n' {
		more, _ := r.in.Peek(len(next) - n)
		copy(next[n:], more)
	}
	return next
}

// sticky repeats the first error of a reader. Otherwise, Peek would swallow it.
type sticky struct {
	r   io.Reader
	err error
}

func (s *sticky) Read(p []byte) (n int, err error) {
	if s.err == nil {
		n, s.err = s.r.Read(p)
	}
	return n, s.err
}
