package dialog

import (
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"

	"raftscope/internal/base/human"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/prompt"
)

// PromptOptions configure a prompt. All but Rest and QuitsAfterSave are required.
type PromptOptions struct {
	Parser  grammar.Parser                // checks lines before they are accepted
	Scope   func() prompt.CompletionScope // what completion can offer
	History *prompt.History

	// Notice returns what follows the title, for the line so far.
	Notice func(line string) string

	// Rest completes the line if the user presses enter without changing it.
	Rest string

	// QuitsAfterSave adds quit to a line that ends with a save command.
	QuitsAfterSave bool
}

// Prompt is the line at the bottom of the screen where you type commands.
type Prompt struct {
	o    PromptOptions
	line prompt.Line

	failed *lineError // why the line was not accepted, until it changes
	says   string     // message about pasted text, until the next key

	found prompt.Completions
	wrong *lineError         // the error in found
	fresh bool               // found and wrong are up to date
	list  pane.ListCursor    // the candidates
	rows  int                // how many of them show at most
	taken *insertedCandidate // the candidate that tab has put into the line

	past bool // the line is from the history

	drawn promptPosition
}

// insertedCandidate is a candidate that the next tab replaces.
type insertedCandidate struct {
	typed string // the text that it replaced
	from  int    // its position
	to    int
}

// Verbs of the prompt.
const (
	promptAccept   keys.Verb = "accept"
	promptClose    keys.Verb = "close"
	promptNext     keys.Verb = "next candidate"
	promptPrevious keys.Verb = "previous candidate"
	promptTake     keys.Verb = "take"
	promptDown     keys.Verb = "down"
	promptUp       keys.Verb = "up"
	promptOlder    keys.Verb = "older"
	promptNewer    keys.Verb = "newer"
)

// promptKeys are the keys of the prompt. right has two meanings: at the end of the line it
// takes a candidate, elsewhere it moves the cursor.
var promptKeys = keyMap("prompt", nil,
	bind(promptAccept, "run", "enter", "ctrl+j"),
	bind(promptNext, "complete", "tab"),
	bind(promptPrevious, "", "shift+tab"),
	bind(promptUp, "earlier lines", "up"),
	bind(promptDown, "", "down"),
	bind(promptOlder, "", "ctrl+p"),
	bind(promptNewer, "", "ctrl+n"),
	bind(promptClose, "close", "esc", "ctrl+c", "ctrl+g"),
	bind(promptTake, "", "right"),
)

// NewPrompt returns a prompt that already contains a text.
func NewPrompt(text string, o PromptOptions) *Prompt {
	p := &Prompt{o: o}
	p.line.Set(text)
	return p
}

// Line returns the text so far.
func (p *Prompt) Line() string { return p.line.Text() }

// Key implements Dialog.
func (p *Prompt) Key(key, text string) Result {
	p.says = ""
	if text != "" {
		p.insert(text)
		return Result{}
	}
	switch v := promptKeys.Verb(key); v {
	case promptAccept:
		return p.accept()
	case promptClose:
		return Result{Close: true}
	case promptNext:
		if !p.correct() {
			p.choose(1)
		}
	case promptPrevious:
		p.choose(-1)
	case promptUp:
		if p.taken != nil {
			p.choose(-1)
		} else {
			p.recall(true)
		}
	case promptDown:
		if p.past {
			p.recall(false)
		} else {
			p.choose(1)
		}
	case promptOlder, promptNewer:
		p.recall(v == promptOlder)
	default:
		if rest := p.o.Rest; rest != "" && (v == promptTake || key == "backspace") { // it looks like typed text
			p.insert(rest)
			if v == promptTake {
				break
			}
		}
		if (v != promptTake || !p.line.AtEnd() || !p.take()) && p.line.Edit(key) {
			p.changed()
		}
	}
	return Result{}
}

