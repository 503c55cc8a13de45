package prompt

import (
	"iter"
	"strconv"
	"strings"

	"raftscope/internal/base/plaintext"
	"raftscope/replay"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar"
)

// ParserOf returns a parser for the language and more verbs. It knows the nodes and kinds of a timeline. While the timeline is
// empty, it knows those of any cluster.
func ParserOf(t *replay.Timeline, more ...grammar.Verb) grammar.Parser {
	scope := t.Scope()
	p := grammar.Parser{Nodes: scope.Nodes, Kinds: scope.Kinds, More: more, App: new(t.App())}
	p.Options, _ = t.Options()
	if p.Kinds == nil {
		p.Kinds = grammar.Kinds()
	}
	return p
}

// CommandText returns a verb and the words after a cursor as text that parses to the same command.
func CommandText(verb string, arguments words.Cursor) string {
	all := []string{verb}
	for !arguments.Done() {
		w := arguments.Take()
		if w.Quoted {
			w.Text = w.Label + strconv.Quote(w.Text)
		}
		all = append(all, w.Text)
	}
	return strings.Join(all, " ")
}

// Word is a word of a line, with its quotes. Positions are in runes, from 0.
type Word struct {
	From, To int
	Text     string
	Quoted   bool // it contains a double quote
	Open     bool // the quote is not closed, so the word is the rest of the line
	Rest     bool // the text of a note, which is the rest of the line

	isFile  bool      // it is the name of a file, in quotes
	literal runeRange // the part of that name whose backslashes are no escapes
}

// CommandSpan is the text between two separators, including blanks.
type CommandSpan struct {
	From, To int
	Words    []Word
	Comment  int // position of the comment at the end, or -1
}

// noteVerb is the only command that takes the rest of its line as text.
const noteVerb = "note"

// SplitLine splits a line like the grammar, but also accepts an unfinished line, and paths of Windows.
// It returns at least one span.
func SplitLine(line string) []CommandSpan {
	s := splitter{r: []rune(line)}
	all := []CommandSpan{s.span()}
	for s.at < len(s.r) { // at a separator
		s.at++
		all = append(all, s.span())
	}
	return all
}

type splitter struct {
	r  []rune
	at int
}

// span reads up to the next separator, or to the end.
func (s *splitter) span() CommandSpan {
	out := CommandSpan{From: s.at, Comment: -1}
	for {
		blank := s.blanks() || len(out.Words) == 0
		switch {
		case s.at < len(s.r) && len(out.Words) == 1 && out.Words[0].Text == noteVerb:
			out.Words = append(out.Words, s.rest()) // it may begin with a ; or #
		case s.at == len(s.r), s.r[s.at] == ';':
			out.To = s.at
			return out
		case blank && s.r[s.at] == '#':
			out.Comment, out.To = s.at, s.at
			s.at = len(s.r)
			return out
		default:
			out.Words = append(out.Words, s.word(out.Words))
		}
	}
}

// blanks skips blanks, and reports whether there were any.
func (s *splitter) blanks() bool {
	from := s.at
	for s.at < len(s.r) && isBlank(s.r[s.at]) {
		s.at++
	}
	return s.at > from
}

func isBlank(r rune) bool { return plaintext.Plain(r) == ' ' || r == '\t' }

// word reads the word that follows some others of its command.
func (s *splitter) word(before []Word) Word {
	w := Word{From: s.at}
	for s.at < len(s.r) && !isBlank(s.r[s.at]) && s.r[s.at] != ';' {
		s.at++
		if s.r[s.at-1] != '"' {
			continue
		}

		w.Quoted = true
		w.isFile = grammar.QuotesFileName(textsOf(before), string(s.r[w.From:s.at-1]))
		var closed bool
		if w.isFile {
			w.literal, closed = s.fileName()
		} else {
			closed = s.closing()
		}
		w.Open = !closed
		break
	}
	w.To = s.at
	w.Text = string(s.r[w.From:w.To])
	return w
}

// textsOf yields the texts of words.
func textsOf(all []Word) iter.Seq[string] {
	return func(yield func(string) bool) {
		for _, w := range all {
			if !yield(w.Text) {
				return
			}
		}
	}
}

// closing skips the text up to the closing quote, and reports whether there is one.
func (s *splitter) closing() bool {
	for s.at < len(s.r) {
		s.at++
		switch s.r[s.at-1] {
		case '"':
			return true
		case '\\':
			s.at = min(s.at+1, len(s.r))
		}
	}
	return false
}

// rest reads the rest of the line, without blanks at its end.
func (s *splitter) rest() Word {
	w := Word{From: s.at, To: len(s.r), Rest: true}
	for isBlank(s.r[w.To-1]) {
		w.To--
	}
	w.Text = string(s.r[w.From:w.To])
	s.at = len(s.r)
	return w
}

// LastCommand returns the command at the end of a line.
func LastCommand(line string) CommandSpan {
	all := SplitLine(line)
	return all[len(all)-1]
}

// JoinLines joins the lines of pasted text with semicolons, without comments and blank lines. Nothing
// can follow a note or an open quote, because they take the rest of the line. If something does,
// the error is a *words.Error with the line in the pasted text.
func JoinLines(text string) (string, error) {
	text = strings.ReplaceAll(string(plaintext.Decode([]byte(text))), "\r", "\n") // terminals paste a line break as CR
	lines := strings.Split(text, "\n")
	var all []string
	var ends *words.Error // the error if anything follows
	for i, line := range lines {
		r := []rune(line)
		last := LastCommand(line)
		if last.Comment >= 0 {
			r = r[:last.Comment]
		}
		line = strings.TrimFunc(string(r), func(r rune) bool { return isBlank(r) || r == ';' })
		if line == "" {
			continue
		}
		if ends != nil {
			return "", ends
		}
		all = append(all, line)
		for _, w := range last.Words {
			if w.Open || w.Rest {
				ends = &words.Error{Line: i + 1, Column: w.From + 1,
					Problem: "this command takes the rest of its line as text: paste the lines one by one"}
			}
		}
	}
	return strings.Join(all, " ; "), nil
}
