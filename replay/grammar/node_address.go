package grammar

import (
	"strings"

	"raftscope/replay/cond/words"
)

// Address gives a node that is down another address. At first, a node's address is its name. The
// configurations in the logs do not change.
type Address struct {
	Pos
	Node    string
	Address string
}

// addressMax is the length of the longest address, in bytes.
const addressMax = 64

// addressLetters are what host names, IP addresses and ports consist of.
const addressLetters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.:-_[]"

// String returns the command as text.
func (c Address) String() string { return "address " + c.Node + " " + c.Address }

// address reads NODE ADDRESS.
func (r *Reader) address() Command {
	c := Address{Pos: r.At, Node: r.Node()}
	w := r.Take()
	r.suggest(w, "10.0.0.9", "a new address, which no configuration has yet")
	r.suggest(w, "127.0.0.1", "leads every sender to itself")
	r.Offer(w, words.Choices("the first address of this node", r.script.scope.Nodes)...)
	r.OfferFree(w, words.AnyText)
	if c.Address = w.Text; w.Text == "" || w.Quoted || len(w.Text) > addressMax || strings.Trim(w.Text, addressLetters) != "" {
		r.Fail(w, "an address, like 10.0.0.9 or host:8300")
	}
	return c
}
