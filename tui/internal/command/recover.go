package command

import (
	"slices"

	"raftscope/internal/grammar"
	"raftscope/replay/cond/words"
)

// Recover shows what a recovery from a lost quorum would do with the open files.
type Recover struct {
	grammar.Pos
	Keep []string // the names of the servers to keep; none: let the user choose
}

// String returns the command as text.
func (c Recover) String() string {
	text := "recover"
	for _, name := range c.Keep {
		text += " " + words.Quote(name)
	}
	return text
}

// RecoverVerb returns the command recover for the files of some servers.
func RecoverVerb(servers []words.Choice) Verb {
	read := func(r *grammar.Reader) Command {
		c, left := Recover{Pos: r.At}, slices.Clone(servers)
		for r.Err == nil && !r.Done() && len(left) > 0 {
			name := r.Choose("a server to keep: ", left)
			c.Keep = append(c.Keep, name)
			left = slices.DeleteFunc(left, func(s words.Choice) bool { return s.Text == name })
		}
		return c
	}
	return Verb{"recover", "recover [SERVER...]", "show what a recovery from a lost quorum does if you keep these servers", read}
}

// Verbs lists the commands of the cockpit that the parser accepts.
func (p Parser) Verbs() []Verb {
	all := Verbs()
	if p.NoRun {
		all = slices.DeleteFunc(all, func(v Verb) bool { return !slices.Contains([]string{"theme", "help", "quit"}, v.Name) })
	}
	if len(p.Servers) > 0 {
		all = slices.Insert(all, 0, RecoverVerb(p.Servers))
	}
	return all
}