// insert inserts text, unless the line gets too long.
func (p *Prompt) insert(text string) {
	if !p.line.Insert(text) {
		p.says = tooLong(len(text) + len(p.line.Text()))
		return
	}
	p.changed()
}

func tooLong(n int) string {
	return fmt.Sprintf("the line would have %s bytes, expected at most %s", human.Thousands(n), human.Thousands(words.LineBytesMax))
}

// recall shows the next older or newer line of the history.
func (p *Prompt) recall(older bool) {
	look := p.o.History.Next
	if older {
		look = p.o.History.Prev
	}
	if text, ok := look(p.line.Text()); ok {
		p.line.Set(text)
		p.changed()
		p.past = true
	}
}

// changed is called when the user has changed the line or moved in it.
func (p *Prompt) changed() {
	p.fresh, p.failed, p.taken, p.past, p.o.Rest = false, nil, nil, false, ""
	p.list = pane.ListCursor{}
}

// complete updates the candidates, unless they are up to date.
func (p *Prompt) complete() {
	if p.fresh {
		return
	}

	scope := p.o.Scope()
	if p.line.Text() == "" && !scope.Parser.Only {
		p.found = examples(scope)
		p.rows = len(firstCommands)
	} else {
		p.found = prompt.Complete(p.line.Text(), p.line.Cursor(), scope)
		p.rows = candidatesShown
	}

	p.wrong = nil
	if line := p.line.Text(); p.found.Err != nil && prompt.WithoutNumberSign(line) == line {
		p.wrong = newLineError(p.line.Text(), p.found.Err)
	}
	p.fresh = true
}

// examples returns those of the first commands that work in a scope.
func examples(s prompt.CompletionScope) prompt.Completions {
	found := prompt.Completions{Hint: "type a letter for more commands, or help for all"}
	for _, c := range firstCommands {
		verb, _, _ := strings.Cut(c.word, " ")
		isHidden := s.Hides != nil && s.Hides(verb)
		if _, err := s.Parser.Line(1, c.word); err == nil && !isHidden {
			found.Candidates = append(found.Candidates, prompt.Candidate{Text: c.word, Doc: c.text})
		}
	}
	return found
}

// problem returns the error that the prompt shows, or nil.
func (p *Prompt) problem() *lineError {
	if p.failed == nil && p.taken == nil {
		return p.wrong
	}
	return p.failed
}

// correct replaces a wrong word with the one that its error suggests. It returns false if there is none.
func (p *Prompt) correct() bool {
	p.complete()
	wrong, atEnd := p.problem(), p.line.AtEnd()
	if wrong == nil || wrong.meant == "" {
		return false
	}
	p.line.Replace(wrong.from, wrong.to, wrong.meant)
	if atEnd {
		p.line.Set(p.line.Text())
	}
	p.changed()
	return true
}

// choose inserts the next candidate, or the previous one. Before the first one, it restores
// the typed text.
func (p *Prompt) choose(by int) {
	p.complete()
	n := len(p.found.Candidates)
	switch {
	case n == 0:
		return
	case n == 1 && p.taken == nil:
		p.take()
		return
	case p.taken == nil:
		line := []rune(p.line.Text())
		from, to := p.found.From, min(p.found.To, len(line))
		p.taken = &insertedCandidate{typed: string(line[from:to]), from: from, to: to}
		p.list.At = -1
		if by < 0 {
			p.list.At = n
		}
	}
	at := p.list.At + by
	if at < 0 || at >= n {
		t := *p.taken
		p.line.Replace(t.from, t.to, t.typed)
		p.taken = nil
		p.list = pane.ListCursor{}
		return
	}
	p.list.At = at
	p.line.Replace(p.taken.from, p.taken.to, p.found.Candidates[at].Text)
	p.o.Rest = ""
	p.taken.to = p.line.Cursor()
	p.failed = nil
}

