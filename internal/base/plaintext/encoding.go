package plaintext

import (
	"bytes"
	"fmt"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

// BOM is the byte order mark in UTF-8.
const BOM = "\ufeff"

// Encoding is how a file stores characters.
type Encoding uint8

// The encodings.
const (
	UTF8 Encoding = iota // or anything unknown
	UTF8WithBOM
	UTF16
	UTF32
)

// String returns a name like "UTF-16".
func (e Encoding) String() string {
	return [...]string{"UTF-8", "UTF-8 with a BOM", "UTF-16", "UTF-32"}[e]
}

// sniffSize is how many bytes decide the encoding.
const sniffSize = 512

// wide is an encoding whose code units have several bytes.
type wide struct {
	name  Encoding
	bom   string // as long as a unit
	low   int    // the position of a unit's lowest byte
	codec encoding.Encoding
}

// UTF-32 comes first, because its BOM begins with that of UTF-16.
var wides = []wide{
	{UTF32, "\xff\xfe\x00\x00", 0, utf32.UTF32(utf32.LittleEndian, utf32.UseBOM)},
	{UTF32, "\x00\x00\xfe\xff", 3, utf32.UTF32(utf32.BigEndian, utf32.UseBOM)},
	{UTF16, "\xff\xfe", 0, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)},
	{UTF16, "\xfe\xff", 1, unicode.UTF16(unicode.BigEndian, unicode.UseBOM)},
}

// EncodingOf returns the encoding of a file that begins with these bytes.
func EncodingOf(begin []byte) Encoding {
	if w := wideOf(begin); w != nil {
		return w.name
	}
	if bytes.HasPrefix(begin, []byte(BOM)) {
		return UTF8WithBOM
	}
	return UTF8
}

func wideOf(begin []byte) *wide {
	for i, w := range wides {
		if bytes.HasPrefix(begin, []byte(w.bom)) {
			return &wides[i]
		}
	}
	for i, w := range wides {
		if w.isMostlyASCII(begin[:min(len(begin), sniffSize)]) {
			return &wides[i]
		}
	}
	return nil
}

// isMostlyASCII recognizes text without a BOM by the zeros around its ASCII characters.
func (w wide) isMostlyASCII(begin []byte) bool {
	size, ascii := len(w.bom), 0
	for rest := begin; len(rest) >= size; rest = rest[size:] {
		if c := rest[w.low]; (c >= ' ' && c <= '~' || c >= '\t' && c <= '\r') && bytes.Count(rest[:size], []byte{0}) == size-1 {
			ascii++
		}
	}
	return ascii >= 2 && 2*ascii > len(begin)/size
}

// LegacyError says where a text has the first byte of a code page. Nothing in a file tells which code page it is.
type LegacyError struct {
	Line, Column int // from 1; columns count runes
	Byte         byte
}

// Error returns the cause and the remedy, without the position.
func (e *LegacyError) Error() string {
	return fmt.Sprintf("byte 0x%02x is not UTF-8. The file may be in Windows-1252: save it as UTF-8", e.Byte)
}

// Legacy returns nil if a decoded text is UTF-8, or if it is binary data.
func Legacy(text string) *LegacyError {
	if utf8.ValidString(text) || strings.ContainsFunc(text, func(r rune) bool { return r < '\t' }) {
		return nil
	}
	e := &LegacyError{Line: 1}
	for i, r := range text {
		if e.Column++; r == '\n' {
			e.Line, e.Column = e.Line+1, 0
		} else if r == utf8.RuneError && !strings.HasPrefix(text[i:], string(utf8.RuneError)) {
			e.Byte = text[i]
			break
		}
	}
	return e
}
