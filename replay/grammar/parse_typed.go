package grammar

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"raftscope/internal/base/plaintext"
	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar/synonym"
)

// The language has two readings. What people type is tidied first, and refused if it is ambiguous. What a run has recorded is
// taken literally, because its text is part of the digest, and of share lines. Command.String writes the second, and Typed the first.

// token matches a text in quotes, or a word.
var token = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|[^\s";]+`)

// eachBare replaces the words that are not in quotes.
func eachBare(line string, replace func(word string) string) string {
	return token.ReplaceAllStringFunc(line, func(word string) string {
		if word[0] == '"' {
			return word
		}
		return replace(word)
	})
}

// parse reads the commands of a line. It also returns the line as it has read it.
func (s *scriptState) parse(number int, line string) (all []Command, read string, err error) {
	s.reworded, s.keyed = nil, nil
	if s.recorded || plaintext.IsASCII([]byte(line)) || words.CheckLine(number, line) != nil {
		all, err = s.attempt(number, line)
		return all, line, s.explain(line, err)
	}
	read = compose(eachBare(line, func(word string) string { return strings.Map(plaintext.Plain, word) }))
	// If an unusual space cannot separate words, it is part of one, like the wide space in a Japanese name.
	joined := compose(eachBare(line, plainEnds))
	defer func(strict bool) { s.strict = strict }(s.strict)
	for _, s.strict = range []bool{true, s.strict} { // a standard form wins, with either kind of space
		if all, err = s.attempt(number, read); err == nil {
			return all, read, nil
		}
		if all, failed := s.attempt(number, joined); failed == nil && !slices.ContainsFunc(all, hidesMistake) {
			return all, joined, nil
		}
	}
	return nil, read, s.explain(read, err)
}

// plainEnds removes unusual spaces and invisible characters around a word.
func plainEnds(word string) string {
	return strings.TrimFunc(word, func(r rune) bool { return plaintext.Plain(r) != r })
}

// hidesMistake reports whether an unusual space has joined an option or a quote to a key or a value.
func hidesMistake(c Command) bool {
	return slices.ContainsFunc(operands(c), func(text string) bool {
		parts := strings.Fields(text)
		return len(parts) > 1 && (slices.ContainsFunc(parts[1:], isWriteOption) || slices.ContainsFunc(parts[1:], opensQuote))
	})
}

// attempt parses a line. If that fails, the script stays as it was.
func (s *scriptState) attempt(number int, line string) ([]Command, error) {
	scanner, err := words.NewScanner(number, line)
	if err != nil {
		return nil, err
	}
	next := *s
	all, err := next.line(scanner)
	if err == nil {
		*s = next
	}
	return all, err
}

// compose joins letters with their accents, except in quotes and paths.
func compose(line string) string {
	return eachBare(line, func(word string) string {
		if strings.HasPrefix(word, fromPrefix) {
			return word
		}
		return plaintext.Compose(word)
	})
}

// accentedWords has the words of a file whose accents are separate characters. The value says if the word is in quotes.
type accentedWords map[string]bool

// check refuses such a word if the file has it both with and without quotes. Only the quotes keep the accents separate, so
// "café" and café would be different keys.
func (seen accentedWords) check(l Line) error {
	if plaintext.Compose(l.Saved) == l.Saved {
		return nil
	}

	for _, span := range token.FindAllStringIndex(l.Saved, -1) {
		word := l.Saved[span[0]:span[1]]
		if word[0] == '#' || word == noteVerb && strings.HasPrefix(l.Saved, noteVerb) {
			break
		}

		_, text, _ := splitWord(word)
		isQuoted := word[0] == '"'
		if isQuoted {
			text = word[1 : len(word)-1]
		}
		if plaintext.Compose(text) == text || strings.HasPrefix(word, fromPrefix) {
			continue
		}

		if wasQuoted, ok := seen[text]; ok && wasQuoted != isQuoted {
			at := Pos{l.Number, 1 + utf8.RuneCountInString(l.Saved[:span[0]])}
			return at.problem("the accents of this word give it other bytes in quotes than without them. Put it in quotes everywhere")
		}
		seen[text] = isQuoted
	}
	return nil
}

// plainSpaces is the part of tidying that moves no column, for completion.
func plainSpaces(line string) string {
	if !utf8.ValidString(line) {
		return line
	}
	return strings.Map(func(r rune) rune {
		if plaintext.Plain(r) == ' ' {
			return ' '
		}
		return r
	}, line)
}

// splitWord returns the part of a word that could be in quotes, and the label and parentheses around it.
func splitWord(word string) (before, text, after string) {
	rest := strings.TrimLeft(word, "(")
	if labeled, ok := strings.CutPrefix(rest, cond.TextLabel); ok {
		rest = labeled
	} else if path, ok := strings.CutPrefix(word, fromPrefix); ok {
		return fromPrefix, path, ""
	}
	text = strings.TrimRight(rest, ")")
	return word[:len(word)-len(rest)], text, rest[len(text):]
}

// Typed returns a command for a scenario or the prompt. It is String with more quotes: around all that would be tidied or refused.
func Typed(c Command) string {
	if is[Note](c) || is[Deferred](c) {
		return c.String()
	}
	texts, at := operands(c), -1
	return token.ReplaceAllStringFunc(c.String(), func(word string) string {
		at++
		before, text, after := splitWord(word)
		isOption := len(texts) > 0 && at == operandsFrom+len(texts) && endsWithOption(texts)
		switch {
		case word[0] == '"', !isOption && !opensQuote(text) && plaintext.Compose(word) == word:
			return word
		case len(texts) > 0:
			return strconv.Quote(word)
		}
		return before + strconv.Quote(text) + after
	})
}

// TypedLines returns commands as the lines of a scenario.
func TypedLines(all []Command) string {
	var b strings.Builder
	for _, c := range all {
		b.WriteString(Typed(c) + "\n")
	}
	return b.String()
}

// Resembles reports whether a decoded text is probably meant as a scenario: about half of its lines begin with a command.
func Resembles(text string) bool {
	commands, others := 0, 0
	for line := range strings.Lines(text) {
		if all := strings.Fields(line); len(all) == 0 || all[0][0] == '#' {
			continue
		} else if _, _, known := new(scriptState).verb(words.Word{Text: strings.ToLower(all[0])}); known || synonym.Verb(all[0]) != "" {
			commands++
		} else {
			others++
		}
	}
	return others <= commands+1
}
