package grid

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"
)

// Ellipsis marks where a text was cut off.
const Ellipsis = '…'

// RuneWidth returns how many columns a character takes: 2 for wide ones, and 0 for control
// and combining characters.
func RuneWidth(r rune) int {
	switch {
	case r < ' ' || r == 0x7f:
		return 0
	case r < 0x300: // fast path: nothing below is wide or combines
		if r >= 0x80 && r < 0xa0 || r == 0xad {
			return 0
		}
		return 1
	case r >= marksFrom && r < marksFrom+rune(len(marks)):
		return int(marks[r-marksFrom])
	}
	return ansi.StringWidth(string(r))
}

// marks caches the widths of arrows, frames, bars and marks. They are everywhere on the
// screen, and measuring one allocates memory.
var marks = func() (w [0x800]byte) {
	for i := range w {
		w[i] = byte(ansi.StringWidth(string(marksFrom + rune(i))))
	}
	return w
}()

const marksFrom = 0x2000

// Width returns how many columns a clean text takes.
func Width(text string) int {
	w := 0
	for _, r := range text {
		w += RuneWidth(r)
	}
	return w
}

// Clean returns text that is safe to draw. If it contains anything else, the result is
// quoted, with escapes as in Go. These characters are escaped: control characters, changes
// of the text direction, combining characters, characters that join into one picture, and
// invalid UTF-8. A printable text with quotes of its own only gets the escapes.
func Clean(text string) string {
	clean := true
	for _, r := range text {
		if !drawable(r) {
			clean = false
			break
		}
	}
	if clean && utf8.ValidString(text) {
		return text
	}
	if hasOwnQuotes(text) {
		return escapeInPlace(text)
	}
	var b strings.Builder
	b.WriteByte('"')
	for i := 0; i < len(text); {
		r, n := utf8.DecodeRuneInString(text[i:])
		switch {
		case r == utf8.RuneError && n == 1:
			b.WriteString(`\x` + strconv.FormatUint(uint64(text[i])+0x100, 16)[1:])
		case r == '"' || r == '\\' || !drawable(r):
			q := strconv.QuoteRuneToASCII(r)
			if r == '"' {
				q = `'\"'`
			}
			b.WriteString(q[1 : len(q)-1])
		default:
			b.WriteRune(r)
		}
		i += n
	}
	b.WriteByte('"')
	return b.String()
}

// hasOwnQuotes reports whether a text looks like a row with a result of strconv.Quote, which keeps combining characters.
func hasOwnQuotes(text string) bool {
	isUnprintable := func(r rune) bool { return !strconv.IsPrint(r) }
	return strings.Contains(text, `"`) && utf8.ValidString(text) && !strings.ContainsFunc(text, isUnprintable)
}

func escapeInPlace(text string) string {
	var b strings.Builder
	for _, r := range text {
		if drawable(r) {
			b.WriteRune(r)
		} else {
			b.WriteString(strings.Trim(strconv.QuoteRuneToASCII(r), "'"))
		}
	}
	return b.String()
}

// CleanFor returns enough of an untrusted text for Canvas.Cut to draw it in w columns. A text of a megabyte
// costs no more than a short one.
func CleanFor(text string, w int) string {
	if end := 4 * (w + 1); end < len(text) {
		for end > 0 && text[end]&0xC0 == 0x80 { // inside a character
			end--
		}
		text = text[:end]
	}
	return Clean(text)
}

// drawable reports whether a character takes columns of its own and changes nothing else.
func drawable(r rune) bool {
	if r < utf8.RuneSelf {
		return r >= ' ' && r != 0x7f
	}
	return unicode.IsGraphic(r) && !unicode.Is(unicode.Mn, r) && !unicode.Is(unicode.Me, r) && !unicode.Is(unicode.Mc, r) &&
		!unicode.Is(unicode.Regional_Indicator, r) && RuneWidth(r) > 0
}

// Digits returns how many columns a number needs.
func Digits[N int | uint64](n N) int {
	d := 1
	for ; n >= 10; n /= 10 {
		d++
	}
	return d
}
