package command

import "raftscope/internal/grammar"

// The words of other debuggers are short for commands of raftscope.

const sourceView = "source"

func list(r *grammar.Reader) Command { return View{r.At, sourceView} }

func backtrace(r *grammar.Reader) Command {
	if ends(r) {
		return list(r)
	}
	return grammar.Print{Pos: r.At, What: grammar.PrintStack, Machine: r.Machine()}
}

func goroutines(r *grammar.Reader) Command {
	c := grammar.Print{Pos: r.At, What: grammar.PrintGoroutines, Node: grammar.LeaderNode}
	if !ends(r) && !r.Word(grammar.LeaderNode, "the leader at that time") {
		c.Node = r.Node()
	}
	return c
}

// ends reports whether an optional argument is left out, and is not being completed either.
func ends(r *grammar.Reader) bool { return r.Done() && !r.Completes(r.Peek()) }
