package grammar

import (
	"cmp"
	"slices"

	"raftscope/internal/base/files/plaintext"
	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
)

// Error is an error in the text. All functions of this package return it; ParseFile wraps it in
// a FileError.
type Error = words.Error

// Parser parses single lines. The zero value accepts the nodes n1 to n9, and any kind.
type Parser struct {
	Nodes []string    // names of the nodes; nil: n1 to n9
	Kinds []cond.Kind // kinds of machines; nil: any valid name
	More  []Verb      // additional commands. They replace those of the same name.
	Only  bool        // accept only the additional commands

	// App is Cluster.App. If it is set, the parser only offers and accepts what works with that state machine.
	App *string

	// Leader returns the node that leads now, or "". If it is set, the first command of a line can say leader for that
	// node, also where the language needs a name.
	Leader func() string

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
	return Parser{Kinds: kinds(), Recorded: true, anyNode: true}.Line(1, text)
}

// Line parses the commands of one line. line is its number, for positions. Blank lines and
// comments have no commands. The error is an *Error.
func (p Parser) Line(line int, text string) ([]Command, error) {
	all, _, err := p.script().parse(line, text)
	return all, err
}

// Complete returns the possible completions of the last word in an unfinished line. The error is
// an *Error. It says what is expected there, or what is wrong before that word.
func (p Parser) Complete(text string) (words.Offers, error) {
	var offers words.Offers
	scanner, err := words.Completing(1, plainSpaces(text), &offers)
	if err == nil {
		_, err = p.script().line(scanner)
	}
	return offers, err
}

func (p Parser) script() *script {
	scope := cond.Scope{Nodes: p.Nodes, Kinds: p.Kinds}
	if scope.Nodes == nil && !p.anyNode {
		scope.Nodes = Cluster{Nodes: NodesMax}.NodeNames()
	}
	return &script{scope: scope, more: p.More, only: p.Only, leader: p.Leader, app: p.App, recorded: p.Recorded}
}

// script is what the parser knows from earlier commands.
type script struct {
	scope cond.Scope
	more  []Verb
	only  bool
	begun bool // there was a command, so cluster is no longer allowed

	leader func() string // see Parser.Leader
	app    *string       // see Parser.App
	later  bool          // the command is not the first of its line

	recorded   bool            // see Parser.Recorded
	decomposed map[string]bool // see decomposedInQuotes
}

func (s *script) line(scanner *words.Scanner) ([]Command, error) {
	var all []Command
	for {
		for scanner.Separator() {
		}
		if !scanner.SkipBlanks() {
			return all, nil
		}
		s.later = len(all) > 0
		c, err := s.command(scanner)
		if err != nil {
			return nil, err
		}
		all = append(all, c)
	}
}

// command reads one command, which has at least one word.
func (s *script) command(scanner *words.Scanner) (Command, error) {
	first, _, err := scanner.Next()
	if err != nil {
		return nil, err
	}
	at := Pos{Line: scanner.Line(), Column: first.Column}
	if first.Is(noteVerb) && !s.only {
		return s.note(scanner, at)
	}
	v, ours, known := s.verb(first)
	c, err := words.ReadCommand(scanner.TakeLabel(v.label()))
	if err != nil {
		return nil, err
	}
	if !known {
		return nil, s.unknown(c, first)
	}
	var args []words.Word // only if they were typed
	if !s.recorded {
		args = wordsOf(*c)
	}
	r := &Reader{Cursor: c, At: at, script: s}
	command := v.Read(r)
	r.end()
	if r.fits(command); r.Err == nil && !s.recorded {
		r.Err = checkOperands(command, args)
	}
	if err := cmp.Or(checkQuotes(at.Line, args), r.Err); err != nil {
		return nil, err
	}
	s.begun = s.begun || ours
	return command, nil
}

// verb finds a command by its first word. ours is false for additional commands.
func (s *script) verb(first words.Word) (v Verb, ours, known bool) {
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
func (s *script) ours() []Verb {
	if len(s.more) == 0 {
		return verbs()
	}
	return slices.DeleteFunc(slices.Clone(verbs()), func(v Verb) bool {
		return s.only || slices.ContainsFunc(s.more, func(other Verb) bool { return other.Name == v.Name })
	})
}

// unknown returns the error for an unknown command.
func (s *script) unknown(c *words.Cursor, first words.Word) error {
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
	if ours := otherWords[first.Text]; !first.Quoted && slices.Contains(names, ours) {
		return c.Instead(first, ours)
	}
	if len(s.more) > 0 && !s.only {
		return c.Unknown(first, "a command (help lists them)", names)
	}
	return c.Unknown(first, "a command: "+words.OneOf(names), names)
}

// otherWords are what people type for our commands, because other tools call them so.
var otherWords = map[string]string{
	"partition": "cut", "isolate": "cut", "kill": "crash", "shutdown": "stop", "pause": "freeze", "slow": "delay", "lose": "drop",
	"set": "write", "put": "write", "get": "read", "next": "step", "info": "print", "c": "run", "continue": "run", "q": "quit", "exit": "quit",
}

const noteVerb = "note"

// note reads the rest of the line. Semicolons, number signs and quotes have no meaning in it.
func (s *script) note(scanner *words.Scanner, at Pos) (Command, error) {
	text, column := scanner.Rest()
	if !s.recorded {
		text = plaintext.TidyString(text)
	}
	if text == "" {
		return nil, &Error{Line: at.Line, Column: column, Expected: "the text of the note"}
	}
	return Note{Pos: at, Text: text}, nil
}
