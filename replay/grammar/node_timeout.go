package grammar

import "strings"

// Timeout makes a node's timer expire. Unlike Elect, it needs no message, and gives the candidate no privilege.
type Timeout struct {
	Pos
	Node string

	// Election chooses a candidate's election timer instead of a follower's heartbeat timer. The role cannot choose it,
	// because released runs only repeat if a candidate refuses the bare command.
	Election bool
}

const electionTimerWord = "timer=election"

// String returns the command as text.
func (c Timeout) String() string {
	return "timeout " + c.Node + optional(c.Election, electionTimerWord)
}

// timeout reads NODE [timer=election].
func (r *Reader) timeout() Command {
	c := Timeout{r.At, r.Node(), r.Word(electionTimerWord, "the timer of a candidate, which then campaigns again")}
	if w := r.Peek(); strings.HasPrefix(w.Text, timesMark) {
		r.Fail(w, nothingMore+". To scale its timeouts, type: "+Timeouts{Node: c.Node, Factor: 2}.String())
	}
	return c
}
