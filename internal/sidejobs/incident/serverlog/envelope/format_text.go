package envelope

import (
	"bytes"
	"regexp"
	"slices"
	"strconv"
)

// openText finds the message in a line, or the record that has it. l is what the records around the line say.
// It reports whether it has reported a line.
func (s *Scanner) openText(l Line, text []byte) bool {
	p := prefixParser{Line: l, text: tidied(text)}
	tryJSON, tryLogfmt := l.nesting < maxNesting, l.nesting < maxNesting
	for end := min(len(p.text), maxPrefix); p.at < end; {
		rest := p.text[p.at:]
		if c := rest[0]; c == '-' || !inWord[c] && (c < 0x80 || wordLen(rest) == 0) {
			if c == '{' && tryJSON && startsJSON(rest) {
				if tryJSON = false; s.openJSON(p.Line, rest) {
					return true
				}
			}
			p.punctuation()
			continue
		}
		if p.stamp() {
			continue
		}
		n := wordLen(rest)
		word, after := rest[:n], rest[n:]
		if tryLogfmt && hasPrefix(after, "=") {
			if tryLogfmt = false; s.openLogfmt(p.Line, rest) {
				return true
			}
		}
		switch {
		case beginsCrash(rest) && !(p.rafts && p.leveled):
			return false
		case p.landmark(word, after):
		case p.due || s.Vocabulary.begins(rest):
			if !s.isMessage(&p) {
				return false
			}
			s.finish(&p)
			return true
		case isRafts(word) && s.Vocabulary.begins(bytes.TrimLeft(after, " \t,;|->")):
			p.Logger, p.rafts, p.at = word, true, p.at+n
		case hasPrefix(after, "="):
			p.label(word, after)
		default:
			if p.word(word); p.leveled && p.prose == 1 && !contains(after, `{"`) && !s.Vocabulary.mentions(rest) {
				return false // another logger's message has begun
			}
		}
	}
	return false
}

// isMessage tells a message from a sentence that mentions raft or quotes it.
func (s *Scanner) isMessage(p *prefixParser) bool {
	rest := p.text[p.at:]
	logged := p.Logged()
	switch {
	case !p.rafts:
		return p.prose == 0 && logged && !p.follows('"') || !p.leveled && s.Vocabulary.beginsBare(rest)
	case p.prose == 0, p.prose == 1 && p.hostEnd > 0 && p.Program == nil && !p.leveled:
		return true
	}
	return (logged || p.prose == 1) && s.Vocabulary.begins(rest)
}

// finish takes the message without what follows it, and reports the line.
func (s *Scanner) finish(p *prefixParser) {
	message := bytes.TrimSpace(p.text[p.at:])
	if p.quoted && !contains(message, `"`) && p.isInField() { // the line was wrapped, so its last value can be incomplete
		p.Torn = true
		message = message[:bytes.LastIndexByte(message, '=')+1]
	} else if p.quoted {
		message = unquoted(message)
	}
	if at := bytes.IndexByte(message, '{'); at > 0 && message[at-1] <= ' ' && hasPrefix(message[at:], `{"`) && isConstant(message[:at]) {
		message = slices.Concat(bytes.TrimSpace(message[:at]), s.valuesOfJSON(&p.Line, message[at:])) // zap's console format
	} else if at := bytes.IndexByte(message, '\t'); at > 0 && !contains(message[at:], "=") && s.Vocabulary.find(message[at:]) == nil {
		for cell := range bytes.SplitSeq(message[at+1:], []byte("\t")) {
			p.cell(bytes.TrimSpace(cell))
		}
		message = message[:at]
	}
	if at := bytes.Index(message, []byte("raft: ")); at > 0 && s.Vocabulary.begins(message[at+len("raft: "):]) {
		s.reportUnread(p.Number, message[at:]) // the line break before it is lost
		message = message[:at]
	}
	if p.Message = withoutRemark(message); p.values != nil && !p.timed && isConstant(p.Message) {
		p.Message = slices.Concat(p.Message, p.values)
	}
	s.reported++
	p.settleLevel()
	s.Found(p.Line)
}

