package grammar

import "strings"

// Timeout makes the heartbeat timer of a follower expire. Unlike Elect, it needs no message, and gives the candidate no privilege.
type Timeout struct {
	Pos
	Node string
}

// String returns the command as text.
func (c Timeout) String() string { return "timeout " + c.Node }

// timeout reads NODE.
func (r *Reader) timeout() Command {
	c := Timeout{r.At, r.Node()}
	if w := r.Peek(); strings.HasPrefix(w.Text, timesMark) {
		r.Fail(w, nothingMore+". To scale its timeouts, type: "+Timeouts{Node: c.Node, Factor: 2}.String())
	}
	return c
}
