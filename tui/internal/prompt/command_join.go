package prompt

import (
	"strings"

	"raftscope/internal/base/plaintext"
	"raftscope/replay/cond/words"
)

// JoinLines joins the lines of pasted text with semicolons, without comments and blank lines. Nothing
// can follow a note or an open quote, because they take the rest of the line. If something does,
// the error is a *words.Error with the line in the pasted text.
func JoinLines(text string) (string, error) {
	lines := strings.Split(string(plaintext.Decode([]byte(text))), "\n")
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
