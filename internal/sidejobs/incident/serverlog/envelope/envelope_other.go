package envelope

import (
	"bytes"
	"encoding/binary"
	"math/bits"
	"slices"
	"unicode/utf8"

	"raftscope/internal/base/plaintext"
	"raftscope/recorder/strip/clip"
)

// errorLevels are the ways in which the formats say that a line is an error.
var errorLevels = []string{"[error]", "[error ", " [err]", "[crit]", "critical", `:"error"`, "level=error", "\terror\t", " error ", "z err ", "erro[0"}

// wants reports whether a text is worth parsing. Most lines of a log are not, so this must be fast.
func (s *Scanner) wants(text []byte) bool {
	if hasOddSpace(text) {
		text = plaintext.Tidy(text)
	}
	words := s.Vocabulary.words
	if s.wantsErrors() {
		words = s.Vocabulary.wordsAndErrors
	}
	return s.following || hasRaft(text) || words.In(text) || s.Vocabulary.find(text) != nil
}

// To parse a line takes much longer than to skip it, so a flood of errors is only sampled.
const (
	freeErrors    = 2000 // in each file
	linesPerError = 1000 // that allow one more
)

// wantsErrors reports whether the level ERROR alone makes the next line worth parsing. Each of raft's first lines allows another error,
// so the sample is dense when a quiet raft begins to complain.
func (s *Scanner) wantsErrors() bool {
	rafts := s.reported - s.others
	return s.Other != nil && s.errors < freeErrors+min(rafts, freeErrors)+s.in.Lines/linesPerError
}

// hasOddSpace reports whether a text has a space or an invisible character that would hide words, as in a paste from a web page.
// It is much faster than to tidy every line with a "µs".
func hasOddSpace(text []byte) bool {
	if plaintext.IsASCII(text) {
		return false
	}

	for len(text) > 0 {
		if len(text) >= 8 { // skip ASCII, eight bytes at a time
			high := binary.LittleEndian.Uint64(text) & 0x8080808080808080
			if high == 0 {
				text = text[8:]
				continue
			}
			text = text[bits.TrailingZeros64(high)/8:]
		}

		r, size := utf8.DecodeRune(text)
		if size > 1 && plaintext.Plain(r) != r {
			return true
		}
		text = text[size:]
	}
	return false
}

// wantsLevel reports whether a value is a level that makes its record worth parsing.
func (s *Scanner) wantsLevel(value []byte) bool {
	level := levelOf(withoutOffset(value))
	return s.Other != nil && (level == fatal || level == "ERROR" && s.wantsErrors())
}

// passOn reports a text in which openText has found nothing.
func (s *Scanner) passOn(l Line, text []byte) {
	text = withoutLabels(text)
	if s.Other == nil || s.Vocabulary.Resembles(text) && !contains(text, "panic: ") {
		s.reportUnread(l.Number, text)
		return
	}
	p := otherPrefix(l, tidied(text), s.Vocabulary.Openings)
	message := bytes.TrimSpace(p.text[p.at:])
	if p.leveled && p.follows('"') { // klog quotes the message, and its values follow
		message = bytes.Replace(message, []byte(`"`), nil, 1)
	} else if p.quoted {
		message = unquoted(message)
	}
	if at := bytes.Index(message, []byte("\t{\"")); at > 0 { // zap's console format
		message, p.values = message[:at], s.valuesOfJSON(&p.Line, message[at+1:])
	}
	p.Message = withoutRemark(message)
	if at := bytes.Index(p.values, []byte(" err")); at >= 0 { // the other fields may be a collector's
		p.Message = slices.Concat(p.Message, []byte(":"), p.values[at:])
	}
	if len(p.Message) > 0 {
		s.reported, s.others = s.reported+1, s.others+1
		p.settleLevel()
		if p.Level == "ERROR" && s.wantsErrors() {
			s.errors++
		}
		s.following = s.Other(p.Line)
	}
}

// tidied returns a text as the parsers of prefixes need it.
func tidied(text []byte) []byte { return withoutLabels(plaintext.Tidy(uncolored(text))) }

// withoutLabels drops the labels of a goroutine. They can hold any words, and would pass for a record, a message or a crash.
func withoutLabels(text []byte) []byte {
	line := bytes.TrimRight(text, " \r\n")
	if !bytes.HasSuffix(line, []byte("}:")) && !bytes.HasSuffix(line, []byte("}]:")) {
		return text
	}
	return []byte(clip.WithoutLabels(string(line)))
}