// isInField reports whether the open quote is that of key="value", and the message has values. People also forget to close a quote.
func (p *prefixParser) isInField() bool {
	quote := bytes.LastIndexByte(p.text[:p.at], '"')
	return quote > 0 && p.text[quote-1] == '=' && contains(p.text[p.at:], "=")
}

// cell reads a column after the message. In "kv1(rack-a)" or "web (eu)", the first word or only all of it can tell servers apart.
func (p *prefixParser) cell(text []byte) {
	word := text[:wordLen(text)]
	if !isName(word) {
		return
	}

	p.addName(Word, "", word)
	if len(word) < len(text) {
		p.addName(Spare, "cell", text)
	}
}

// isConstant reports whether a message has no values in it. Those of old versions of raft are sentences with values.
func isConstant(message []byte) bool {
	return len(message) > 0 && message[0] >= 'a' && !bytes.ContainsAny(message, "={0123456789")
}

// cellEnd matches the rest of a quoted cell of CSV.
var cellEnd = regexp.MustCompile(`^((?:[^"]|"")*)"(?:[,;\t]|$)`)

// unquoted returns the rest of a string whose opening quote came before the message.
func unquoted(message []byte) []byte {
	if m := cellEnd.FindSubmatch(message); m != nil && (!contains(m[1], `\`) || contains(m[1], `""`)) {
		return bytes.ReplaceAll(m[1], []byte(`""`), []byte(`"`))
	}
	if quoted, err := strconv.QuotedPrefix(`"` + string(message)); err == nil && wordLen(message[len(quoted)-1:]) == 0 && !hasPrefix(message[len(quoted)-1:], "{") {
		plain, _ := strconv.Unquote(quoted) // QuotedPrefix has checked it
		return bytes.TrimSpace([]byte(plain))
	}
	return message
}

var (
	remarkStarts = []string{"<-", "<=", "<<", "←", "# ", "// "}
	markupEnds   = []string{"`", "*", "|", ",", `\n`, `\r`, "#015", "^M", "<br>", "</code>", "</pre>"}
)

func hasAnyPrefix(text []byte, prefixes []string) bool {
	return slices.ContainsFunc(prefixes, func(prefix string) bool { return hasPrefix(text, prefix) })
}

// withoutRemark cuts off what people and markup put after a message.
func withoutRemark(message []byte) []byte {
	if bytes.HasSuffix(message, []byte(`"`)) {
		return bytes.TrimSpace(message)
	}
	for i := len(message) - 1; i > 0 && message[i] != '"'; i-- {
		if message[i-1] == ' ' && !isLetter(message[i]) && hasAnyPrefix(message[i:], remarkStarts) {
			message = message[:i]
		}
	}
	for before := 0; before != len(message); {
		before, message = len(message), bytes.TrimSpace(message)
		for _, end := range markupEnds {
			if n := len(message) - len(end); n > 0 && message[n] == end[0] && string(message[n:]) == end {
				message = message[:n]
			}
		}
	}
	return message
}

const escape = 0x1b

// escapes are the ways in which programs spell the escape character.
var escapes = []string{"\x1b", "#033", `\033`, `\x1b`, `\x1B`, `\\u001b`, `\u001b`, `\e`, "^[", "ESC", "␛", "\ufffd"}

// uncolored returns text without its control sequences (ECMA-48, 5.4). A paste can lose the escape character of a color.
func uncolored(text []byte) []byte {
	var plain []byte
	for at := 0; ; {
		i := bytes.IndexByte(text[at:], '[')
		if i < 0 && plain == nil {
			return text
		} else if i < 0 {
			return append(plain, text...)
		}
		start := at + i
		for at = start + 1; at < len(text) && text[at] >= '0' && text[at] <= '?'; {
			at++
		}
		if at == len(text) || text[at] != 'm' && text[at] != 'K' && (start == 0 || text[start-1] != escape) {
			continue
		}
		if e := slices.IndexFunc(escapes, func(e string) bool { return bytes.HasSuffix(text[:start], []byte(e)) }); e >= 0 {
			start -= len(escapes[e])
		} else if at == start+1 || hasPrefix(text[at+1:], "]") || hasPrefix(text[at+1:], "s]") {
			continue
		}
		plain, text, at = append(plain, text[:start]...), text[at+1:], 0
	}
}
