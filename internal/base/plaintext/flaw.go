package plaintext

import (
	"bytes"
	"fmt"
	"unicode/utf8"
)

// Flaw is a byte that decoded text must not have: a NUL, a CR, or one that is not UTF-8.
type Flaw struct {
	Line, Column int // from 1; columns count runes
	Byte         byte
}

// Error returns the cause and the remedy, without the position.
func (f *Flaw) Error() string {
	if f.Byte == '\r' {
		return "found a CR that is not part of a CR LF. Save the file with LF or CR LF line ends"
	}
	return fmt.Sprintf("byte 0x%02x is not UTF-8 text. Save the file as UTF-8", f.Byte)
}

// What describes the file, as the end of "PATH is ...".
func (f *Flaw) What() string { return fmt.Sprintf("unreadable at line %d: %v", f.Line, f) }

// Check returns the first flaw of a decoded text, or nil. It is for files that must be intact, like those that people type.
func Check(text []byte) *Flaw {
	if !isFlawed(text) {
		return nil
	}
	for at := 0; ; {
		r, size := utf8.DecodeRune(text[at:])
		if r == 0 || r == '\r' || r == utf8.RuneError && size == 1 {
			return flawAt(text, at)
		}
		at += size
	}
}

// IsDamaged reports whether a decoded line of a log has a flaw. A CR at its end hides nothing, so it does not count.
func IsDamaged(line []byte) bool { return isFlawed(bytes.TrimRight(line, "\r\n")) }

// Damage describes the lines for which IsDamaged is true. It follows "3 lines".
const Damage = "with a NUL, a stray CR or bytes that are not UTF-8"

func isFlawed(text []byte) bool {
	return bytes.IndexByte(text, 0) >= 0 || bytes.IndexByte(text, '\r') >= 0 || !utf8.Valid(text)
}

func flawAt(text []byte, at int) *Flaw {
	before := text[:at]
	start := bytes.LastIndexByte(before, '\n') + 1
	return &Flaw{Line: bytes.Count(before, []byte("\n")) + 1, Column: utf8.RuneCount(before[start:]) + 1, Byte: text[at]}
}

// HeadSize is how many bytes of a file CheckHead looks at.
const HeadSize = 256 << 10

// CheckHead is Check for the undecoded beginning of a file that may be damaged, like a log after a power cut. It only refuses a text
// whose line ends are wrong throughout, because that has no lines to read. It returns nil for binary data.
func CheckHead(begin []byte) *Flaw {
	text := Decode(begin[:min(len(begin), HeadSize)])
	if IsText(text) && hasOtherLineEnds(text) {
		return flawAt(text, bytes.IndexByte(text, '\r'))
	}
	return nil
}

// hasOtherLineEnds reports whether the lines end in CR or CR CR LF. A progress bar in a log also has CRs, but other lines surround it.
func hasOtherLineEnds(text []byte) bool {
	unix := bytes.Count(text, []byte("\n")) - bytes.Count(text, []byte("\r\n"))
	const appended = 1 // an editor or a shell may end the file with an LF
	return unix <= appended && bytes.Count(text, []byte("\r")) > unix
}

// sampleSize is how many bytes tell text from binary data.
const sampleSize = 4096

// IsText tells decoded text from binary data. It allows a few odd bytes, since logs can quote anything.
func IsText(text []byte) bool {
	text = text[:min(len(text), sampleSize)]
	hasLines := bytes.IndexByte(text, '\n') >= 0
	size, odd := 0, 0
	for i, r := range string(text) {
		if continuesRun := r == 0 && i > 0 && text[i-1] == 0; continuesRun && hasLines { // a power cut leaves a long one in a log
			continue
		}
		size++
		if r == utf8.RuneError || r < ' ' && !bytes.ContainsRune([]byte("\t\n\r\x1b"), r) {
			odd++
		}
	}
	return size > 0 && odd <= size/20
}