// beginsCrash reports whether a text begins with the last words of Go's runtime. They have no time and no level.
func beginsCrash(text []byte) bool {
	return hasPrefix(text, "panic: ") || hasPrefix(text, "fatal error: ")
}

// openings begin messages, and would pass for a host, a level or a tag.
var openings = []string{"failed ", "Failed ", "cannot ", "unable ", "could ", "Error ", "[signal ", "# ", "// "}

// maxUnknown is how many words that mean nothing by themselves can be part of a prefix, like the namespace, pod and container from stern.
const maxUnknown = 3

// otherPrefix reads the prefix of a message that is not in the vocabulary. It ends with its last sure part, such as a time or a logger.
func otherPrefix(l Line, text []byte, messages []string) (sure prefixParser) {
	p := prefixParser{Line: l, text: text}
	sure = p
	for unknown, end := 0, min(len(text), maxPrefix); p.at < end && unknown <= maxUnknown; {
		rest := text[p.at:]
		n := wordLen(rest)
		word, after := rest[:n], rest[n:]
		known := false
		switch {
		case beginsCrash(rest) && (unknown <= 1 || slices.ContainsFunc(text[sure.at:p.at], isDigit)):
			return p
		case n > 0 && hasAnyPrefix(rest, messages) && (unknown == 0 || !p.leveled):
			return p
		case opensMessage(rest):
			return sure
		case n == 0 || rest[0] == '-':
			known = unknown == 0 || !p.leveled && (rest[0] == '|' || rest[0] == '\t' || p.timed && hasPrefix(rest, "- "))
			p.punctuation()
		case p.stamp():
			known = true
		case p.isLandmark(word, after, unknown) && p.landmark(word, after):
			known = true
		case p.leveled && !p.isComponent(word, after):
			return sure
		case hasPrefix(after, "=") && unknown == 0:
			p.label(word, after)
			known = true
		default:
			if known = p.knownWord(word, unknown); !known && digits(word) < len(word) {
				unknown++
			}
		}
		if known {
			sure, unknown = p, 0
		}
	}
	return sure
}

// opensMessage reports whether a text cannot continue a prefix. A call on a stack and a key in JSON cannot either.
func opensMessage(text []byte) bool {
	if text[0] == '"' {
		return hasPrefix(text[1+wordLen(text[1:]):], `":`)
	}
	n := wordLen(text)
	isCall := n > 0 && hasPrefix(text[n:], "(")
	return isCall || beginsCrash(text) || hasAnyPrefix(text, openings)
}

// knownWord reads a word, and reports whether it is surely a part of the prefix. unknown words come right before it.
func (p *prefixParser) knownWord(word []byte, unknown int) bool {
	before, program := len(p.Names), p.Program
	p.word(word)
	named := len(p.Names) > before && p.Names[before].Place.Source != Word && p.Names[before].Place.Source != Tag
	if !bytes.Equal(program, p.Program) { // syslog has only the host before it
		return unknown <= 1 || hasPrefix(p.text[p.at:], "[")
	}
	if p.leveled || named {
		return true
	}
	enclosed := p.at < len(p.text) && bytes.IndexByte([]byte("])>"), p.text[p.at]) >= 0
	return unknown == 0 && (enclosed || !isName(word) && !isRafts(word))
}

// isLandmark tells a level from the first word of a sentence, like "Panic after the upgrade".
func (p *prefixParser) isLandmark(word, after []byte, unknown int) bool {
	if levelOf(word) == "" {
		return p.leveled || unknown == 0 && p.timed
	}
	return word[1] < 'a' || p.follows('[') || unknown == 0 && (p.timed || hasPrefix(after, ":"))
}

// isComponent reports whether a word after the level is a logger, a tag or a process ID, and not the message.
func (p *prefixParser) isComponent(word, after []byte) bool {
	return p.follows('[') || digits(word) == len(word) || p.Logger == nil && (hasPrefix(after, ": ") || hasPrefix(after, "\t") && !hasPrefix(after, "\t{"))
}

// openReason reports why a container has ended, from a record of Kubernetes that has no message.
func (s *Scanner) openReason(l Line, fields []recordField) {
	if reason := lookup(fields, "reason"); s.Other != nil && s.wants([]byte(reason)) {
		s.passOn(l, []byte("reason: "+reason))
	}
}
