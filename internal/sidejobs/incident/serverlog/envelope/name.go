package envelope

import (
	"bytes"
	"net/netip"
	"unicode"
	"unicode/utf8"
)

// Name is a word or a field that can be the name of a server.
type Name struct {
	Place Place
	Text  []byte
}

// Place is where a name stands. Lines of the same form have the same places.
type Place struct {
	Source Source
	Key    string // of a field
	Nth    int    // among the line's names with this source and key
}

// Source says what a name is. A lower one is more likely the server.
type Source uint8

// The sources.
const (
	Pod       Source = iota
	Host             // a field, syslog's host, or the word before a bar
	Container        // or a collector's stream
	Word             // before the level
	Tag              // a word in brackets or before a colon, which is often a component
	Path             // of a file, as grep prints it
	Heading          // above the lines
	Spare            // any other word or field
)

const maxName = 253

func (l *Line) addName(source Source, key string, text []byte) {
	if len(text) == 0 || len(text) > maxName || len(l.Names) >= maxNames || source == Spare && len(l.Names) >= maxNames/2 {
		return
	}
	place := Place{Source: source, Key: key}
	for _, n := range l.Names {
		if n.Place == place {
			place.Nth++
		}
	}
	l.Names = append(l.Names, Name{place, text})
}

// inWord marks the ASCII characters of hosts, paths and loggers.
var inWord = func() (set [256]bool) {
	for c := range byte(utf8.RuneSelf) {
		set[c] = isLetter(c) || isDigit(c) || bytes.IndexByte([]byte(`._-/\@`), c) >= 0
	}
	return set
}()

// wordLen returns the length of the word at the start of text.
func wordLen(text []byte) (n int) {
	for n < len(text) {
		if inWord[text[n]] {
			n++
		} else if text[n] < utf8.RuneSelf {
			break
		} else if r, size := utf8.DecodeRune(text[n:]); unicode.IsLetter(r) {
			n += size
		} else {
			break
		}
	}
	return n
}

// isName reports whether a word can name a server. A number cannot, nor can a part of a date.
func isName(word []byte) bool {
	switch string(word) {
	case "", "raft", "stdout", "stderr", "null", "true", "false":
		return false
	}
	if isLetter(word[0]) {
		return !isDateWord(word)
	}
	for letters := range bytes.FieldsFuncSeq(word, func(r rune) bool { return !unicode.IsLetter(r) }) {
		if len(letters) > len("th") && !isDateWord(letters) || isHexID(word) {
			return true
		}
	}
	if bytes.Count(word, []byte(".")) != 3 {
		return false
	}
	_, err := netip.ParseAddr(string(word))
	return err == nil
}

// isHexID reports whether a word can be the ID of a container, or a UUID.
func isHexID(word []byte) bool {
	return len(word) >= 8 && len(bytes.Trim(word, "0123456789abcdef-")) == 0
}

func isLetter(c byte) bool { return c|0x20 >= 'a' && c|0x20 <= 'z' }

func isDigit(c byte) bool { return c >= '0' && c <= '9' }
