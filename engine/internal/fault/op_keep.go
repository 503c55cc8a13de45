package fault

import (
	"slices"

	"raftscope/sm/catalog"
)

// Call is the Machine of a message. It can continue after its sender's life has ended.
type Call interface {
	Machine
	Outlive() (end func())
}

// SetConnection says which ordered connection a request is on.
func (o *Op) SetConnection(connection any) {
	o.board.mu.Lock()
	defer o.board.mu.Unlock()
	o.connection = connection
}

// Keep lets the requests of a node outlive it, if a user or a rule holds them. Call it just before the node's life
// ends. A connection has no gaps, so the other requests on it stay too.
func (b *Board) Keep(node string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	requests := slices.DeleteFunc(b.inOrder(), func(o *Op) bool {
		return o.what.Class != Message || o.what.Node != node || o.what.Answer || o.copied || o.kept != nil
	})
	var connections []any // making a map would draw a random number, and so change raft's next timeout
	for _, o := range requests {
		if o.connection != nil && slices.ContainsFunc(o.reasons, catalog.Hold.Lasts) {
			connections = append(connections, o.connection)
		}
	}
	for _, o := range requests {
		if call, ok := o.machine.(Call); ok && (slices.Contains(connections, o.connection) || slices.ContainsFunc(o.reasons, catalog.Hold.Lasts)) {
			o.kept = call.Outlive()
		}
	}
}

// Kept reports whether the request outlives its sender.
func (o *Op) Kept() bool {
	o.board.mu.Lock()
	defer o.board.mu.Unlock()
	return o.kept != nil
}

// EndCall ends the machine of a request that has outlived its sender. Call it when the response has arrived, or if
// there will be none.
func (o *Op) EndCall() {
	o.board.mu.Lock()
	defer o.board.mu.Unlock()
	if o.kept != nil {
		o.kept()
	}
}
