package report

import (
	"net/url"
	"regexp"
	"strings"

	"raftscope/internal/base/human"
)

// textMax is the largest number of characters of a name or an error from the run. A sentence has no limit.
const textMax = 500

// marks are the characters that mean something to Markdown inside a line. HTML begins with one of them too.
var marks = strings.NewReplacer(`\`, `\\`, "`", "\\`", "*", `\*`, "_", `\_`, "[", `\[`, "]", `\]`, "<", `\<`, "&", `\&`, "~", `\~`)

// live matches words that GitHub turns into something else even after a backslash: addresses, mentions,
// references to issues and commits, emojis and formulas.
var live = regexp.MustCompile(`(?i)[@#:$]|www\.|\bgh-\d|\b[0-9a-f]{7,40}\b`)

// prose returns a text as it has to be written in a paragraph, a heading or a list. Words like exec#12 become
// code, which GitHub leaves alone.
func prose(s string) string {
	words := strings.Fields(human.Clean(s))
	for i, word := range words {
		core := strings.TrimLeft(word, `("'`)
		before := word[:len(word)-len(core)]
		core = strings.TrimRight(core, `)"',;:.?!`)
		after := word[len(before)+len(core):]
		if live.MatchString(core) {
			words[i] = before + span(core) + after
		} else {
			words[i] = marks.Replace(word)
		}
	}
	return strings.Join(words, " ")
}

// excerpt is prose for a text from the run, which can have any length.
func excerpt(s string) string { return prose(human.Clip(s, textMax)) }

// opener matches what makes a line a list, a quote or a rule, up to its mark. prose has dealt with all other marks.
var opener = regexp.MustCompile(`^(\d+)([.)])|^()([-+>])`)

// block is prose for a text that begins a line.
func block(s string) string { return withoutOpener(prose(s)) }

func withoutOpener(line string) string { return opener.ReplaceAllString(line, `$1$3\$2$4`) }

// trigger matches the part of a word that makes it a heading, an address, a mention, a reference to an issue, an emoji or a formula.
var trigger = regexp.MustCompile(`(?i)[@#$]|:\b|:[/+-]|www\.|\bgh-`)

// typed returns a user's text as a paragraph that reads as it was typed, so none of its words becomes code. A backslash does not stop
// GitHub, but it only finds such words within one element.
func typed(s string) string {
	text := marks.Replace(strings.Join(strings.Fields(human.Clean(s)), " "))
	return withoutOpener(trigger.ReplaceAllString(text, "<span>$0</span>"))
}

// preformatted returns lines as a block that keeps their columns, or "" if there are none.
func preformatted(text string) string {
	if text == "" {
		return ""
	}

	var lines strings.Builder
	for line := range strings.Lines(text) {
		lines.WriteString(human.Clean(strings.TrimSuffix(line, "\n")) + "\n")
	}
	fence := fenceFor(lines.String(), 3)
	return fence + "text\n" + lines.String() + fence
}

// cell is an excerpt for a table, where a bar ends the cell.
func cell(s string) string { return strings.ReplaceAll(excerpt(s), "|", "&#124;") }

// image returns the line that shows a picture, or "" if there is none.
func image(p Picture) string {
	if p.Path == "" {
		return ""
	}
	return "![" + prose(p.Shows) + imageTarget(p.Path)
}

// imageTarget returns the end of an image, which names its file.
func imageTarget(path string) string { return "](" + (&url.URL{Path: path}).String() + ")" }

// code returns a text from the run as code inside a line.
func code(s string) string { return span(human.Clip(human.Clean(s), textMax)) }

// span is code for a clean text, and keeps all of it.
func span(s string) string {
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
