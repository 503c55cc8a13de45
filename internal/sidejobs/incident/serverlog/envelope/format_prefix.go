package envelope

import (
	"bytes"
	"slices"
	"strconv"
)

// prefixParser reads what comes before a message, word by word.
type prefixParser struct {
	Line
	text []byte
	at   int

	timed   bool // the text has a time
	leveled bool // it has a level, after its last time
	rafts   bool // it has raft's logger
	due     bool // the message must come next
	quoted  bool // a quote is open
	prose   int  // plain words in a row, as in another program's message
	hostEnd int  // where the last name ends, if that can be syslog's host
}

// punctuation skips a byte between words.
func (p *prefixParser) punctuation() {
	switch p.text[p.at] {
	case '"':
		p.quoted = !p.quoted
	case '|', '\t':
		p.prose = 0
	case ',', ';', '-':
		if !p.leveled {
			p.prose = 0
		}
	}
	p.at++
}

// stamp reads a time, if one comes next.
func (p *prefixParser) stamp() bool {
	if !mayBeStamp(p.text[p.at:]) {
		return false
	}
	stamp, n := readStamp(p.text[p.at:])
	if n == 0 {
		return false
	}
	if p.due { // that was the name of a program
		p.Logger, p.rafts, p.due = nil, false, false
	}
	p.Time, p.timed, p.leveled, p.prose = mergeStamps(p.Time, stamp), true, false, 0
	if level := klogLevel(p.text[p.at:]); level != "" {
		p.Level, p.leveled = level, true
	}
	p.at += n
	return true
}

func (p *prefixParser) follows(c byte) bool { return p.at > 0 && p.text[p.at-1] == c }

// landmark reads a word if it is a level, raft's logger, or a place in the source.
func (p *prefixParser) landmark(word, after []byte) bool {
	bracketed := p.follows('[')
	switch level := levelOf(word); {
	case level != "" && (bracketed || !p.leveled && !p.due && !hasPrefix(after, "=") && (p.prose == 0 || word[1] < 'a')):
		p.Level, p.leveled, p.due, p.prose = level, true, p.rafts, 0
	case isRafts(word) && (hasPrefix(after, ":") || bracketed || p.leveled && hasPrefix(after, "\t")),
		p.isSnapshotError(word) && p.prose == 0 && !p.due && hasPrefix(after, ":"):
		p.Logger, p.rafts, p.due = word, true, p.leveled || !bracketed
	case hasPrefix(after, ":") && bytes.HasSuffix(word, []byte(".go")):
		p.at += 1 + wordLen(after[1:])
	default:
		return false
	}
	p.at += len(word)
	return true
}

// label reads key=value, as in the labels of Loki.
func (p *prefixParser) label(key, after []byte) {
	p.at += len(key) + 1
	f := newField("", string(key), after[1:1+wordLen(after[1:])])
	if role := f.role(); role == messageRole || role == timeRole {
		return
	}
	if hasPrefix(after, `="`) {
		quoted, err := strconv.QuotedPrefix(string(after[1:min(len(after), maxPrefix)]))
		if err != nil {
			return
		}
		f.value, p.at = after[2:len(quoted)], p.at+len(`""`)
	}
	p.at += len(f.value)
	p.describe(f, true)
}

// word reads any other word.
func (p *prefixParser) word(word []byte) {
	word, skip := cutContext(word, p.text[p.at:])
	afterHost := p.hostEnd > 0 && p.at == p.hostEnd+1
	bracketed := p.follows('[') || p.follows('(') || p.follows('<')
	p.at += skip
	after := p.text[p.at:]
	colon, numbered := hasPrefix(after, ":"), slices.ContainsFunc(word, isDigit)
	switch {
	case string(word) == "stdout" || string(word) == "stderr":
		if hasPrefix(after, " F ") || hasPrefix(after, " P ") { // a container runtime's flag
			p.at += len(" F")
		}
	case p.leveled:
		p.component(word, after, bracketed, numbered)
	case !isName(word), hasPrefix(after, `":`), !numbered && continuesDate(after):
	case hasPrefix(word, "pod/"):
		pod, _, _ := bytes.Cut(word[len("pod/"):], []byte("/"))
		p.addName(Pod, "", pod)
	case hasPrefix(after, "[") && len(after) > 1 && isDigit(after[1]), colon && afterHost: // syslog: host-1 nomad[813]:
		if afterHost {
			host := p.Names[len(p.Names)-1].Text
			p.Names = p.Names[:len(p.Names)-1]
			p.addName(Host, "", host)
		}
		p.Program, p.prose = word, 0
		p.addName(Spare, "", word)
	case skip > len(word), colon && !p.timed && bytes.ContainsAny(word, `./\`):
		p.addName(Path, "", word)
	case hasPrefix(trimLeft(after), "|"):
		p.addName(Host, "", word)
	case bracketed || colon:
		p.addName(Tag, "", word)
	case levelOf(word[bytes.LastIndexByte(word, '.')+1:]) != "": // syslog's daemon.info
		if afterHost {
			p.hostEnd = p.at
		}
	default:
		before := len(p.Names)
		if p.addName(Word, "", word); p.timed && p.prose == 0 && p.Program == nil && len(p.Names) > before {
			p.hostEnd = p.at
		}
		p.prose++
	}
}

// component reads a word between the level and the message.
func (p *prefixParser) component(word, after []byte, bracketed, numbered bool) {
	switch {
	case !isName(word):
		return
	case hasPrefix(after, ":") || hasPrefix(after, "\t"):
		p.Logger = word
	case (numbered || bracketed) && p.prose == 0:
		p.addName(Tag, "", word)
		return
	case !bracketed:
		p.prose++
	}
	p.addName(Spare, "", word)
}

// cutContext cuts a word at the dashes that grep -C puts after the file and the line number.
// It also returns how much of text that takes.
func cutContext(word, text []byte) (_ []byte, n int) {
	if bytes.IndexByte(word, '-') < 0 {
		return word, len(word)
	}
	if at := bytes.Index(word, []byte(".log-")); at > 0 {
		return word[:at+len(".log")], at + len(".log-")
	}
	if n = digits(word); n > 0 && n < 8 && word[n] == '-' {
		if _, length := readStamp(text[n+1:]); length > 0 || beginsCrash(text[n+1:]) || hasPrefix(trimLeft(text[len(word):]), "|") {
			return word[:n], n
		}
	}
	return word, len(word)
}

func levelOf(word []byte) string {
	var buffer [len("information")]byte
	switch string(lower(buffer[:], word)) {
	case "trace", "trc", "trac":
		return "TRACE"
	case "debug", "dbg", "debu":
		return "DEBUG"
	case "info", "inf", "notice", "information":
		return "INFO"
	case "warn", "wrn", "warning":
		return "WARN"
	case "error", "err", "erro", "crit", "critical":
		return "ERROR"
	case "fatal", "fata", "ftl", "panic", "pani":
		return fatal
	}
	return ""
}

// lower returns a word of ASCII letters in lower case, or nil if it does not fit into the buffer.
func lower(buffer, word []byte) []byte {
	if len(word) > len(buffer) {
		return nil
	}
	for i, c := range word {
		buffer[i] = c | 0x20
	}
	return buffer[:len(word)]
}
