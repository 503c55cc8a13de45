package command

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/draw"
	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
)

// Parser parses lines of the prompt. The zero value accepts the nodes n1 to n9, and any kind.
type Parser struct {
	Nodes []string    // names of the nodes; nil: n1 to n9
	Kinds []cond.Kind // kinds of machines; nil: any valid name

	// Servers are the names of the servers whose files are open. If there are any, recover is about them.
	Servers []words.Choice
	NoRun   bool // only accept the commands that work without a run

	App   *string // as in grammar.Parser
	Roles bool    // as in grammar.Parser
}

// ParserOf returns a parser that knows the nodes and kinds of a timeline. While the timeline is
// empty, it knows those of any cluster.
func ParserOf(t *replay.Timeline) Parser {
	scope := t.Scope()
	p := Parser{Nodes: scope.Nodes, Kinds: scope.Kinds, App: new(t.App())}
	if p.Kinds == nil {
		p.Kinds = grammar.Kinds()
	}
	return p
}

// Line parses the commands of a line. The error is a *words.Error.
func (p Parser) Line(text string) ([]Command, error) { return p.grammar().Line(1, text) }

// Rewords is grammar.Parser.Rewords.
func (p Parser) Rewords(text string) bool { return p.grammar().Rewords(text) }

// Complete returns the possible completions at the end of a line, like grammar.Parser.Complete.
func (p Parser) Complete(text string) (words.Offers, error) { return p.grammar().Complete(text) }

func (p Parser) grammar() grammar.Parser {
	return grammar.Parser{Nodes: p.Nodes, Kinds: p.Kinds, More: extra(p.Verbs()), Only: p.NoRun, Roles: p.Roles, App: p.App}
}

const (
	nothingMore = "nothing more"
	forceWord   = "force"
	allWord     = "all"
	maxWord     = "max"
)

func find(r *grammar.Reader) Command {
	if r.Done() {
		r.Fail(r.Peek(), "a condition like kind:append, or text to find")
	}
	return Find{Pos: r.At, What: replay.Filter{Cond: r.Filter()}}
}

func view(r *grammar.Reader) Command {
	w := r.Peek()
	r.OfferFree(w, words.Digits)
	var known []words.Choice
	for _, v := range Views() {
		if n, ok := words.ParseUint(w, 1, 9); ok && int(n) == v.Number {
			r.Take()
			return View{Pos: r.At, Name: v.Name}
		}
		known = append(known, words.Choice{Text: v.Name, Doc: v.Doc})
	}
	return View{Pos: r.At, Name: r.Choose("the name or number of a view: ", known)}
}

func pace(r *grammar.Reader) Command {
	w := r.Peek()
	r.Offer(w, words.Choice{Text: "1x", Doc: "real time"}, words.Choice{Text: "0.01x", Doc: "slow motion"}, words.Choice{Text: "10x", Doc: "fast forward"})
	if r.Word(maxWord, "as fast as possible") {
		return Pace{Pos: r.At}
	}
	r.OfferFree(w, words.Decimals)
	if n, ok := words.ParseUint(w, 1, PaceMax); ok {
		r.Take()
		return Pace{Pos: r.At, PerSecond: int(n)}
	}
	number, isFactor := strings.CutSuffix(w.Text, "x")
	factor, err := strconv.ParseFloat(number, 64)
	if !isFactor || w.Quoted || err != nil || strings.Trim(number, words.Decimals) != "" || factor < FactorMin || factor > PaceMax {
		r.Fail(w, fmt.Sprintf("1 to %d steps per second, %s to %s of real time, or %s", PaceMax, FormatFactor(FactorMin), FormatFactor(PaceMax), maxWord))
	}
	r.Take()
	return Pace{Pos: r.At, Factor: factor}
}

func setTheme(r *grammar.Reader) Command {
	var known []words.Choice
	for _, t := range Themes() {
		known = append(known, words.Choice{Text: t.Name, Doc: t.Doc})
	}
	return Theme{Pos: r.At, Name: r.Choose("", known)}
}

func save(r *grammar.Reader) Command {
	file := r.Peek()
	if file.Text == "" || file.Is(forceWord) || file.Is(allWord) { // nobody wants a file with such a name
		r.Fail(file, "a file name, like run.rsc")
	}
	r.OfferFree(file, words.AnyText)
	r.Take()
	s := Save{Pos: r.At, File: file.Text, All: r.Word(allWord, "each branch, with its number in the name"), Force: r.Word(forceWord, "replace an existing file")}
	if w := r.Peek(); !r.Done() && !r.Completes(w) && !s.All && !s.Force && !file.Quoted {
		r.Fail(w, "all, force or nothing more. "+inQuotes(file, w))
	}
	return s
}

// inQuotes says how to type a file name that has a space between two words.
func inQuotes(first, second words.Word) string {
	return "Put a name with spaces in quotes: " + words.Quote(first.Text+" "+second.Text)
}

func drawing(r *grammar.Reader) Command {
	d := Draw{Pos: r.At}
	file := r.Peek()
	r.OfferFree(file, words.AnyText)
	rest := func() bool {
		for _, v := range Views() {
			if d.View == "" && slices.Contains(draw.Views(), v.Name) && r.Word(v.Name, v.Doc) {
				d.View = v.Name
			}
		}
		d.Force = r.Word(forceWord, "replace an existing file")
		return d.View != "" || d.Force
	}
	switch {
	case rest() || r.Done():
	case !isPicture(file.Text) && isPicture(r.PeekSecond().Text):
		r.Fail(file, "a file that ends in .svg or .png. "+inQuotes(file, r.PeekSecond()))
	case !isPicture(file.Text):
		r.Err = r.Unknown(file, strings.Join(draw.Views(), ", ")+" or a file that ends in .svg or .png", draw.Views())
	default:
		d.File = r.Take().Text
		rest()
	}
	return d
}

func isPicture(file string) bool {
	_, err := draw.IsPNG(file)
	return err == nil
}

func help(r *grammar.Reader) Command {
	if r.Done() {
		return Help{Pos: r.At}
	}
	if w := r.Peek(); !w.Quoted && strings.EqualFold(w.Text, KeysTopic) {
		r.Take()
		return Help{Pos: r.At, About: KeysTopic}
	}
	r.Word(KeysTopic, "what the keys do")
	var names []string
	for _, v := range append(grammar.Verbs(), extra(verbs)...) {
		if v.Name == grammar.RunBackVerb { // the page of run has it
			continue
		}
		if r.Word(v.Name, v.Doc) {
			if v.Name == "run" {
				r.Word("back", "the same page")
			}
			return Help{Pos: r.At, About: v.Name}
		}
		names = append(names, v.Name)
	}
	r.Err = r.Unknown(r.Peek(), KeysTopic+" or a command", names)
	return nil
}

const (
	wordsWord = "words"
	namesWord = "names"
)

func labels(r *grammar.Reader) Command {
	name := r.Choose("", []words.Choice{{Text: wordsWord, Doc: "what each operation does"}, {Text: namesWord, Doc: "the names to type, like append#94"}})
	return Labels{Pos: r.At, Names: name == namesWord}
}
