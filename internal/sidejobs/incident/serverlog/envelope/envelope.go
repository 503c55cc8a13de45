// Package envelope takes raft's messages out of what loggers, collectors and people wrap around them.
//
// It first finds a record: a line (format_text.go), a JSON value (format_json.go), a row (format_table.go), or pairs of keys and
// values (format_logfmt.go). A field of a record can hold another record (record.go). The innermost has the message:
//
//	May 24 14:01:43 host-1 nomad[813]: 2018-05-24T14:01:43.021Z [WARN]  raft/raft.go:880: nomad.raft: failed to contact: ...
//	                Name   Program     Time                     Level                     Logger      Message
//
// It does not decide which of a line's names is the server, because one line cannot tell.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - envelope: the scanner, its input, and the lines that are not raft's
//   - format: plain text with its prefixes and headings, JSON, logfmt and tables
//   - record: the fields of a record, and the records inside them
//   - name: the words that can be a server's name
//   - time: timestamps, dates and time zones
//   - vocabulary: recognizing raft's messages before a line is parsed
package envelope

import (
	"bufio"
	"bytes"
	"io"
	"slices"
)

// Limits for what comes from outside.
const (
	maxLine    = 64 << 10 // bytes of a line of text, or of a row
	maxPrefix  = 2 << 10  // bytes before a message
	maxRecord  = 1 << 20  // bytes in the fields of a record
	maxFields  = 512
	maxNames   = 16
	maxNesting = 4  // records within records
	maxDepth   = 64 // of JSON
)

// Line is an unwrapped message. Its slices are only valid during the call of Found. They are not cleaned.
type Line struct {
	Number  int // of the line in the file, from 1
	Time    Stamp
	Names   []Name // one of them can be the server's
	Program []byte // syslog's tag
	Level   string // TRACE, DEBUG, INFO, WARN or ERROR; or empty
	Logger  []byte
	Message []byte // with its values. Those in fields are written as hclog writes them in text.
	Torn    bool   // a part of its record is missing
	Fatal   bool   // its level says that the program ends. Level is ERROR then.
	Paste   int32  // lines with prose between them have different numbers

	nesting int
	values  []byte // from the fields around it, for a message that has none
}

// Logged reports whether a line has a time, a level or a record around it, as prose does not.
func (l *Line) Logged() bool { return l.Level != "" || l.Time.Form != NoTime || l.nesting > 0 }

// CopyTo makes a copy that stays valid after the call of Found. It reuses the slices of an earlier copy.
func (l *Line) CopyTo(to *Line) {
	names := slices.Grow(to.Names[:0], len(l.Names))[:len(l.Names)]
	for i, n := range l.Names {
		names[i] = Name{n.Place, append(names[i].Text[:0], n.Text...)}
	}
	program := append(to.Program[:0], l.Program...)
	logger := append(to.Logger[:0], l.Logger...)
	message := append(to.Message[:0], l.Message...)

	*to = *l
	to.Names = names
	to.Program = program
	to.Logger = logger
	to.Message = message
	to.values = nil
}

// fatal is the level of a line until it is reported.
const fatal = "FATAL"

func (l *Line) settleLevel() {
	if l.Level == fatal {
		l.Level, l.Fatal = "ERROR", true
	}
}

// Scanner reads one file, in constant memory.
type Scanner struct {
	Vocabulary *Vocabulary // required
	// Found gets the lines of raft's loggers, and other lines with a message from the vocabulary.
	Found func(Line)
	// Missed gets text that looks like raft's, but has no message that can be read.
	Missed func(number int, text []byte)
	// Other gets the remaining lines with a word from the vocabulary, and errors, or a sample of very many. They can be prose.
	// If it returns true, it also gets the next line that is not raft's. It can be nil.
	Other func(Line) (next bool)

	in        chunkReader
	table     *delimitedTable // since its header
	heading   []byte          // the name above these lines
	paste     int32
	reported  int  // calls of Found, Missed and Other
	others    int  // calls of Other
	following bool // Other has asked for the next line
	errors    int  // see wantsErrors
	names     [maxNames]Name
}

// Counts says how much a Scanner has read.
type Counts struct {
	Lines        int
	Damaged      int // lines for which plaintext.IsDamaged is true
	FirstDamaged int // the number of the first one
	Last         LastLine
}

// Scan reads src up to its end or its first error.
func (s *Scanner) Scan(src io.Reader) (Counts, error) {
	var end tailBuffer
	counts, err := s.scan(io.TeeReader(src, &end))
	counts.Last = end.lastLine(s.Vocabulary)
	return counts, err
}

func (s *Scanner) scan(src io.Reader) (Counts, error) {
	s.in = chunkReader{src: bufio.NewReaderSize(src, maxLine)}
	for s.in.fill() {
		text := trimLeft(s.in.rest())
		switch {
		case s.table == nil && startsJSON(text):
			s.in.at = len(s.in.piece) - len(text) // the decoder would not get past a control character
			s.readDocument()
		case !s.in.atStart():
			s.skipToObject()
		case startsEntry(text):
			s.readEntry()
		case s.table != nil:
			s.readRow()
		case s.reported == s.others && s.in.Lines <= maxTitle && s.readHeader(text):
			s.in.take()
		default:
			s.readLine(s.in.take())
		}
	}
	if s.in.err == io.EOF {
		return s.in.Counts, nil
	}
	return s.in.Counts, s.in.err
}

func (s *Scanner) readLine(text []byte) {
	if name := headingOf(text); name != nil {
		s.heading = bytes.Clone(name)
	} else if s.wants(text) {
		if s.openText(s.newLine(), text) {
			return
		}
		s.passOn(s.newLine(), text)
	}
	if !s.following && !hasClock(text) {
		s.paste++
	}
}

func (s *Scanner) newLine() Line {
	l := Line{Number: s.in.Lines, Paste: s.paste, Names: s.names[:0]}
	l.addName(Heading, "", s.heading)
	return l
}

// reportUnread reports a text that is not read, if it looks like raft's.
func (s *Scanner) reportUnread(number int, text []byte) {
	if s.Vocabulary.Resembles(text) {
		s.reported++
		s.Missed(number, bytes.TrimSpace(text))
	}
}

func trimLeft(text []byte) []byte {
	for len(text) > 0 && text[0] <= ' ' && text[0] != escape {
		text = text[1:]
	}
	return text
}

func hasPrefix(text []byte, prefix string) bool {
	return len(text) >= len(prefix) && string(text[:len(prefix)]) == prefix
}

func contains(text []byte, part string) bool { return bytes.Contains(text, []byte(part)) }
