package grammar

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"raftscope/internal/base/plaintext"
	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar/synonym"
	"raftscope/sm/catalog"
)

// Error is an error in the text. All functions of this package return it; ParseFile wraps it in
// a fileError.
type Error = words.Error

// Parser parses single lines. The zero value accepts the nodes n1 to n9, and any kind.
type Parser struct {
	Nodes []string    // names of the nodes; nil: n1 to n9
	Kinds []cond.Kind // kinds of machines; nil: any valid name
	More  []Verb      // additional commands. They replace those of the same name.
	Only  bool        // accept only the additional commands

	// App is Cluster.App. If it is set, the parser only offers and accepts what works with that state machine.
	App *string

	// Options are those of the running cluster, so that hints fit it. nil means the defaults.
	Options *Cluster

	// Roles makes completion offer leader and follower wherever a node is expected.
	Roles bool

	// Shown is the node whose source the user looks at, or empty. A short form that looks into a node and names none means this one.
	Shown string

	// Recorded is for text from Command.String. It is taken literally: see Typed.
	Recorded bool

	anyNode bool // instead of Nodes
}

// ParseLine parses one line. It accepts the nodes n1 to n9, and the kinds of the catalog.
func ParseLine(line int, text string) ([]Command, error) {
	return Parser{Kinds: kinds()}.Line(line, text)
}

// ParseRecorded parses a line that a parser has accepted before, so it accepts any node.
func ParseRecorded(text string) ([]Command, error) {
	for {
		all, err := Parser{Kinds: kinds(), Recorded: true, anyNode: true}.Line(1, text)
		wrong, ok := errors.AsType[*Error](err)
		if !ok {
			return all, err
		}
		if text, ok = withCurrentState(text, wrong); !ok {
			return all, err
		}
	}
}

// withCurrentState replaces a refused word that release 0.1.0 recorded for a state of an entry. ok is false for any other word.
func withCurrentState(line string, wrong *Error) (_ string, ok bool) {
	current := catalog.CurrentName(catalog.Entry.Name(), wrong.Word)
	if current == wrong.Word {
		return line, false
	}
	runes := []rune(line)
	at := min(max(wrong.Column-1, 0), len(runes))
	rest, ok := strings.CutPrefix(string(runes[at:]), wrong.Word)
	return string(runes[:at]) + current + rest, ok
}

// Line parses the commands of one line. line is its number, for positions. Blank lines and
// comments have no commands. The error is an *Error.
func (p Parser) Line(line int, text string) ([]Command, error) {
	all, _, err := p.script().parse(line, text)
	return all, err
}

// Rewords reports whether a line is valid, and has a command that is not in its standard form.
func (p Parser) Rewords(text string) bool {
	s := p.script()
	_, _, err := s.parse(1, text)
	return err == nil && len(s.reworded) > 0
}

// Keyed returns Line.Keyed for a line, or nil if that is invalid.
func (p Parser) Keyed(text string) []Command {
	s := p.script()
	if _, _, err := s.parse(1, text); err != nil {
		return nil
	}
	return s.keyed
}

// Complete returns the possible completions of the last word in an unfinished line. The error is
// an *Error. It says what is expected there, or what is wrong before that word.
func (p Parser) Complete(text string) (words.Offers, error) {
	var offers words.Offers
	scanner, err := words.Completing(1, plainSpaces(text), &offers)
	if err == nil {
		s := p.script()
		s.completing = true
		_, err = s.line(scanner)
	}
	return offers, err
}

func (p Parser) script() *scriptState {
	scope := cond.Scope{Nodes: p.Nodes, Kinds: p.Kinds}
	if scope.Nodes == nil && !p.anyNode {
		scope.Nodes = Cluster{Nodes: NodesMax}.NodeNames()
	}
	return &scriptState{
		scope: scope, more: p.More, only: p.Only, roles: p.Roles, app: p.App,
		options: p.Options, shown: p.Shown, recorded: p.Recorded, strict: p.Recorded,
	}
}

// scriptState is what the parser knows from earlier commands.
type scriptState struct {
	scope cond.Scope
	more  []Verb
	only  bool
	begun bool // there was a command, so cluster is no longer allowed

	base    *Cluster // what a cluster command changes; nil: the default
	options *Cluster // see Parser.Options

	roles      bool    // see Parser.Roles
	app        *string // see Parser.App
	shown      string  // see Parser.Shown
	completing bool

	strict   bool      // only standard forms are accepted
	at       Pos       // if set, the position of all commands
	reworded []Pos     // the commands of this line that were not in their standard form
	keyed    []Command // see Line.Keyed
	inHint   bool      // the line is from a hint, so nobody reads its error

	recorded bool // see Parser.Recorded
}

