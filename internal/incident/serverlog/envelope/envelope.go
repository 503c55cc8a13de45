// Package envelope takes a message out of what loggers, syslog, journald, Docker and Kubernetes wrap around it.
//
//	May 24 14:01:43 host-1 nomad[813]: 2018-05-24T14:01:43.021Z [WARN]  raft/raft.go:880: nomad.raft: failed to contact: ...
//	                Host   Program     Time                     Level                     Logger      Message
//
// It is fast for lines that are of no interest: it looks at what comes before the level only after the
// message has passed a test.
package envelope

import "bytes"

// Line is an unwrapped line. Its slices are only valid until the next call of Open. They are not cleaned.
type Line struct {
	Time    Stamp
	Host    []byte // or the container, or the pod
	Program []byte // syslog's tag
	Level   string // TRACE, DEBUG, INFO, WARN or ERROR; or empty
	Logger  []byte
	Message []byte // with its values. Those of a JSON line are written as hclog writes them in text.
}

// Opener opens the lines of raft's loggers, and other lines whose message is Wanted.
type Opener struct {
	// Wanted reports whether a text begins with a message of interest.
	Wanted func(text []byte) bool
	// Bare are the beginnings of messages that are wanted although their line has no level and no logger.
	Bare []string

	plain, text []byte // buffers
}

// maxPrefix is how many bytes may come before the level.
const maxPrefix = 512

// Open unwraps a line. It returns false if the line is of no interest.
func (o *Opener) Open(raw []byte) (Line, bool) {
	if isCarrier(raw) {
		return o.openCarrier(raw)
	}
	return o.open(raw)
}

func (o *Opener) open(raw []byte) (Line, bool) {
	if bytes.IndexByte(raw, escape) >= 0 {
		o.plain = appendUncolored(o.plain[:0], raw)
		raw = o.plain
	}
	if at := bytes.IndexByte(raw[:min(len(raw), maxPrefix)], '{'); at >= 0 && bytes.HasPrefix(raw[at:], []byte(`{"@`)) {
		return o.openJSON(raw[:at], raw[at:])
	}
	level, start, end := findLevel(raw)
	if level == "" {
		if start = o.findBare(raw); start < 0 {
			return Line{}, false
		}
		end = start
	}
	var logger []byte
	if bytes.Contains(raw[:start], []byte("[raft] ")) { // rqlite
		logger = []byte("raft")
	}
	logger, message, ok := o.findMessage(logger, raw[end:])
	if !ok {
		return Line{}, false
	}
	l := Line{Level: level, Logger: logger}
	l.readPrefix(raw[:start])
	if level == "" && len(l.Program) == 0 && l.Time.Form == NoTime && len(l.Host) > 0 {
		return Line{}, false // prose that mentions raft
	}
	l.readSuffix(message)
	return l, true
}

// findLevel returns the first level, like [WARN], and where it starts and ends.
func findLevel(raw []byte) (level string, start, end int) {
	head := raw[:min(len(raw), maxPrefix)]
	for {
		i := bytes.IndexByte(head[start:], '[')
		if i < 0 {
			return "", 0, 0
		}
		start += i
		if n := bytes.IndexByte(raw[start:min(len(raw), start+len("[DEBUG]"))], ']'); n > 0 {
			if level = levelOf(raw[start+1 : start+n]); level != "" {
				return level, start, start + n + 1
			}
		}
		start++
	}
}

func levelOf(word []byte) string {
	switch string(word) {
	case "TRACE", "trace":
		return "TRACE"
	case "DEBUG", "debug":
		return "DEBUG"
	case "INFO", "INFO ", "info":
		return "INFO"
	case "WARN", "WARN ", "warn":
		return "WARN"
	case "ERROR", "ERR", "error":
		return "ERROR"
	}
	return ""
}

// findBare returns where the logger or the message starts in a line without a level, or -1.
// Syslog keeps the level in a field that its files do not show.
func (o *Opener) findBare(raw []byte) int {
	head := raw[:min(len(raw), maxPrefix)]
	for _, logger := range []string{"raft: ", "raft-net: "} {
		if at := bytes.Index(head, []byte(logger)); at >= 0 {
			return bytes.LastIndexByte(head[:at], ' ') + 1
		}
	}
	for _, begin := range o.Bare {
		if at := bytes.Index(head, []byte(begin)); at >= 0 {
			return at
		}
	}
	return -1
}

// findMessage skips the words that end in a colon: the place in the source, and the names of loggers.
func (o *Opener) findMessage(logger, text []byte) (_, message []byte, ok bool) {
	for range 4 {
		for len(text) > 0 && text[0] == ' ' {
			text = text[1:]
		}
		if IsRafts(logger) || o.Wanted(text) {
			return logger, text, len(text) > 0
		}
		n := bytes.IndexByte(text, ' ')
		if n < 2 || text[n-1] != ':' {
			break
		}
		if word := text[:n-1]; !bytes.Contains(word, []byte(".go:")) {
			logger = word
		}
		text = text[n:]
	}
	return nil, nil, false
}

// IsRafts reports whether a logger's name is one that raft, its transport or its snapshot store usually have.
func IsRafts(logger []byte) bool {
	logger = bytes.TrimSuffix(logger, []byte(".snapshot"))
	last := logger[bytes.LastIndexByte(logger, '.')+1:]
	return string(last) == "raft" || string(last) == "raft-net"
}

// readSuffix takes the message, and the host if a tab separates one from its end.
func (l *Line) readSuffix(message []byte) {
	message = bytes.TrimRight(message, " \t\r")
	if tab := bytes.LastIndexByte(message, '\t'); tab > 0 && len(l.Host) == 0 && isHost(message[tab+1:]) {
		message, l.Host = message[:tab], message[tab+1:]
	}
	if bytes.HasSuffix(message, []byte(`",`)) { // an element of a list of lines
		message = message[:len(message)-1]
	}
	l.Message = message
}

const escape = 0x1b

// appendUncolored appends raw without its control sequences (ECMA-48, 5.4).
func appendUncolored(to, raw []byte) []byte {
	for {
		before, after, found := bytes.Cut(raw, []byte{escape, '['})
		to = append(to, before...)
		if !found {
			return to
		}
		n := 0
		for n < len(after) && after[n] >= 0x20 && after[n] < 0x40 {
			n++
		}
		raw = after[min(n+1, len(after)):]
	}
}
