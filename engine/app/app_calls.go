package app

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"sync"
)

// Call is a command and the answer that its client has got.
type Call struct {
	Command []byte
	Answer  any
}

// callsMax is how many calls App.Next gets. Older tokens have mostly been replaced.
const callsMax = 32

// Calls is the newest answered calls of a cluster. Any goroutine may use it.
type Calls struct {
	mu     sync.Mutex
	newest []Call // oldest first
}

// Add remembers a call.
func (c *Calls) Add(call Call) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.newest = append(c.newest[max(0, len(c.newest)+1-callsMax):], call)
}

// list returns copies, so that App.Next may sort them and edit their commands.
func (c *Calls) list() []Call {
	c.mu.Lock()
	defer c.mu.Unlock()
	all := slices.Clone(c.newest)
	for i := range all {
		all[i].Command = bytes.Clone(all[i].Command)
	}
	return all
}

// DrawAfter returns a command from Next, or else from Command. It fails if one of them panics.
func (a *App) DrawAfter(r *rand.Rand, calls *Calls) (command []byte, err error) {
	if earlier := calls.list(); a.Next != nil && len(earlier) > 0 {
		err = Guard("App.Next", func() { command = bytes.Clone(a.Next(r, earlier)) }, nil)
	}
	if command != nil || err != nil {
		return command, err
	}
	return a.Draw(r)
}
