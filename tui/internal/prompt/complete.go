package prompt

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar"
	"raftscope/replay/grammar/synonym"
	"raftscope/replay/resolve"
	"raftscope/sm"
)

// CompletionScope has the names from the run that can be completed.
type CompletionScope struct {
	Parser   grammar.Parser
	View     replay.View // offers its machines; the zero value has none
	Selected sm.ID       // offered first; 0: none

	Breaks, Rules []NumberedItem // the existing ones

	// Hides reports whether a command is not offered, such as one that a recording cannot carry out. It is still valid.
	// Hides may be nil.
	Hides func(verb string) bool
}

// NumberedItem is the number of a breakpoint or a rule.
type NumberedItem struct {
	N   int
	Doc string
}

// Completions has the completions at the cursor.
type Completions struct {
	From, To   int         // the runes that a candidate replaces
	Candidates []Candidate // best first
	Free       bool        // any text, number or time is also valid
	Hint       string      // what is expected here; may be empty
	Usage      string      // usage of the command, if its name is complete
	Standard   string      // the whole line in its standard form, if it is valid and has another one

	// Err is an error before the cursor. It is nil if the line can still become valid.
	Err *words.Error
}

// example is a made-up machine in the parser's texts.
var example = regexp.MustCompile(regexp.QuoteMeta(human.LikeMark) + `[a-z-]+#\d+`)

// WithExample replaces the made-up machine in a hint or an error with the first one that is offered.
// People type examples as they see them.
func (r Completions) WithExample(text string) string {
	for _, c := range r.Candidates {
		if like := human.LikeMark + c.Text; example.MatchString(like) {
			return example.ReplaceAllLiteralString(text, like)
		}
	}
	return text
}

// Candidate is a completion. If it ends in =, : or >, a value must follow.
type Candidate struct {
	Text string
	Doc  string // may be empty
}

// candidatesMax limits the candidates. It is more than a screen can show.
const candidatesMax = 200

// Complete returns the completions at the cursor, a position in runes from 0. The text after the
// cursor does not matter.
func Complete(text string, cursor int, s CompletionScope) Completions {
	line := []rune(text)
	cursor = max(0, min(cursor, len(line)))
	before := EscapeFileNames(string(line[:cursor]))

	r := completeEscaped([]rune(before.Text+string(line[cursor:])), cursor+len(before.added), s)
	r.From = before.typedPosition(r.From)
	r.To = before.typedPosition(r.To)
	r.Err = before.typedError(r.Err)
	r.Standard = s.standard(EscapeFileNames(text).Text)
	return r
}

// completeEscaped is Complete for a line whose file names have escapes, up to the cursor. It does not set Standard.
func completeEscaped(line []rune, cursor int, s CompletionScope) Completions {
	r := Completions{From: cursor, To: cursor}
	before := string(line[:cursor])
	if err := words.CheckLine(1, before); err != nil {
		r.Err = asError(err)
		return r
	}
	span := LastCommand(before)
	p := &wordPlace{s: s, line: line[:cursor], at: cursor}
	p.readWords(span)
	r.Usage = cmp.Or(usage(s.Parser, p.verb), usage(s.Parser, synonym.Verb(p.verb)))
	switch {
	case span.Comment >= 0:
		r.Hint, r.Free = "a comment", true
	case p.quoted:
		r.Free = true
		_, expected := s.Parser.Complete(string(line[:p.at]))
		r.Hint = p.hint(p.at, asError(expected))
		r.Err = p.definiteError(closeQuote(before))
	default:
		p.complete(&r)
		r.To = wordEnd(line, cursor)
		trimTwice(r.Candidates, line[r.To:])
	}
	return r
}

// standard returns Completions.Standard. Only the first command gets its nodes, because it may change the roles.
func (s CompletionScope) standard(line string) string {
	if !s.Parser.Rewords(line) {
		return ""
	}
	all, _ := s.Parser.Line(1, line)
	if s.View.Timeline() != nil {
		if first, err := resolve.Command(s.View, all[0]); err == nil {
			all = append(first, all[1:]...)
		}
	}
	return resolve.Line(all)
}

