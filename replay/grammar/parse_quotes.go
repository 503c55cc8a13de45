package grammar

import (
	"fmt"
	"iter"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"raftscope/internal/base/human"
	"raftscope/internal/base/plaintext"
	"raftscope/internal/base/quantity"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar/synonym"
)

// wordsOf returns the remaining words of a cursor.
func wordsOf(c words.Cursor) (all []words.Word) {
	for !c.Done() {
		all = append(all, c.Take())
	}
	return all
}

func isOtherQuote(r rune) bool { return r == '\'' || plaintext.IsSmartQuote(r) }

func opensQuote(text string) bool {
	first, _ := utf8.DecodeRuneInString(text)
	return isOtherQuote(first)
}

// checkQuotes refuses text in smart or single quotes, which may or may not be part of it. A lone apostrophe is text.
func checkQuotes(line int, args []words.Word) error {
	var open words.Word
	for _, w := range args {
		if w.Quoted {
			continue
		}
		_, text, _ := splitWord(w.Text)
		if open.Text == "" && opensQuote(text) {
			_, size := utf8.DecodeRuneInString(text)
			open, text = words.Word{Text: text[:size], Column: w.Column}, text[size:]
		}
		if last, _ := utf8.DecodeLastRuneInString(text); open.Text != "" && isOtherQuote(last) {
			kind := "smart"
			if open.Text == "'" {
				kind = "single"
			}
			return &Error{Line: line, Column: open.Column, Problem: fmt.Sprintf(
				`got the %s quotes %s...%c: write "..." instead, or around them to keep them`, kind, open.Text, last)}
		}
	}
	return nil
}

// operandsFrom is the position of the key among the arguments of a write or a read.
const operandsFrom = 2

// operands returns the key and the values of a write or a read.
func operands(c Command) []string {
	switch c := c.(type) {
	case Write:
		return append([]string{c.Key}, c.Args...)
	case Read:
		return []string{c.Key}
	}
	return nil
}

func isWriteOption(text string) bool {
	timeout, ok := strings.CutPrefix(text, timeoutPrefix)
	if ok {
		_, ok = parseDuration(timeout, DurationMin, DurationMax)
	}
	return ok || isSizeOption(text) || text == waitWord || text == retryWord
}

func isSizeOption(text string) bool {
	size, ok := strings.CutPrefix(text, sizePrefix)
	if ok {
		_, ok = quantity.ParseSize(size)
	}
	return ok
}

var timesOption = regexp.MustCompile(`^` + timesMark + `\d+$`)

// endsWithOption reports whether the last operand is more likely an option. Keys like retry and values like x2 are too common for that.
func endsWithOption(operands []string) bool {
	last := operands[len(operands)-1]
	if len(operands) == 1 {
		return last == waitWord
	}
	return isWriteOption(last) || strings.Contains(operands[0], "=") && timesOption.MatchString(last)
}

// checkOperands refuses a command in which an option has taken the place of a missing key or value.
func checkOperands(c Command, args []words.Word) error {
	texts := operands(c)
	if len(texts) == 0 || !endsWithOption(texts) {
		return nil
	}
	last, options := args[operandsFrom+len(texts)-1], args[operandsFrom+len(texts):]
	repeats := func(w words.Word) bool { return w.Is(last.Text) || isSizeOption(w.Text) && isSizeOption(last.Text) }
	if last.Quoted || slices.ContainsFunc(options, repeats) { // no option occurs twice
		return nil
	}
	what := "value"
	if args[operandsFrom-1].Is(string(ApplyOp)) {
		what = "command"
	} else if len(texts) == 1 {
		what = "key"
	}
	problem := fmt.Sprintf("the %s is missing. If %s is the %[1]s, write %[2]q", what, human.Clip(last.Text, shownMax))
	return &Error{Line: c.Position().Line, Column: last.Column, Unfinished: true, Problem: problem + sizeAdvice(c)}
}

// sizeAdvice returns a sentence with the command for a write whose value is meant as its size. For other commands, it returns "".
func sizeAdvice(c Command) string {
	w, ok := c.(Write)
	if !ok || len(w.Args) == 0 {
		return ""
	}

	last := len(w.Args) - 1
	text, isOption := strings.CutPrefix(w.Args[last], sizePrefix)
	if w.Size, ok = entrySizes.parse(text); !isOption || !ok {
		return ""
	}
	w.Args = append(w.Args[:last:last], "x")
	return ". To give a size, " + human.TypeMark + Typed(w)
}

// QuotesFileName reports whether a text in quotes is the name of a file. before has the earlier words of its command, and label is
// what directly precedes the opening quote. The command need not be valid or complete.
func QuotesFileName(before iter.Seq[string], label string) bool {
	tidy := func(word string) string { return strings.Map(plaintext.Plain, word) }
	if label = tidy(label); label != "" {
		return label == fromPrefix // only forge allows quotes after it
	}

	for word := range before {
		switch word = tidy(word); {
		case synonym.WritesFile(word):
			return true
		case !synonym.IsPreamble(word):
			return false
		}
	}
	return false
}
