package report

import (
	"regexp"
	"strings"

	"raftscope/internal/base/human"
)

// textMax is the largest number of characters of a text from the run. The sentences of package narrate are
// shorter.
const textMax = 500

// marks are the characters that mean something to Markdown inside a line. HTML begins with one of them too.
var marks = strings.NewReplacer(`\`, `\\`, "`", "\\`", "*", `\*`, "_", `\_`, "[", `\[`, "]", `\]`, "<", `\<`, "&", `\&`, "~", `\~`)

// live matches words that GitHub turns into something else even after a backslash: addresses, mentions,
// references to issues and commits, emojis and formulas.
var live = regexp.MustCompile(`(?i)[@#:$]|www\.|\bgh-\d|\b[0-9a-f]{7,40}\b`)

// prose returns a text as it has to be written in a paragraph, a heading or a list. Words like exec#12 become
// code, which GitHub leaves alone.
func prose(s string) string {
	words := strings.Fields(human.Clip(human.Clean(s), textMax))
	for i, word := range words {
		core := strings.TrimLeft(word, `("'`)
		before := word[:len(word)-len(core)]
		core = strings.TrimRight(core, `)"',;:.?!`)
		after := word[len(before)+len(core):]
		if live.MatchString(core) {
			words[i] = before + code(core) + after
		} else {
			words[i] = marks.Replace(word)
		}
	}
	return strings.Join(words, " ")
}

// cell is prose for a table, where a bar ends the cell.
func cell(s string) string { return strings.ReplaceAll(prose(s), "|", "&#124;") }

// code returns a text as code inside a line.
func code(s string) string {
	s = human.Clip(human.Clean(s), textMax)
	if strings.TrimSpace(s) == "" {
		return ""
	}
	fence := fenceFor(s, 1)
	if strings.Contains(s, "`") {
		s = " " + s + " " // Markdown removes these
	}
	return fence + s + fence
}

// fenceFor returns at least n backticks, and more than s has in a row.
func fenceFor(s string, n int) string {
	fence := strings.Repeat("`", n)
	for strings.Contains(s, fence) {
		fence += "`"
	}
	return fence
}
