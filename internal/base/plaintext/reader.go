package plaintext

import (
	"bufio"
	"bytes"
	"io"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// BOM is the byte order mark in UTF-8.
const BOM = "\ufeff"

// NewReader returns the text of r without a BOM, and with LF for CR LF. It converts UTF-16 that has a BOM. All other bytes pass through.
func NewReader(r io.Reader) io.Reader {
	r = bufio.NewReaderSize(r, 64<<10) // package transform only asks for 4 KiB at a time
	return transform.NewReader(r, decoder())
}

// Decode is NewReader for a file in memory, or for its beginning.
func Decode(data []byte) []byte {
	text, _, _ := transform.Bytes(decoder(), data) // it replaces invalid UTF-16, and cannot fail
	return text
}

func decoder() transform.Transformer {
	return transform.Chain(unicode.BOMOverride(transform.Nop), unixEnds{})
}

// unixEnds drops the CR of each CR LF.
type unixEnds struct{ transform.NopResetter }

// Transform implements transform.Transformer.
func (unixEnds) Transform(dst, src []byte, atEOF bool) (nDst, nSrc int, err error) {
	if !atEOF && bytes.HasSuffix(src, []byte("\r")) { // an LF may follow
		src, err = src[:len(src)-1], transform.ErrShortSrc
	}
	for nSrc < len(src) {
		line, _, hasCR := bytes.Cut(src[nSrc:], []byte("\r\n"))
		n := copy(dst[nDst:], line)
		nDst, nSrc = nDst+n, nSrc+n
		if n < len(line) {
			return nDst, nSrc, transform.ErrShortDst
		}
		if hasCR {
			nSrc++
		}
	}
	return nDst, nSrc, err
}