// wordEnd returns the end of the word at the cursor.
func wordEnd(line []rune, cursor int) int {
	if cursor == 0 || strings.ContainsRune(" \t;", line[cursor-1]) {
		return cursor
	}
	for cursor < len(line) && !strings.ContainsRune(" \t;\""+splitRunes, line[cursor]) {
		cursor++
	}
	return cursor
}

// splitRunes can be inside a word. Another word can begin after them.
const splitRunes = "()<>=!|,:@"

// trimTwice removes the last character of candidates if it already is after the cursor, as in
// time|=5s.
func trimTwice(all []Candidate, after []rune) {
	if len(after) == 0 || !strings.ContainsRune(splitRunes, after[0]) {
		return
	}
	for i := range all {
		all[i].Text = strings.TrimSuffix(all[i].Text, string(after[0]))
	}
}

func asError(err error) *words.Error {
	var e *words.Error
	if err == nil || errors.As(err, &e) {
		return e
	}
	return &words.Error{Line: 1, Column: 1, Problem: err.Error()}
}

// wordPlace is the position of the cursor in a command.
type wordPlace struct {
	s      CompletionScope
	line   []rune // up to the cursor
	at     int    // start of the word at the cursor
	verb   string // first word of the command; empty if the cursor is there
	quoted bool   // the word is in quotes, or part of a note
}

// readWords finds the word at the cursor and the first word of its command.
func (p *wordPlace) readWords(span CommandSpan) {
	all := span.Words
	if n := len(all); n > 0 && (all[n-1].Rest || all[n-1].To == span.To) {
		p.at, p.quoted = all[n-1].From, all[n-1].Rest || all[n-1].Quoted
		all = all[:n-1]
	}
	if len(all) > 0 {
		p.verb = all[0].Text
		if len(all) > 1 && p.verb+" "+all[1].Text == grammar.RunBackVerb {
			p.verb = grammar.RunBackVerb
		}
		p.quoted = p.quoted || p.verb == "note"
	}
}

// complete fills in the completions of the word at the cursor.
func (p *wordPlace) complete(r *Completions) {
	offers, err := p.s.Parser.Complete(string(p.line))
	r.Free = offers.Free
	found := p.candidates(offers.All)
	e := asError(err)
	switch {
	case len(found) > 0:
		r.From = slices.MinFunc(found, func(a, b placedCandidate) int { return a.start - b.start }).start
	case e != nil && e.Column <= len(p.line)+1: // the error is about the unknown part of the word
		r.From = max(p.at, e.Column-1)
	default:
		r.From = p.at
	}
	for _, m := range found[:min(len(found), candidatesMax)] {
		r.Candidates = append(r.Candidates, Candidate{string(p.line[r.From:m.start]) + m.Text, m.Doc})
	}
	r.Hint = p.hint(r.From, e)
	if len(found) == 0 && !r.Free {
		r.Err = p.definiteError(string(p.line))
	}

	if r.Err != nil || p.expectsNode(offers.All) {
		p.completeGroup(r)
	}
	stoppedAtEarlierWord := e != nil && e.Column <= p.at // as the parser does at a short form
	if stoppedAtEarlierWord {
		p.completeAfterNodes(r)
	}
}

// placedCandidate is a candidate with its position in the line.
type placedCandidate struct {
	start int
	Candidate
}

// candidates returns the words that begin with the typed text. If there are none, it returns the
// words that contain it.
func (p *wordPlace) candidates(offers []words.Offer) (out []placedCandidate) {
	all := p.all(offers)
	seen := map[string]bool{string(p.line[p.at:]): true}
	for rank := range noMatch {
		if rank == contains && len(out) > 0 {
			break // only useful if nothing begins with the typed text
		}
		for _, o := range all {
			start := o.Column - 1
			whole := string(p.line[p.at:start]) + o.Text
			if seen[whole] || rankOf(o.Text, string(p.line[start:])) != rank || o.Clash && p.clashes(string(p.line[:start])+o.Text) {
				continue
			}
			seen[whole] = true
			out = append(out, placedCandidate{start, Candidate{o.Text, tidy(o.Doc)}})
		}
	}
	return out
}

