package plaintext

import (
	"bytes"
	"encoding/binary"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// Tidy returns a line with plain spaces and composed accents, and without invisible characters, trailing blanks and its end.
// Bytes that are not UTF-8 become U+FFFD.
// The result may be a part of line, which does not change.
func Tidy(line []byte) []byte {
	if !IsASCII(line) {
		line = norm.NFC.Bytes(bytes.Map(Plain, line))
	}
	end := len(line)
	for end > 0 && (line[end-1] == ' ' || line[end-1] >= '\t' && line[end-1] <= '\r') {
		end--
	}
	return line[:end]
}

// TidyString is Tidy for a string.
func TidyString(line string) string { return string(Tidy([]byte(line))) }

// Compose joins letters with their accents (NFC). macOS often stores them apart.
func Compose(text string) string { return norm.NFC.String(text) }

// Plain is for strings.Map. It turns no-break and wide spaces into plain ones, and drops invisible characters. Joiners stay,
// because they change how emoji and some scripts look.
func Plain(r rune) rune {
	switch {
	case r < utf8.RuneSelf:
	case r == '\ufeff', r == '\u200b', r == '\u2060', r == '\u00ad': // BOM, zero-width space, word joiner, soft hyphen
		return -1
	case unicode.Is(unicode.Zs, r):
		return ' '
	}
	return r
}

// IsSmartQuote reports whether word processors put r in the place of a quote.
func IsSmartQuote(r rune) bool {
	return r >= '‘' && r <= '‟' || r == '«' || r == '»' || r == '＂'
}

// IsASCII reports whether all bytes are below 128.
func IsASCII(text []byte) bool {
	var all uint64
	for le := binary.LittleEndian; len(text) >= 32; text = text[32:] {
		all |= le.Uint64(text) | le.Uint64(text[8:]) | le.Uint64(text[16:]) | le.Uint64(text[24:])
	}
	for ; len(text) >= 8; text = text[8:] {
		all |= binary.LittleEndian.Uint64(text)
	}
	for _, b := range text {
		all |= uint64(b)
	}
	return all&0x8080808080808080 == 0
}