// take inserts the selected candidate, or the first one, and moves the cursor after it. It
// returns false if there is none.
func (p *Prompt) take() bool {
	if strings.TrimSpace(p.line.Text()) == "" && p.taken == nil {
		return false // the line is empty
	}
	p.complete()
	if len(p.found.Candidates) == 0 {
		return false
	}
	if p.taken == nil {
		p.line.Replace(p.found.From, p.found.To, p.found.Candidates[0].Text)
	}
	// After these characters, a value follows without a space.
	if p.line.AtEnd() && !strings.ContainsAny(p.line.Text()[len(p.line.Text())-1:], "=:>(@#") {
		p.line.Insert(" ")
	}
	p.changed()
	return true
}

// accept closes the prompt and runs its line. If the line has an error, the prompt stays
// open.
func (p *Prompt) accept() Result {
	text := prompt.WithoutNumberSign(p.line.Text() + p.o.Rest)
	line := prompt.EscapeFileNames(text)
	all, err := line.Parse(p.o.Parser)
	if err != nil {
		p.failed = newLineError(p.line.Text(), err)
		p.taken = nil
		return Result{}
	}
	if len(all) == 0 {
		return Result{Close: true}
	}
	p.o.History.Add(strings.TrimSpace(text))

	command := strings.TrimSpace(line.Text)
	if p.o.QuitsAfterSave && endsWithSave(command) {
		command = withoutComment(command) + " ; quit"
	}
	return Result{Close: true, Action: pane.RunCommand{Line: command}}
}

func withoutComment(line string) string {
	if at := prompt.LastCommand(line).Comment; at >= 0 {
		return strings.TrimSpace(string([]rune(line)[:at]))
	}
	return line
}

func endsWithSave(line string) bool {
	all := prompt.LastCommand(line).Words
	return len(all) > 0 && all[0].Text == "save"
}

// Paste implements Dialog. It joins several lines into one, with separators.
func (p *Prompt) Paste(text string) Result {
	p.says = ""
	if n := len(text) + len(p.line.Text()); n > words.LineBytesMax {
		p.says = "not pasted: " + tooLong(n)
		return Result{}
	}
	text = strings.Trim(strings.ReplaceAll(text, "\r\n", "\n"), "\r\n")
	text = strings.ReplaceAll(text, "\r", "\n") // terminals send these
	if strings.Contains(text, "\n") && !p.inText() {
		joined, err := prompt.JoinLines(text)
		if err != nil {
			p.says = "not pasted: " + err.Error()
			return Result{}
		}
		text = joined
	}
	p.insert(text)
	return Result{}
}

// inText reports whether the cursor is in a text that may contain anything: a note, or an
// open quote.
func (p *Prompt) inText() bool {
	before := string([]rune(p.line.Text())[:p.line.Cursor()])
	all := prompt.LastCommand(before).Words
	if len(all) == 0 {
		return false
	}
	last := all[len(all)-1]
	return last.Open || last.Rest || len(all) == 1 && last.Text == "note" && strings.HasSuffix(before, " ")
}

// Keys implements Dialog.
func (p *Prompt) Keys() *keys.Map { return &promptKeys }

// lineError is an error in a line, and the position of the wrong word: the characters
// from..to-1. If something is missing before from, the word is empty.
type lineError struct {
	text     string
	from, to int
	meant    string // the word that text suggests; may be empty
}

// newLineError finds the word at the column of an error (see words.Error).
func newLineError(line string, err error) *lineError {
	var e *words.Error
	if !errors.As(err, &e) {
		return &lineError{text: err.Error()}
	}
	from := max(0, min(e.Column-1, utf8.RuneCountInString(line)))
	b := &lineError{e.Message(), from, from, e.Suggestion()}
	for _, s := range prompt.SplitLine(line) {
		for _, word := range s.Words {
			if from < word.From || from >= word.To {
				continue
			}
			b.to = word.To
			// The error may be in a part of the word, as between operators.
			if n := utf8.RuneCountInString(e.Word); n > 0 && !word.Quoted {
				b.to = min(b.to, from+n)
			}
			return b
		}
	}
	return b
}