// clashes reports whether a line is wrong, or ends in a key for which every value is.
func (p *wordPlace) clashes(line string) bool {
	if !strings.HasSuffix(line, ":") {
		return p.definiteError(line) != nil
	}
	values, _ := p.s.Parser.Complete(line)
	return !values.Free && !slices.ContainsFunc(values.All, func(o words.Offer) bool { return p.definiteError(line+o.Text) == nil })
}

// Ranks of words, best first.
const (
	begins   = iota // begins with the typed text
	foldCase        // begins with it, except for case
	contains        // contains it, except for case
	noMatch
)

// rankOf returns how well a word matches the typed text.
func rankOf(word, typed string) int {
	switch lower := strings.ToLower(word); {
	case strings.HasPrefix(word, typed):
		return begins
	case strings.HasPrefix(lower, strings.ToLower(typed)):
		return foldCase
	case len(typed) > 1 && strings.Contains(lower, strings.ToLower(typed)):
		return contains
	}
	return noMatch
}

// definiteError returns the error of a line, unless more text can still fix it.
func (p *wordPlace) definiteError(line string) *words.Error {
	_, err := p.s.Parser.Line(1, line)
	if e := asError(err); e != nil && !e.Unfinished && !atEnd(line, e) {
		return e
	}
	return nil
}

// atEnd reports whether an error is about something missing at the end of a line.
func atEnd(line string, e *words.Error) bool {
	return e.Column > len([]rune(strings.TrimRight(line, " \t")))
}

// closeQuote closes an open quote at the end of a line. If the text ends inside an escape, it also
// completes the escape.
func closeQuote(line string) string {
	for full, zeros := line, "0"; len(zeros) < 10; zeros += "0" {
		if isComplete(LastCommand(full)) {
			return full
		}
		full = line + zeros + `"`
	}
	return line
}

// isComplete reports whether the last word of a span is valid.
func isComplete(s CommandSpan) bool {
	last := s.Words[len(s.Words)-1]
	if last.isFile { // its escapes are valid by now
		return !last.Open
	}

	scanner, err := words.NewScanner(1, last.Text)
	if err != nil {
		return false
	}
	_, _, err = scanner.TakeLabel("text:").Next()
	return err == nil
}

// hint returns what is expected at a position in the line. e is the parser's error for the word
// there.
func (p *wordPlace) hint(at int, e *words.Error) string {
	begin := string(p.line[:at])
	_, err := p.s.Parser.Line(1, begin)
	missing := asError(err)
	switch {
	case missing != nil && !atEnd(begin, missing):
		return ""
	case missing != nil:
		return short(missing.Expected)
	case e != nil && e.Column == at+1:
		return short(e.Expected)
	case p.verb == "filter" || p.verb == "find":
		return "a condition, or text to search for"
	}
	return ""
}

// usage returns the usage of a command, or "".
func usage(p grammar.Parser, verb string) string {
	for _, v := range p.More {
		if v.Name == verb {
			return v.Usage
		}
	}
	if p.Only {
		return ""
	}
	return grammar.VerbIn(verb).Usage
}

// hintMax is the longest list of words in a hint. The candidates show longer ones.
const hintMax = 50

// short shortens or removes long lists of words in an error's text.
func short(expected string) string {
	var out strings.Builder
	for {
		before, list, ok := strings.Cut(expected, human.OneOfMark)
		if !ok {
			break
		}
		list, expected, ok = strings.Cut(list, ";")
		if ok {
			expected = ";" + expected
		}
		switch {
		case len(list) <= hintMax:
			out.WriteString(before + human.OneOfMark + list)
		case strings.HasSuffix(before, ": "):
			out.WriteString(strings.TrimSuffix(before, ": "))
			expected = strings.TrimPrefix(expected, ";")
		default:
			out.WriteString(before + human.OneOfMark + list[:strings.LastIndexByte(list[:hintMax], ' ')+1] + "and more")
		}
	}
	out.WriteString(expected)
	return out.String()
}
