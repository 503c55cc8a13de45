package human

import (
	"slices"
	"strings"
)

// Program is a user's own build of raftscope. Advice must name it, because only it can run the user's app.
type Program struct {
	Start    string   // as typed in a shell: "./debug", "go run ./cmd/debug"
	Commands []string // its subcommands
}

// ThisProgram is zero in raftscope itself. Set it before any goroutine starts.
var ThisProgram Program

// Advice is ThisProgram.Advice.
func Advice(text string) string { return ThisProgram.Advice(text) }

// Advice rewrites each command line in a text, like "raftscope run FILE", so that it starts p. Prose and paths stay as they are.
func (p Program) Advice(text string) string {
	const name = "raftscope "
	if p.Start == "" {
		return text
	}
	parts := strings.Split(text, name)
	var b strings.Builder
	b.WriteString(parts[0])
	for i, rest := range parts[1:] {
		word := strings.TrimSuffix(rest, strings.TrimLeft(rest, "abcdefghijklmnopqrstuvwxyz"))
		beginsWord := parts[i] == "" || strings.TrimRight(parts[i], " \n\"`(") != parts[i]
		if beginsWord && (slices.Contains(p.Commands, word) || strings.HasPrefix(rest, "--")) {
			b.WriteString(p.Start + " " + rest)
		} else {
			b.WriteString(name + rest)
		}
	}
	return b.String()
}