func (s *scriptState) line(scanner *words.Scanner) ([]Command, error) {
	var all []Command
	for {
		for scanner.Separator() {
		}
		if !scanner.SkipBlanks() {
			return all, nil
		}
		c, err := s.command(scanner)
		if err != nil {
			return nil, err
		}
		all = append(all, c...)
	}
}

// command reads one command, which has at least one word. If that is not in its standard form, it can stand for several.
func (s *scriptState) command(scanner *words.Scanner) ([]Command, error) {
	first, _, err := scanner.Next()
	if err != nil {
		return nil, err
	}
	at := cmp.Or(s.at, Pos{Line: scanner.Line(), Column: first.Column})
	if first.Is(noteVerb) && !s.only {
		note, err := s.note(scanner, at)
		return []Command{note}, err
	}
	v, _, known := s.verb(first)
	if !known {
		v, _, _ = s.verb(words.Word{Text: synonym.Verb(first.Text)})
	}
	if v.Lasts {
		v.Label = untilPrefix
	}
	c, err := words.ReadCommand(scanner.TakeLabel(v.Label))
	if err != nil {
		return nil, err
	}
	start, before := *c, *s
	command, err := s.standard(first, c, at)
	refusal, refused := errors.AsType[*Error](err)
	if setsUp := first.Is("cluster") && len(s.more) == 0; !refused || s.strict || setsUp { // only at the prompt is "cluster nodes" a question
		return []Command{command}, err
	}
	*s = before
	typed := append([]words.Word{first}, wordsOf(start)...)
	switch unfinished := slices.ContainsFunc(typed, c.Completes); {
	case unfinished && !known && v.Read != nil: // a synonym has the completions of its verb
		_, err = s.standard(words.Word{Text: v.Name}, &start, at)
	case !unfinished && len(typed) <= rewordedMax:
		start.TakeAll()
		return s.reword(typed, start.Peek().Column, refusal)
	}
	return nil, err
}

// standard reads a command in its standard form.
func (s *scriptState) standard(first words.Word, c *words.Cursor, at Pos) (Command, error) {
	v, ours, known := s.verb(first)
	if !known {
		return nil, s.unknown(c, first)
	}
	var args []words.Word // only if they were typed
	if !s.recorded {
		args = wordsOf(*c)
	}
	r := &Reader{Cursor: c, At: at, script: s}
	command := r.timed(v)
	r.end()
	if r.checkFitsCluster(command); r.Err == nil && !s.recorded {
		r.Err = checkOperands(command, args)
	}
	if err := cmp.Or(checkQuotes(at.Line, args), r.Err); err != nil {
		return nil, err
	}
	s.begun = s.begun || ours
	return command, nil
}

// verb finds a command by its first word. ours is false for additional commands.
func (s *scriptState) verb(first words.Word) (v Verb, ours, known bool) {
	for i, all := range [][]Verb{s.more, s.ours()} {
		for _, v := range all {
			if first.Is(v.Name) {
				return v, i == 1, true
			}
		}
	}
	return Verb{}, false, false
}

// ours returns the commands of the language that are allowed and not replaced.
func (s *scriptState) ours() []Verb {
	if len(s.more) == 0 {
		return verbs
	}
	return slices.DeleteFunc(slices.Clone(verbs), func(v Verb) bool {
		return s.only || slices.ContainsFunc(s.more, func(other Verb) bool { return other.Name == v.Name })
	})
}

// unknown returns the error for an unknown command.
func (s *scriptState) unknown(c *words.Cursor, first words.Word) error {
	var names []string
	for _, v := range slices.Concat(s.ours(), s.more) {
		if v.Name == RunBackVerb { // run offers its second word
			continue
		}
		names = append(names, v.Name)
		if s.offers(v) {
			c.Offer(first, words.Choice{Text: v.Name, Doc: v.Doc})
		}
	}
	known := slices.Clone(names)
	if !s.strict && !s.only {
		if slices.ContainsFunc(synonym.FirstWords(), func(w string) bool { return first.Typed() != "" && strings.HasPrefix(w, first.Typed()) }) {
			c.OfferFree(first, words.AnyText)
		}
		for _, w := range synonym.FirstWords() {
			if len(w) <= len(first.Text)+2 { // a typing error. A longer synonym that only begins alike means something else.
				known = append(known, w)
			}
		}
	}
	if len(s.more) > 0 && !s.only {
		return c.Unknown(first, "a command (help lists them)", known)
	}
	return c.Unknown(first, "a command: "+words.OneOf(names), known)
}

const noteVerb = "note"

// note reads the rest of the line. Semicolons, number signs and quotes have no meaning in it.
func (s *scriptState) note(scanner *words.Scanner, at Pos) (Command, error) {
	text, column := scanner.Rest()
	if !s.recorded {
		text = plaintext.TidyString(text)
	}
	if text == "" {
		return nil, &Error{Line: at.Line, Column: column, Expected: "the text of the note"}
	}
	return Note{Pos: at, Text: text}, nil
}
